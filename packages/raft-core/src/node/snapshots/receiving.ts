import type { NodeId } from '../../model/ids.js';
import type { TransferMessage } from '../../model/messages.js';
import type { TaggedRecord } from '../../model/state.js';
import type { CompactionOptions } from './compaction-options.js';
import { Fetching, type Offered } from './fetching.js';
import type { Keeping } from './keeping.js';
import type { SnapshotSite } from './site.js';
import type { Slots } from './slots.js';

/** Brings the applier, log reads and other snapshot work to a stop, so that the state and the log can be replaced. */
export interface Rest {
  /** Whether a local snapshot is being written. */
  isMaking(): boolean;
  isReached(): boolean;
  reach(): Promise<void>;
}

/** Fetches the snapshot that consensus last requested, and hands it to consensus once the group is idle. */
export class Receiving {
  readonly #site: SnapshotSite;
  readonly #slots: Slots;
  readonly #keeping: Keeping;
  readonly #options: () => CompactionOptions;
  readonly #rest: Rest;
  #fetching: Fetching | undefined;
  /** Fetches that are running or not handed over yet, even cancelled ones. Their resources must not be collected. */
  #open = 0;
  /** Resolves when the previous fetch has ended. It may be writing the same resource. */
  #former: Promise<void> = Promise.resolve();
  /** Serializes the handovers of fetched snapshots. */
  #presenting: Promise<void> = Promise.resolve();
  #handingOver = false;
  #stopped = false;

  constructor(site: SnapshotSite, slots: Slots, keeping: Keeping, options: () => CompactionOptions, rest: Rest) {
    this.#site = site;
    this.#slots = slots;
    this.#keeping = keeping;
    this.#options = options;
    this.#rest = rest;
  }

  /** Whether the store may hold fetched or partial resources that retention does not know of. */
  get isBusy(): boolean {
    return this.#open > 0;
  }

  /** While true, no other snapshot work may start, because the log may be replaced at any moment. */
  get isHandingOver(): boolean {
    return this.#handingOver;
  }

  fetch(offered: Offered): void {
    this.cancel();
    const { group, events } = this.#site;
    const { from, record } = offered;
    const fetching = new Fetching(this.#site, offered, {
      rate: this.#options().fetchRate,
      onProgress: (received) => {
        if (this.#fetching !== fetching) return;
        this.#site.step({ type: 'snapshotProgress', now: this.#site.clock.now(), received });
        events.emit('snapshotProgress', { group, from, index: record.index, received, size: record.size });
      },
      discard: (tag) => this.#keeping.delete(tag),
    });
    this.#fetching = fetching;
    this.#open++;
    this.#former = this.#bring(fetching, this.#former);
  }

  async #bring(fetching: Fetching, former: Promise<void>): Promise<void> {
    const record = await this.#fetched(fetching, former);
    if (record === undefined) this.#open--;
    else this.#presenting = this.#presenting.then(() => this.#present(fetching, record));
  }

  async #fetched(fetching: Fetching, former: Promise<void>): Promise<TaggedRecord | undefined> {
    try {
      await former;
      await this.#keeping.quiet();
      if (!this.#rest.isMaking()) await this.#keeping.collectBegun(fetching.offered.record.index);
      const release = await this.#slots.take(fetching.signal);
      try {
        return await fetching.run();
      } finally {
        release();
      }
    } catch (error) {
      if (this.#fetching !== fetching || this.#stopped) return undefined;
      this.#fetching = undefined;
      this.#site.events.emit('snapshotFailed', { group: this.#site.group, what: 'fetch', error });
      this.#site.step({ type: 'snapshotFailed', now: this.#site.clock.now() });
      return undefined;
    }
  }

  /** Waits until the group is idle, then hands a fetched snapshot to consensus. */
  async #present(fetching: Fetching, record: TaggedRecord): Promise<void> {
    this.#handingOver = true;
    try {
      // Loop, because work that ends meanwhile may resume the applier or start another log read.
      while (!this.#stopped && !this.#rest.isReached()) await this.#rest.reach();
      if (!this.#stopped) this.#handOver(fetching, record);
    } finally {
      this.#handingOver = false;
      this.#open--;
    }
  }

  #handOver(fetching: Fetching, record: TaggedRecord): void {
    const { applier, clock, consensus } = this.#site;
    const { installing } = consensus.state;
    if (this.#fetching !== fetching || installing !== undefined) {
      // This snapshot was superseded. If another is being installed, the applier stays paused for that one.
      void this.#keeping.delete(record.tag);
      if (installing === undefined) applier.release();
      return;
    }
    this.#fetching = undefined;
    this.#site.step({ type: 'snapshotFetched', now: clock.now(), record });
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
    await this.#former;
  }
}
