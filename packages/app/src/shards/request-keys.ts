import { InvalidArgumentError } from '@lolraft/raft-core';
import { checkShardKey } from '../key-functions.js';
import { decodeMessage, type Entry, type Message } from '../machine/messages.js';

const LINE_FEED = 0x0a;

/** A message without its input, which may be long. `decodeMessage` remembers the header for the whole message. */
export function withoutInput(message: Uint8Array): Uint8Array {
  const end = message.indexOf(LINE_FEED);
  return end < 0 ? message : message.subarray(0, end + 1);
}

/** Decodes a request or an entry. @throws {InvalidArgumentError} */
export function decodeChecked(payload: Uint8Array): Message<Partial<Entry> | null> {
  try {
    return decodeMessage(payload);
  } catch (error) {
    throw error instanceof SyntaxError ? new InvalidArgumentError('the request is damaged') : error;
  }
}

export function checkRequestKey(key: string | undefined, name: string): asserts key is string {
  if (key === undefined)
    throw new InvalidArgumentError('this app runs on shards: pass the result of shardApp to connect');
  checkShardKey(key, name);
}
