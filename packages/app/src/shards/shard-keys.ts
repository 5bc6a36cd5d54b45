import { isTask, type Task, type Tasks } from '../machine/tasks.js';
import type { StoredState } from '../state/stored-state.js';
import { newRowTree, type RowTree, type Tree } from '../state/tree.js';
import { decodeKey, encodeKey, type Key, prefixEnd } from '../state/keys.js';

/** Shard keys from `from` (inclusive) to `to` (exclusive). Without `to`, the range is unbounded. */
export interface ShardKeyRange {
  readonly from: string;
  readonly to?: string | undefined;
}

export function isInRange({ from, to }: ShardKeyRange, key: string): boolean {
  return key >= from && (to === undefined || key < to);
}

/**
 * The shard keys of a range that have something in one of the trees, in order. The trees may change meanwhile.
 *
 * The rows `K` of a tree are in the order of shard keys, and so are its rows `[K, ...]`, in another part of the tree.
 * So each key takes two searches in each tree.
 */
export function* shardKeysIn(
  trees: readonly Tree<string, unknown>[],
  range: ShardKeyRange,
): Generator<string, void, undefined> {
  // No row has the empty key, whose encoding sorts before the tuples.
  for (let from = range.from; ; ) {
    let least: string | undefined;
    for (const low of [encodeKey([from]), encodeKey(from === '' ? '\0' : from)])
      for (const tree of trees) {
        const encoded = tree.getPairOrNextHigher(low)?.[0];
        const key = encoded === undefined ? undefined : shardKeyOf(decodeKey(encoded));
        // The last tuple is followed by the first plain key, which may be lower.
        if (key !== undefined && key >= from && (least === undefined || key < least)) least = key;
      }
    if (least === undefined || !isInRange(range, least)) return;
    yield least;
    from = `${least}\0`;
  }
}

/** The shard key of a row. Undefined for a row that no call can use on shards. */
export function shardKeyOf(key: Key): string | undefined {
  const first = typeof key === 'object' ? key[0] : key;
  return typeof first === 'string' ? first : undefined;
}

/** The entries `K` and `[K, ...]` of a tree, with their encoded keys. */
export function entriesOf<V>(tree: Tree<string, V>, key: string): [string, V][] {
  const prefix = encodeKey([key]);
  const entries = tree.getRange(prefix, prefixEnd(prefix) as string);
  const plain = encodeKey(key);
  const value = tree.get(plain);
  if (value !== undefined) entries.push([plain, value]);
  return entries;
}

export function tasksOf({ byId }: Tasks, key: string): Task[] {
  return entriesOf(byId, key)
    .map(([, record]) => record)
    .filter(isTask);
}

/** A state with only the rows of one shard key. */
export function partOf({ fields, tables }: StoredState, key: string): StoredState {
  const parts = new Map<string, RowTree>();
  for (const [name, tree] of tables) {
    const part = newRowTree();
    part.setPairs(entriesOf(tree, key));
    parts.set(name, part);
  }
  return { fields, tables: parts };
}
