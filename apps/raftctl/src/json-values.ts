// The values of a declared app as JSON. One that JSON lacks is an object whose only key names its type, in output and
// in input alike.
import { InvalidArgumentError } from '@lolraft/raft-core';
import type { Warn } from '@lolraft/raft-core/internal';
import { parseDate } from '@lolraft/transport-kit/internal';

/** A small encoded value can expand without bounds, because it may refer to one part many times. */
const MAX_CHARACTERS = 16 * 1024 * 1024;
/** Above the depth of any value that the codec writes. */
const MAX_DEPTH = 128;

/** By tag: the value, or undefined if the JSON does not fit. `read` converts the nested values. */
const READERS: Readonly<Record<string, (json: unknown, read: (json: unknown) => unknown, warn: Warn) => unknown>> = {
  $date: (json, _, warn) => (typeof json === 'string' ? new Date(parseDate(json, '$date', warn)) : undefined),
  $bigint: (json) => (typeof json === 'string' && /^-?\d+$/.test(json) ? BigInt(json) : undefined),
  $number: (json) => (typeof json === 'string' && /^(NaN|-?Infinity)$/.test(json) ? Number(json) : undefined),
  $bytes: (json) =>
    typeof json === 'string' && Buffer.from(json, 'base64').toString('base64') === json
      ? new Uint8Array(Buffer.from(json, 'base64'))
      : undefined,
  $set: (json, read) => (Array.isArray(json) ? new Set(json.map(read)) : undefined),
  $map: (json, read) =>
    Array.isArray(json) && json.every(isPair)
      ? new Map(json.map(([key, value]) => [read(key), read(value)]))
      : undefined,
  // A plain object that looks like one of these.
  $object: (json, read) => (isObject(json) ? mapValues(json, read) : undefined),
};

/** `undefined` is left out of an object, and is null elsewhere, as in `JSON.stringify`. */
export function valueToJson(root: unknown): unknown {
  const ancestors = new Set<object>();
  let left = MAX_CHARACTERS;
  const write = (value: unknown): unknown => {
    left -= 1 + (typeof value === 'string' ? value.length : 0);
    if (left < 0 || ancestors.size > MAX_DEPTH) throw new RangeError('too large');
    if (typeof value === 'bigint') return { $bigint: write(String(value)) };
    if (typeof value === 'number' && !Number.isFinite(value)) return { $number: String(value) };
    if (typeof value !== 'object' || value === null) return value;
    if (ancestors.has(value)) return { $omitted: 'a cycle' };
    ancestors.add(value);
    const json = writeObject(value, write);
    ancestors.delete(value);
    return json;
  };
  try {
    return write(root) ?? null;
  } catch (error) {
    if (error instanceof RangeError) return { $omitted: 'too large' };
    throw error;
  }
}

function writeObject(value: object, write: (value: unknown) => unknown): unknown {
  // Unlike `map`, this visits the holes of a sparse array, so that they count.
  if (Array.isArray(value)) return Array.from(value, write);
  if (value instanceof Date) return { $date: value.toJSON() };
  if (value instanceof Uint8Array) return { $bytes: write(Buffer.from(value).toString('base64')) };
  if (value instanceof Set) return { $set: Array.from(value, write) };
  if (value instanceof Map) return { $map: Array.from(value, write) };
  const defined = Object.entries(value).filter(([, each]) => each !== undefined);
  const json = Object.fromEntries(defined.map((entry) => entry.map(write) as [string, unknown]));
  return tagOf(json) === undefined ? json : { $object: json };
}

/** The inverse of `valueToJson`. @throws {InvalidArgumentError} */
export function valueFromJson(json: unknown, warn: Warn, depth = 0): unknown {
  if (depth > 2 * MAX_DEPTH) throw new InvalidArgumentError('the input is nested too deeply');
  const read = (inner: unknown): unknown => valueFromJson(inner, warn, depth + 1);
  if (Array.isArray(json)) return json.map(read);
  // JavaScript prints larger numbers with an exponent, so they do not look exact.
  if (typeof json === 'number' && Math.abs(json) > Number.MAX_SAFE_INTEGER && Math.abs(json) < 1e21)
    throw new InvalidArgumentError(`a number near ${json} would lose digits: pass it as a string, or as $bigint`);
  if (!isObject(json)) return json;
  const tag = tagOf(json);
  if (tag === undefined) return mapValues(json, read);
  const value = READERS[tag]?.(json[tag], read, warn);
  if (value !== undefined) return value;
  throw new InvalidArgumentError(`the input has an invalid ${tag}: "raftctl app --help" shows its form`);
}

function tagOf(object: object): string | undefined {
  const [key = '', ...others] = Object.keys(object);
  return others.length === 0 && (Object.hasOwn(READERS, key) || key === '$omitted') ? key : undefined;
}

function isObject(json: unknown): json is Record<string, unknown> {
  return typeof json === 'object' && json !== null && !Array.isArray(json);
}

function isPair(json: unknown): json is [unknown, unknown] {
  return Array.isArray(json) && json.length === 2;
}

function mapValues(object: object, map: (value: unknown) => unknown): object {
  return Object.fromEntries(Object.entries(object).map(([key, value]) => [key, map(value)]));
}
