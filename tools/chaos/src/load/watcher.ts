import { KvsClient } from '@lolraft/kvs-client';
import { onAbort } from '@lolraft/raft-core/internal';
import type { RecordedChange } from '@lolraft/raft-testkit';
import type { Random } from '@lolraft/tool-process-kit';
import type { ChaosCluster } from '../cluster/chaos-cluster.js';
import type { LeaseTracker } from './lease-tracker.js';
import { recorded, type ObservedChanges } from './observed-changes.js';

/** Milliseconds that a watch lasts, at most. */
const MAX_WATCH_MS = 15_000;
/** Revisions that a watch goes back, at most. */
const MAX_REVISIONS_BACK = 200;

/** Watches all keys, one watch after another, each from the current or an earlier revision. */
export class Watcher implements AsyncDisposable {
  readonly #name: string;
  readonly #client: KvsClient;
  readonly #random: Random;
  readonly #observed: ObservedChanges;
  readonly #leases: LeaseTracker;
  #seen = 0;
  #watches = 0;

  constructor(name: string, cluster: ChaosCluster, random: Random, observed: ObservedChanges, leases: LeaseTracker) {
    const { transport, addresses } = cluster;
    this.#name = name;
    this.#client = new KvsClient({ transport, endpoints: random.shuffled(addresses) });
    this.#random = random;
    this.#observed = observed;
    this.#leases = leases;
  }

  async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      const from =
        this.#random.below(2) === 0 ? undefined : Math.max(1, this.#seen - this.#random.below(MAX_REVISIONS_BACK));
      const over = AbortSignal.any([signal, AbortSignal.timeout(this.#random.below(MAX_WATCH_MS))]);
      await this.#watch(from, () => over.aborted, over);
    }
  }

  /** Watches everything from the first change to `revision`. */
  async watchAll(revision: number, signal: AbortSignal): Promise<void> {
    await this.#watch(1, (reached) => reached >= revision, signal);
    signal.throwIfAborted();
  }

  /** Watches until `isOver` accepts the revision that the watch has reached, or `signal` fires. */
  async #watch(
    fromRevision: number | undefined,
    isOver: (revision: number) => boolean,
    signal: AbortSignal,
  ): Promise<void> {
    const changes: RecordedChange[] = [];
    const watch = this.#client.watch({ prefix: '' }, fromRevision === undefined ? {} : { fromRevision });
    const stopListening = onAbort(signal, () => void watch.return());
    try {
      if (signal.aborted) return;
      for await (const batch of watch.revisions({ progress: true })) {
        for (const change of batch.changes) {
          const known = recorded(change);
          changes.push(known);
          if (change.type === 'delete') this.#leases.deleted(known.key, known.revision);
        }
        if (isOver(batch.revision)) break;
      }
    } finally {
      stopListening();
    }
    const last = watch.revision;
    // The watch was cancelled before it started.
    if (last === undefined) return;
    this.#seen = Math.max(this.#seen, last);
    const name = `${this.#name}, watch ${String(++this.#watches)}`;
    this.#observed.watched({ name, first: (await watch.started()) + 1, last, changes });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#client.close();
  }
}
