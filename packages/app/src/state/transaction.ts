import type { Stepwise } from '@lolraft/raft-core/internal';
import { checkDeadline } from '../deadline.js';
import { lateUse, type LateUseListener } from '../dropped-promises.js';
import type { StateChanges } from './changes.js';
import { INSPECT, type Owners, showEndedState, showLazyState } from './check-value.js';
import type { FieldValues, Part } from './fields.js';
import { HeldValues } from './held-values.js';
import type { Key } from './keys.js';
import type { ReadSet } from './read-set.js';
import { type Access, Rows } from './rows.js';
import { Draft, storeChanges, type StoredState, storeInSteps } from './stored-state.js';
import { rowsOf, Table, tableOver } from './table.js';
import type { RowTree } from './tree.js';

/**
 * One command, query or migration on a stored state. It must end with `end`.
 *
 * The app gets an object whose getters decode each field, and create each table, at its first use. If the state has
 * tables, a proxy even delays these getters until the app lists, adds or removes properties. A state without tables is
 * no proxy, because `structuredClone` would refuse it.
 */
export class Transaction {
  readonly state: FieldValues;
  /** What `commit` has stored. */
  committed: StateChanges | undefined;
  readonly #stored: StoredState;
  readonly #access: Access;
  readonly #values = new Map<Part, FieldValues>();
  readonly #tables = new Map<string, Table<Key>>();
  /** Defined once the object has its properties: the getters among them, each with its part unless it is a table. */
  #getters: Map<unknown, Part | undefined> | undefined;

  /** @param hasLimit whether the call will have a deadline, which only a getter can check. */
  constructor(
    stored: StoredState,
    mode: Exclude<Access['mode'], 'ended'>,
    shardKey?: string,
    reads?: ReadSet,
    hasLimit = false,
  ) {
    const { fields, tables } = stored;
    this.#stored = stored;
    this.#access = { mode, shardKey, reads, lateUseListener: undefined };
    if (tables.size > 0) this.state = new Proxy<FieldValues>(newTarget(), new Traps(this));
    else if (fields.isSplit || reads !== undefined || hasLimit || mode === 'evaluate') this.state = this.expand({});
    else {
      this.#getters = new Map();
      this.state = (fields.parts[0] as Part).decode();
    }
  }

