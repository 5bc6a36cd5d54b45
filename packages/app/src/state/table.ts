import { inspect, type InspectOptions } from 'node:util';
import { checkOptionNames, InvalidArgumentError, type OptionNames } from '@lolraft/raft-core';
import { decodeKey, encodeKey, type Key, prefixEnd } from './keys.js';
import { Rows } from './rows.js';

/** The beginning of a string key, or the first parts of a tuple key. */
export type KeyPrefix<K extends Key> = K extends string ? string : K extends number ? never : Readonly<Partial<K>>;

/** Selects rows of a table. All bounds that are given apply. */
export interface Range<K extends Key> {
  /** The lower bound, inclusive. */
  readonly from?: K | KeyPrefix<K> | undefined;
  /** The upper bound, exclusive. */
  readonly to?: K | KeyPrefix<K> | undefined;
  /** Only keys that come after this one in the direction of the scan: the last key of the previous page. */
  readonly after?: K | undefined;
  readonly prefix?: KeyPrefix<K> | undefined;
  /** Begins at the largest key. */
  readonly reverse?: boolean | undefined;
  /** The maximum number of rows. */
  readonly limit?: number | undefined;
}

const RANGE: OptionNames<Range<Key>> = { from: true, to: true, after: true, prefix: true, reverse: true, limit: true };

const SHOWN_ROWS = 100;

function refuseObjectUse(): never {
  throw new TypeError(
    'a Table is no plain object: use get, set, delete, keys(), values() or [...table], as with a Map',
  );
}

/** `await`, `JSON.stringify` and `console.log` probe any object for `then`, `toJSON` and `href`. */
function isProbe(name: string | symbol): boolean {
  return typeof name === 'symbol' || name === 'then' || name === 'toJSON' || name === 'href';
}

/**
 * Without this guard, `table[key]`, `delete table[key]`, `Object.keys(table)` and the like would silently miss the
 * rows.
 */
const OBJECT_GUARD: ProxyHandler<object> = {
  get: (target, name, table): unknown =>
    name in target || isProbe(name) ? Reflect.get(target, name, table) : refuseObjectUse(),
  has: (target, name) => name in target || (!isProbe(name) && refuseObjectUse()),
  getOwnPropertyDescriptor: (_target, name) => (isProbe(name) ? undefined : refuseObjectUse()),
  set: refuseObjectUse,
  defineProperty: refuseObjectUse,
  deleteProperty: refuseObjectUse,
  ownKeys: refuseObjectUse,
};

/** Its constructor returns a proxy, which then gets the private fields of the subclass. */
// eslint-disable-next-line @typescript-eslint/no-extraneous-class -- Only a base class can replace `this`.
class Guarded {
  constructor() {
    // biome-ignore lint/correctness/noConstructorReturn: see above.
    return new Proxy(this, OBJECT_GUARD);
  }
}

let getRows: (table: Table<Key>) => Rows;
/** Hands the rows of a stored table to the constructor. */
let storedRows: Rows | undefined;

/**
 * A map that is ordered by key, for the large parts of a state. A command costs only the rows that it uses.
 *
 * A table is a field of the state itself. In a command, a row may be changed in place, as in a `Map`.
 */
export class Table<K extends Key = string, V = unknown> extends Guarded implements Iterable<[K, V]> {
  readonly #rows: Rows = storedRows ?? new Rows();

  static {
    getRows = (table) => table.#rows;
    // Defined outside the class, so that the published types do not depend on Node's types.
    Object.defineProperty(Table.prototype, inspect.custom, {
      value(this: Table<Key>, _depth: number, options: InspectOptions) {
        // With `showProxy`, as for `%o`, Node passes the target of the proxy.
        return #rows in this ? this.#inspect(options) : 'Table';
      },
    });
  }

  constructor(entries?: Iterable<readonly [K, V]>) {
    super();
    // Each command gets a new Table over the stored rows, without the fields and methods of a subclass.
    if (new.target !== Table)
      throw new TypeError('a Table cannot have a subclass: write functions that take the table');
    if (entries !== undefined) for (const [key, value] of entries) this.set(key, value);
  }

