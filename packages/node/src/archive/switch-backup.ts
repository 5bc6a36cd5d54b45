import type { ClusterId, RaftGroup, SnapshotSource } from '@lolraft/raft-core';
import { encodeResource, encodeSessions } from '@lolraft/raft-core/internal';
import type { Log } from '../log/log.js';
import type { AppParts } from '../run/composition.js';
import { throttled } from './backups.js';
import type { ArchiveDeps } from './deps.js';
import { type Backup, listBackups, newBackup } from './parts.js';

/** Milliseconds for which a view waits for the archive. It keeps old rows alive meanwhile. */
const MAX_WAIT = 60_000;
/** Milliseconds between two listings of a node that waits with a view. */
const LIST_INTERVAL = 500;

interface View {
  readonly backup: Pick<Backup, 'index' | 'date' | 'version'>;
  /** The log time of its entry. */
  readonly time: number;
  readonly state: SnapshotSource;
  readonly read: () => AsyncIterable<Uint8Array>;
  readonly timer: NodeJS.Timeout;
  /** Only the leader of that time warns, so that a failure gives one line. */
  readonly isOfLeader: boolean;
}

/**
 * Backs up the very state at which an app's log of calls ends. An ordinary backup follows some entries later,
 * and a restore to those would need the code that has logged calls. Each node keeps a view until the archive has
 * one, because the switch is part of a deploy, in which any node may stop.
 */
export class SwitchBackup {
  readonly #app: AppParts;
  readonly #log: Log;
  #logsCalls = false;
  #view: View | undefined;
  #lastStep = Promise.resolve();
  /** When the next step is due, as a time of `performance.now`. */
  #dueAt = 0;

  constructor(app: AppParts, log: Log) {
    this.#app = app;
    this.#log = log;
  }

  /**
   * Takes a view of the state if the batch has ended the log of calls. Call it after each batch. A leader writes
   * changes only after it has applied the switch, so its batch has none.
   */
  onApplied(group: RaftGroup, cluster: ClusterId): void {
    const hasLoggedCalls = this.#logsCalls;
    this.#logsCalls = this.#app.replicatesChanges?.() === false;
    if (!hasLoggedCalls || this.#logsCalls || group.status().divergence !== undefined) return;
    try {
      const { app } = this.#app.group(group.id);
      const { header, sessions } = group.describeApplied();
      const state = app.snapshot?.() as SnapshotSource;
      this.#view = {
        backup: { index: header.index, date: Date.now(), version: String(app.comparison?.version?.()) },
        time: header.time,
        state,
        read: () => encodeResource({ ...header, cluster }, encodeSessions(sessions), state.read()),
        timer: setTimeout(() => this.drop(), MAX_WAIT).unref(),
        isOfLeader: group.isLeader,
      };
    } catch (error) {
      this.#warn(error);
    }
  }

  get isDue(): boolean {
    return this.#view !== undefined && performance.now() >= this.#dueAt;
  }

  /**
   * Releases the view if the archive has as early a backup, or else stores it. It never rejects.
   * @param mayStore whether the history is known to have this node's log.
   */
  step(deps: ArchiveDeps, mayStore: boolean): Promise<void> {
    this.#dueAt = Infinity;
    return (this.#lastStep = this.#lastStep.then(() => this.#step(deps, mayStore)));
  }

  async #step(deps: ArchiveDeps, mayStore: boolean): Promise<void> {
    if (this.#view === undefined) return;
    const { archive, group, history, signal } = deps;
    const { backup, time, isOfLeader } = this.#view;
    // A node that catches up may apply an old switch, whose backup would get a wrong date.
    const isOld = group.log.lastTime - time > MAX_WAIT;
    try {
      const stored = isOfLeader && mayStore ? [] : await listBackups(archive, history, signal);
      if (isOld || stored.some(({ index, version }) => index <= backup.index && version === backup.version))
        this.#take()?.state.release?.();
      else if (mayStore) await this.#store(deps);
    } catch (err) {
      this.#log.debug({ err }, 'the backups cannot be listed');
    }
    this.#dueAt = performance.now() + LIST_INTERVAL;
  }

  async #store({ archive, history, signal }: ArchiveDeps): Promise<void> {
    const view = this.#take();
    if (view === undefined) return;
    try {
      await archive.put(newBackup({ ...view.backup, history, size: 0 }).name, throttled(view.read(), signal), signal);
    } catch (error) {
      this.#warn(error);
    } finally {
      view.state.release?.();
    }
  }

  drop(): void {
    const view = this.#take();
    view?.state.release?.();
    if (view?.isOfLeader === true) this.#warn(new Error('this node has not reached the archive as the leader'));
  }

  #take(): View | undefined {
    const view = this.#view;
    this.#view = undefined;
    clearTimeout(view?.timer);
    return view;
  }

  #warn(err: unknown): void {
    this.#log.warn(
      { err },
      'this node has not backed up the end of the log of calls: points up to the next backup need the old code',
    );
  }
}
