import { types } from 'node:util';
import { decode, isJson } from './codec.js';
import { hasDateMask } from './row-codec.js';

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
 * @param value what `text` was encoded from, if the caller has it.
 */
export function hashEncoded(text: string, seed = 0, value?: unknown): number {
  if (!mayDifferInKeyOrder(text)) return hashText(text, seed);
  return mix(mix(seed, (isJson(text) ? hashJson : hashGraph)(value ?? decode(text))), 0);
}

/** A hash of an encoded value in which the order of properties counts. It is 0 if `hashEncoded` counts it too. */
export function hashKeyOrder(text: string, seed = 0): number {
  return mayDifferInKeyOrder(text) ? hashText(text, seed) : 0;
}

function mayDifferInKeyOrder(text: string): boolean {
  return !isJson(text) || (!hasDateMask(text) && text.includes('{'));
}

function mix(hash: number, word: number): number {
  const product = Math.imul(hash ^ word, 0x9e3779b1);
  return product ^ (product >>> 15);
}

const float = new DataView(new ArrayBuffer(8));

function hashPrimitive(value: unknown): number {
  if (typeof value === 'string') return hashText(value, 1 << 24);
  if (typeof value !== 'number' || Number.isNaN(value)) return hashText(String(value), 2 << 24);
  float.setFloat64(0, value === 0 ? 0 : value);
  return mix(mix(mix(3, float.getInt32(0)), float.getInt32(4)), 0);
}

/** The codec bounds the depth of a tree. The keys of an array are its indexes, so its order counts. */
function hashJson(value: unknown): number {
  if (typeof value !== 'object' || value === null) return hashPrimitive(value);
  let sum = Array.isArray(value) ? 4 : 5;
  for (const key of Object.keys(value)) sum = (sum + hashText(key, hashJson(Reflect.get(value, key)))) | 0;
  return sum;
}

/**
 * For a value of devalue, whose objects may be shared. A chain of references can be of any length, so this does not
 * recurse. It numbers the objects in the order in which a walk by sorted keys meets them.
 */
function hashGraph(root: unknown): number {
  const queue: object[] = [];
  // devalue stores a repeated string once, so it is hashed once too.
  const known = new Map<unknown, number>();
  const hashPart = (part: unknown): number => {
    let hash = known.get(part);
    if (hash !== undefined) return hash;
    if (typeof part !== 'object' || part === null) hash = hashPrimitive(part);
    else if (types.isDate(part)) hash = mix(6, hashPrimitive(part.getTime()));
    else if (types.isUint8Array(part))
      hash = hashText(Buffer.from(part).toString('latin1'), Buffer.isBuffer(part) ? 7 << 24 : 8 << 24);
    else hash = mix(9, queue.push(part));
    known.set(part, hash);
    return hash;
  };
  let hash = hashPart(root);
  for (const object of queue) {
    if (types.isMap(object) || types.isSet(object)) {
      hash = mix(mix(hash, types.isMap(object) ? 10 : 11), object.size);
      for (const [key, value] of object.entries()) hash = mix(mix(hash, hashPart(key)), hashPart(value));
      continue;
    }
    // A sparse array costs time only for the items that it has.
    const keys = Array.isArray(object) ? Object.keys(object) : Object.keys(object).sort();
    hash = mix(mix(hash, Array.isArray(object) ? object.length : -1), keys.length);
    for (const key of keys) hash = mix(hashText(key, hash), hashPart(Reflect.get(object, key)));
  }
  return hash;
}