  /** The stored trees that the app has used. */
  get usedTrees(): RowTree[] {
    return [...this.#tables.keys()].map((name) => this.#stored.tables.get(name) as RowTree);
  }

  /** Reads a property of the proxy. */
  get(target: object, name: string | symbol): unknown {
    if (this.#getters !== undefined || typeof name === 'symbol') return Reflect.get(target, name);
    if (this.#stored.tables.has(name)) return this.#table(name);
    const part = this.#partOf(name);
    if (part !== undefined) return this.#field(part, name);
    return Reflect.get(this.#access.lateUseListener === undefined ? target : this.expand(target), name);
  }

  /** Sets a property of the proxy. */
  set(target: object, name: string | symbol, value: unknown): boolean {
    const isField = this.#getters === undefined && typeof name === 'string' && !this.#stored.tables.has(name);
    const part = isField && !(value instanceof Table) ? this.#partOf(name) : undefined;
    return Reflect.set(part === undefined ? this.expand(target) : this.#valuesOf(part), name, value);
  }

  /** Gives the object a property for each field and table, unless it has them. */
  expand<T extends object>(target: T): T {
    if (this.#getters !== undefined) return target;
    const { fields, tables } = this.#stored;
    const getters = new Map<unknown, Part | undefined>();
    const parts = new Map<string, Part>();
    for (const part of fields.parts) for (const name of part.names) if (!tables.has(name)) parts.set(name, part);
    for (const name of fields.names) {
      const part = parts.get(name);
      const get = (): unknown => (part === undefined ? this.#table(name) : this.#field(part, name));
      const store = part && ((value: unknown): void => void (this.#valuesOf(part)[name] = value));
      function set(this: object, value: unknown): void {
        // A copy of the property must not change the state. For a frozen object, the definition throws.
        if (store !== undefined && this === target && !Object.isFrozen(this)) store(value);
        else Object.defineProperty(this, name, { value, writable: true, enumerable: true, configurable: true });
      }
      Object.defineProperty(target, name, { get, set, enumerable: true, configurable: true });
      getters.set(get, part);
    }
    this.#getters = getters;
    this.#showAsEnded(target);
    return Object.defineProperty(target, INSPECT, { value: showLazyState, enumerable: false, writable: true });
  }

  /** Keeps a serializer away from getters that throw. A field may have the name `toJSON` too. */
  #showAsEnded(state: object): void {
    if (this.#access.lateUseListener !== undefined && this.#getters !== undefined && !Object.hasOwn(state, 'toJSON'))
      Reflect.defineProperty(state, 'toJSON', { value: showEndedState, configurable: true });
  }

  #partOf(name: string): Part | undefined {
    return this.#stored.fields.parts.find(({ names }) => names.includes(name));
  }

  #field(part: Part, name: string): unknown {
    this.#access.reads?.field(name);
    return this.#valuesOf(part)[name];
  }

  #valuesOf(part: Part): FieldValues {
    checkDeadline();
    // Only a command of a log of changes ends with a listener. A log of calls must replay without this error.
    if (this.#access.lateUseListener !== undefined)
      throw lateUse('a field of the state was used after its command had ended', this.#access.lateUseListener);
    let values = this.#values.get(part);
    if (values === undefined) this.#values.set(part, (values = part.decode()));
    return values;
  }

  #table(name: string): Table<Key> {
    checkDeadline();
    let table = this.#tables.get(name);
    if (table === undefined)
      this.#tables.set(name, (table = tableOver(new Rows(this.#stored.tables.get(name), this.#access, name))));
    return table;
  }

  /**
   * Returns the new stored state, which replaces the old one: they share their trees.
   * @throws {AppError} `INVALID_VALUE`. Nothing has changed then.
   */
  commit(): StoredState {
    return storeChanges(this.#stored, (this.committed = this.changes()));
  }

  /** What `commit` would store. @throws {AppError} `INVALID_VALUE` */
  changes(): StateChanges {
    if (this.#getters !== undefined) return this.#draft(this.state).changes();
    let { fields } = this.#stored;
    const owners: Owners = new Map();
    const changed: Part[] = [];
    let values: FieldValues | undefined;
    for (const [part, own] of this.#values) {
      if (!part.mayDifferFrom(own)) continue;
      changed.push(part);
      values = values === undefined ? own : { ...values, ...own };
    }
    if (values !== undefined) fields = fields.with(changed, values, owners);
    const used: [string, Rows][] = [];
    for (const [name, table] of this.#tables) used.push([name, rowsOf(table)]);
    return new Draft(this.state, fields, used, owners).changes(false);
  }

  /** Records the rows and fields that the app has now. */
  heldValues(): HeldValues {
    const rows = [...this.#tables.values()].flatMap((table) => [...rowsOf(table).decoded.values()]);
    return new HeldValues(this.state, [...this.#values.values(), ...rows]);
  }

  /** Stores the result of a migration. A failure leaves the stored trees half changed. */
  commitInSteps(state: unknown): Stepwise<StoredState> {
    return storeInSteps(this.#stored, this.changesInSteps(state));
  }

  /** What `commitInSteps` would store. @param owners see `Draft.of`. */
  changesInSteps(state: unknown, owners?: Owners): Iterable<StateChanges> {
    return this.#draft(state, owners).changesInSteps();
  }

  #draft(state: unknown, owners?: Owners): Draft {
    const { fields } = this.#stored;
    // eslint-disable-next-line @typescript-eslint/unbound-method -- The getter is only compared.
    const lazy = (name: string | symbol, { get, value, enumerable }: PropertyDescriptor): Part | boolean => {
      if (enumerable !== true || this.#getters?.has(get) !== true) return value === showLazyState;
      const part = this.#getters.get(get);
      const isAlone = fields.isSplit && part?.names.length === 1 && part.names[0] === name;
      return isAlone && !this.#values.has(part) ? part : true;
    };
    return Draft.of(state, fields, lazy, owners);
  }

  /** Undoes `end` for the next step of a named migration. */
  resume(): void {
    this.#access.lateUseListener = undefined;
    this.#access.mode = 'evaluate';
    if (this.#getters !== undefined && Object.getOwnPropertyDescriptor(this.state, 'toJSON')?.value === showEndedState)
      delete this.state['toJSON'];
  }

  /** Ends the transaction, and drops the changes that are not committed. */
  end(lateUseListener?: LateUseListener): void {
    this.#access.lateUseListener = lateUseListener;
    this.#access.mode = 'ended';
    this.#showAsEnded(this.state);
  }
}

/** Creates the proxy's target by assignment, because V8 has no fast path for a literal with a computed key. */
function newTarget(): FieldValues {
  const target: Record<string | symbol, unknown> = {};
  target[INSPECT] = showLazyState;
  return target;
}

class Traps implements ProxyHandler<object> {
  readonly #transaction: Transaction;

  constructor(transaction: Transaction) {
    this.#transaction = transaction;
  }

  get(target: object, name: string | symbol): unknown {
    return this.#transaction.get(target, name);
  }

  set(target: object, name: string | symbol, value: unknown, receiver: object): boolean {
    if (receiver !== this.#transaction.state) return Reflect.set({}, name, value, receiver);
    return this.#transaction.set(target, name, value);
  }

  static {
    const others = ['has', 'ownKeys', 'getOwnPropertyDescriptor', 'defineProperty', 'deleteProperty'] as const;
    for (const trap of [...others, 'preventExtensions', 'setPrototypeOf'] as const)
      Reflect.set(Traps.prototype, trap, function (this: Traps, target: object, ...rest: unknown[]): unknown {
        return Reflect.apply(Reflect[trap], undefined, [this.#transaction.expand(target), ...rest]) as unknown;
      });
  }
}
