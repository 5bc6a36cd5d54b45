import { INLINE_BYTES } from '@lolraft/proto-kit/internal';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { checkedBytes, copyBytes } from '@lolraft/raft-core/internal';
import { MAX_KEY_BYTES } from '../model/limits.js';
import type { KeyRange } from '../model/requests.js';

/** A key or value: bytes, or a string that is encoded as UTF-8. */
export type Bytes = Uint8Array | string;

const encoder = new TextEncoder();

export function toBytes(value: Bytes): Uint8Array {
  if (typeof value === 'string') return shortAscii(value) ?? encoder.encode(value);
  return checkedBytes(value, 'a key or value that is no string');
}

/**
 * Fast path for short ASCII, which most keys are. Without it, a loop that encodes a put and decodes its response takes
 * 1.9 times the CPU time.
 */
function shortAscii(text: string): Uint8Array | undefined {
  if (text.length > INLINE_BYTES) return undefined;
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code >= 0x80) return undefined;
    bytes[i] = code;
  }
  return bytes;
}

/** A `rangeEnd` that means: from the key on to the end. */
export const TO_THE_END = Uint8Array.of(0);

/** The `rangeEnd` of all keys that begin with `prefix`. */
export function prefixEnd(prefix: Uint8Array): Uint8Array {
  for (let i = prefix.length - 1; i >= 0; i--) {
    const byte = prefix[i] as number;
    if (byte === 0xff) continue;
    const end = copyBytes(prefix.subarray(0, i + 1));
    end[i] = byte + 1;
    return end;
  }
  return TO_THE_END;
}

/** The first key after `key`; undefined if there is none. No key is longer than `MAX_KEY_BYTES`. */
export function nextKey(key: Uint8Array): Uint8Array | undefined {
  if (key.length >= MAX_KEY_BYTES) {
    const next = prefixEnd(key);
    return next === TO_THE_END ? undefined : next;
  }
  const next = new Uint8Array(key.length + 1);
  next.set(key);
  return next;
}

/** A key range: a prefix, an interval from `from` (inclusive) to `to` (exclusive), or all keys. */
export type Range = { readonly prefix: Bytes } | { readonly from: Bytes; readonly to?: Bytes } | 'all';

function checkRange(range: Range): void {
  if (range !== 'all' && !('prefix' in Object(range) || 'from' in Object(range)))
    throw new InvalidArgumentError("a range must be { prefix }, { from, to } or 'all'; to watch one key, pass { key }");
}

/** A deep copy, so that the caller may reuse its buffers. */
export function copyRange(range: Range): Range {
  checkRange(range);
  if (range === 'all') return range;
  if ('prefix' in range) return { prefix: copyOf(range.prefix) };
  return { from: copyOf(range.from), ...(range.to === undefined ? undefined : { to: copyOf(range.to) }) };
}

export function copyKeyRange({ key, rangeEnd }: KeyRange): KeyRange {
  return { key: copyBytes(key), rangeEnd: copyBytes(rangeEnd) };
}

/** The same key or value, in memory that the caller cannot change. */
export function copyOf(value: Bytes): Bytes {
  return typeof value === 'string' ? value : copyBytes(toBytes(value));
}

const NO_END = new Uint8Array(0);
/** The range of all keys: no key is before a single zero byte. */
export const EVERYTHING: KeyRange = { key: TO_THE_END, rangeEnd: TO_THE_END };
/** An empty range: no key is between a key and itself. */
export const NOTHING: KeyRange = { key: Uint8Array.of(1), rangeEnd: Uint8Array.of(1) };

export function singleKey(key: Bytes): KeyRange {
  return { key: toBytes(key), rangeEnd: NO_END };
}

/** @throws {InvalidArgumentError} if the range ends before every key. */
export function rangeOf(range: Range): KeyRange {
  checkRange(range);
  if (range === 'all') return EVERYTHING;
  if ('prefix' in range) {
    const key = toBytes(range.prefix);
    return key.length === 0 ? EVERYTHING : { key, rangeEnd: prefixEnd(key) };
  }
  const from = toBytes(range.from);
  // The smallest possible key.
  const key = from.length === 0 ? Uint8Array.of(0) : from;
  if (range.to === undefined) return { key, rangeEnd: TO_THE_END };
  const to = toBytes(range.to);
  if (to.length === 0)
    throw new InvalidArgumentError('the end of a range is empty; leave it out for all keys from the first');
  // No key is before a single zero, which on the wire would mean "to the end".
  return to.length === 1 && to[0] === 0 ? NOTHING : { key, rangeEnd: to };
}

/** The part of `range` before `rest`. */
export function rangeBefore(range: KeyRange, rest: KeyRange | undefined): KeyRange {
  return rest === undefined ? range : { key: range.key, rangeEnd: rest.key };
}
