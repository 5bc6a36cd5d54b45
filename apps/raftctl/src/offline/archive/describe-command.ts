import type { EntryOutcome } from '@lolraft/app/internal';
import { bytesToJson } from '@lolraft/cli';
import { printableJson } from '@lolraft/cli/internal';
import type { Command } from '@lolraft/kvs-client';
import { decodeCommand } from '@lolraft/kvs-client/internal';
import { ProtocolError, UnknownEntryError } from '@lolraft/raft-core';
import { printable } from '@lolraft/raft-core/internal';
import { dateText, entryCells, type ShownEntry, shownEntry } from '../../app-entries.js';

interface DescribedCommand {
  /** The command as one printable line. */
  readonly text: string;
  /** The fields that --json prints. */
  readonly fields: ShownEntry & { readonly payload?: unknown };
}

/** A command of a declared app, of the key-value server, or of any other app. Only the first kind has its own date. */
export function describeCommand(payload: Uint8Array, appliedAt: number, outcome: EntryOutcome): DescribedCommand {
  const entry = shownEntry(payload, outcome);
  if (entry !== undefined) return { text: entryCells(entry).slice(1).join(' ').trimEnd(), fields: entry };
  const date = dateText(appliedAt);
  const command = kvsCommand(payload);
  if (command === undefined)
    return {
      text: `(${payload.length} bytes) ${textIn(payload)}`.trimEnd(),
      fields: { date, payload: bytesToJson(payload) },
    };
  const { type, ...input } = withoutDefaults(command) as { type: string; key?: unknown };
  const { key, ...others } = input;
  const name = type === 'deleteRange' ? 'delete' : type;
  const words = [name, key ?? [], Object.keys(others).length > 0 ? others : []].flat();
  const text = words.map((word) => (typeof word === 'string' ? printable(word) : printableJson(word))).join(' ');
  return { text, fields: { date, name, input } };
}

function kvsCommand(payload: Uint8Array): Command | undefined {
  try {
    return decodeCommand(payload);
  } catch (error) {
    if (error instanceof ProtocolError || error instanceof UnknownEntryError) return undefined;
    throw error;
  }
}

/** A value as JSON, without the fields that are false or have no bytes. */
function withoutDefaults(value: unknown): unknown {
  if (value instanceof Uint8Array) return bytesToJson(value);
  if (Array.isArray(value)) return value.map(withoutDefaults);
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).map(([name, each]) => [name, withoutDefaults(each)]);
  return Object.fromEntries(fields.filter(([, each]) => each !== false && each !== ''));
}

/** The text within bytes of an unknown format. A space replaces everything else. */
function textIn(payload: Uint8Array): string {
  return printable(
    new TextDecoder()
      .decode(payload)
      .replace(/[\p{Cc}\ufffd]+/gu, ' ')
      .trim(),
  );
}
