import { invalidValue } from '../errors.js';
import { isPlainObject, type Owners } from './check-value.js';
import { decode, encode } from './codec.js';
import type { Key } from './keys.js';
import { type Access, Rows, type RowTree } from './rows.js';
import { rowsOf, Table, tableOver } from './table.js';

/**
 * The state of an app between two commands. It exists only in encoded form, so nothing outside of a command can change
 * it, and a node that has loaded a snapshot has exactly the state of one that has not.
 */
export interface StoredState {
  /** The state object, with `null` for each table. */
  readonly fields: string;
  readonly tables: ReadonlyMap<string, RowTree>;
}

/** A copy that later commands do not change. It takes constant time for each table. */
export function cloneState({ fields, tables }: StoredState): StoredState {
  return { fields, tables: new Map([...tables].map(([name, tree]) => [name, tree.clone()])) };
}

const stateName = (): string => 'state';

/**
 * Encodes a state. The trees of its stored tables change only if all of it can be encoded.
 * @throws {AppError} `INVALID_VALUE`
 */
export function storeState(state: unknown): StoredState {
  if (!isPlainObject(state)) throw invalidValue('the state must be a plain object, such as { count: 0 }');
  const owners: Owners = new Map();
  const names = new Map<Table<Key>, string>();
  // The copy keeps getters and hidden properties, so that the codec refuses them.
  const fields: Record<string | symbol, unknown> = {};
  for (const name of Reflect.ownKeys(state)) {
    const property = Object.getOwnPropertyDescriptor(state, name) as PropertyDescriptor;
    const value: unknown = property.value;
    if (typeof name === 'symbol' || name === '__proto__' || !('value' in property) || property.enumerable !== true) {
      Object.defineProperty(fields, name, property);
    } else if (value instanceof Table) {
      const table = value as Table<Key>;
      if (names.has(table)) throw invalidValue(`state.${name} and state.${names.get(table) ?? ''} are the same Table`);
      names.set(table, name);
      fields[name] = null;
    } else fields[name] = value;
  }
  const text = encode(fields, stateName, owners);
  const commits: [string, () => RowTree][] = [];
  for (const [table, name] of names) commits.push([name, rowsOf(table).prepare(name, owners)]);
  if (owners.has(state)) throw invalidValue('the state contains itself, which cannot be stored');
  const tables = new Map<string, RowTree>();
  for (const [name, commit] of commits) tables.set(name, commit());
  return { fields: text, tables };
}

/** One command, query or migration on a stored state. It must end with `end`. */
export class Transaction {
  /** A decoded copy, for the app. */
  readonly state: Record<string, unknown>;
  readonly #access: Access;
  readonly #rows: Rows[] = [];
  #isCommitted = false;

  constructor(stored: StoredState, mode: 'read' | 'write', shardKey?: string) {
    this.#access = { mode, shardKey };
    this.state = decode(stored.fields) as Record<string, unknown>;
    for (const [name, tree] of stored.tables) {
      const rows = new Rows(tree, this.#access);
      this.#rows.push(rows);
      this.state[name] = tableOver(rows);
    }
  }

  /**
   * Returns the new stored state, which replaces the old one: they share their trees.
   * @throws {AppError} as `storeState`.
   */
  commit(state: unknown = this.state): StoredState {
    const stored = storeState(state);
    this.#isCommitted = true;
    return stored;
  }

  /** Undoes all changes unless they are committed. */
  end(): void {
    if (!this.#isCommitted) for (const rows of this.#rows) rows.rollBack();
    this.#access.mode = 'ended';
  }
}
