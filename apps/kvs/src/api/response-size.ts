/** A chunk of a response covers about this many bytes, which take a few milliseconds to encode as JSON. */
export const CHUNK_BYTES = 64 * 1024;
/** The overhead of an object, in bytes. It accounts for both memory and encoding time. */
const OBJECT_BYTES = 64;

/**
 * About what a response, or a part of one, holds in bytes.
 * @param limit The count stops soon after it.
 */
export function sizeOf(value: unknown, limit = Infinity): number {
  if (typeof value !== 'object' || value === null) return 0;
  if (value instanceof Uint8Array) return OBJECT_BYTES + value.length;
  // Pages are made while they are sent. One of them is in memory, and its encoding.
  if (Symbol.asyncIterator in value) return 2 * CHUNK_BYTES;
  let size = OBJECT_BYTES;
  if (Array.isArray(value)) {
    for (let at = 0; at < value.length && size <= limit; at++) size += sizeOf(value[at], limit - size);
    return size;
  }
  // Every response comes here, and `Object.values` would take longer than all the rest.
  for (const name in value) {
    const part = (value as Readonly<Record<string, unknown>>)[name];
    if (typeof part === 'object' && size <= limit) size += sizeOf(part, limit - size);
  }
  return size;
}

/** Whether a value is too large to encode in one step. */
export function isLong(value: unknown): value is object {
  return sizeOf(value, CHUNK_BYTES) > CHUNK_BYTES;
}

/** Splits a list into groups that can each be encoded in one step, and single items that cannot. */
export function* groupsOf<T>(items: readonly T[]): Generator<{ readonly group: T[] } | { readonly long: T & object }> {
  let group: T[] = [];
  let bytes = 0;
  for (const item of items) {
    const size = sizeOf(item, CHUNK_BYTES);
    if (group.length > 0 && bytes + size > CHUNK_BYTES) {
      yield { group };
      group = [];
      bytes = 0;
    }
    if (size > CHUNK_BYTES) yield { long: item as T & object };
    else {
      group.push(item);
      bytes += size;
    }
  }
  if (group.length > 0) yield { group };
}

/** Views of at most a chunk. All but the last have a multiple of three bytes, so their base64 can be concatenated. */
export function* slicesOf(bytes: Uint8Array): Generator<Buffer> {
  const all = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const step = CHUNK_BYTES - (CHUNK_BYTES % 3);
  for (let at = 0; at < all.length; at += step) yield all.subarray(at, at + step);
}
