// Decoding is most of a scan, and a copy of a decoded row takes a fifth of that. A log of calls uses this cache only
// for queries, so that replicas cannot differ by it.
import { types } from 'node:util';
import { isPlainObject } from './check-value.js';
import { decodeRow } from './row-codec.js';
import type { Row } from './tree.js';

/** Characters of the cached rows of the process. Each row counts with `ROW_LENGTH` more. */
const MAX_LENGTH = 4 * 1024 * 1024;
const ROW_LENGTH = 64;
/** A full cache is emptied after misses of this many times its size. With LRU, a long scan would never get a hit. */
const RESET_FACTOR = 16;

/** The value is null if `copy` cannot copy it. */
const cache = new Map<Row, object | null>();
let maxLength = MAX_LENGTH;
let missedLength = 0;

/** Empties the cache, and sets its size in characters. A simulation varies that, because no result may depend on it. */
export function resetRowCache(length = MAX_LENGTH): void {
  cache.clear();
  maxLength = length;
  missedLength = 0;
}

/** Like `decodeRow` of the row's text. */
export function decodeCached(row: Row): unknown {
  const cached = cache.get(row);
  if (cached) return copy(cached);
  const value = decodeRow(row.text);
  if (cached === null || typeof value !== 'object' || value === null) return value;
  missedLength += row.text.length + ROW_LENGTH;
  if (missedLength <= maxLength) cache.set(row, isTree(value, new Set()) ? (copy(value) as object) : null);
  else if (missedLength > RESET_FACTOR * maxLength) resetRowCache(maxLength);
  return value;
}

/**
 * Whether a result of `decodeCached` is known to be unchanged, so that it need not be encoded. A changed row leaves the
 * cache, because its command replaces it.
 */
export function isUnchanged(row: Row, value: unknown): boolean {
  const cached = cache.get(row);
  if (!cached) return false;
  if (isCopyOf(cached, value, new Set())) return true;
  cache.delete(row);
  missedLength -= row.text.length + ROW_LENGTH;
  return false;
}

/** The order of keys counts, and `value` must have no object twice. */
function isCopyOf(cached: unknown, value: unknown, seen: Set<unknown>): boolean {
  if (typeof cached !== 'object' || cached === null) return Object.is(cached, value);
  if (typeof value !== 'object' || value === null || seen.has(value)) return false;
  if (Object.getPrototypeOf(cached) !== Object.getPrototypeOf(value)) return false;
  seen.add(value);
  if (types.isDate(cached)) return types.isDate(value) && cached.getTime() === value.getTime();
  if (Array.isArray(cached) && cached.length !== (value as unknown[]).length) return false;
  const [keys, others] = [Object.keys(cached), Object.keys(value)];
  return (
    keys.length === others.length &&
    keys.every((key, at) => key === others[at] && isCopyOf(Reflect.get(cached, key), Reflect.get(value, key), seen))
  );
}

/** Whether a value has only primitives, plain objects, dense arrays and dates, and no object twice. */
function isTree(value: unknown, seen: Set<object>): boolean {
  if (typeof value !== 'object' || value === null) return true;
  if (seen.has(value)) return false;
  seen.add(value);
  if (!isPlainObject(value) && !Array.isArray(value)) return value instanceof Date;
  const items: unknown[] = Object.values(value);
  return (!Array.isArray(value) || items.length === value.length) && items.every((item) => isTree(item, seen));
}

function copy(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(copy);
  if (typeof (value as Date).getTime === 'function') return new Date((value as Date).getTime());
  const object: Record<string, unknown> = { ...value };
  for (const key in object) if (typeof object[key] === 'object') object[key] = copy(object[key]);
  return object;
}
