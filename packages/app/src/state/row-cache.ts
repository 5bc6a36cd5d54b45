// Decoding is most of a scan, and a copy of a decoded row takes a fifth of that. Only queries use this cache, so the
// replicated state cannot depend on it.
import { isPlainObject } from './check-value.js';
import { decode } from './codec.js';
import type { Row } from './tree.js';

/** Characters of the cached rows of the process. Each row counts with `ROW_LENGTH` more. */
const MAX_LENGTH = 4 * 1024 * 1024;
const ROW_LENGTH = 64;
/** A full cache is emptied after misses of this many times its size. With LRU, a long scan would never get a hit. */
const RESET_FACTOR = 16;

/** The value is null if `copy` cannot copy it. */
const cache = new Map<Row, object | null>();
let missedLength = 0;

/** Like `decode` of the row's text. */
export function decodeCached(row: Row): unknown {
  const cached = cache.get(row);
  if (cached) return copy(cached);
  const value = decode(row.text);
  if (cached === null || typeof value !== 'object' || value === null) return value;
  missedLength += row.text.length + ROW_LENGTH;
  if (missedLength <= MAX_LENGTH) cache.set(row, isTree(value, new Set()) ? (copy(value) as object) : null);
  else if (missedLength > RESET_FACTOR * MAX_LENGTH) {
    cache.clear();
    missedLength = 0;
  }
  return value;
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
