import { invalidValue } from '../errors.js';
import { isPlainObject, type Owners } from './check-value.js';
import { decode, encode } from './codec.js';
import { hashEncoded, hashText } from './digest.js';
import type { Key } from './keys.js';
import { type Access, Rows } from './rows.js';
import { rowsOf, Table, tableOver } from './table.js';
import type { RowTree } from './tree.js';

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

/** The last fields that were hashed. Most commands change only rows, and reuse this hash. */
let lastFields = { text: '', hash: 0 };

/** The digest of a state. Its cost does not depend on the number of rows: each table keeps its own digest. */
export function digestOf({ fields, tables }: StoredState): number {
  if (fields !== lastFields.text) lastFields = { text: fields, hash: hashEncoded(fields) };
  let digest = lastFields.hash;
  for (const [name, tree] of tables) digest = (digest + hashText(name, tree.digest)) | 0;
  return digest;
}

/** A digest in which the order of keys counts: that of the fields, and within all values. */
export function keyOrderOf({ fields, tables }: StoredState): number {
  let digest = hashText(fields);
  for (const [name, tree] of tables) digest = (digest + hashText(name, tree.keyOrder)) | 0;
  return digest;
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
  const tables = [...names].map(([table, name]): [string, Rows] => [name, rowsOf(table)]);
  return { fields: text, tables: storeTables(tables, owners, state) };
}

/** Encodes the changed rows of all tables, and only then stores them. @throws {AppError} `INVALID_VALUE` */
function storeTables(tables: readonly [string, Rows][], owners: Owners, state: object): Map<string, RowTree> {
  const commits = tables.map(([name, rows]) => [name, rows.prepare(name, owners)] as const);
  if (owners.has(state)) throw invalidValue('the state contains itself, which cannot be stored');
  const trees = new Map<string, RowTree>();
  for (const [name, commit] of commits) trees.set(name, commit());
  return trees;
}

type Fields = Readonly<Record<string, unknown>>;

/**
 * The last fields that were decoded, if none of them is an object. Most commands change only rows, and neither decode
 * nor encode the fields then. That saves about 7% of their time: see `npm run bench -- --app`.
 */
let lastFlat: { readonly text: string; readonly fields: Fields } | undefined;

function isFlat(fields: Fields): boolean {
  return Object.values(fields).every((value) => typeof value !== 'object' || value === null);
}

/** One command, query or migration on a stored state. It must end with `end`. */
export class Transaction {
  /** A decoded copy, for the app. */
  readonly state: Record<string, unknown>;
  readonly #stored: StoredState;
  readonly #access: Access;
  readonly #rows: [name: string, rows: Rows][] = [];
  /** The state as the app got it, if it has no objects but tables. */
  readonly #flat: Fields | undefined;

  constructor(stored: StoredState, mode: 'read' | 'write', shardKey?: string) {
    const text = stored.fields;
    this.#stored = stored;
    this.#access = { mode, shardKey };
    this.state = text === lastFlat?.text ? { ...lastFlat.fields } : (decode(text) as Record<string, unknown>);
    if (text !== lastFlat?.text && isFlat(this.state)) lastFlat = { text, fields: { ...this.state } };
    for (const [name, tree] of stored.tables) {
      const rows = new Rows(tree, this.#access);
      this.#rows.push([name, rows]);
      this.state[name] = tableOver(rows);
    }
    if (text === lastFlat?.text && mode === 'write') this.#flat = { ...this.state };
  }

  /**
   * Returns the new stored state, which replaces the old one: they share their trees.
   * @throws {AppError} as `storeState`.
   */
  commit(state: unknown = this.state): StoredState {
    return state === this.state && this.#hasSameFields()
      ? { fields: this.#stored.fields, tables: storeTables(this.#rows, new Map(), this.state) }
      : storeState(state);
  }

  #hasSameFields(): boolean {
    const flat = this.#flat;
    if (flat === undefined) return false;
    const names = Object.keys(flat);
    const present = Reflect.ownKeys(this.state);
    return (
      names.length === present.length &&
      Object.getPrototypeOf(this.state) === Object.prototype &&
      names.every((name, i) => name === present[i] && Object.is(flat[name], this.state[name]))
    );
  }

  /** Changes that are not committed are dropped. */
  end(): void {
    this.#access.mode = 'ended';
  }
}
