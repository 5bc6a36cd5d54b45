import type { Effect } from '../../consensus/effects.js';
import { awaitsExport, completeSnapshot } from '../../consensus/snapshots/snapshot-offers.js';
import { raceAbort } from '../../internal/abort.js';
import { ClosedError, UnavailableError, type RaftError } from '../../model/errors.js';
import type { NodeId } from '../../model/ids.js';
import type { TransferMessage } from '../../model/messages.js';
import type { SnapshotPart, SnapshotStatus } from '../../model/service.js';
import { isCheckpoint, tagged } from '../../model/snapshot-record.js';
import type { SnapshotTag, TaggedRecord } from '../../model/state.js';
import type { RollbackBackupOptions } from '../../ports/log-switch.js';
import type { SnapshotOwner } from '../../ports/snapshots.js';
import { compactionOptions, type CompactionOptions } from './compaction-options.js';
import { divergedOwnerOf, dropSavedStates, saveDivergedState } from './diverged-state.js';
import type { Job } from './job.js';
import { SnapshotExporter } from './durable/snapshot-exporter.js';
import { activeDurableState } from './durable/begin-checkpoint.js';
import { WriteThrottle } from './durable/write-throttle.js';
import { rollbackOwnerOf, serviceOwnerOf, saveRollbackBackup } from './rollback-backup.js';
import { SnapshotInstaller } from './snapshot-installer.js';
import { SnapshotRetention } from './snapshot-retention.js';
import { SnapshotReceiver } from './transfer/snapshot-receiver.js';
import { SnapshotReader } from './snapshot-reader.js';
import { SnapshotServer } from './transfer/snapshot-server.js';
import type { SnapshotDeps } from './deps.js';
import type { Semaphore } from './transfer/semaphore.js';
import { SnapshotCreator } from './snapshot-creator.js';
import type { TakenSnapshot } from './snapshot-waiters.js';

type SnapshotEffect = Extract<
  Effect,
  { type: 'compact' | 'fetchSnapshot' | 'cancelFetch' | 'dropSnapshot' | 'installSnapshot' | 'snapshotWanted' }
>;

/**
 * Coordinates the components that create, fetch, install, serve and delete the snapshots of one group on this host.
 */
export class GroupSnapshots {
  readonly #deps: SnapshotDeps;
  readonly #retention: SnapshotRetention;
  readonly #creator: SnapshotCreator;
  /** Exports complete snapshots of a durable state. Created with the first export. */
  #exporter: SnapshotExporter | undefined;
  #throttle: WriteThrottle | undefined;
  readonly #receiver: SnapshotReceiver;
  readonly #installer: SnapshotInstaller;
  readonly #server: SnapshotServer;
  readonly #reader: SnapshotReader;
  /** The size of the durable state in each snapshot. The state may shrink before the snapshot is offered. */
  readonly #stateSizes = new WeakMap<SnapshotTag, number | undefined>();
  #options: CompactionOptions;
  /** The last change of the diverged state or the rollback backup. They run one after the other. */
  #saving: Job<unknown> | undefined;
  #rollbackIndex: number | undefined;
  /** The index of the last compaction, until the storage has written it. */
  #removingTo: number | undefined;
  #stopped = false;

