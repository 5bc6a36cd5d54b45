import { UnknownEntryError } from '@lolraft/raft-core';
import { type Changes, decodeChanges } from '../changes/entry.js';
import { decodeMessage, type Entry, hasChanges, isMessage, type Message, UNCHECKED } from '../machine/messages.js';

/** A command as its entry records it. A log of calls does not record whether it has succeeded. */
export interface LoggedCommand {
  /** Milliseconds since 1970. */
  readonly date: number;
  /** Older builds leave it out for a timer. */
  readonly name?: string | undefined;
  /** Encoded by the codec. The entry of a timer has it only if the command has a schema. */
  readonly input?: string | undefined;
  /** The length of an input that is left out. */
  readonly inputLength?: number | undefined;
  /** The key of the timer that has run the command. */
  readonly timer?: string | undefined;
  readonly shardKey?: string | undefined;
  /** The code of the command's error. With a log of calls, only a node that has run the command knows it. */
  readonly error?: string | undefined;
  /** Set if this is no command, but the entry that applies these migrations, or with `error` gives them up. */
  readonly migrations?: readonly string[] | undefined;
}

/** Only an evaluated entry has `changes`. */
export interface LoggedEntry extends Message<Entry> {
  readonly changes?: Changes;
}

/** The date of an entry of a declared app, in milliseconds since 1970. Undefined as for `readEntry`. */
export function dateOfEntry(payload: Uint8Array): number | undefined {
  return readEntry(payload, false)?.header.now;
}

/** Undefined for the payload of another kind of app or of a newer build, and for a damaged one. */
export function readEntry(payload: Uint8Array, withChanges = true): LoggedEntry | undefined {
  if (!isMessage(payload)) return undefined;
  try {
    const message = decodeMessage<Partial<Entry> | null>(payload);
    if (typeof message.header?.now !== 'number') return undefined;
    return { ...(message as Message<Entry>), ...(withChanges && hasChanges(payload) && decodeChanges(message.input)) };
  } catch (error) {
    if (error instanceof SyntaxError || error instanceof UnknownEntryError) return undefined;
    throw error;
  }
}

/** The command or migration that an operator's list has for an entry, if any. @param outcome see `EntryOutcome`. */
export function listedAs(entry: LoggedEntry, outcome: 'stale' | 'failed' | undefined): LoggedCommand | undefined {
  const { header, changes } = entry;
  if (outcome === 'stale') return undefined;
  if (header.type === 'commitMigration' && header.migrations.length > 0)
    return { date: header.now, name: '(migration)', migrations: header.migrations.map(({ name }) => name) };
  if (header.type === 'abortMigration')
    return { date: header.now, name: '(migration)', migrations: header.names ?? [], error: 'MIGRATION_FAILED' };
  const command = commandOf(entry);
  const error = outcome === 'failed' ? 'SQLITE_CONSTRAINT' : changes?.error?.[0];
  return command && error !== undefined ? { ...command, error } : command;
}

/** Undefined for an entry that runs no command. */
export function commandOf(entry: LoggedEntry): LoggedCommand | undefined {
  const { changes } = entry;
  if (changes !== undefined && (changes.base === undefined || changes.hasNotRun === true)) return undefined;
  const call = callOf(entry);
  return call && changes?.inputLength !== undefined
    ? { ...call, input: undefined, inputLength: changes.inputLength }
    : call;
}

function callOf({ header: entry, input }: Message<Entry>): LoggedCommand | undefined {
  const { now: date, key: shardKey } = entry;
  if (entry.type === 'command' && entry.version !== UNCHECKED) return { date, name: entry.name, input, shardKey };
  if (entry.type !== 'fire' || entry.error !== undefined) return undefined;
  return { date, name: entry.name, input: entry.hasInput === true ? input : undefined, timer: entry.id, shardKey };
}
