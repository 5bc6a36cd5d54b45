import { inspect, type InspectOptions } from 'node:util';
import { showEndedState } from './check-value.js';
import { Cursor, type Range } from './cursor.js';
import { decodeKey, encodeKey, type Key } from './keys.js';
import { Rows } from './rows.js';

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
  has: (target, name) => (name !== 'toJSON' && name in target) || (!isProbe(name) && refuseObjectUse()),
  getOwnPropertyDescriptor: (_target, name) => (isProbe(name) ? undefined : refuseObjectUse()),
  set: refuseObjectUse,
  defineProperty: refuseObjectUse,
  deleteProperty: refuseObjectUse,
  ownKeys: refuseObjectUse,
};

/** A base class whose constructor returns a proxy, which then gets the private fields of the subclass. */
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
    // The inspect method is defined outside the class, so that the published types do not depend on Node's types.
    Object.defineProperty(Table.prototype, inspect.custom, {
      value(this: Table<Key>, _depth: number, options: InspectOptions) {
        // With `showProxy`, as for `%o`, Node passes the target of the proxy.
        return #rows in this ? this.#inspect(options) : 'Table';
      },
    });
    // A logger may serialize a table. A running call gets all rows, because it may also store or return that text.
    // In a log of calls, `JSON.stringify` of a table has failed commands, and a replay needs the same outcomes.
    Object.defineProperty(Table.prototype, 'toJSON', {
      get(this: object) {
        if (!(#rows in this)) return undefined;
        const { mode } = this.#rows;
        if (mode === 'ended') return showEndedState;
        return mode === 'evaluate' || mode === 'read' ? (): unknown[] => [...this] : undefined;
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
    this.#rows.readsRange({ low: '', high: undefined });
    return this.#rows.tree.size;
  }

  has(key: K): boolean {
    return this.#rows.has(this.#encode(key));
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
    for (const cursor = new Cursor(this.#rows, range); cursor.advance(); ) yield decodeKey(cursor.key) as K;
  }

  /** The values in the order of their keys. */
  *values(range?: Range<K>): Generator<V, void, undefined> {
    for (const cursor = new Cursor(this.#rows, range); cursor.advance(); ) yield cursor.value as V;
  }

  /** The rows in the order of their keys. */
  *entries(range?: Range<K>): Generator<[K, V], void, undefined> {
    for (const cursor = new Cursor(this.#rows, range); cursor.advance(); )
      yield [decodeKey(cursor.key) as K, cursor.value as V];
  }

  forEach(visit: (value: V, key: K) => void): void {
    for (const [key, value] of this.entries()) visit(value, key);
  }

  [Symbol.iterator](): Generator<[K, V], void, undefined> {
    return this.entries();
  }

  /** The table's text for `console.log`, which would otherwise show an empty object. */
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