  constructor(deps: SnapshotDeps, slots: Semaphore, overrides: Partial<CompactionOptions>) {
    this.#deps = deps;
    this.#options = compactionOptions(overrides);
    const options = (): CompactionOptions => this.#options;
    this.#retention = new SnapshotRetention(deps, options, (tag) => this.#exporter?.withdraw(tag));
    this.#reader = new SnapshotReader(deps, this.#retention, (tag) => {
      if (this.#isAtCheckpoint) this.#exports.withdraw(tag);
      else this.#creator.replace();
    });
    this.#server = new SnapshotServer(deps, this.#retention, this.#reader);
    this.#creator = new SnapshotCreator(deps, this.#retention, options, {
      isFree: () =>
        !this.#receiver.isHandingOver &&
        !this.#installer.isBusy &&
        (!this.#isExporting || activeDurableState(deps) !== undefined),
      exporting: () => this.#exporter?.running,
      recorded: (record) => {
        this.#replaced(record);
      },
    });
    this.#receiver = new SnapshotReceiver(deps, slots, this.#retention, options, {
      isMaking: () => this.#creator.isMaking || this.#isExporting,
      isReached: () => this.#isIdle,
      reach: () => this.#becomeIdle(),
      lacksSpace: () => {
        // A majority or an operator has decided against the saved state, so it must not prevent the repair.
        if (deps.consensus.state.divergence?.isAsking === true)
          void this.#changeDivergedState(() => dropSavedStates(deps.store, this.divergedOwner));
      },
    });
    this.#installer = new SnapshotInstaller(deps, options, {
      mayTryAgain: () => !this.#receiver.isHandingOver,
      installed: (record) => {
        if (!isCheckpoint(record)) this.#stateSizes.set(record.tag, deps.app.durableState?.size?.());
        this.#creator.installed();
        if (!isCheckpoint(record)) this.#exporter?.installed(record);
        this.#replaced(record);
      },
      unreadable: ({ tag }) => {
        // The log begins at this snapshot now. Each further fetch would otherwise leave one more copy.
        if (this.#retention.recorded(tag)) this.#retention.prune();
        this.#failWaiters(
          new UnavailableError('the app has lost its state: its snapshot cannot be read', 'not_applied'),
        );
      },
    });
  }

  get #exports(): SnapshotExporter {
    this.#exporter ??= new SnapshotExporter(this.#deps, this.#retention, () => this.#options, {
      isReady: () => !this.#stopped && this.#isAtCheckpoint && this.#creator.isStateReady(true),
      exported: (tag, stateSize) => void this.#stateSizes.set(tag, stateSize),
      ended: () => {
        // The export may have prevented the collection that follows a checkpoint.
        if (!this.#stopped && !this.#receiver.isBusy && !this.#creator.isBusy && !this.#installer.isBusy)
          this.#retention.collect(true);
        this.#creator.consider();
        this.#deps.wake();
      },
    });
    return this.#exporter;
  }

  get #isExporting(): boolean {
    return this.#exporter?.isBusy === true;
  }

  get #isAtCheckpoint(): boolean {
    return isCheckpoint(this.#deps.consensus.state.snapshot);
  }

  #failWaiters(error: RaftError): void {
    this.#creator.fail(error);
    this.#exporter?.fail(error);
  }

  get options(): CompactionOptions {
    return this.#options;
  }

  /** @throws {InvalidArgumentError} */
  tune(options: Partial<CompactionOptions>): void {
    this.#options = compactionOptions(options, this.#options);
    this.#retention.prune();
    this.consider();
    this.#deps.wake();
  }

  /** Installs the recorded snapshot, if any, and collects leftovers of a crash. */
  begin(): void {
    const recorded = tagged(this.#deps.consensus.state.snapshot);
    if (recorded !== undefined) {
      this.#retention.recorded(recorded.tag);
      void this.#deps.applier.hold();
      this.#installer.begin(recorded);
    }
    this.#retention.collect(false);
  }

  stop(error: RaftError): void {
    this.#stopped = true;
    this.#creator.stop(error);
    this.#exporter?.fail(error);
    void this.#exporter?.abort();
    this.#installer.stop();
    this.#receiver.stop();
    this.#server.stop();
    this.#reader.stop();
    this.#saving?.stop.abort();
    void this.#retention.stop();
  }

  /** Resolves when all writes to the snapshot store have ended. Call only after `stop`. */
  async ended(): Promise<void> {
    await Promise.all([
      this.#creator.ended(),
      this.#exporter?.abort(),
      this.#receiver.ended(),
      this.#retention.stop(),
      this.#saving?.done,
    ]);
  }

  get deadline(): number {
    return this.#stopped
      ? Infinity
      : Math.min(
          this.#creator.deadline,
          this.#installer.deadline,
          this.#retention.deadline,
          this.#exporter?.deadline ?? Infinity,
          this.#throttle?.deadline ?? Infinity,
        );
  }

  tick(now: number): void {
    if (this.#stopped) return;
    this.#retention.prune();
    this.#installer.tick(now);
    this.#exporter?.tick(now);
    this.#throttle?.tick(now);
    this.consider();
  }

  /** Whether the queued writes must wait for a follower that catches up. */
  delaysWrites(): boolean {
    if (this.#stopped || !this.#isAtCheckpoint) return false;
    this.#throttle ??= new WriteThrottle(this.#deps);
    return this.#throttle.delays(this.#options, this.#exporter?.running);
  }

  /** Takes a snapshot if one is due. Call it when the app becomes idle. */
  consider(): void {
    this.#exporter?.consider();
    this.#creator.consider();
  }

  /** Takes a snapshot of the applied state, unless the recorded one already covers it, and the store still has that. */
  async take(): Promise<TakenSnapshot> {
    const former = completeSnapshot(this.#deps.consensus.state);
    const taken = await this.#takeUnlessCovered();
    if (former?.index !== taken.index || (await this.#reader.confirm(former.tag))) return taken;
    return await this.#takeUnlessCovered();
  }

  #takeUnlessCovered(): Promise<TakenSnapshot> {
    const recorded = this.#creator.take();
    return this.#deps.app.durableState === undefined ? recorded : recorded.then((taken) => this.#complete(taken));
  }

  /** Like `take`, but an app with a durable state only takes a checkpoint. */
  checkpoint(): Promise<TakenSnapshot> {
    // The app may have rewritten its files without a command, and can delete the old ones only after a new checkpoint.
    if (this.#isAtCheckpoint) this.#creator.replace();
    return this.#creator.take();
  }

  /** Exports the state, if `taken` is a checkpoint. */
  async #complete(taken: TakenSnapshot): Promise<TakenSnapshot> {
    const refusal = this.#stopped ? new ClosedError('the group') : this.#deps.comparison.refusal;
    if (refusal !== undefined) throw refusal;
    return this.#isAtCheckpoint ? this.#exports.take(taken.index) : taken;
  }

  /** The replica has diverged. Resolves when no snapshot of its state is about to be recorded. */
  async stopTaking(): Promise<void> {
    const { refusal } = this.#deps.comparison;
    if (refusal !== undefined) this.#failWaiters(refusal);
    await Promise.all([this.#creator.abort(), this.#exporter?.abort()]);
  }

  get divergedOwner(): SnapshotOwner {
    return divergedOwnerOf(this.#deps.owner);
  }

  /** Stores the diverged state for inspection. Resolves with false if that fails. */
  saveDivergedState(): Promise<boolean> {
    return this.#changeDivergedState(saveDivergedState);
  }

  async #changeDivergedState(change: (deps: SnapshotDeps, signal: AbortSignal) => Promise<void>): Promise<boolean> {
    const { events, group } = this.#deps;
    try {
      await this.#inTurn((signal) => change(this.#deps, signal));
      return true;
    } catch (error) {
      if (!this.#stopped) events.emit('snapshotFailed', { group, what: 'take', error });
      return false;
    }
  }

  /** Runs `change` after the earlier ones. Resolves with undefined if the group has stopped before its turn. */
  #inTurn<T>(change: (signal: AbortSignal) => Promise<T>): Promise<T | undefined> {
    const { stop, done: previous } = this.#saving ?? { stop: new AbortController(), done: Promise.resolve() };
    const result = previous.then(() => (this.#stopped ? undefined : change(stop.signal)));
    this.#saving = { stop, done: Promise.allSettled([result]) };
    return result;
  }

  /** The index of the backup that `saveRollbackBackup` has saved or found since the start. */
  get rollbackIndex(): number | undefined {
    return this.#rollbackIndex;
  }

  /** See `LogSwitch.saveBackup`. */
  saveRollbackBackup(options: RollbackBackupOptions): Promise<string | undefined> {
    return this.#inTurn(async (signal) => {
      const saved = await saveRollbackBackup(this.#deps, options, signal);
      this.#rollbackIndex = saved?.index ?? this.#rollbackIndex;
      return saved?.location;
    });
  }

  /** @throws {RaftError} if the store fails. */
  dropRollbackBackup(): Promise<void> {
    return this.#inTurn(async () => {
      const { store, owner } = this.#deps;
      this.#rollbackIndex = undefined;
      await dropSavedStates(store, rollbackOwnerOf(owner));
      await dropSavedStates(store, serviceOwnerOf(owner));
    });
  }

  /** Copies the state after the present batch: a fold would compute it anew. A failure is reported, and retried. */
  async storeState(): Promise<void> {
    const { applier, consensus } = this.#deps;
    await applier.idle();
    if (applier.applied > consensus.state.snapshot.index) this.#creator.replace();
    await Promise.allSettled([this.#creator.take()]);
  }

  /** Stores the state again, because the recorded snapshot is missing. A failure is reported, and retried. */
  async replace(): Promise<void> {
    this.#creator.replace();
    await Promise.allSettled([this.#creator.take()]);
  }

  /** The next snapshot or checkpoint is taken at once, and drops all entries up to it, or at least up to `index`. */
  dropTrailing(index = Infinity): void {
    const { exported } = this.#deps.consensus.state;
    if (exported !== undefined) this.#exports.withdraw(exported.tag);
    this.#creator.dropsUpTo = Math.max(this.#creator.dropsUpTo, index);
    this.#creator.replace();
  }

  /** Whether the storage still has entries that the log has dropped. */
  get isRemovingEntries(): boolean {
    return this.#removingTo !== undefined;
  }

  #removed(to: number): void {
    if (this.#removingTo === to) this.#removingTo = undefined;
  }

  /** See `SnapshotRetention.deleteOlder`. A running export begins again, because it has an older view. */
  async deleteOlder(index: number): Promise<void> {
    await this.#exporter?.abort();
    await this.#retention.deleteOlder(index);
  }

  /** Lets a finished snapshot be recorded, because more of the log may be durable. */
  durable(): void {
    this.#creator.durable();
  }

  perform(effect: SnapshotEffect): void {
    switch (effect.type) {
      case 'compact':
        this.#removingTo = effect.to;
        void this.#deps.reads.idle(effect.to).then(() => {
          if (!this.#stopped) this.#deps.removeEntries(effect.to, () => this.#removed(effect.to));
        });
        return;
      case 'fetchSnapshot':
        this.#receiver.fetch(effect);
        return;
      case 'cancelFetch':
        this.#receiver.cancel();
        return;
      case 'dropSnapshot':
        void this.#retention.delete(effect.tag);
        this.#deps.applier.release();
        return;
      case 'installSnapshot':
        this.#installer.begin(effect.record);
        return;
      case 'snapshotWanted':
        (this.#isAtCheckpoint ? this.#exports : this.#creator).request();
        return;
    }
  }

  get #isIdle(): boolean {
    const { applier, reads } = this.#deps;
    if (this.#isExporting) return false;
    return applier.isAtRest && !this.#creator.isBusy && !this.#installer.isBusy && reads.isIdle;
  }

  async #becomeIdle(): Promise<void> {
    const { applier, reads } = this.#deps;
    await applier.hold();
    await Promise.all([this.#creator.abort(), this.#installer.abort(), this.#exporter?.abort()]);
    if (this.#deps.comparison.mayLoseResults && !(await this.saveDivergedState())) {
      // The fetched snapshot is dropped, and the leader offers it again.
      this.#receiver.cancel();
      this.#deps.step({ type: 'snapshotFailed', now: this.#deps.clock.now() });
    }
    await reads.idle(Infinity);
  }

  /** Prunes older snapshots and resolves waiting callers, after a snapshot was recorded or installed. */
  #replaced(record: TaggedRecord): void {
    // `isNew` is false at startup, which keeps partial fetches so that they can resume.
    const isNew = this.#retention.recorded(record.tag);
    this.#retention.prune();
    if (isNew && !this.#receiver.isBusy && !this.#creator.isMaking && !this.#isExporting) this.#retention.collect(true);
    this.#creator.resolveWaiters(record);
    this.consider();
    this.#deps.wake();
  }

  /** The approximate bytes of the files that an install of this snapshot builds; 0 if unknown. */
  stateSizeOf(tag: SnapshotTag): number {
    return this.#stateSizes.get(tag) ?? this.#deps.app.durableState?.size?.() ?? 0;
  }

  /** Pins a snapshot that was offered to a peer. */
  offered(tag: SnapshotTag): void {
    this.#retention.pin(tag);
  }

  /** A peer could not use the snapshot at `index`. It may be damaged, or too large for the peer's disk. */
  refused(index: number): void {
    const record = completeSnapshot(this.#deps.consensus.state);
    if (this.#stopped || record?.index !== index) return;
    if (this.#isAtCheckpoint && this.#exports.hasShrunk) this.#exports.withdraw(record.tag);
    else void this.#reader.verify();
  }

  received(from: NodeId, message: TransferMessage): void {
    if (this.#stopped) return;
    if (message.type === 'snapshotPull') this.#server.pull(from, message);
    else this.#receiver.received(from, message);
  }

  /** The bytes of the newest snapshot. If there is none, it shares the running export, or begins one. */
  async *read(signal: AbortSignal): AsyncGenerator<SnapshotPart, void, undefined> {
    if (this.#isAtCheckpoint && this.#deps.consensus.state.exported === undefined) {
      const running = this.#exporter?.running;
      await raceAbort(running === undefined ? this.take() : this.#complete(running), signal);
    }
    yield* this.#reader.read(signal);
  }

  status(): SnapshotStatus {
    const { snapshot, fetching } = this.#deps.consensus.state;
    return {
      size: snapshot.size,
      activity: this.#activity(),
      received: fetching?.received ?? 0,
      total: fetching?.record.size ?? 0,
      failure: this.#receiver.failure ?? this.#creator.failure ?? this.#exporter?.failure,
      ...((this.#receiver.failure !== undefined || this.#followerAwaitsFailedExport) && { blocksReplica: true }),
    };
  }

  get #followerAwaitsFailedExport(): boolean {
    const { state } = this.#deps.consensus;
    if (this.#exporter?.failure === undefined) return false;
    return Array.from(state.leadership?.peers.values() ?? []).some((p) => awaitsExport(state, p));
  }

  #activity(): SnapshotStatus['activity'] {
    const { unreadable, installing, fetching } = this.#deps.consensus.state;
    if (unreadable) return 'unreadable';
    if (installing !== undefined || this.#installer.isBusy) return 'installing';
    if (fetching !== undefined) return 'fetching';
    return this.#creator.isBusy || this.#isExporting ? 'taking' : 'idle';
  }
}
