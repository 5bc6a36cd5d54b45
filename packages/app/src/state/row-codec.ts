// The encoding of rows with dates in a log of changes. Only the leader encodes a row there, so all replicas have one
// text, and their digests need not ignore the order of its keys. Such a row needs neither devalue nor a second hash.
import { types } from 'node:util';
import { type Owners, ValueCheck } from './check-value.js';
import { checkLength, decode, encodeChecked, isJson } from './codec.js';

/** Precedes a JSON array: the row with each date as milliseconds since 1970, and its `DateMask`. */
const WITH_DATES = '@';

/** 1 for a date. For an object or array, the masks of those parts that have dates. */
type DateMask = 1 | { [key: string]: DateMask };
type Parts = Record<string, unknown>;

export function hasDateMask(text: string): boolean {
  return text.startsWith(WITH_DATES);
}

/**
 * Like `encode`. Only cluster version 9 may store the result.
 * @param old the stored text of the row. An unchanged row keeps it, also if `encode` has made it.
 */
export function encodeRow(value: unknown, name: () => string, owners?: Owners, old?: string): string {
  const check = new ValueCheck(name, owners);
  check.visit(value);
  if (check.isJsonWithDates && old !== undefined && !isJson(old) && encodeChecked(value, check) === old) return old;
  const text = check.isJsonWithDates ? WITH_DATES + JSON.stringify(withoutDates(value)) : encodeChecked(value, check);
  return checkLength(text, name, owners);
}

/** Like `encode`, for a stored row. It has no limit, because the row may be longer than by `encodeRow`. */
export function encodeForCalls(value: unknown, name: () => string): string {
  const check = new ValueCheck(name);
  check.visit(value);
  return encodeChecked(value, check);
}

/** Like `decode`, also for the results of `encodeRow`. It trusts the text, so it is not for the input of a client. */
export function decodeRow(text: string): unknown {
  if (!hasDateMask(text)) return decode(text);
  const [value, mask] = JSON.parse(text.slice(1)) as [unknown, DateMask];
  return withDates(value, mask);
}

/** Undefined if the value has no date. It copies only the objects that have one. */
function withoutDates(value: unknown): [unknown, DateMask] | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  if (typeof (value as Date).getTime === 'function' && types.isDate(value)) return [value.getTime(), 1];
  let result: [Parts, Record<string, DateMask>] | undefined;
  for (const key of Object.keys(value)) {
    const part = withoutDates((value as Parts)[key]);
    if (part === undefined) continue;
    result ??= [(Array.isArray(value) ? value.slice() : { ...value }) as Parts, {}];
    result[0][key] = part[0];
    result[1][key] = part[1];
  }
  return result;
}

function withDates(value: unknown, mask: DateMask): unknown {
  // JSON has null for the time of an invalid date.
  if (mask === 1) return new Date((value as number | null) ?? NaN);
  const parts = value as Parts;
  for (const key of Object.keys(mask)) parts[key] = withDates(parts[key], mask[key] as DateMask);
  return parts;
}
