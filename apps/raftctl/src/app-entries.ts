// How `app log`, `log dump` and `archive log` show the entries of a declared app.
import { decode, type EntryOutcome, listedAs, type LogRecord, readEntry } from '@lolraft/app/internal';
import { printableJson } from '@lolraft/cli/internal';
import { printable } from '@lolraft/raft-core/internal';
import { valueToJson } from './json-values.js';

export interface ShownEntry
  extends Pick<LogRecord, 'name' | 'timer' | 'shardKey' | 'inputLength' | 'error' | 'migrations'> {
  readonly date: string;
  /** The input, as JSON. Undefined if the command has none, or if the log lacks it. */
  readonly input?: unknown;
  /** Only for an entry that runs no command: its type and fields. */
  readonly operation?: { readonly type: string };
  /** In a log of changes: set for a stale entry, and for a call that was repeated or has not run. */
  readonly hasNoEffect?: true;
}

export function shownCommand(command: Omit<LogRecord, 'index'>): ShownEntry {
  const { date, name, input = '', inputLength, timer, shardKey, error, migrations } = command;
  return { date: dateText(date), name, input: inputJson(input), inputLength, timer, shardKey, error, migrations };
}

/** Decodes an entry for display. Returns undefined unless the payload is an entry of a declared app. */
export function shownEntry(payload: Uint8Array, outcome: EntryOutcome): ShownEntry | undefined {
  const entry = readEntry(payload);
  if (entry === undefined) return undefined;
  const command = listedAs(entry, outcome);
  if (command !== undefined) return shownCommand(command);
  const { now, key, seed: _seed, init: _init, state: _state, ...operation } = entry.header;
  const { changes } = entry;
  const isUnused = changes !== undefined && (changes.base === undefined || operation.type === 'command');
  return {
    date: dateText(now),
    operation,
    shardKey: key,
    ...((outcome === 'stale' || isUnused) && { hasNoEffect: true }),
  };
}

/** The table cells of an entry: its date, name and input. */
export function entryCells(entry: ShownEntry): [string, string, string] {
  const { date, name = '(timer)', input, inputLength, timer, operation, hasNoEffect, error, migrations } = entry;
  if (operation !== undefined) return [date, hasNoEffect ? '(no effect)' : '(lol)', printableJson(operation)];
  const parts = [
    input !== undefined && printableJson(input),
    inputLength !== undefined && (inputLength === 0 ? '(private)' : `(${inputLength} characters)`),
    timer !== undefined && `(by the timer ${printable(timer)})`,
    migrations !== undefined && printable(migrations.join(', ')),
    error !== undefined && `(failed: ${printable(error)})`,
  ];
  return [date, printable(name), parts.filter((part) => part !== false).join(' ')];
}

export function dateText(milliseconds: number): string {
  const date = new Date(milliseconds);
  return Number.isNaN(date.getTime()) ? String(milliseconds) : date.toISOString();
}

function inputJson(encoded: string): unknown {
  try {
    return encoded === '' ? undefined : valueToJson(decode(encoded));
  } catch {
    // A dump also shows damaged entries.
    return { $omitted: 'damaged' };
  }
}
