import type { RowChange, StateChanges, TableChanges } from './changes.js';
import { newRow, newRowTree, type Row, type RowTree } from './tree.js';
import { type Owners, ValueCheck } from './check-value.js';
import { encode } from './codec.js';
import { decodeRow, encodeRow } from './row-codec.js';
import { decodeKey, type Key, storableKey } from './keys.js';
import type { KeyRange, ReadSet } from './read-set.js';
import { decodeCached, isUnchanged } from './row-cache.js';
import { bugError, errorMessage, invalidValue } from '../errors.js';
import { lateUse, type LateUseListener } from '../dropped-promises.js';
import { checkDeadline } from '../deadline.js';

/** The access rights of a command or query to the tables of the state. */
export interface Access {
  /** `evaluate` is a write that only the leader runs. */
  mode: 'read' | 'write' | 'evaluate' | 'ended';
  /** On shards: the key of the call. Only the rows of this key can be used. */
  readonly shardKey: string | undefined;
  readonly reads: ReadSet | undefined;
  lateUseListener?: LateUseListener | undefined;
}

const ROWS_PER_STEP = 32;
/** This many characters count as one more row of a step. */
const ROW_COST = 4_096;

const rowName = (table: string, key: string): string => `state.${table}.get(${JSON.stringify(decodeKey(key))})`;

/**
 * The rows of one table during one command or query.
 *
 * A command works on decoded copies, which are encoded again when it ends. A scan needs the command's keys in the
 * tree, so they go into a copy of it. The stored tree does not change while the app's code runs: a stack overflow can
 * interrupt any change.
 */
export class Rows {
  /** A counter that increases whenever the keys may change. */
  version = 0;
  /** The field of a stored table. */
  readonly #name: string;
  readonly #stored: RowTree;
  /** The stored tree, or the command's copy of it. */
  #tree: RowTree;
  /** The call's access rights. Undefined for a table that the app has created, which is not part of a stored state. */
  readonly #access: Access | undefined;
  readonly #decoded = new Map<string, unknown>();
  /** Keys that were set and may not be in the tree yet. Most commands never scan, and so avoid that lookup. */
  #pendingKeys: string[] = [];
  /** Keys that may have been deleted. */
  #deletedKeys: Set<string> | undefined;
  #wasCleared = false;

  constructor(tree: RowTree = newRowTree(), access?: Access, name = '') {
    this.#name = name;
    this.#stored = tree;
    this.#tree = tree;
    this.#access = access;
  }