  get size(): number {
    this.#rows.checkShard(undefined);
    return this.#rows.tree.size;
  }

  has(key: K): boolean {
    return this.#rows.tree.has(this.#encode(key));
  }

  get(key: K): V | undefined {
    return this.#rows.get(this.#encode(key)) as V | undefined;
  }

  set(key: K, value: V): this {
    this.#rows.set(this.#encode(key), value);
    return this;
  }

  /** Returns whether the row existed. */
  delete(key: K): boolean {
    return this.#rows.delete(this.#encode(key));
  }

  clear(): void {
    this.#rows.checkShard(undefined);
    this.#rows.clear();
  }

  /** The keys in order. Rows may be added and deleted meanwhile. */
  *keys(range?: Range<K>): Generator<K, void, undefined> {
    for (const key of this.#scan(range)) yield decodeKey(key) as K;
  }

  /** The values in the order of their keys. */
  *values(range?: Range<K>): Generator<V, void, undefined> {
    for (const key of this.#scan(range)) yield this.#rows.get(key) as V;
  }

  /** The rows in the order of their keys. */
  *entries(range?: Range<K>): Generator<[K, V], void, undefined> {
    for (const key of this.#scan(range)) yield [decodeKey(key) as K, this.#rows.get(key) as V];
  }

  forEach(visit: (value: V, key: K) => void): void {
    for (const [key, value] of this.entries()) visit(value, key);
  }

  [Symbol.iterator](): Generator<[K, V], void, undefined> {
    return this.entries();
  }

  /** For `console.log`, which would show an empty object. */
  #inspect(options: InspectOptions): string {
    const rows = this.#rows.isListable ? [...this.entries({ limit: SHOWN_ROWS + 1 })] : undefined;
    if (rows === undefined) return 'Table { <rows of a shard, or of a call that has ended> }';
    const shown = inspect(new Map(rows.slice(0, SHOWN_ROWS)), options).replace(/^Map\(\d+\)/, '');
    return `Table(${this.size})${shown}${rows.length > SHOWN_ROWS ? ' and more rows' : ''}`;
  }

  #encode(key: K): string {
    const encoded = encodeKey(key);
    this.#rows.checkShard(key);
    return encoded;
  }

  /** Searches the tree again for each key, because the caller may change it between two keys. */
  *#scan(range: Range<K> = {}): Generator<string, void, undefined> {
    const rows = this.#rows;
    const { low, high, reverse, limit } = boundsOf(range);
    rows.checkShard(typeof range.prefix === 'object' ? (range.prefix as Key) : undefined);
    let key = reverse ? rows.tree.nextLowerKey(high) : rows.tree.getPairOrNextHigher(low)?.[0];
    for (let left = limit; left > 0 && key !== undefined; left--) {
      if (key < low || (high !== undefined && key >= high)) return;
      yield key;
      key = reverse ? rows.tree.nextLowerKey(key) : rows.tree.nextHigherKey(key);
    }
  }
}

/** Encoded bounds: `low` is included, `high` is excluded. */
function boundsOf(range: Range<Key>): { low: string; high: string | undefined; reverse: boolean; limit: number } {
  checkOptionNames('a range', range, RANGE, { only: true });
  const { reverse = false, limit = Infinity } = range;
  if (!(limit === Infinity || (Number.isInteger(limit) && limit >= 0)))
    throw new InvalidArgumentError(`limit must be an integer from 0 on, not ${limit}`);
  const [from, to, after, prefix] = [range.from, range.to, range.after, range.prefix].map((key) =>
    key === undefined ? undefined : encodeKey(key as Key),
  );
  const lows = [from ?? '', after === undefined || reverse ? '' : `${after}\0`, prefix ?? ''];
  const highs = [to, reverse ? after : undefined, prefixEnd(prefix ?? '')].filter((bound) => bound !== undefined);
  return { low: lows.sort().at(-1) as string, high: highs.sort()[0], reverse, limit };
}

export function rowsOf(table: Table<Key>): Rows {
  return getRows(table);
}

export function tableOver(rows: Rows): Table<Key> {
  storedRows = rows;
  const table = new Table<Key>();
  storedRows = undefined;
  return table;
}
