// The messages of the feed's service. Each is a head and then bytes: the length of the head (4 bytes, little endian),
// the head as JSON, and the byte strings whose lengths it lists.
import { copyBytes } from '../../model/copy-bytes.js';
import { ProtocolError } from '../../model/errors.js';
import { type GroupId, groupId } from '../../model/ids.js';
import type { FeedItem, WatchedResult } from './items.js';

export const FEED_SERVICE = 'lol.feed.v1.Feed';

/** @limit Bytes of the head of a request for a feed or watch. */
const MAX_REQUEST_HEAD = 1024;
const LENGTH_BYTES = 4;

/** `Follow` has no query, and `Watch` no position. */
export interface FeedRequest {
  readonly group: GroupId;
  readonly after?: string | undefined;
  readonly query?: Uint8Array;
}

type Part<Fields> = readonly [Fields, Uint8Array];

function encode(parts: readonly Part<object>[]): Uint8Array {
  const head = new TextEncoder().encode(JSON.stringify(parts.map(([fields, { length }]) => ({ ...fields, length }))));
  let at = LENGTH_BYTES + head.length;
  const message = new Uint8Array(parts.reduce((sum, [, { length }]) => sum + length, at));
  new DataView(message.buffer).setUint32(0, head.length, true);
  message.set(head, LENGTH_BYTES);
  for (const [, bytes] of parts) {
    message.set(bytes, at);
    at += bytes.length;
  }
  return message;
}

/** @throws {ProtocolError} */
function decode<Fields>(message: Uint8Array, maxHead = Infinity): Part<Fields>[] {
  try {
    const headBytes = new DataView(message.buffer, message.byteOffset, message.length).getUint32(0, true);
    if (headBytes > maxHead) throw new RangeError('the head is too long');
    let at = LENGTH_BYTES + headBytes;
    const head = JSON.parse(new TextDecoder().decode(message.subarray(LENGTH_BYTES, at))) as { length: number }[];
    const parts = head.map((fields): Part<Fields> => {
      if (!Number.isSafeInteger(fields.length) || fields.length < 0) throw new RangeError('a length is invalid');
      return [fields as Fields, copyBytes(message.subarray(at, (at += fields.length)))];
    });
    if (at !== message.length) throw new RangeError('the lengths do not add up');
    return parts;
  } catch (error) {
    throw new ProtocolError('a message of a feed cannot be read', error);
  }
}

export function encodeFeedRequest({ query = new Uint8Array(), ...fields }: FeedRequest): Uint8Array {
  return encode([[fields, query]]);
}

/** @throws {ProtocolError | InvalidArgumentError} */
export function decodeFeedRequest(message: Uint8Array): Required<FeedRequest> {
  const [part] = decode<FeedRequest>(message, MAX_REQUEST_HEAD);
  if (part === undefined) throw new ProtocolError('the request for a feed is empty');
  const [{ group, after }, query] = part;
  return { group: groupId(group), after, query };
}

export function encodeCommandPage(page: readonly FeedItem[]): Uint8Array {
  return encode(page.map(({ command, ...fields }) => [fields, command]));
}

export function decodeCommandPage(message: Uint8Array): FeedItem[] {
  return decode<FeedItem>(message).map(([{ position, index, refusal }, command]) => ({
    position,
    index,
    command,
    refusal,
  }));
}

export function encodeResultPage(page: readonly WatchedResult[]): Uint8Array {
  return encode(page.map(({ value, position }) => [{ position }, value]));
}

export function decodeResultPage(message: Uint8Array): WatchedResult[] {
  return decode<WatchedResult>(message).map(([{ position }, value]) => ({ value, position }));
}
