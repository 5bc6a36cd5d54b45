import type { CatchUp } from '../../consensus/snapshots/catch-up.js';
import { isBlank } from '../../model/configuration.js';
import { AppFailedError, ClosedError, type RaftError, UnavailableError } from '../../model/errors.js';
import { isCheckpoint } from '../../model/snapshot-record.js';
import type { TaggedRecord } from '../../model/state.js';
import { trailingOf, type CompactionOptions } from './compaction-options.js';
import type { Job } from './job.js';
import type { SnapshotRetention } from './snapshot-retention.js';
import { copies, makeSnapshot } from './make-snapshot.js';
import { ReplayCost } from './replay-cost.js';
import { isDamage } from './stored.js';
import type { SnapshotDeps } from './deps.js';
import { activeDurableState } from './durable/begin-checkpoint.js';
import { NO_RETRY, nextRetry } from './snapshot-retry.js';
import { SnapshotWaiters, type TakenSnapshot } from './snapshot-waiters.js';

/** A checkpoint is cheap and frees disk space, so its backoff ends at this multiple of `retryMin`. */
const MAX_CHECKPOINT_BACKOFF = 8;

export interface SnapshotCreatorHooks {
  /** The export in progress. */
  exporting(): CatchUp | undefined;
  /** Whether no conflicting snapshot work is in progress. */
  isFree(): boolean;
  /** The snapshot is recorded, and the entries it covers may be compacted. */
  recorded(record: TaggedRecord): void;
}

/** Takes and records snapshots or checkpoints of the local state when they are due or requested, one at a time. */
export class SnapshotCreator {
  /** The next snapshot retains no trailing entries up to this index. */
  dropsUpTo = 0;
  readonly #deps: SnapshotDeps;
  readonly #retention: SnapshotRetention;
  readonly #options: () => CompactionOptions;
  readonly #hooks: SnapshotCreatorHooks;
  #making: Job | undefined;
  /** The snapshot that is made, but not recorded yet: its last entry may not be durable on this node. */
  #made: (TaggedRecord & { readonly begun: number }) | undefined;
  #recording: Promise<void> | undefined;
  #wanted = false;
  /** Whether the recorded snapshot is damaged. It then cannot be folded, and may be replaced at the same index. */
  #isBaseLost = false;
  readonly #waiters = new SnapshotWaiters();
  readonly #replayCost: ReplayCost;
  #lastAt: number;
  #retry = NO_RETRY;
  #stopped = false;

  constructor(
    deps: SnapshotDeps,
    retention: SnapshotRetention,
    options: () => CompactionOptions,
    hooks: SnapshotCreatorHooks,
  ) {
    this.#deps = deps;
    this.#retention = retention;
    this.#options = options;
    this.#hooks = hooks;
    this.#replayCost = new ReplayCost(deps);
    this.#lastAt = deps.clock.now();
  }

  get isBusy(): boolean {
    return this.#making !== undefined || this.#made !== undefined;
  }

  get isMaking(): boolean {
    return this.#making !== undefined;
  }

  /** The error message of the last attempt. Undefined if it succeeded. */
  get failure(): string | undefined {
    return this.#retry.failure;
  }

  // ---- scheduling ----

