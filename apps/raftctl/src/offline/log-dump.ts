import { dependsOnState, EntryOutcomes } from '@lolraft/app/internal';
import { bytesToJson, EXIT } from '@lolraft/cli';
import { printableJson, wholeNumber } from '@lolraft/cli/internal';
import { existingFormat } from '@lolraft/data-directory';
import { EntryKind, type InspectedEntry, type InspectedGroup, InvalidArgumentError } from '@lolraft/raft-core';
import { ENTRY_HEADER_BYTES } from '@lolraft/raft-core/internal';
import { entryCells, type ShownEntry, shownEntry } from '../app-entries.js';
import type { Call } from '../command.js';
import { configurationText, kindName } from './kinds.js';
import { groupText, shownGroup } from './replicas.js';

export interface DumpFlags {
  readonly from?: string;
  readonly to?: string;
  readonly payload?: true;
}

const COLUMNS = [
  ['INDEX', 10],
  ['TERM', 6],
  ['KIND', 13],
  ['TIME', 10],
  ['BYTES', 9],
] as const;

/** Prints the entries of a stopped node's data directory, including damaged ones. */
export async function logDump(call: Call<DumpFlags>, directory: string): Promise<number> {
  const { terminal, json, options } = call;
  const from = options.from === undefined ? 0 : wholeNumber(options.from, 'from');
  const to = options.to === undefined ? Infinity : wholeNumber(options.to, 'to');
  await using inspector = await (await existingFormat(directory)).inspect(directory);
  for (const problem of inspector.problems) terminal.note(`raftctl: ${problem}`);
  for (const group of selectGroups(inspector.groups, call.namedGroup)) {
    const shown = shownGroup(group.group);
    if (!json) {
      terminal.print(`group ${groupText(shown)}:`);
      terminal.print([...COLUMNS.map(([name, width]) => name.padEnd(width)), 'STATE'].join('  '));
    }
    let outcomes: EntryOutcomes | undefined;
    for await (const entry of inspector.entries(group.group, from, to)) {
      const command = options.payload && commandIn(entry);
      if (outcomes === undefined && command !== undefined && dependsOnState(command))
        outcomes = await readOutcomes(inspector.entries(group.group, entry.index));
      const app = command && shownEntry(command, outcomes?.of(entry.index));
      terminal.print(json ? printableJson({ ...shown, ...entryJson(entry, options), app }) : row(entry, options, app));
      await terminal.drained();
    }
  }
  return EXIT.ok;
}

/** The group that was named, or all. @throws {InvalidArgumentError} */
export function selectGroups(groups: readonly InspectedGroup[], name: string | undefined): readonly InspectedGroup[] {
  if (name === undefined) return groups;
  const ids = groups.map(({ group }) => shownGroup(group).group);
  const found = groups.filter((_, i) => ids[i] === name);
  if (found.length > 0) return found;
  throw new InvalidArgumentError(`there is no group ${name}, only ${ids.join(', ')}`);
}

export function payloadOf({ bytes }: InspectedEntry): Uint8Array {
  return bytes.subarray(Math.min(ENTRY_HEADER_BYTES, bytes.length));
}

function row(entry: InspectedEntry, flags: DumpFlags, app: ShownEntry | undefined): string {
  const { index, header, bytes, problem } = entry;
  const cells =
    header === undefined
      ? [index, '-', '-', '-', bytes.length]
      : [index, header.term, kindName(header.kind), header.time, bytes.length];
  const padded = cells.map((cell, i) => String(cell).padEnd(COLUMNS[i]?.[1] ?? 0));
  return [...padded, problem ?? `ok${payloadText(entry, flags, app)}`].join('  ');
}

function payloadText(entry: InspectedEntry, { payload }: DumpFlags, app: ShownEntry | undefined): string {
  if (entry.header?.kind === EntryKind.Configuration) return `  ${configurationText(payloadOf(entry))}`;
  if (payload !== true) return '';
  return `  ${app === undefined ? printableJson(bytesToJson(payloadOf(entry))) : entryCells(app).join('  ').trimEnd()}`;
}

/** The payload, if the entry is a command. */
export function commandIn(entry: InspectedEntry): Uint8Array | undefined {
  return entry.header?.kind === EntryKind.Command ? payloadOf(entry) : undefined;
}

async function readOutcomes(entries: AsyncIterable<InspectedEntry>): Promise<EntryOutcomes> {
  const outcomes = new EntryOutcomes();
  for await (const entry of entries) {
    const command = commandIn(entry);
    if (command !== undefined && entry.problem === undefined) outcomes.add(entry.index, command);
  }
  return outcomes;
}

function entryJson(entry: InspectedEntry, flags: DumpFlags): object {
  const { index, header, bytes, problem } = entry;
  return {
    index,
    ...(header === undefined ? undefined : { ...header, kind: kindName(header.kind) }),
    bytes: bytes.length,
    ok: problem === undefined,
    problem,
    payload: flags.payload === true ? bytesToJson(payloadOf(entry)) : undefined,
  };
}
