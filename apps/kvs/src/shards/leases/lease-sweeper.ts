import {
  compareKey,
  type KvsClient,
  MAX_KEPT_LEASES,
  MAX_TXN_OPERATIONS,
  REQUEST_OVERHEAD_BYTES,
} from '@lolraft/kvs-client';
import type { Clock } from '@lolraft/raft-core';
import { waitFor } from '@lolraft/raft-core/internal';
import { CrossShardError } from '@lolraft/sharding';
import { toKey } from '../../machine/tree/keys.js';
import type { Store } from '../../machine/state/store.js';
import type { EndListener, LeaseEndFeed } from './lease-end-feed.js';

/** A `rangeEnd` that means: only the key. */
const NO_END = new Uint8Array(0);
/** Minimum pause between sweeps. Keys may outlive their lease by this long. */
const PAUSE_MS = 500;
/** The pause is this multiple of the time spent checking leases, up to a limit, so that sweeps cause little load. */
const PAUSE_FACTOR = 10;
const MAX_PAUSE_MS = 5_000;
/** Timeout of a request. The next sweep retries it. */
const TIMEOUT_MS = 2_000;
/** Bytes of the keys of one transaction. It has each key twice, and must fit into an entry of any node. */
const MAX_BATCH_BYTES = REQUEST_OVERHEAD_BYTES / 4;

/** A key and its revision from before its lease was checked. */
interface AttachedKey {
  readonly key: Uint8Array;
  readonly modRevision: number;
}

/** Keys of one lease that are deleted together. */
type KeyGroup = readonly AttachedKey[];

export interface SweptShard {
  readonly store: () => Store;
  /** Whether this node is responsible for sweeping the shard. */
  readonly isActive: () => boolean;
  readonly clock: Clock;
  /** A client of the entire store. */
  readonly client: () => Pick<KvsClient, 'txn'> & { readonly leases: Pick<KvsClient['leases'], 'timesToLive'> };
  readonly feed: Pick<LeaseEndFeed, 'isComplete' | 'subscribe' | 'unsubscribe'>;
  /** Whether the shard's group has stopped. If the node's start fails, nothing else closes the sweeper. */
  readonly hasStopped: () => boolean;
  /** Called when a sweep fails, so that keys may outlive their lease. The sweep is retried. */
  readonly onError: (error: unknown) => void;
}

/**
 * Deletes a shard's keys whose lease has ended, in this shard or another.
 *
 * Only the shard that owns a lease knows whether it is alive. The sweeper queries it once for each lease in use here,
 * and again when the feed reports an end. A key that was attached to an ended lease before the request is deleted,
 * unless it has changed since. So concurrent sweepers are safe, and so is one on a deposed leader.
 */
export class LeaseSweeper {
  readonly #shard: SweptShard;
  readonly #end = new AbortController();
  /** Leases that were alive, and whose end the feed will report. */
  #alive = new Set<number>();
  /** The store's revision at the last sweep. Undefined forces another sweep. */
  #checkedRevision: number | undefined;

  constructor(shard: SweptShard) {
    this.#shard = shard;
    void this.#run();
  }

  /** Makes the next sweep check all leases. Call it when keys have arrived without a new revision. */
  reset(): void {
    this.#alive.clear();
    this.#checkedRevision = undefined;
  }

  readonly #onEnded: EndListener = (ids) => {
    if (ids === undefined) this.reset();
    else for (const id of ids) if (this.#alive.delete(id)) this.#checkedRevision = undefined;
  };

