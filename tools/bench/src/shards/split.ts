import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { isFullyReplicated, type ShardedStore } from './sharded-store.js';

const VALUE_BYTES = 10_000;
/** Milliseconds of writes before the split. */
const BASELINE = 5_000;

/** Times are milliseconds. */
export interface Split {
  readonly duration: number;
  /** Writes that ended during the split. */
  readonly writes: number;
  /** The longest write before the split, and during it to a key that stays and to one that moves. */
  readonly before: number;
  readonly staying: number;
  readonly moving: number;
}

/** All in one shard: no initial boundary has a slash. */
const keyOf = (n: number): string => `split/${String(n).padStart(8, '0')}`;

/** Fills one shard, and splits it in the middle while both halves are written to. */
export async function measureSplit(store: ShardedStore, megabytes: number): Promise<Split> {
  const count = (megabytes * 1e6) / VALUE_BYTES;
  await store.fill(count, keyOf, randomBytes(VALUE_BYTES));
  await store.until('all groups have their replicas', isFullyReplicated);
  const baseline = await writeDuring(store, count, () => sleep(BASELINE));
  const start = performance.now();
  const [staying, moving] = await writeDuring(store, count, () => store.admin.split(keyOf(count / 2)));
  return {
    duration: performance.now() - start,
    writes: staying.count + moving.count,
    before: Math.max(...baseline.map(({ longest }) => longest)),
    staying: staying.longest,
    moving: moving.longest,
  };
}

interface Writes {
  count: number;
  longest: number;
}

/** Writes one key after the other in each half, until `work` ends. */
async function writeDuring(store: ShardedStore, keys: number, work: () => Promise<unknown>): Promise<[Writes, Writes]> {
  const end = new AbortController();
  const value = new Uint8Array(256);
  const write = async (first: number): Promise<Writes> => {
    const writes = { count: 0, longest: 0 };
    for (; !end.signal.aborted; writes.count++) {
      const start = performance.now();
      await store.client.put(`${keyOf(first + (writes.count % (keys / 2)))}/w`, value);
      writes.longest = Math.max(writes.longest, performance.now() - start);
    }
    return writes;
  };
  const [low, high] = await Promise.all([write(0), write(keys / 2), work().finally(() => end.abort())]);
  return [low, high];
}
