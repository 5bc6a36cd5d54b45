import { backoff } from '../../../internal/backoff.js';
import { errorMessage } from '../../../internal/error-message.js';
import type { RaftError } from '../../../model/errors.js';
import { sameTag } from '../../../model/snapshot-record.js';
import type { SnapshotTag, TaggedRecord } from '../../../model/state.js';
import type { CompactionOptions } from '../compaction-options.js';
import type { SnapshotDeps } from '../deps.js';
import type { Job } from '../job.js';
import { makeSnapshot } from '../make-snapshot.js';
import type { SnapshotRetention } from '../snapshot-retention.js';
import { SnapshotWaiters, type TakenSnapshot } from '../snapshot-waiters.js';

export interface SnapshotExporterHooks {
  /** Whether the app's state may be copied now. */
  isReady(): boolean;
  /** An export has succeeded or failed, so a checkpoint may begin. */
  ended(): void;
}

/**
 * Makes a complete snapshot on demand, for a group whose log begins at a checkpoint. Followers and backups read it.
 * It is never the base of the log, so a restart still opens the app's files.
 */
export class SnapshotExporter {
  readonly #deps: SnapshotDeps;
  readonly #retention: SnapshotRetention;
  readonly #options: () => CompactionOptions;
  readonly #hooks: SnapshotExporterHooks;
  readonly #waiters = new SnapshotWaiters();
  #job: Job | undefined;
  #wanted = false;
  #failures = 0;
  #failure: string | undefined;
  #retryAt = -Infinity;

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
    return this.#deps.clock.now() < this.#retryAt + this.#options().retryMax ? this.#failure : undefined;
  }

  get deadline(): number {
    return this.#isDue ? -Infinity : Infinity;
  }

  get #isDue(): boolean {
    return (this.#wanted || !this.#waiters.isEmpty) && !this.isBusy && this.#hooks.isReady();
  }

  /** A follower needs a snapshot. Consensus repeats this while that holds, so a request during a backoff is dropped. */
  request(): void {
    if (!this.isBusy && this.#deps.clock.now() >= this.#retryAt) this.#wanted = true;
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
    const { clock, consensus, events, group } = this.#deps;
    const begun = clock.now();
    const making = makeSnapshot(this.#deps, 'copy', signal, this.#retention, () => true);
    const record = await making.catch((error: unknown): undefined => {
      if (!signal.aborted) this.#failed(error);
    });
    this.#job = undefined;
    if (record === undefined || signal.aborted) {
      if (record !== undefined) void this.#retention.delete(record.tag);
      this.#publish(consensus.state.exported);
    } else {
      this.#failures = 0;
      this.#failure = undefined;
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

  #failed(error: unknown): void {
    const { clock, events, group } = this.#deps;
    const { retryMin, retryMax } = this.#options();
    this.#failure = errorMessage(error);
    this.#retryAt = clock.now() + backoff({ min: retryMin, max: retryMax }, ++this.#failures);
    this.#waiters.reject(error);
    events.emit('snapshotFailed', { group, what: 'take', error });
  }

  #publish(record: TaggedRecord | undefined): void {
    this.#deps.step({ type: 'exportChanged', now: this.#deps.clock.now(), record, isExporting: this.isBusy });
  }

  /** Stops offering a snapshot that is deleted or damaged. */
  withdraw(tag: SnapshotTag): void {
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
