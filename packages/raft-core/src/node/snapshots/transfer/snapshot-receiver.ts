import { errorMessage } from '../../../internal/error-message.js';
import { StorageFullError } from '../../../model/errors.js';
import type { NodeId } from '../../../model/ids.js';
import type { TransferMessage } from '../../../model/messages.js';
import type { TaggedRecord } from '../../../model/state.js';
import type { CompactionOptions } from '../compaction-options.js';
import { SnapshotFetch, type Offered } from './snapshot-fetch.js';
import type { SnapshotRetention } from '../snapshot-retention.js';
import type { SnapshotDeps } from '../deps.js';
import type { Semaphore } from './semaphore.js';

/** Brings the applier, log reads and other snapshot work to a stop, so that the state and the log can be replaced. */
export interface IdleBarrier {
  /** Whether a local snapshot is being written. */
  isMaking(): boolean;
  isReached(): boolean;
  reach(): Promise<void>;
  /** A fetch has failed for lack of disk space. */
  lacksSpace(): void;
}

/** Fetches the snapshot that consensus last requested, and hands it to consensus once the group is idle. */
export class SnapshotReceiver {
  readonly #deps: SnapshotDeps;
  readonly #slots: Semaphore;
  readonly #retention: SnapshotRetention;
  readonly #options: () => CompactionOptions;
  readonly #idle: IdleBarrier;
  #fetching: SnapshotFetch | undefined;
  /** Fetches that are running or not handed over yet, even cancelled ones. Their resources must not be collected. */
  #open = 0;
  /** Resolves when the previous fetch has ended. It may be writing the same resource. */
  #previous: Promise<void> = Promise.resolve();
  /** Serializes the handovers of fetched snapshots. */
  #handovers: Promise<void> = Promise.resolve();
  #handingOver = false;
  #failed: { readonly index: number; readonly message: string } | undefined;
  #stopped = false;

  constructor(
    deps: SnapshotDeps,
    slots: Semaphore,
    retention: SnapshotRetention,
    options: () => CompactionOptions,
    idle: IdleBarrier,
  ) {
    this.#deps = deps;
    this.#slots = slots;
    this.#retention = retention;
    this.#options = options;
    this.#idle = idle;
  }

  /** Whether the store may hold fetched or partial resources that retention does not know of. */
  get isBusy(): boolean {
    return this.#open > 0;
  }

  /** While true, no other snapshot work may start, because the log may be replaced at any moment. */
  get isHandingOver(): boolean {
    return this.#handingOver;
  }

  /** The error message of the last fetch, until a fetch succeeds or the node has caught up in another way. */
  get failure(): string | undefined {
    const { applier, consensus } = this.#deps;
    if (applier.applied >= (this.#failed?.index ?? 0) && !consensus.state.lacksState) this.#failed = undefined;
    return this.#failed?.message;
  }

  fetch(offered: Offered): void {
    this.cancel();
    const { group, events } = this.#deps;
    const { from, record } = offered;
    const fetching = new SnapshotFetch(this.#deps, offered, {
      rate: this.#options().fetchRate,
      onProgress: (received) => {
        if (this.#fetching !== fetching) return;
        this.#deps.step({ type: 'snapshotProgress', now: this.#deps.clock.now(), received });
        events.emit('snapshotProgress', { group, from, index: record.index, received, size: record.size });
      },
      adoptParts: (signal) => this.#retention.parts.adopt(record, signal),
      discard: (tag) => this.#retention.delete(tag),
    });
    this.#fetching = fetching;
    this.#open++;
    this.#previous = this.#fetchAndHandOver(fetching, this.#previous);
  }

  async #fetchAndHandOver(fetching: SnapshotFetch, previous: Promise<void>): Promise<void> {
    const record = await this.#runFetch(fetching, previous);
    if (record === undefined) this.#open--;
    else this.#handovers = this.#handovers.then(() => this.#handOverWhenIdle(fetching, record));
  }

  async #runFetch(fetching: SnapshotFetch, previous: Promise<void>): Promise<TaggedRecord | undefined> {
    const unpin = fetching.keepPinned();
    try {
      await previous;
      await this.#retention.stopCollecting();
      if (!this.#idle.isMaking()) await this.#retention.collectPartial((name) => fetching.canResume(name));
      const release = await this.#slots.take(fetching.signal);
      try {
        return await fetching.run();
      } finally {
        release();
      }
    } catch (error) {
      if (this.#fetching !== fetching || this.#stopped) return undefined;
      this.#fetching = undefined;
      this.#failed = { index: fetching.offered.record.index, message: errorMessage(error) };
      if (error instanceof StorageFullError) this.#idle.lacksSpace();
      this.#deps.events.emit('snapshotFailed', { group: this.#deps.group, what: 'fetch', error });
      this.#deps.step({ type: 'snapshotFailed', now: this.#deps.clock.now() });
      return undefined;
    } finally {
      unpin();
    }
  }

  /** Waits until the group is idle, then hands a fetched snapshot to consensus. */
  async #handOverWhenIdle(fetching: SnapshotFetch, record: TaggedRecord): Promise<void> {
    this.#failed = undefined;
    this.#handingOver = true;
    try {
      // Loop, because work that ends meanwhile may resume the applier or start another log read.
      while (!this.#stopped && !this.#idle.isReached()) await this.#idle.reach();
      if (!this.#stopped) this.#handOver(fetching, record);
    } finally {
      this.#handingOver = false;
      this.#open--;
    }
  }

  #handOver(fetching: SnapshotFetch, record: TaggedRecord): void {
    const { applier, clock, consensus } = this.#deps;
    const { installing } = consensus.state;
    if (this.#fetching !== fetching || installing !== undefined) {
      // This snapshot was superseded. If another is being installed, the applier stays paused for that one.
      void this.#retention.delete(record.tag);
      if (installing === undefined) applier.release();
      return;
    }
    this.#fetching = undefined;
    this.#deps.step({ type: 'snapshotFetched', now: clock.now(), record });
  }

  /** Cancels the current fetch. */
  cancel(): void {
    this.#fetching?.cancel();
    this.#fetching = undefined;
  }

  received(from: NodeId, message: TransferMessage): void {
    this.#fetching?.received(from, message);
  }

  stop(): void {
    this.#stopped = true;
    this.#fetching?.cancel();
  }

  async ended(): Promise<void> {
    await this.#previous;
  }
}
