import type { Stepwise } from '@lolraft/raft-core/internal';
import { invalidValue } from '../errors.js';
import type { StateChanges } from './changes.js';
import { isPlainObject, type Owners, ValueCheck } from './check-value.js';
import { hashText } from './digest.js';
import { Fields, type FieldValues, type Part } from './fields.js';
import type { Key } from './keys.js';
import type { Rows } from './rows.js';
import { rowsOf, Table } from './table.js';
import { newRowTree, type RowTree } from './tree.js';

/**
 * The state of an app between two commands. It exists only in encoded form, so nothing outside of a command can change
 * it, and a node that has loaded a snapshot has exactly the state of one that has not.
 */
export interface StoredState {
  readonly fields: Fields;
  readonly tables: ReadonlyMap<string, RowTree>;
  /** The running sum of `tableDigest`, once it is known. Code that changes a tree must update it or drop it. */
  tablesDigest?: number | undefined;
}

export const NO_STATE: StoredState = { fields: Fields.from('{}'), tables: new Map() };

/** A copy that later commands do not change. It takes constant time for each table. */
export function cloneState({ fields, tables }: StoredState): StoredState {
  return { fields, tables: new Map([...tables].map(([name, tree]) => [name, tree.clone()])) };
}

export function tableDigest(name: string, { digest }: RowTree): number {
  return hashText(name, digest);
}

export function digestOf(state: StoredState): number {
  state.tablesDigest ??= [...state.tables].reduce((sum, table) => (sum + tableDigest(...table)) | 0, 0);
  return (state.fields.digest + state.tablesDigest) | 0;
}

/** A digest in which the order of keys counts: that of the fields, and within all values. */
export function keyOrderOf({ fields, tables }: StoredState): number {
  let digest = fields.keyOrder;
  for (const [name, tree] of tables) digest = (digest + hashText(name, tree.keyOrder)) | 0;
  return digest;
}

/** The same state with split fields. @throws {AppError} `INVALID_VALUE` if they would be too large. */
export function splitFields({ fields, tables }: StoredState): StoredState {
  const values = Object.entries(fields.decode()).filter(([name]) => !tables.has(name));
  return { fields: new Fields(fields.names, [], true).with([], Object.fromEntries(values), new Map()), tables };
}

/** See `Draft.of`. */
export function storeState(state: unknown): StoredState {
  return storeChanges(NO_STATE, Draft.of(state).changes());
}

/** Returns the new state, which replaces `state`: they share their trees. */
export function storeChanges(state: StoredState, changes: StateChanges): StoredState {
  const tables = tablesAfter(state.tables, changes);
  let tablesDigest = tables === state.tables ? state.tablesDigest : undefined;
  for (const { name, rows } of changes.tables) {
    if (rows.length === 0) continue;
    const tree = tables.get(name) as RowTree;
    if (tablesDigest !== undefined) tablesDigest -= tableDigest(name, tree);
    for (const [key, row, old] of rows) {
      if (row === undefined) tree.delete(key);
      else tree.replace(key, old ?? tree.get(key), row);
    }
    if (tablesDigest !== undefined) tablesDigest = (tablesDigest + tableDigest(name, tree)) | 0;
  }
  return { fields: changes.fields ?? state.fields, tables, tablesDigest };
}

function tablesAfter(old: StoredState['tables'], { tables, isComplete }: StateChanges): StoredState['tables'] {
  if (isComplete !== true && tables.every(({ name, source }) => source === name)) return old;
  const trees = new Map(isComplete === true ? [] : old);
  for (const { name, source } of tables) trees.set(name, source === null ? newRowTree() : (old.get(source) as RowTree));
  return trees;
}

/** Like `storeChanges` for each step. A failure leaves the trees half changed. */
export function* storeInSteps(state: StoredState, steps: Iterable<StateChanges>): Stepwise<StoredState> {
  let stored = state;
  for (const changes of steps) {
    stored = storeChanges(stored, changes);
    yield;
  }
  return stored;
}

/** A state whose fields are encoded, and whose rows are not yet. Its methods throw the `AppError` `INVALID_VALUE`. */
export class Draft {
  readonly #state: object;
  readonly #fields: Fields;
  readonly #tables: readonly (readonly [string, Rows])[];
  readonly #owners: Owners;

  constructor(state: object, fields: Fields, tables: readonly (readonly [string, Rows])[], owners: Owners) {
    this.#state = state;
    this.#fields = fields;
    this.#tables = tables;
    this.#owners = owners;
  }

  /**
   * @param base the fields that the state was decoded from.
   * @param lazy for a property that lol has added: its part if that is unused, or else true.
   * @param owners gets the objects of the state that the app has used, as they are encoded.
   */
  static of(
    state: unknown,
    base = NO_STATE.fields,
    lazy?: (name: string | symbol, property: PropertyDescriptor) => Part | boolean,
    owners: Owners = new Map(),
  ): Draft {
    if (!isPlainObject(state)) throw invalidValue('the state must be a plain object, such as { count: 0 }');
    const tables = new Map<Table<Key>, string>();
    const replaced = new Set(base.parts);
    const values: FieldValues = {};
    for (const name of Reflect.ownKeys(state)) {
      const property = Object.getOwnPropertyDescriptor(state, name) as PropertyDescriptor;
      const own = lazy?.(name, property) ?? false;
      const isData = typeof name === 'string' && name !== '__proto__' && 'value' in property && property.enumerable;
      // The check names what is wrong with the property.
      if (own === false && isData !== true)
        new ValueCheck(() => 'state').visit(Object.defineProperty({}, name, property));
      if (typeof own === 'object') replaced.delete(own);
      if (typeof own === 'object' || typeof name === 'symbol') continue;
      const value = state[name];
      if (value instanceof Table) {
        const table = value as Table<Key>;
        if (tables.has(table))
          throw invalidValue(`state.${name} and state.${tables.get(table) ?? ''} are the same Table`);
        tables.set(table, name);
        if (!base.isSplit) values[name] = null;
      } else values[name] = value;
    }
    const fields = base.with([...replaced], values, owners, Object.keys(state));
    return new Draft(
      state,
      fields,
      [...tables].map(([table, name]) => [name, rowsOf(table)]),
      owners,
    );
  }

  /** @param isComplete whether this draft has all tables of the state. */
  changes(isComplete = true): StateChanges {
    const tables = this.#tables.map(([name, table]) => ({
      name,
      source: table.source,
      rows: table.changes(name, this.#owners),
    }));
    this.#refuseCycle();
    return { fields: this.#fields, tables, isComplete };
  }

  /** Like `changes`. The first step has the fields and the tables, and the others have the rows. */
  *changesInSteps(): Generator<StateChanges, void, undefined> {
    const tables = this.#tables.map(([name, { source }]) => ({ name, source, rows: [] }));
    yield { fields: this.#fields, tables, isComplete: true };
    for (const [name, table] of this.#tables)
      for (const rows of table.changesInSteps(name, this.#owners)) yield { tables: [{ name, source: name, rows }] };
    this.#refuseCycle();
  }

  #refuseCycle(): void {
    if (this.#owners.has(this.#state)) throw invalidValue('the state contains itself, which cannot be stored');
  }
}
