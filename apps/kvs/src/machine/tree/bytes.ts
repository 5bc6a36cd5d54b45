/** Up to this many bytes, a loop is faster than a native call. */
const LOOP_BYTES = 48;
/** The same if all of an array is copied, which needs no view. */
const FULL_COPY_LOOP_BYTES = 16;

/** With `set` and `subarray` alone, a loop that encodes a snapshot of 8-byte values takes 1.2 times the CPU time. */
export function copyInto(target: Uint8Array, at: number, source: Uint8Array, start: number, end: number): void {
  const length = end - start;
  if (length === source.length && length > FULL_COPY_LOOP_BYTES) target.set(source, at);
  // Avoids `subarray`, which takes longer than the copy if the source is a `Buffer`.
  else if (length > LOOP_BYTES) target.set(new Uint8Array(source.buffer, source.byteOffset + start, length), at);
  else for (let from = start, to = at; from < end; ) target[to++] = source[from++] as number;
}

/** A copy with memory of its own. */
export function copyOf(source: Uint8Array, start: number, end: number): Uint8Array {
  const copy = new Uint8Array(end - start);
  copyInto(copy, 0, source, start, end);
  return copy;
}

/**
 * Compares `length` bytes of `source` with `key[from, to)`. The result is negative if the source sorts first. With
 * `Buffer.compare` alone, a loop of one-key `KvsApp.query` calls takes 1.5 times the CPU time.
 */
export function compareWith(
  source: Buffer,
  start: number,
  length: number,
  key: Uint8Array,
  from = 0,
  to = key.length,
): number {
  const common = Math.min(length, to - from);
  const looped = Math.min(common, LOOP_BYTES);
  for (let i = 0; i < looped; i++) {
    const difference = (source[start + i] as number) - (key[from + i] as number);
    if (difference !== 0) return difference;
  }
  if (common > looped) return source.compare(key, from + looped, to, start + looped, start + length);
  return length - (to - from);
}

/** A byte range of an array. */
export interface Part {
  readonly bytes: Uint8Array;
  readonly start: number;
  readonly end: number;
}

/** The length of the common prefix of two keys. */
export function commonLength(a: Part, b: Part): number {
  const length = Math.min(a.end - a.start, b.end - b.start);
  let at = 0;
  while (at < length && a.bytes[a.start + at] === b.bytes[b.start + at]) at++;
  return at;
}

/**
 * Reads a base-128 varint of up to 2^53 - 1, as in Protocol Buffers. It takes `varintLength` bytes. The bytes come
 * from the state itself, so they are not validated.
 */
export function readVarint(bytes: Uint8Array, start: number): number {
  let value = 0;
  for (let at = start, scale = 1; at < bytes.length; scale *= 0x80) {
    const byte = bytes[at++] as number;
    value += (byte & 0x7f) * scale;
    if (byte < 0x80) return value;
  }
  throw new RangeError('the varint is truncated');
}

export { varintLength, writeVarint } from '@lolraft/raft-core/internal';