  /** Sweeps periodically until the sweeper stops. Never rejects. */
  async #run(): Promise<void> {
    const { clock, feed, onError } = this.#shard;
    let pause = PAUSE_MS;
    while (!this.#isStopped()) {
      await waitFor(clock, pause, this.#end.signal);
      pause = PAUSE_MS;
      try {
        if (!this.#isStopped() && this.#prepareSweep())
          pause = Math.min(MAX_PAUSE_MS, Math.max(PAUSE_MS, PAUSE_FACTOR * (await this.#sweep())));
      } catch (error) {
        this.reset();
        if (!this.#isStopped()) onError(error);
      }
    }
    feed.unsubscribe(this.#onEnded);
  }

  /** Stays subscribed to the feed while there are leased keys to sweep. @returns whether a sweep is due. */
  #prepareSweep(): boolean {
    const { feed, isActive, store } = this.#shard;
    const hasWork = isActive() && store().leases.attached > 0;
    if (hasWork) feed.subscribe(this.#onEnded);
    else feed.unsubscribe(this.#onEnded);
    if (!hasWork || !feed.isComplete) this.reset();
    return hasWork && this.#checkedRevision !== store().revision;
  }

  get #options(): { readonly signal: AbortSignal; readonly timeout: number } {
    return { signal: this.#end.signal, timeout: TIMEOUT_MS };
  }

  #isStopped(): boolean {
    return this.#end.signal.aborted || this.#shard.hasStopped();
  }

  /** @returns the milliseconds that it has spent on living leases. */
  async #sweep(): Promise<number> {
    const { clock, client } = this.#shard;
    const startedAt = clock.now();
    // The sweep works on a copy of the store, so that keys that change later are not deleted.
    const store = this.#shard.store().clone();
    const used = [...store.leases.used()];
    const unknown = used.filter((id) => !this.#alive.has(id));
    // `#alive` is set before the requests, so that an end which the feed reports meanwhile is not overwritten.
    this.#alive = new Set(used);
    this.#checkedRevision = store.revision;
    let spent = clock.now() - startedAt;
    for (let at = 0; at < unknown.length; at += MAX_KEPT_LEASES) {
      const ids = unknown.slice(at, at + MAX_KEPT_LEASES);
      const sentAt = clock.now();
      const times = await client().leases.timesToLive(ids, this.#options);
      const ended = ids.filter((_, i) => times[i] === undefined);
      if (!this.#shard.feed.isComplete) spent += (clock.now() - sentAt) * (1 - ended.length / ids.length);
      for (const id of ended) this.#alive.delete(id);
      for (const batch of batchesOf(keyGroupsOf(store, ended), (group) => group)) await this.#delete(batch);
    }
    return spent;
  }

  /** Deletes keys together. If one has changed or moved, it retries lease by lease, and within its lease key by key. */
  async #delete(groups: readonly KeyGroup[]): Promise<void> {
    const keys = groups.flat();
    if ((await this.#deleteTogether(keys)) || keys.length === 1) return;
    for (const group of groups.length > 1 ? groups : keys.map((key) => [key])) await this.#delete([group]);
  }

  async #deleteTogether(keys: KeyGroup): Promise<boolean> {
    try {
      const { succeeded } = await this.#shard.client().txn(
        keys.map(({ key, modRevision }) => compareKey(key, '=', { field: 'modRevision', number: modRevision })),
        keys.map(({ key }) => ({ type: 'deleteRange', key, rangeEnd: NO_END, prevKv: false })),
        [],
        // A second attempt fails its comparisons. And a session would wake the group to be kept alive.
        { ...this.#options, idempotent: true },
      );
      return succeeded;
    } catch (error) {
      if (error instanceof CrossShardError) return false;
      throw error;
    }
  }

  /** Stops the sweeper and aborts its requests. */
  close(): void {
    this.#end.abort();
  }
}

function* keyGroupsOf(store: Store, leases: readonly number[]): Generator<KeyGroup, void, undefined> {
  for (const lease of leases) yield* batchesOf(attachedKeys(store, lease), (key) => [key]);
}

function* attachedKeys(store: Store, lease: number): Generator<AttachedKey, void, undefined> {
  for (const key of store.leases.keysOf(lease)) {
    const found = store.get(toKey(key));
    if (found !== undefined) yield { key, modRevision: found.modRevision };
  }
}

/** The items in order, as many at a time as one transaction can delete. */
function* batchesOf<T>(items: Iterable<T>, keysOf: (item: T) => KeyGroup): Generator<T[], void, undefined> {
  let batch: T[] = [];
  let count = 0;
  let bytes = 0;
  for (const item of items) {
    const keys = keysOf(item);
    const size = keys.reduce((sum, { key }) => sum + key.length, 0);
    if (count > 0 && (count + keys.length > MAX_TXN_OPERATIONS || bytes + size > MAX_BATCH_BYTES)) {
      yield batch;
      [batch, count, bytes] = [[], 0, 0];
    }
    batch.push(item);
    count += keys.length;
    bytes += size;
  }
  if (count > 0) yield batch;
}
