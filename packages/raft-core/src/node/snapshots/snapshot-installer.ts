import { backoff } from '../../internal/backoff.js';
import {
  AppFailedError,
  ClosedError,
  CorruptionError,
  SnapshotNotFoundError,
  UnknownEntryError,
} from '../../model/errors.js';
import { isCheckpoint, tagged } from '../../model/snapshot-record.js';
import type { TaggedRecord } from '../../model/state.js';
import type { CompactionOptions } from './compaction-options.js';
import type { Job } from './job.js';
import type { SnapshotDeps } from './deps.js';
import { runningSync } from './durable/begin-checkpoint.js';
import { openCheckpoint } from './durable/open-checkpoint.js';
import { type LoadedState, RecordedSnapshot } from './stored.js';

function withAdvice(error: unknown): unknown {
  if (!(error instanceof SnapshotNotFoundError)) return error;
  const advice =
    'If you changed the folder or bucket of snapshots, change it back. ' +
    'Or move the snapshots there, unless one is a folder and the other a bucket';
  return new SnapshotNotFoundError(`${error.message}. ${advice}`, error);
}

export interface SnapshotInstallerHooks {
  /** Whether installing the recorded snapshot may be retried, because no other is about to replace it. */
  mayTryAgain(): boolean;
  /** The app has the state of `record`. */
  installed(record: TaggedRecord): void;
  /** The app has no state any more. */
  unreadable(record: TaggedRecord): void;
}

/** Installs recorded snapshots in the app: atomically, one at a time, and while no command or query runs. */
export class SnapshotInstaller {
  readonly #deps: SnapshotDeps;
  readonly #options: () => CompactionOptions;
  readonly #hooks: SnapshotInstallerHooks;
  #job: Job | undefined;
  /** When the recorded snapshot, which could not be read, is tried again. */
  #rereadAt = Infinity;
  #rereads = 0;
  #stopped = false;

  constructor(deps: SnapshotDeps, options: () => CompactionOptions, hooks: SnapshotInstallerHooks) {
    this.#deps = deps;
    this.#options = options;
    this.#hooks = hooks;
  }

  get isBusy(): boolean {
    return this.#job !== undefined;
  }

  get deadline(): number {
    return this.#rereadAt;
  }

  /** Begins to install a snapshot. The applier must be paused and idle. */
  begin(record: TaggedRecord): void {
    const stop = new AbortController();
    this.#rereadAt = Infinity;
    this.#deps.applier.replace();
    this.#job = { stop, done: this.#install(record, stop.signal) };
  }

  async #install(record: TaggedRecord, signal: AbortSignal): Promise<void> {
    const { app, store, clock } = this.#deps;
    const snapshot = new RecordedSnapshot(store, clock, record, signal);
    const startedAt = clock.now();
    let thrown: { readonly error: unknown } | undefined;
    let loaded: LoadedState | undefined;
    // The app replaces its files, which would fail a sync of them.
    const sync = runningSync(this.#deps);
    if (sync !== undefined) await sync;
    try {
      if (this.#stopped) throw new ClosedError('the group');
      if (isCheckpoint(record)) loaded = await openCheckpoint(this.#deps, snapshot, signal);
      else {
        await app.install(snapshot);
        loaded = await snapshot.load();
      }
    } catch (error) {
      thrown = { error };
    }
    this.#job = undefined;
    if (this.#stopped) return;
    // The files of the app are part of a checkpoint, so a peer's snapshot can repair their damage.
    const isRepairable = isCheckpoint(record) && (signal.aborted || thrown?.error instanceof CorruptionError);
    const failure = snapshot.failure ?? (isRepairable ? thrown : undefined);
    // A retry cannot read a snapshot from a newer build (rule 20).
    if (failure?.error instanceof UnknownEntryError) this.#deps.stop(failure.error);
    else if (failure !== undefined) this.#unreadable(record, failure.error, signal.aborted);
    else if (loaded === undefined) this.#deps.stop(new AppFailedError(record.index, thrown?.error));
    else this.#installed(record, loaded, clock.now() - startedAt);
  }

  #installed(record: TaggedRecord, loaded: LoadedState, milliseconds: number): void {
    const { index, time, sessions, outcomes, digests, unappliedIndex } = loaded;
    const { clock, events, group, applier } = this.#deps;
    const { size } = record;
    this.#rereads = 0;
    applier.replaced(index, time, sessions, outcomes);
    this.#deps.installed(index);
    this.#deps.step({ type: 'snapshotInstalled', now: clock.now(), index });
    if (this.#stopped) return;
    this.#deps.comparison.installed(index, digests, unappliedIndex);
    this.#hooks.installed(record);
    events.emit('snapshotInstalled', { group, index, size, milliseconds });
  }

  /** The node keeps voting and appending, but has no state until the snapshot is readable or another one arrives. */
  #unreadable(record: TaggedRecord, error: unknown, wasAborted: boolean): void {
    const { clock, events, group } = this.#deps;
    const { retryMin, retryMax } = this.#options();
    if (!wasAborted) events.emit('snapshotFailed', { group, what: 'read', error: withAdvice(error) });
    this.#rereadAt = clock.now() + backoff({ min: retryMin, max: retryMax }, ++this.#rereads);
    this.#hooks.unreadable(record);
    this.#deps.step({ type: 'snapshotUnreadable', now: clock.now() });
    this.#deps.wake();
  }

  tick(now: number): void {
    if (now < this.#rereadAt) return;
    const { snapshot, installing } = this.#deps.consensus.state;
    const mayTryAgain = this.#hooks.mayTryAgain();
    this.#rereadAt = mayTryAgain ? Infinity : now + this.#options().retryMin;
    const record = tagged(snapshot);
    if (mayTryAgain && installing === undefined && !this.isBusy && record !== undefined) this.begin(record);
  }

  /** Aborts the running install in favour of another snapshot. Resolves when the app's `install` has ended. */
  async abort(): Promise<void> {
    this.#job?.stop.abort();
    await this.#job?.done;
  }

  stop(): void {
    this.#stopped = true;
    this.#job?.stop.abort();
  }
}
