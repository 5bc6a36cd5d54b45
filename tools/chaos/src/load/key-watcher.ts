import { type Change, KvsClient } from '@lolraft/kvs-client';
import type { Random } from '@lolraft/tool-process-kit';
import { setTimeout as sleep } from 'node:timers/promises';
import { onAbort } from '@lolraft/raft-core/internal';
import type { ChaosCluster } from '../cluster/chaos-cluster.js';
import type { LeaseTracker } from './lease-tracker.js';

/** Milliseconds that a watch lasts: long enough to see keys move between shards. */
const DURATION = { shortest: 5_000, longest: 60_000 };
const PAUSE = 50;

/**
 * Watches all keys of a sharded store, one watch after another. Revisions are only ordered per key there, so it checks
 * that each change replaces the last one that the watch delivered for that key.
 */
export class KeyWatcher implements AsyncDisposable {
  readonly #client: KvsClient;
  readonly #random: Random;
  readonly #leases: LeaseTracker;
  #count = 0;

  constructor(cluster: ChaosCluster, random: Random, leases: LeaseTracker) {
    const { transport, addresses } = cluster;
    this.#client = new KvsClient({ transport, endpoints: random.shuffled(addresses) });
    this.#random = random;
    this.#leases = leases;
  }

  /** The number of changes received. */
  get count(): number {
    return this.#count;
  }

  async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      const duration = this.#random.between(DURATION.shortest, DURATION.longest);
      await this.#watch(AbortSignal.any([signal, AbortSignal.timeout(duration)]));
      await sleep(PAUSE);
    }
  }

  /** @throws if a change is missing, comes twice or is out of order. */
  async #watch(over: AbortSignal): Promise<void> {
    /** Revision of the last put of each key; 0: it was deleted. */
    const last = new Map<string, number>();
    const watch = this.#client.watch('all', { prevKv: true });
    const stopListening = onAbort(over, () => void watch.return());
    try {
      for await (const change of watch) this.#checkChange(change, last);
    } finally {
      stopListening();
    }
  }

  #checkChange({ type, revision, key: bytes, prevKv }: Change, last: Map<string, number>): void {
    const key = new TextDecoder().decode(bytes);
    const known = last.get(key);
    const replaced = prevKv?.modRevision ?? 0;
    if (known !== undefined && known !== replaced)
      throw new Error(
        `a watch received ${key} at revision ${known}, and then a change that replaces revision ${replaced}`,
      );
    last.set(key, type === 'put' ? revision : 0);
    if (type === 'delete') this.#leases.deleted(key, revision);
    this.#count++;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#client.close();
  }
}