  /** The tree with the present keys. Its values may be outdated. @throws {AppError} `OUTSIDE_COMMAND` */
  get tree(): RowTree {
    const tree = this.#readable();
    if (this.#pendingKeys.length === 0) return tree;
    for (const key of this.#pendingKeys) if (!this.#tree.has(key)) this.#ownTree().put(key, '');
    this.#pendingKeys = [];
    return this.#tree;
  }

  #ownTree(): RowTree {
    this.version++;
    if (this.#tree === this.#stored) this.#tree = this.#stored.clone();
    return this.#tree;
  }

  /** The rows that the app has got or set. */
  get decoded(): ReadonlyMap<string, unknown> {
    return this.#decoded;
  }

  /** Whether all rows may be scanned now. */
  get isListable(): boolean {
    return this.#access?.mode !== 'ended' && this.#access?.shardKey === undefined;
  }

  get mode(): Access['mode'] | undefined {
    return this.#access?.mode;
  }

  #readable(): RowTree {
    checkDeadline();
    if (this.#access?.mode === 'ended')
      throw lateUse('a Table of the state was used after its command or query had ended', this.#access.lateUseListener);
    return this.#tree;
  }

  /** @throws {AppError} `OTHER_SHARD` on shards, unless `key` belongs to the key of the call. */
  checkShard(key: Key | undefined): void {
    const shardKey = this.#access?.shardKey;
    if (shardKey === undefined || (typeof key === 'object' ? key[0] : key) === shardKey) return;
    const text = JSON.stringify(shardKey);
    throw bugError(
      'OTHER_SHARD',
      `a call for the key ${text} can only use the rows ${text} and [${text}, ...]: other rows may be on other shards`,
    );
  }

  /** For a watched query: records a copy of the range, and returns it. */
  readsRange({ low, high }: KeyRange): KeyRange | undefined {
    const reads = this.#access?.reads;
    if (reads === undefined) return undefined;
    const range = { low, high };
    reads.range(this.#name, range);
    return range;
  }

  has(key: string): boolean {
    this.#access?.reads?.row(this.#name, key);
    return this.#readable().has(key) || this.#decoded.has(key);
  }

  get(key: string): unknown {
    this.#access?.reads?.row(this.#name, key);
    return this.decode(key, this.#readable().get(key));
  }

  /** The value of a row that the tree has for `key`. */
  decode(key: string, row: Row | undefined): unknown {
    if (this.#decoded.has(key)) return this.#decoded.get(key);
    const value =
      row && (this.#access === undefined || this.#access.mode === 'write' ? decodeRow(row.text) : decodeCached(row));
    // A command may change the object in place, and any call may compare it by identity.
    if (typeof value === 'object') this.#decoded.set(key, value);
    return value;
  }

  set(key: string, value: unknown): void {
    this.#checkWritable();
    if (!this.#decoded.has(key)) this.#pendingKeys.push(key);
    this.#decoded.set(key, value);
  }

  delete(key: string): boolean {
    this.#checkWritable();
    if (!this.tree.has(key)) return false;
    (this.#deletedKeys ??= new Set()).add(key);
    this.#decoded.delete(key);
    return this.#ownTree().delete(key);
  }

  clear(): void {
    this.#checkWritable();
    this.version++;
    this.#tree = newRowTree();
    this.#wasCleared = true;
    this.#pendingKeys = [];
    this.#decoded.clear();
  }

  #checkWritable(): void {
    if (this.#access?.mode === 'read')
      throw bugError('OUTSIDE_COMMAND', 'a query cannot change the state: use a command');
    this.#readable();
  }

  /** See `TableChanges.source`. */
  get source(): TableChanges['source'] {
    return this.#access === undefined || this.#wasCleared ? null : this.#name;
  }

  /** Encodes the rows that may have changed, and returns those that have. @throws {AppError} `INVALID_VALUE` */
  changes(field: string, owners: Owners): RowChange[] {
    const changes: RowChange[] = [];
    this.#readable();
    for (const key of this.#deletedKeys ?? []) if (this.#isDeleted(key)) changes.push([key, undefined]);
    for (const [key, value] of this.#decoded) {
      const change = this.#changeOf(key, value, field, owners);
      if (change !== undefined) changes.push(change);
    }
    return changes;
  }

  /** Like `changes`, in small groups. A group may be stored before the next one is read. */
  *changesInSteps(field: string, owners: Owners): Generator<RowChange[], void, undefined> {
    const step = new Step();
    this.#readable();
    for (const key of this.#deletedKeys ?? [])
      if (step.add(key, this.#isDeleted(key) ? [key, undefined] : undefined)) yield step.take();
    for (const [key, value] of this.#decoded) {
      const change = this.#changeOf(key, value, field, owners);
      if (step.add((change?.[1] ?? this.#stored.get(key))?.text ?? key, change)) yield step.take();
    }
    yield step.take();
  }

  #isDeleted(key: string): boolean {
    return this.source !== null && this.#stored.has(key) && !this.#tree.has(key) && !this.#decoded.has(key);
  }

  #changeOf(key: string, value: unknown, field: string, owners: Owners): RowChange | undefined {
    const old = this.source === null ? undefined : this.#stored.get(key);
    const name = (): string => rowName(field, key);
    const isEvaluated = this.#access?.mode === 'evaluate';
    if (isEvaluated && old !== undefined && isUnchanged(old, value)) {
      new ValueCheck(name, owners).visit(value);
      return undefined;
    }
    const text = isEvaluated ? encodeRow(value, name, owners, old?.text) : encode(value, name, owners);
    // The tree also takes the key of a row that it replaces.
    return old?.text === text ? undefined : [storableKey(key), newRow(key, text, value), old];
  }
}

/** Collects the changed rows of a bounded amount of work. */
class Step {
  #rows: RowChange[] = [];
  #length = 0;

  /** Returns whether the step is full. */
  add(text: string, change: RowChange | undefined): boolean {
    if (change !== undefined) this.#rows.push(change);
    this.#length += text.length + ROW_COST;
    return this.#length >= ROWS_PER_STEP * ROW_COST;
  }

  take(): RowChange[] {
    const rows = this.#rows;
    this.#rows = [];
    this.#length = 0;
    return rows;
  }
}

/**
 * The steps that replace each row by the result of `change`. They may be stored in `tree` meanwhile.
 * @param subject names `change` in error messages.
 * @throws {AppError} `INVALID_VALUE`
 */
export function* mapRows(
  subject: string,
  table: string,
  tree: RowTree,
  change: (row: never, key: never) => unknown,
  toText: typeof encodeRow = encode,
): Generator<StateChanges, void, undefined> {
  const step = new Step();
  const take = (): StateChanges => ({ tables: [{ name: table, source: table, rows: step.take() }] });
  for (const [key, { text }] of tree.clone().entries()) {
    const row = decodeRow(text);
    const name = (): string => rowName(table, key);
    let value: unknown;
    try {
      value = change(row as never, decodeKey(key) as never);
    } catch (error) {
      throw invalidValue(`${subject} failed for ${name()}: ${errorMessage(error)}`);
    }
    // A function that changes its row in place, such as `(row) => (row.n = 1)`, would erase the table.
    if (
      value === undefined
        ? text !== ''
        : typeof value !== 'object' && encode(row, name) !== encode(decodeRow(text), name)
    )
      throw invalidValue(`${subject} returned no row for ${name()}: return the new row`);
    const mapped = toText(value, name, undefined, text);
    if (step.add(mapped, mapped === text ? undefined : [key, newRow(key, mapped, value)])) yield take();
  }
  yield take();
}
