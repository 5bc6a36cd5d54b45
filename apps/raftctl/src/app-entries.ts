// How `app log`, `log dump` and `archive log` show the entries of a declared app.
import { commandOf, decode, type LogRecord, readEntry } from '@lolraft/app/internal';
import { printableJson } from '@lolraft/cli';
import { printable } from '@lolraft/raft-core/internal';
import { valueToJson } from './json-values.js';

export interface ShownEntry extends Pick<LogRecord, 'name' | 'timer' | 'shardKey' | 'inputLength'> {
  readonly date: string;
  /** JSON. Undefined if the command has none, or if the log lacks it. */
  readonly input?: unknown;
  /** Only for an entry that runs no command: its type and fields. */
  readonly operation?: object;
}

export function shownCommand(command: Omit<LogRecord, 'index'>): ShownEntry {
  const { date, name, input = '', inputLength, timer, shardKey } = command;
  return { date: dateText(date), name, input: inputJson(input), inputLength, timer, shardKey };
}

/** Undefined unless the payload is an entry of a declared app. */
export function shownEntry(payload: Uint8Array): ShownEntry | undefined {
  const entry = readEntry(payload);
  if (entry === undefined) return undefined;
  const command = commandOf(entry);
  if (command !== undefined) return shownCommand(command);
  const { now, key, seed: _seed, init: _init, state: _state, ...operation } = entry.header;
  return { date: dateText(now), operation, shardKey: key };
}

/** The date, the name and the input. */
export function entryCells(entry: ShownEntry): [string, string, string] {
  const { date, name = '(timer)', input, inputLength, timer, operation } = entry;
  if (operation !== undefined) return [date, '(lol)', printableJson(operation)];
  const parts = [
    input !== undefined && printableJson(input),
    inputLength !== undefined && `(${inputLength} characters)`,
    timer !== undefined && `(by the timer ${printable(timer)})`,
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
