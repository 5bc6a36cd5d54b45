// Counts what differs between two states in memory. It decodes one pair of rows at a time, and only changed ones.
import { isDeepStrictEqual, types } from 'node:util';
import { isPlainObject } from './check-value.js';
import type { FieldValues } from './fields.js';
import { compareStrings } from './keys.js';
import type { ReportedChange } from './migration-report.js';
import { decodeRow } from './row-codec.js';
import type { StoredState } from './stored-state.js';
import { newRowTree, type RowTree } from './tree.js';

type Change = ReportedChange['change'];
type Counts = Record<Change, number>;

/** An object may be a dictionary with any number of names. Those beyond this many count as one, `OTHERS`. */
const MAX_NAMES = 100;
const OTHERS = '*';

const lostObject = (name: string): string => `it replaces an object in ${name} by null or another primitive`;
const noCounts = (): Counts => ({ added: 0, changed: 0, removed: 0 });

/** @param warnings gets a sentence for each change that may be a mistake. */
export function compareStates(before: StoredState, after: StoredState, warnings: Set<string>): ReportedChange[] {
  const fields = new Map<string, Counts>();
  const [oldValues, values] = [fieldValuesOf(before), fieldValuesOf(after)];
  countProperties(oldValues, values, fields);
  for (const name of Object.keys(values))
    if (losesObject(oldValues[name], values[name])) warnings.add(lostObject(name));
  const tables = new Set([...before.tables.keys(), ...after.tables.keys()]);
  return [
    ...byName(fields).map(([name, counts]): ReportedChange => ({ kind: 'field', name, change: changeOf(counts) })),
    ...[...tables].flatMap((name) => compareTables(name, before.tables.get(name), after.tables.get(name), warnings)),
  ];
}

function fieldValuesOf({ fields, tables }: StoredState): FieldValues {
  return Object.fromEntries(Object.entries(fields.decode()).filter(([name]) => !tables.has(name)));
}

function compareTables(
  name: string,
  before: RowTree | undefined,
  after: RowTree | undefined,
  warnings: Set<string>,
): ReportedChange[] {
  const rows = noCounts();
  const properties = new Map<string, Counts>();
  (after ?? newRowTree()).diff(before ?? newRowTree(), (_, old, text) => {
    if (old === undefined) rows.added++;
    else if (text === undefined) rows.removed++;
    else {
      const [oldRow, row] = [decodeRow(old), decodeRow(text)];
      if (countRow(oldRow, row, properties)) rows.changed++;
      if (losesObject(oldRow, row)) warnings.add(lostObject(name));
    }
    return true;
  });
  if (rows.removed > 0 && after?.size === 0) warnings.add(`it removes all rows of ${name}`);
  const change = before === undefined ? 'added' : after === undefined ? 'removed' : 'changed';
  if (change === 'changed' && rows.added + rows.changed + rows.removed === 0) return [];
  const changes: ReportedChange[] = [{ kind: 'table', name, change, rows }];
  for (const [property, counts] of byName(properties))
    changes.push({ kind: 'property', name: `${name}.${property}`, change: changeOf(counts), rows: counts });
  return changes;
}

/**
 * Whether an object or a collection has become a primitive, at any depth. Most accidents with an assignment look like
 * that, such as `items.map((item) => (item.count = 1))`.
 */
function losesObject(old: unknown, value: unknown): boolean {
  // Values may have cycles.
  const seen = new Set<unknown>();
  const pairs: (readonly [unknown, unknown])[] = [[old, value]];
  for (const [before, after] of pairs) {
    if (typeof before !== 'object' || before === null || types.isDate(before) || seen.has(before)) continue;
    if (typeof after !== 'object' || after === null) return true;
    seen.add(before);
    if (types.isMap(before) && types.isMap(after))
      for (const [key, part] of before) if (after.has(key)) pairs.push([part, after.get(key)]);
    if (!isPlainObject(before) && !Array.isArray(before)) continue;
    for (const [key, part] of Object.entries<unknown>(before as FieldValues))
      if (Object.hasOwn(after, key)) pairs.push([part, (after as FieldValues)[key]]);
  }
  return false;
}

/** Returns whether the rows differ. Their texts may differ only in the encoding, or in the order of keys. */
function countRow(old: unknown, row: unknown, properties: Map<string, Counts>): boolean {
  const differs = countProperties(isPlainObject(old) ? old : {}, isPlainObject(row) ? row : {}, properties);
  return differs || !isDeepStrictEqual(old, row);
}

/** Returns whether any property differs. */
function countProperties(before: FieldValues, after: FieldValues, counts: Map<string, Counts>): boolean {
  let differs = false;
  const count = (name: string, change: Change): void => {
    const key = counts.size < MAX_NAMES || counts.has(name) ? name : OTHERS;
    const own = counts.get(key) ?? noCounts();
    own[change]++;
    counts.set(key, own);
    differs = true;
  };
  for (const name of Object.keys(before)) {
    if (!Object.hasOwn(after, name)) count(name, 'removed');
    else if (!isDeepStrictEqual(before[name], after[name])) count(name, 'changed');
  }
  for (const name of Object.keys(after)) if (!Object.hasOwn(before, name)) count(name, 'added');
  return differs;
}

function byName(counts: Map<string, Counts>): [string, Counts][] {
  return [...counts].sort(([a], [b]) => compareStrings(a, b));
}

function changeOf({ added, changed, removed }: Counts): Change {
  if (changed + removed === 0) return 'added';
  return added + changed === 0 ? 'removed' : 'changed';
}