  get deadline(): number {
    if (this.#stopped || !this.#mayTake) return Infinity;
    const due = this.#isRequested ? this.#retry.at : this.#lastAt + this.#options().interval;
    return Math.max(due, this.#retry.at);
  }

  get #isRequested(): boolean {
    return this.#wanted || !this.#waiters.isEmpty;
  }

  /** Whether the recorded snapshot covers `index`. A damaged one does not cover its own index. */
  #isCovered(index: number): boolean {
    const { snapshot } = this.#deps.consensus.state;
    return index < snapshot.index || (index === snapshot.index && !this.#isBaseLost && !this.#lacksCheckpoint);
  }

  /** Whether the next start would discard the files of the app, and rebuild them from a snapshot or the log. */
  get #lacksCheckpoint(): boolean {
    const { snapshot } = this.#deps.consensus.state;
    const durable = isCheckpoint(snapshot) ? undefined : activeDurableState(this.#deps);
    if (durable === undefined) return false;
    return snapshot.tag !== undefined || (durable.applied !== undefined && this.#deps.applier.applied > 0);
  }

  get #mayTake(): boolean {
    return this.isStateReady(this.#isRequested) && !this.#isCovered(this.#deps.applier.applied);
  }

  /** Whether the app is idle, its state may be stored, and no conflicting work is in progress. */
  isStateReady(isRequested: boolean): boolean {
    const { consensus, applier } = this.#deps;
    const { state } = consensus;
    return (
      !applier.busy &&
      !applier.held &&
      !this.isBusy &&
      this.#hooks.isFree() &&
      state.installing === undefined &&
      !state.unreadable &&
      this.#knowsMembers &&
      !this.#deps.comparison.blocksSnapshot(isRequested)
    );
  }

  /**
   * A joining node applies its first entries before it knows a configuration. A snapshot of those would have no
   * members. If the change that added the node is lost, it never learns one.
   */
  get #knowsMembers(): boolean {
    const { consensus, applier } = this.#deps;
    return !isBlank(consensus.state.configurations.at(applier.applied).configuration);
  }

  /** Takes a snapshot if one is due. Call it when the app becomes idle. */
  consider(): void {
    if (this.#stopped || !this.#mayTake) return;
    const now = this.#deps.clock.now();
    if (now < this.#retry.at || !(this.#isRequested || this.#isDue(now))) return;
    this.#begin(now);
  }

  #isDue(now: number): boolean {
    if (this.#lacksCheckpoint) return true;
    const { entries, bytes, growth, interval } = this.#options();
    const { state } = this.#deps.consensus;
    const { index, size } = state.snapshot;
    if (this.#replayCost.isSnapshotDue(this.#options(), size)) return true;
    const grown = state.log.bytesAfter(index);
    const due = this.#deps.applier.applied - index >= entries || grown >= bytes;
    // The same sum as in `deadline`. A subtraction could round differently, and make the timer fire endlessly.
    return (due && grown >= growth * size) || now >= this.#lastAt + interval || this.#appWantsSnapshot();
  }

  #appWantsSnapshot(): boolean {
    try {
      return this.#deps.app.wantsSnapshot?.() === true;
    } catch (error) {
      this.#backOff(error);
      return false;
    }
  }

  /** Requests a snapshot as soon as one can be taken. */
  request(): void {
    this.#wanted = true;
    this.consider();
  }

  /** Replaces a damaged snapshot or an outdated checkpoint with a fresh copy, even if nothing was applied since. */
  replace(): void {
    this.#isBaseLost = true;
    this.request();
  }

  /** Takes a snapshot of the applied state, unless the recorded one already covers it. */
  take(): Promise<TakenSnapshot> {
    const { state } = this.#deps.consensus;
    const { applied } = this.#deps.applier;
    const { index, size, tag } = state.snapshot;
    if (this.#stopped) return Promise.reject(new ClosedError('the group'));
    const { refusal } = this.#deps.comparison;
    if (refusal !== undefined) return Promise.reject(refusal);
    if (state.unreadable)
      return Promise.reject(new UnavailableError('the app has no state: its snapshot cannot be read', 'not_applied'));
    if (tag !== undefined && this.#isCovered(applied)) return Promise.resolve({ index, size });
    if (applied === 0)
      return Promise.reject(
        new UnavailableError('nothing is applied yet: there is nothing to take a snapshot of', 'not_applied'),
      );
    if (!this.#knowsMembers)
      return Promise.reject(
        new UnavailableError('this node has joined and does not know the members yet: try another node', 'not_applied'),
      );
    const taken = this.#waiters.wait(applied);
    this.#retry = { ...this.#retry, at: -Infinity };
    this.consider();
    this.#deps.wake();
    return taken;
  }

  // ---- creating ----

  #begin(now: number): void {
    const stop = new AbortController();
    const { signal } = stop;
    this.#wanted = false;
    const method = activeDurableState(this.#deps) ?? (this.#isBaseLost ? 'copy' : this.#options().method);
    this.#replayCost.snapshotBegun(typeof method === 'string' && !copies(this.#deps.app, method));
    const made = makeSnapshot(this.#deps, method, signal, this.#retention, { isUrgent: () => this.#isRequested });
    const done = made.then(
      (record) => {
        this.#making = undefined;
        this.#keep({ ...record, begun: now });
      },
      (error: unknown) => {
        this.#making = undefined;
        // An abort, such as in favour of a fetched snapshot, is not a failure.
        if (signal.aborted) return;
        if (method === 'fold' && isDamage(error)) this.#isBaseLost = true;
        this.#failed(error, now);
      },
    );
    this.#making = { stop, done };
  }

  #keep(made: TaggedRecord & { readonly begun: number }): void {
    if (this.#stopped || this.#isCovered(made.index)) {
      void this.#retention.delete(made.tag);
      return;
    }
    this.#made = made;
    this.durable();
  }

  /** Records the finished snapshot once its entries are durable. The record must not be ahead of the log. */
  durable(): void {
    const made = this.#made;
    const { state } = this.#deps.consensus;
    if (made === undefined || this.#recording !== undefined || state.log.durableIndex < made.index) return;
    const { begun, ...record } = made;
    this.#recording = new Promise((resolve) => {
      this.#deps.record(record, () => {
        this.#recording = undefined;
        this.#made = undefined;
        this.#finished(record, begun);
        resolve();
      });
    });
  }

  #finished(record: TaggedRecord, begun: number): void {
    const { clock, events, group } = this.#deps;
    const { index, size } = record;
    const now = clock.now();
    this.#isBaseLost = false;
    this.#retry = NO_RETRY;
    this.#lastAt = now;
    this.#replayCost.snapshotRecorded(now - begun);
    // An erasure waits for no feed.
    const followed = this.dropsUpTo > 0 ? [] : this.#deps.followed();
    const trailing = { ...trailingOf(this.#options()), followed, exporting: this.#hooks.exporting() };
    if (this.dropsUpTo > 0) trailing.entries = Math.min(trailing.entries, Math.max(0, index - this.dropsUpTo));
    this.dropsUpTo = 0;
    this.#deps.step({ type: 'snapshotRecorded', now, record, trailing });
    if (isCheckpoint(record) && !this.#stopped) this.#reportCheckpoint(index);
    if (this.#stopped) return;
    this.#hooks.recorded(record);
    events.emit('snapshotTaken', { group, index, size, milliseconds: now - begun });
  }

  #reportCheckpoint(index: number): void {
    try {
      this.#deps.app.durableState?.checkpointRecorded?.(index);
    } catch (error) {
      this.#deps.stop(new AppFailedError(index, error));
    }
  }

  /** Fails the waiting callers, and retries after a backoff. */
  #failed(error: unknown, begun: number): void {
    this.#wanted = true;
    this.#backOff(error, begun);
    this.#waiters.reject(error);
    this.#deps.wake();
  }

  #backOff(error: unknown, begun = this.#deps.clock.now()): void {
    const { events, group } = this.#deps;
    const { retryMin, retryMax } = this.#options();
    const limit = activeDurableState(this.#deps) === undefined ? Infinity : MAX_CHECKPOINT_BACKOFF * retryMin;
    this.#retry = nextRetry(
      this.#deps,
      this.#retry,
      { error, begun },
      { retryMin, retryMax: Math.min(retryMax, limit) },
    );
    events.emit('snapshotFailed', { group, what: 'take', error });
  }

  // ---- notifications ----

  /** Restarts the interval after a snapshot was installed. */
  installed(): void {
    this.#isBaseLost = false;
    this.#wanted = false;
    this.#lastAt = this.#deps.clock.now();
    this.#replayCost.snapshotInstalled();
  }

  /** Resolves the callers that this snapshot satisfies, whether it was taken or fetched. */
  resolveWaiters(record: TaggedRecord): void {
    this.#waiters.resolve(record);
  }

  /** Rejects all waiting callers. */
  fail(error: RaftError): void {
    this.#waiters.reject(error);
  }

  /** Abandons the snapshot in progress, so that it is not recorded after a fetched one. */
  async abort(): Promise<void> {
    this.#making?.stop.abort();
    await this.#making?.done;
    await this.#recording;
    const made = this.#made;
    this.#made = undefined;
    if (made !== undefined) await this.#retention.delete(made.tag);
  }

  stop(error: RaftError): void {
    this.#stopped = true;
    this.#making?.stop.abort();
    this.fail(error);
  }

  async ended(): Promise<void> {
    await this.#making?.done;
  }
}
