import { types } from 'node:util';
import { decode, isJson } from './codec.js';

/*
 * The digest of a state is a sum of one hash for each of its parts, so a change costs only the parts that it changes.
 * It finds accidents, not attacks. Its values are in responses: see `COMPARISON_FORMAT`.
 */

/** Adds a text to a hash of 32 bits. */
export function hashText(text: string, seed = 0): number {
  let hash = seed ^ text.length;
  let at = 1;
  for (; at < text.length; at += 2) hash = mix(hash, text.charCodeAt(at - 1) | (text.charCodeAt(at) << 16));
  return mix(mix(hash, at === text.length ? text.charCodeAt(at - 1) : 0), 0);
}

/**
 * Adds an encoded value to a hash. The order of the properties of an object does not count: code that only lists them
 * in another order behaves the same.
 */
export function hashEncoded(text: string, seed = 0): number {
  if (!mayHaveKeys(text)) return hashText(text, seed);
  return mix(mix(seed, hashValue(decode(text), isJson(text) ? undefined : new Map())), 0);
}

/** A hash of an encoded value in which the order of properties counts. It is 0 for a value that has none. */
export function hashKeyOrder(text: string, seed = 0): number {
  return mayHaveKeys(text) ? hashText(text, seed) : 0;
}

function mayHaveKeys(text: string): boolean {
  return !isJson(text) || text.includes('{');
}

function mix(hash: number, word: number): number {
  const product = Math.imul(hash ^ word, 0x9e3779b1);
  return product ^ (product >>> 15);
}

const float = new DataView(new ArrayBuffer(8));

/**
 * @param seen the hashes so far, unless the value comes from JSON. devalue stores a repeated object, string or BigInt
 * once, so it must be hashed once. That also ends a cycle.
 */
function hashValue(value: unknown, seen: Map<unknown, number> | undefined): number {
  if (typeof value === 'number' && !Number.isNaN(value)) {
    float.setFloat64(0, value === 0 ? 0 : value);
    return mix(mix(mix(2, float.getInt32(0)), float.getInt32(4)), 0);
  }
  const known = seen?.get(value);
  if (known !== undefined) return known;
  seen?.set(value, 0);
  const hash =
    typeof value === 'object' && value !== null
      ? hashObject(value, seen)
      : hashText(String(value), typeof value === 'string' ? 1 << 24 : 3 << 24);
  seen?.set(value, hash);
  return hash;
}

function hashObject(object: object, seen: Map<unknown, number> | undefined): number {
  if (seen !== undefined) {
    if (object instanceof Map || object instanceof Set) {
      let hash = object instanceof Map ? 4 : 5;
      for (const item of object) hash = mix(hash, hashValue(item, seen));
      return hash;
    }
    if (types.isDate(object)) return hashText(String(object.getTime()), 6 << 24);
    if (types.isUint8Array(object)) return hashText(Buffer.from(object).toString('latin1'), 7 << 24);
  }
  // The keys of an array are its indexes, so its order counts, and a sparse one takes the time of its items.
  const keys = Object.keys(object);
  const isArray = Array.isArray(object);
  // The hashes in a cycle depend on where the walk enters it.
  if (seen !== undefined && !isArray) keys.sort();
  let sum = isArray ? mix(8, object.length) : 9;
  for (const key of keys)
    sum = (sum + hashText(key, hashValue((object as Readonly<Record<string, unknown>>)[key], seen))) | 0;
  return sum;
}
