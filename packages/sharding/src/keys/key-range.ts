import { isKeys, notKeys } from './check-keys.js';

/**
 * A key of an app's state. Keys are ordered by `<`, which compares UTF-16 code units. Binary keys keep their order
 * with one character per byte: see `keyOfBytes`.
 */
export type Key = string;

/** The keys from `from` (inclusive) to `to` (exclusive). Without `to`, the range has no upper bound. */
export interface KeyRange {
  readonly from: Key;
  readonly to?: Key | undefined;
}

export const ALL_KEYS: KeyRange = { from: '' };

/** The keys that a call touches: one key, a range, or several ranges. Every group accepts an empty list. */
export type Keys = Key | KeyRange | readonly KeyRange[];

/** Bytes as a key, in the order of the bytes. */
export function keyOfBytes(bytes: Uint8Array): Key {
  let key = '';
  for (const byte of bytes) key += String.fromCharCode(byte);
  return key;
}

/** The immediate successor of `key`. */
export function keyAfter(key: Key): Key {
  return `${key}\0`;
}

export function rangeOf(keys: Key | KeyRange): KeyRange {
  return typeof keys === 'string' ? { from: keys, to: keyAfter(keys) } : keys;
}

/** @throws {InvalidArgumentError} if `keys` is something else, such as a number. */
export function rangesOf(keys: Keys): readonly KeyRange[] {
  if (!isKeys(keys)) throw notKeys(keys);
  return typeof keys === 'string' || 'from' in keys ? [rangeOf(keys)] : keys;
}

/** Whether the range end `a` is after `b`. Undefined means unbounded. */
export function endsAfter(a: Key | undefined, b: Key | undefined): boolean {
  return b !== undefined && (a === undefined || a > b);
}

export function earlierEnd(a: Key | undefined, b: Key | undefined): Key | undefined {
  return endsAfter(a, b) ? b : a;
}

export function isEmptyRange({ from, to }: KeyRange): boolean {
  return to !== undefined && to <= from;
}

export function holdsKey({ from, to }: KeyRange, key: Key): boolean {
  return key >= from && (to === undefined || key < to);
}

/** The keys that are in both; undefined if there are none. */
export function commonRange(a: KeyRange, b: KeyRange): KeyRange | undefined {
  const both = { from: a.from > b.from ? a.from : b.from, to: earlierEnd(a.to, b.to) };
  return isEmptyRange(both) ? undefined : both;
}

export function sameRange(a: KeyRange, b: KeyRange): boolean {
  return a.from === b.from && a.to === b.to;
}

/** Formats a range for messages. */
export function describeRange({ from, to }: KeyRange): string {
  return `${JSON.stringify(from)} to ${to === undefined ? 'the end' : JSON.stringify(to)}`;
}
