import { types } from 'node:util';
import { isPlainObject } from './check-value.js';
import { decode, isJson } from './codec.js';

/** JSON repeats shared parts, so a short text may stand for a huge or endless one. These bound the work. */
const MAX_EXPANSION = 16;
const MIN_BUDGET = 64 * 1024;
const MAX_DEPTH = 256;

/**
 * The JSON text of an encoded value. Undefined if it is JSON already, or if JSON would lose data, as of a Map or NaN.
 * @throws {Error} if the text is damaged.
 */
export function jsonCopyOf(text: string): string | undefined {
  if (isJson(text)) return undefined;
  let budget = MIN_BUDGET + MAX_EXPANSION * text.length;
  const isKept = (value: unknown, depth: number): boolean => {
    budget -= 1 + (typeof value === 'string' || Array.isArray(value) ? value.length : 0);
    if (budget < 0 || depth > MAX_DEPTH) return false;
    if (typeof value === 'number' || types.isDate(value)) return Number.isFinite(Number(value));
    if (typeof value !== 'object' || value === null) return typeof value !== 'bigint';
    if (Array.isArray(value)) return value.every((item) => isKept(item, depth + 1));
    if (!isPlainObject(value) && Object.getPrototypeOf(value) !== null) return false;
    return Object.entries(value).every(([key, part]) => isKept(key, depth) && isKept(part, depth + 1));
  };
  const root = decode(text);
  return isKept(root, 0) ? JSON.stringify(root) : undefined;
}
