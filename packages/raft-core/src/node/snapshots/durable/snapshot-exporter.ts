import type { CatchUp } from '../../../consensus/snapshots/catch-up.js';
import { type RaftError, UnavailableError } from '../../../model/errors.js';
import { sameTag } from '../../../model/snapshot-record.js';
import type { SnapshotTag, TaggedRecord } from '../../../model/state.js';
import type { CompactionOptions } from '../compaction-options.js';
import type { SnapshotDeps } from '../deps.js';
import type { Job } from '../job.js';
import { makeSnapshot } from '../make-snapshot.js';
import type { SnapshotRetention } from '../snapshot-retention.js';
import { NO_RETRY, nextRetry } from '../snapshot-retry.js';
import { SnapshotWaiters, type TakenSnapshot } from '../snapshot-waiters.js';

/** An export fails if it stores nothing for this long. It allows for the final sync of a large file. */
const STALL_MINUTES = 10;
/** A refused export is made anew once the state is below this fraction of its size in that export. */
const SHRUNK_FRACTION = 0.9;

export interface SnapshotExporterHooks {
  /** Whether the app's state may be copied now. */
  isReady(): boolean;
  /** An export has succeeded. `stateSize` is the result of `DurableState.size` at its start, if any. */
  exported(tag: SnapshotTag, stateSize: number | undefined): void;
  /** An export has succeeded or failed. */
  ended(): void;
}

/**
 * Makes a complete snapshot on demand, for a group whose log begins at a checkpoint. Followers and backups read it.
 * It is never the base of the log, so a restart still opens the app's files. Checkpoints continue meanwhile.
 */
export class SnapshotExporter {
  readonly #deps: SnapshotDeps;
  readonly #retention: SnapshotRetention;
  readonly #options: () => CompactionOptions;
  readonly #hooks: SnapshotExporterHooks;
  readonly #waiters = new SnapshotWaiters();
  #job: Job | undefined;
  #wanted = false;
  #retry = NO_RETRY;
  /** Of the running export, or else of the last one. */
  #progress: CatchUp = { index: 0, size: 0, copied: 0 };
  #progressAt = 0;
  /** The size of the state in the last export that has succeeded; 0 if unknown. */
  #stateSize = 0;

  constructor(
    deps: SnapshotDeps,
    retention: SnapshotRetention,
    options: () => CompactionOptions,
    hooks: SnapshotExporterHooks,
  ) {
    this.#deps = deps;
    this.#retention = retention;
    this.#options = options;
    this.#hooks = hooks;
  }

  get isBusy(): boolean {
    return this.#job !== undefined;
  }

  /** The error message of the last attempt, unless no follower has asked again for a long time. */
  get failure(): string | undefined {
    return this.#deps.clock.now() < this.#retry.at + this.#options().retryMax ? this.#retry.failure : undefined;
  }

  /** Whether a new export is worth a try, for a follower that may have no space for the last one. */
  get hasShrunk(): boolean {
    return (this.#deps.app.durableState?.size?.() ?? 0) < SHRUNK_FRACTION * this.#stateSize;
  }

  get deadline(): number {
    return this.#isDue ? -Infinity : this.#stallsAt;
  }

  get running(): CatchUp | undefined {
    return this.isBusy ? this.#progress : undefined;
  }

  get #stallsAt(): number {
    return this.#job?.stop.signal.aborted === false ? this.#progressAt + STALL_MINUTES * 60_000 : Infinity;
  }

  tick(now: number): void {
    if (now < this.#stallsAt) return;
    this.#job?.stop.abort();
    const message = `a snapshot made no progress for ${STALL_MINUTES} minutes: check the snapshot store and the app`;
    this.#failed(new UnavailableError(message, 'not_applied'), this.#progressAt);
  }

  get #isDue(): boolean {
    return (this.#wanted || !this.#waiters.isEmpty) && !this.isBusy && this.#hooks.isReady();
  }

  /** A follower needs a snapshot. Consensus repeats this while that holds, so a request during a backoff is dropped. */
  request(): void {
    if (!this.isBusy && this.#deps.clock.now() >= this.#retry.at) this.#wanted = true;
  }

  /** Resolves when a snapshot at `index` or later can be read. */
  take(index: number): Promise<TakenSnapshot> {
    const { exported } = this.#deps.consensus.state;
    if (exported !== undefined && exported.index >= index) {
      this.#retention.pin(exported.tag);
      return Promise.resolve({ index: exported.index, size: exported.size });
    }
    const taken = this.#waiters.wait(index);
    this.consider();
    this.#deps.wake();
    return taken;
  }

  /** Begins an export if one is wanted. Call it when the app becomes idle. */
  consider(): void {
    if (!this.#isDue) return;
    const stop = new AbortController();
    this.#wanted = false;
    this.#job = { stop, done: this.#export(stop.signal) };
    this.#publish(this.#deps.consensus.state.exported);
  }

  async #export(signal: AbortSignal): Promise<void> {
    const { app, applier, clock, consensus, events, group } = this.#deps;
    const begun = clock.now();
    const index = applier.applied;
    const stateSize = app.durableState?.size?.();
    const estimate = stateSize ?? this.#progress.copied;
    let copied = 0;
    const onStored = (bytes: number): void => {
      copied += bytes;
      this.#progress = { index, size: Math.max(estimate, copied), copied };
      this.#progressAt = clock.now();
    };
    onStored(0);
    const making = makeSnapshot(this.#deps, 'copy', signal, this.#retention, { isUrgent: () => true, onStored });
    const record = await making.catch((error: unknown): undefined => {
      if (!signal.aborted) this.#failed(error, begun);
    });
    this.#job = undefined;
    if (record === undefined || signal.aborted) {
      if (record !== undefined) void this.#retention.delete(record.tag);
      this.#publish(consensus.state.exported);
    } else {
      this.#retry = NO_RETRY;
      this.#stateSize = stateSize ?? 0;
      this.#hooks.exported(record.tag, stateSize);
      this.#retention.exported(record.tag);
      this.#publish(record);
      this.#waiters.resolve(record);
      events.emit('snapshotTaken', {
        group,
        index: record.index,
        size: record.size,
        milliseconds: clock.now() - begun,
      });
    }
    this.#hooks.ended();
  }

  #failed(error: unknown, begun: number): void {
    const { events, group } = this.#deps;
    this.#retry = nextRetry(this.#deps, this.#retry, { error, begun }, this.#options());
    this.#waiters.reject(error);
    events.emit('snapshotFailed', { group, what: 'take', error });
  }

  #publish(record: TaggedRecord | undefined): void {
    this.#deps.step({ type: 'exportChanged', now: this.#deps.clock.now(), record, isExporting: this.isBusy });
  }

  /** Stops offering a snapshot that is deleted, damaged or needlessly large. */
  withdraw(tag: SnapshotTag): void {
    this.#retention.withdrawn(tag);
    const { exported } = this.#deps.consensus.state;
    if (exported !== undefined && sameTag(exported.tag, tag)) this.#publish(undefined);
  }

  /** A peer's snapshot has replaced the state. The last export may have a diverged state, so it is withdrawn. */
  installed(record: TaggedRecord): void {
    this.#wanted = false;
    this.#publish(undefined);
    this.#waiters.resolve(record);
  }

  /** Rejects all waiting callers. */
  fail(error: RaftError): void {
    this.#waiters.reject(error);
  }

  /** Abandons the export in progress. Resolves when it no longer writes to the store. */
  async abort(): Promise<void> {
    this.#job?.stop.abort();
    await this.#job?.done;
  }
}
