import { compareKey, type KvsClient, MAX_KEPT_LEASES, MAX_TXN_OPERATIONS } from '@lolraft/kvs-client';
import { type Clock, waitFor } from '@lolraft/raft-core';
import { toKey } from '../state/keys.js';
import type { Store } from '../state/store.js';

/** A `rangeEnd` that means: only the key. */
const NO_END = new Uint8Array(0);
/** Between two looks, at least, in milliseconds: so long keys may outlive their lease. */
const PAUSE_MS = 500;
/** A look that has much to do is followed by a pause that is so much longer, up to a limit: leases are not worth all the time of their homes. */
const SHARE = 10;
const LONGEST_PAUSE_MS = 5_000;
/** Who does not answer for so long is asked again. */
const TIMEOUT_MS = 2_000;

/** A key as it was before anybody was asked about its lease. */
interface AttachedKey {
  readonly key: Uint8Array;
  readonly modRevision: number;
}

export interface SweptShard {
  readonly store: () => Store;
  /** Whether it is for this node to look after the keys of the shard. */
  readonly isActive: () => boolean;
  readonly clock: Clock;
  /** Of the whole store. */
  readonly client: () => KvsClient;
  /** Whether the shard's group has stopped. If the node's start fails, nothing else closes the sweeper. */
  readonly hasStopped: () => boolean;
  /** Told why keys may outlive their lease. It is tried again. */
  readonly onTrouble: (error: unknown) => void;
}

/**
 * Deletes the keys of a shard whose lease has ended in another one, or here.
 *
 * Only the shard that has the place of a lease knows whether it lives. So it is asked for each lease that keys here are attached to. Ids that are there no
 * more have ended, and whatever was attached to them before the question is deleted, unless it has changed since. Two who do so at a time do no
 * harm, nor does one who does not lead any more.
 */
export class LeaseSweeper {
  readonly #shard: SweptShard;
  readonly #end = new AbortController();

  constructor(shard: SweptShard) {
    this.#shard = shard;
    void this.#run();
  }

  /** Never rejects. */
  async #run(): Promise<void> {
    const { clock, isActive, onTrouble, store } = this.#shard;
    const { signal } = this.#end;
    let pause = PAUSE_MS;
    while (!this.#isOver()) {
      await waitFor(clock, pause, signal);
      const begun = clock.now();
      pause = PAUSE_MS;
      try {
        if (!this.#isOver() && isActive() && store().leases.attached > 0) await this.#look(store().clone());
        pause = Math.min(LONGEST_PAUSE_MS, Math.max(PAUSE_MS, SHARE * (clock.now() - begun)));
      } catch (error) {
        if (!this.#isOver()) onTrouble(error);
      }
    }
  }

  get #options(): { readonly signal: AbortSignal; readonly timeout: number } {
    return { signal: this.#end.signal, timeout: TIMEOUT_MS };
  }

  #isOver(): boolean {
    return this.#end.signal.aborted || this.#shard.hasStopped();
  }

  /** @param store as it was when the look began: what changes later is left alone. */
  async #look(store: Store): Promise<void> {
    let ids: number[] = [];
    for (const id of store.leases.used()) {
      ids.push(id);
      if (ids.length < MAX_KEPT_LEASES) continue;
      await this.#lookAt(store, ids);
      ids = [];
    }
    if (ids.length > 0) await this.#lookAt(store, ids);
  }

  async #lookAt(store: Store, ids: readonly number[]): Promise<void> {
    const times = await this.#shard.client().leases.timesToLive(ids, this.#options);
    for (const [i, id] of ids.entries()) if (times[i] === undefined) await this.#deleteKeys(store, id);
  }

  /** Together, as far as a transaction goes. */
  async #deleteKeys(store: Store, lease: number): Promise<void> {
    let keys: AttachedKey[] = [];
    for (const key of store.leases.keysOf(lease)) {
      const found = store.get(toKey(key));
      if (found === undefined) continue;
      keys.push({ key, modRevision: found.modRevision });
      if (keys.length < MAX_TXN_OPERATIONS) continue;
      await this.#delete(keys);
      keys = [];
    }
    if (keys.length > 0) await this.#delete(keys);
  }

  async #delete(keys: readonly AttachedKey[]): Promise<void> {
    const isDone = await this.#shard
      .client()
      .txn(
        keys.map(({ key, modRevision }) => compareKey(key, '=', { field: 'modRevision', number: modRevision })),
        keys.map(({ key }) => ({ type: 'deleteRange', key, rangeEnd: NO_END, prevKv: false })),
        [],
        this.#options,
      )
      .then(
        ({ succeeded }) => succeeded,
        (error: unknown) => {
          // Some of them are in other shards by now.
          if (keys.length === 1) throw error;
          return false;
        },
      );
    if (!isDone && keys.length > 1) for (const one of keys) await this.#delete([one]);
  }

  /** Ends what is under way. */
  close(): void {
    this.#end.abort();
  }
}
