// Checks what a named migration in memory returns. An arrow function returns its last expression also by accident.
//
// 1. A function changes the state in place, and its result is dropped. It fails if that is a new state, and gets a
//    warning if it is a function, or any other object that the state does not hold.
// 2. A row function returns the new row. It fails if that lacks a property of the old one, unless `drops` names it.
// 3. A row function that changes its row returns that row or a copy, whatever `drops` says. This also protects the
//    rows without properties, such as arrays.
// A result that holds the row itself has all that the row has.
import { isDeepStrictEqual, types } from 'node:util';
import type { NamedMigration } from '../declared-migrations.js';
import { invalidValue } from '../errors.js';
import { isPlainObject, type Owners } from '../state/check-value.js';
import type { FieldValues } from '../state/fields.js';
import { encodeKey, type Key } from '../state/keys.js';
import { kindOf } from '../state/kind-of.js';
import { encodeRow } from '../state/row-codec.js';
import { Table } from '../state/table.js';
import type { RowTree } from '../state/tree.js';

/** What the runs of one migration have found. On shards, it runs once for each key. */
export class Findings {
  /** The warnings, as sentences that quote no data. */
  readonly warnings = new Set<string>();
  /** By table: the properties that rows have lost against rule 2, up to one more than `MAX_LISTED`. */
  readonly lost = new Map<string, Set<string>>();
  /** Set if a primitive has replaced a row with properties. That is rarely intended, so `drops` would be bad advice. */
  primitive: { readonly table: string; readonly kind: string } | undefined;
}

/** The most lost properties that are listed for a table. A row may be a dictionary, with any number of them. */
const MAX_LISTED = 30;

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

/** Rule 1: checks the result of a migration function. @throws {AppError} `INVALID_VALUE` */
export function checkFunctionResult(result: unknown, run: FunctionRun, { warnings }: Findings): void {
  const { state, owners } = run;
  if (!isObject(result) && typeof result !== 'function') return;
  if (result === state || owners.has(result) || Object.values(state).includes(result)) return;
  if (isPlainObject(result) && isNewState(result, run))
    throw invalidValue('it returned a new state, which would be dropped: change the state in place');
  warnings.add(
    `it returns a value of the kind ${kindOf(result)} that is no part of the state, and is dropped. ` +
      'Change the state in place, and return nothing',
  );
}

/** Whether a result is a new state. A summary such as `{ users: 12 }` is not: numbers count only among all fields. */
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
 * Wraps a row function for rules 2 and 3. The wrapper throws the `AppError` `INVALID_VALUE` for rule 3. Rows may have
 * different properties, so it only collects their losses for `lossOf`.
 * @param tree has the stored form of each row until its function has returned.
 */
export function checkedRowFunction(
  { rows = {}, drops = [] }: NamedMigration,
  table: string,
  tree: RowTree,
  findings: Findings,
): RowFunction {
  const { lost } = findings;
  const change = rows[table] as RowFunction;
  const dropped = new Set(drops);
  const isUnchanged = (row: unknown, key: Key): boolean => {
    const text = tree.get(encodeKey(key))?.text;
    return encodeRow(row, () => 'its row', undefined, text) === text;
  };
  return (row: unknown, key: Key) => {
    const oldParts = objectsIn(row);
    const oldNames = isPlainObject(row) ? Object.keys(row).filter((name) => row[name] !== undefined) : [];
    const result = change(row as never, key as never);
    // `mapRows` refuses `undefined`.
    if (result === undefined || !isObject(row)) return result;
    const isPart = result !== row && objectsIn(row).has(result);
    const isCopy = result === row || (isPlainObject(row) ? isPlainObject(result) : isDeepStrictEqual(result, row));
    const holdsRow = (): boolean => objectsIn(result).has(row);
    if (isPart ? !oldParts.has(result) || !isUnchanged(row, key) : !isCopy && !holdsRow() && !isUnchanged(row, key))
      throw invalidValue(
        'it changed the row, and returned another value, which would replace it: return the new row. ' +
          'If that is the new row, compute it without a change of the old one',
      );
    for (const name of oldNames) {
      if (has(result, name) || dropped.has(`${table}.${name}`) || dropped.has(`${table}.*`)) continue;
      if (!isObject(result)) findings.primitive ??= { table, kind: result === null ? 'null' : `a ${typeof result}` };
      const names = lost.get(table) ?? new Set();
      if (names.size <= MAX_LISTED && !(has(row, name) && holdsRow())) lost.set(table, names.add(name));
    }
    return result;
  };
}

/** Why a migration that has run on all rows breaks rule 2. */
export function lossOf({ drops = [] }: NamedMigration, { lost, primitive }: Findings): string | undefined {
  if (primitive !== undefined)
    return (
      `the function for ${primitive.table} returned ${primitive.kind}, which would replace the row: ` +
      'return the new row, as in (row) => ({ ...row }). To delete rows, write a migration that is a function'
    );
  const paths = [...lost].flatMap(([table, names]) =>
    (names.size > MAX_LISTED ? ['*'] : [...names].sort()).map((name) => `${table}.${name}`),
  );
  if (paths.length === 0) return undefined;
  const list = [...drops, ...paths].map((path) => JSON.stringify(path)).join(', ');
  return (
    `rows would lose ${paths.join(', ')}: return the new row with all its properties, as in (row) => ({ ...row }). ` +
    `If the loss is intended, write drops: [${list}] beside rows`
  );
}

function has(value: unknown, name: string): boolean {
  return isPlainObject(value) && Object.hasOwn(value, name);
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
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
