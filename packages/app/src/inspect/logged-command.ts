import { UnknownEntryError } from '@lolraft/raft-core';
import { decodeMessage, type Entry, isMessage, type Message, UNCHECKED } from '../machine/messages.js';

/** A command as its entry records it. The log does not record whether it has succeeded. */
export interface LoggedCommand {
  /** Milliseconds since 1970. */
  readonly date: number;
  /** Older builds leave it out for a timer. */
  readonly name?: string | undefined;
  /** Encoded by the codec. The entry of a timer has it only if the command has a schema. */
  readonly input?: string | undefined;
  /** The key of the timer that has run the command. */
  readonly timer?: string | undefined;
  readonly shardKey?: string | undefined;
}

/** The date of an entry of a declared app, in milliseconds since 1970. Undefined as for `readEntry`. */
export function dateOfEntry(payload: Uint8Array): number | undefined {
  return readEntry(payload)?.header.now;
}

/** Undefined for the payload of another kind of app or of a newer build, and for a damaged one. */
export function readEntry(payload: Uint8Array): Message<Entry> | undefined {
  if (!isMessage(payload)) return undefined;
  try {
    const message = decodeMessage<Partial<Entry> | null>(payload);
    return typeof message.header?.now === 'number' ? (message as Message<Entry>) : undefined;
  } catch (error) {
    if (error instanceof SyntaxError || error instanceof UnknownEntryError) return undefined;
    throw error;
  }
}

/** Undefined for an entry that runs no command. */
export function commandOf({ header: entry, input }: Message<Entry>): LoggedCommand | undefined {
  const { now: date, key: shardKey } = entry;
  if (entry.type === 'command' && entry.version !== UNCHECKED) return { date, name: entry.name, input, shardKey };
  if (entry.type !== 'fire' || entry.error !== undefined) return undefined;
  return { date, name: entry.name, input: entry.hasInput === true ? input : undefined, timer: entry.id, shardKey };
}
