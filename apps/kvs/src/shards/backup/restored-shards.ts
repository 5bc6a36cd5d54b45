// A backup of a store with shards is one joined state. A restore with shards divides it again, so that the sharding
// layer can restore it shard by shard. The rules:
//
// 1. The result depends only on the backup and on `--shards`. The cluster id covers it, so members that would divide
//    the backup differently form no cluster.
// 2. Each key and each lease is in exactly one shard. Each shard has the revision of the backup, and all guards.
// 3. A state that moves cannot carry is not divided: one with etcd's users. Neither is one with a history, because it
//    comes from a store that one host has held.
// 4. No key is in memory for longer than its batch.
import { BACKUP_HEAD, encodeShard, MAX_GROUPS, MAX_JOINED_BYTES, DEFAULT_POLICY } from '@lolraft/sharding/internal';
import { History } from '../../machine/history/history.js';
import { Leases } from '../../machine/leases/leases.js';
import { check } from '../../machine/snapshot/check.js';
import { hasHistory, readHead, readRecords, scanState } from '../../machine/snapshot/decode-state.js';
import { encodeWithRecords, restoredState } from '../../machine/snapshot/restored-state.js';
import { KEY_BYTES, Store } from '../../machine/state/store.js';
import type { Version } from '../../machine/tree/version.js';
import { VersionTree } from '../../machine/tree/version-tree.js';
import { FIRST_REVISION } from '../../machine/users/users.js';
import { boundsOf } from '../shard-bounds.js';
import { type PlannedShard, ShardPlan } from './shard-plan.js';

/** The limit of shards in a backup. The first group and the directory exist beside them. */
const MAX_SHARDS = MAX_GROUPS - 2;
/** The empty log position of each shard: the header of the backup has the position of all its shards. */
const NO_POSITION = { index: 0, term: 0, time: 0 };

export interface SavedStore {
  readonly state: AsyncIterable<Uint8Array>;
  /** Reads the state again. Undefined for an imported file. */
  readonly reopen: (() => AsyncIterable<Uint8Array>) | undefined;
  /** Where the shards began. Undefined if the backup does not say. */
  readonly splitKeys: readonly string[] | undefined;
}

/**
 * The state that a store with shards is restored from: a backup of shards, or else `restoredState`.
 * @param shards A large backup is divided into at least this many, if it has enough keys.
 * @throws {CorruptionError | UnknownEntryError} from the iteration, as `decodeState`.
 */
export async function* restoredShards(
  { state, reopen, splitKeys }: SavedStore,
  shards: number,
): AsyncGenerator<Uint8Array, void, undefined> {
  const plan = reopen && (await planOf(reopen(), splitKeys, shards));
  if (reopen === undefined || plan === undefined) return yield* restoredState(state, reopen);
  const common = await scanState(state, (record) => plan.add(record));
  const planned = plan.finish();
  if (planned.length === 1 || common.users.revision > FIRST_REVISION) return yield* restoredState(reopen(), reopen);
  const records = new RecordQueue(readRecords(reopen()));
  try {
    yield BACKUP_HEAD;
    for (const shard of planned) {
      const encoded = encodeWithRecords(withoutKeys(common, shard), shard, records.take(shard.size));
      yield* encodeShard({ header: NO_POSITION, range: shard.range, state: encoded });
    }
    await records.expectEnd();
  } finally {
    await records.close();
  }
}

/** Plans how to divide a state into shards. Returns undefined if the state is not divided. */
async function planOf(
  state: AsyncIterable<Uint8Array>,
  splitKeys: readonly string[] | undefined,
  shards: number,
): Promise<ShardPlan | undefined> {
  const head = await readHead(state);
  if (hasHistory(head)) return undefined;
  const bytes = head.bytes + head.keys * KEY_BYTES;
  const kept = [...new Set(splitKeys)].sort().slice(0, MAX_SHARDS - 1);
  // A small backup is joined again, and then split by its keys as any store.
  if (bytes <= MAX_JOINED_BYTES) return kept.length === 0 ? undefined : new ShardPlan(kept, bytes, 1);
  // The store may have been split far beyond `--shards`, and a shard has to fit its hosts.
  const bySize = splitKeys === undefined && shards > 1 ? Math.ceil(bytes / DEFAULT_POLICY.splitBytes) : 1;
  const parts = Math.min(MAX_SHARDS, Math.max(shards, bySize)) - kept.length;
  return new ShardPlan(kept, bytes, Math.max(1, parts));
}

/** The store of a shard, but for its keys. */
function withoutKeys(common: Store, { range }: PlannedShard): Store {
  const { revision, retention, guards } = common;
  const bounds = boundsOf(range);
  const leases = Leases.empty();
  for (const [id, { ttl }] of bounds ? common.leasesWithin(bounds) : []) leases.grant(id, { ttl, epoch: 0 });
  const live = new VersionTree();
  const history = History.of(live);
  // Only in a store whose keys have moved may a key have a lease that another shard owns.
  const revisions = { revision, compactRevision: revision, moveRevision: revision };
  return Store.of({ ...revisions, live, history, bytes: 0, retention, guards, leases });
}

/** Hands out the records of one pass by their count. */
class RecordQueue {
  readonly #batches: AsyncGenerator<Version[], void, undefined>;
  #batch: Version[] = [];

  constructor(batches: AsyncGenerator<Version[], void, undefined>) {
    this.#batches = batches;
  }

  /** @throws {CorruptionError} */
  async *take(count: number): AsyncGenerator<Version[], void, undefined> {
    for (let left = count; left > 0; ) {
      check(await this.#fill(), 'it has changed while it was read');
      const taken = this.#batch.splice(0, left);
      left -= taken.length;
      yield taken;
    }
  }

  /** Reads the rest of the state, which verifies its checksum. @throws {CorruptionError} */
  async expectEnd(): Promise<void> {
    check(!(await this.#fill()), 'it has changed while it was read');
  }

  async close(): Promise<void> {
    await this.#batches.return();
  }

  /** @returns false at the end. */
  async #fill(): Promise<boolean> {
    while (this.#batch.length === 0) {
      const next = await this.#batches.next();
      if (next.done === true) return false;
      this.#batch = next.value;
    }
    return true;
  }
}
