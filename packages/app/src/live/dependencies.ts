import type { ReplicatedState } from '../machine/replicated-state.js';
import type { RowTree } from '../state/tree.js';
import { RangeIndex } from './range-index.js';
import type { ReadSet } from '../state/read-set.js';

/** After this many changed keys and examined ranges, a table counts as changed throughout. That bounds one turn. */
const MAX_STEPS = 50_000;

interface WatchedTable<T> {
  readonly readers: RangeIndex<T>;
  readonly tree: RowTree | undefined;
  /** A clone of `tree` from the last comparison. */
  before: RowTree | undefined;
}

/**
 * Finds the readers whose reads have changed. It compares the state with a clone that shares its unchanged nodes, so
 * commands need not record their writes.
 */
export class Dependencies<T> {
  readonly #machine: ReplicatedState;
  readonly #reads = new Map<T, ReadSet>();
  readonly #byField = new Map<string, Set<T>>();
  readonly #byTable = new Map<string, WatchedTable<T>>();
  #rules: ReplicatedState['rules'];
  #fields: ReplicatedState['state']['fields'];

  constructor(machine: ReplicatedState) {
    this.#machine = machine;
    this.#rules = machine.rules;
    this.#fields = machine.state.fields;
  }

  /** The state must not have changed since `takeChanged`. */
  set(reader: T, reads: ReadSet): void {
    this.delete(reader);
    reads.compact();
    this.#reads.set(reader, reads);
    for (const name of reads.fields) this.#byField.set(name, (this.#byField.get(name) ?? new Set<T>()).add(reader));
    for (const [name, ranges] of reads.tables) {
      const tree = this.#machine.state.tables.get(name);
      const table = this.#byTable.get(name) ?? { readers: new RangeIndex<T>(), tree, before: tree?.clone() };
      this.#byTable.set(name, table);
      for (const range of ranges) table.readers.add(range, reader);
    }
  }

  delete(reader: T): void {
    const reads = this.#reads.get(reader);
    if (reads === undefined) return;
    this.#reads.delete(reader);
    for (const name of reads.fields) {
      const readers = this.#byField.get(name);
      readers?.delete(reader);
      if (readers?.size === 0) this.#byField.delete(name);
    }
    for (const [name, ranges] of reads.tables) {
      const { readers } = this.#byTable.get(name) as WatchedTable<T>;
      for (const range of ranges) readers.delete(range);
      if (readers.isEmpty) this.#byTable.delete(name);
    }
  }

  /** Removes and returns the readers of anything that has changed since the last call. */
  takeChanged(isAllChanged = false): T[] {
    const { rules, state } = this.#machine;
    const changed: T[] = [];
    const take = (reader: T): void => {
      this.delete(reader);
      changed.push(reader);
    };
    const fields = isAllChanged || rules !== this.#rules ? undefined : state.fields.changedSince(this.#fields);
    this.#rules = rules;
    this.#fields = state.fields;
    if (fields === undefined) for (const reader of this.#reads.keys()) take(reader);
    for (const name of fields ?? []) this.#byField.get(name)?.forEach(take);
    for (const [name, table] of this.#byTable)
      if (state.tables.get(name) !== table.tree || !compare(table, take))
        for (const reader of table.readers.values()) take(reader);
    return changed;
  }
}

/** Reports the readers of changed rows. Returns false if it has stopped early. */
function compare<T>(table: WatchedTable<T>, found: (reader: T) => void): boolean {
  const { tree, before, readers } = table;
  if (tree === undefined || before === undefined) return true;
  let steps = 0;
  tree.diff(before, (key) => {
    steps += 1 + readers.search(key, found);
    return steps < MAX_STEPS;
  });
  table.before = tree.clone();
  return steps < MAX_STEPS;
}
