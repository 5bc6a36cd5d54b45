import type { Stepwise } from '@lolraft/raft-core/internal';
import { invalidValue } from '../errors.js';
import { isPlainObject, type Owners, ValueCheck } from './check-value.js';
import { hashText } from './digest.js';
import { Fields, type FieldValues, type Part } from './fields.js';
import type { Key } from './keys.js';
import type { Rows } from './rows.js';
import { rowsOf, Table } from './table.js';
import type { RowTree } from './tree.js';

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

/** See `Draft.of` and `Draft.store`. */
export function storeState(state: unknown): StoredState {
  return Draft.of(state).store();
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
   */
  static of(
    state: unknown,
    base = NO_STATE.fields,
    lazy?: (name: string | symbol, property: PropertyDescriptor) => Part | boolean,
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
    const owners: Owners = new Map();
    const fields = base.with([...replaced], values, owners, Object.keys(state));
    return new Draft(
      state,
      fields,
      [...tables].map(([table, name]) => [name, rowsOf(table)]),
      owners,
    );
  }

  /** The trees of stored tables change only if all rows can be encoded. Returns the tree of each table. */
  storeRows(): [string, RowTree][] {
    const commits = this.#tables.map(([name, rows]) => [name, rows.prepare(name, this.#owners)] as const);
    this.#refuseCycle();
    return commits.map(([name, commit]) => [name, commit()]);
  }

  store(): StoredState {
    return { fields: this.#fields, tables: new Map(this.storeRows()) };
  }

  /** Like `store`, but a failure leaves the trees half changed. */
  *storeInSteps(): Stepwise<StoredState> {
    const tables = new Map<string, RowTree>();
    for (const [name, rows] of this.#tables) tables.set(name, yield* rows.storeInSteps(name, this.#owners));
    this.#refuseCycle();
    return { fields: this.#fields, tables };
  }

  #refuseCycle(): void {
    if (this.#owners.has(this.#state)) throw invalidValue('the state contains itself, which cannot be stored');
  }
}
