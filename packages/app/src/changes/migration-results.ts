// Checks what a named migration in memory returns. An arrow function returns its last expression also by accident, so
// a result is refused only if data would be lost. If a mistake and an intent look alike, there is a warning instead.
//
// 1. A function changes the state in place, and its result is dropped. It fails if that is a new state, and gets a
//    warning if it is a function, or any other object that the state does not hold.
// 2. A row function returns the new row. An accident gives a primitive, a part of the row, or a new array as from `map`
//    or `splice`, but no other new object. Such a result fails if it is the part that the function has assigned, or if
//    it has another kind than the row that the function has changed. Any other result gets a warning if it has
//    another kind without wrapping the row, is a part of the row, or has lost a change or all properties of the row.
import { isDeepStrictEqual, types } from 'node:util';
import { invalidValue } from '../errors.js';
import { isPlainObject, type Owners } from '../state/check-value.js';
import type { FieldValues } from '../state/fields.js';
import { encodeKey, type Key } from '../state/keys.js';
import { encodeRow } from '../state/row-codec.js';
import { Table } from '../state/table.js';
import type { RowTree } from '../state/tree.js';

/** Gets a sentence that quotes no data, once for each row that it concerns. */
export type Warn = (warning: string) => void;

const ADVICE = 'return the new row. If that is the new row, compute it without a change of the old one';

type RowFunction = (row: never, key: never) => unknown;

/** What a migration function has left. */
export interface FunctionRun {
  readonly state: FieldValues;
  /** The objects that the state holds. */
  readonly owners: Owners;
  readonly hasChanged: boolean;
  /** The fields before the migration. */
  readonly oldNames: readonly string[];
  /** The build's `state()`. */
  readonly initial: () => unknown;
}

/** Rule 1. @throws {AppError} `INVALID_VALUE` */
export function checkFunctionResult(result: unknown, run: FunctionRun, warn: Warn): void {
  const { state, owners } = run;
  if (!isObject(result) && typeof result !== 'function') return;
  if (result === state || owners.has(result) || Object.values(state).includes(result)) return;
  if (isPlainObject(result) && isNewState(result, run))
    throw invalidValue('it returned a new state, which would be dropped: change the state in place');
  warn(
    `it returns a value of the kind ${kindOf(result)} that is no part of the state, and is dropped. ` +
      'Change the state in place, and return nothing',
  );
}

/** A summary such as `{ users: 12 }` may have the names of fields too, so numbers count only among all fields. */
function isNewState(result: FieldValues, { state, hasChanged, oldNames, initial }: FunctionRun): boolean {
  const declared = initial() as FieldValues;
  const names = Object.keys(result);
  const fields = names.filter((name) =>
    [state, declared].some((each) => Object.hasOwn(each, name) && kindOf(each[name]) === kindOf(result[name])),
  );
  const isKept = (name: string): boolean =>
    result[name] instanceof Table || state[name] instanceof Table
      ? result[name] === state[name]
      : isDeepStrictEqual(result[name], state[name]);
  if (fields.length === 0 || [...names, ...Object.keys(state)].every(isKept)) return false;
  const hasAll = (all: readonly string[]): boolean => all.length > 0 && all.every((name) => names.includes(name));
  if (hasAll(oldNames) || hasAll(Object.keys(declared))) return true;
  return !hasChanged && fields.some((name) => typeof result[name] !== 'number');
}

/**
 * Rule 2. The function that it returns throws the `AppError` `INVALID_VALUE`.
 * @param tree has the stored form of each row until its function has returned.
 */
export function checkedRowFunction(change: RowFunction, table: string, tree: RowTree, warn: Warn): RowFunction {
  const isUnchanged = (row: unknown, key: Key): boolean => {
    const text = tree.get(encodeKey(key))?.text;
    return encodeRow(row, () => 'its row', undefined, text) === text;
  };
  return (row: unknown, key: Key) => {
    const oldParts = objectsIn(row);
    const oldNames = isPlainObject(row) ? Object.keys(row) : [];
    const result = change(row as never, key as never);
    // `mapRows` refuses `undefined`.
    if (result === row || result === undefined) return result;
    const isOtherKind = kindOf(result) !== kindOf(row);
    const wasPart = isObject(result) && oldParts.has(result);
    const isAssigned = isObject(result) && !wasPart && objectsIn(row).has(result);
    const replaces = (what: string): unknown => {
      warn(`it replaces a row of ${table} by ${what}. If that is not intended, return the new row`);
      return result;
    };
    if (isObject(result) && !wasPart && !isAssigned) {
      if (isOtherKind && contains(result, row)) return result;
      if (isPatch(result, oldNames)) return replaces('an object without any of its properties');
      if (!Array.isArray(result)) return isOtherKind ? replaces(`a value of the kind ${kindOf(result)}`) : result;
      if (!isOtherKind)
        return isUnchanged(row, key) || isDeepStrictEqual(result, row) ? result : replaces('another array');
    } else if (!isObject(result) && !isOtherKind) return result;
    const what = isOtherKind ? `a value of the kind ${kindOf(result)}` : 'a part of it';
    if (isAssigned || (isOtherKind && !isUnchanged(row, key)))
      throw invalidValue(`it changed the row, and returned ${what}, which would replace it: ${ADVICE}`);
    return replaces(what);
  };
}

/** A wrapper around the row loses nothing. */
function contains(result: object, row: unknown): boolean {
  return [...objectsIn(result)].some((object) => [...partsOf(object)].includes(row));
}

/** Whether the result looks like only the new properties of a row, such as `{ role: 'user' }`. */
function isPatch(result: object, oldNames: readonly string[]): boolean {
  if (!isPlainObject(result) || oldNames.some((name) => Object.hasOwn(result, name))) return false;
  return oldNames.length > Object.keys(result).length;
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}

/** Such as `Object`, `Null` or `Date`. */
function kindOf(value: unknown): string {
  return value instanceof Table ? 'Table' : Object.prototype.toString.call(value).slice('[object '.length, -1);
}

/** A value and all objects within it. */
function objectsIn(value: unknown): Set<unknown> {
  const objects = new Set([value]);
  for (const object of objects) for (const part of partsOf(object)) if (isObject(part)) objects.add(part);
  return objects;
}

function partsOf(value: unknown): Iterable<unknown> {
  if (Array.isArray(value) || isPlainObject(value)) return Object.values(value) as unknown[];
  if (types.isMap(value) || types.isSet(value)) return value.values();
  return isObject(value) && Object.getPrototypeOf(value) === null ? (Object.values(value) as unknown[]) : [];
}
