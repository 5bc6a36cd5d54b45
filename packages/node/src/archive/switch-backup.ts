import {
  type ClusterId,
  encodeResource,
  encodeSessions,
  type RaftGroup,
  type SnapshotSource,
} from '@lolraft/raft-core';
import type { Log } from '../log/log.js';
import type { AppParts } from '../run/composition.js';
import { throttled } from './backups.js';
import type { ArchiveDeps } from './deps.js';
import { type Backup, newBackup } from './parts.js';

/** Milliseconds for which a view waits for the archive. It keeps old rows alive meanwhile. */
const MAX_WAIT = 60_000;

interface View {
  readonly backup: Pick<Backup, 'index' | 'date' | 'version'>;
  readonly state: SnapshotSource;
  readonly read: () => AsyncIterable<Uint8Array>;
  readonly timer: NodeJS.Timeout;
}

/**
 * Backs up the very state at which an app begins to replicate changes. An ordinary backup follows some entries later,
 * and a restore to those would need the code that has logged calls.
 */
export class SwitchBackup {
  readonly #app: AppParts;
  readonly #log: Log;
  #logsCalls = false;
  #view: View | undefined;

  constructor(app: AppParts, log: Log) {
    this.#app = app;
    this.#log = log;
  }

  /** Call it after each batch. A leader writes changes only after it has applied the switch, so that batch has none. */
  onApplied(group: RaftGroup, cluster: ClusterId): void {
    const hasLoggedCalls = this.#logsCalls;
    this.#logsCalls = this.#app.replicatesChanges?.() === false;
    if (!hasLoggedCalls || this.#logsCalls || !group.isLeader || group.status().divergence !== undefined) return;
    try {
      const { app } = this.#app.group(group.id);
      const { header, sessions } = group.describeApplied();
      const state = app.snapshot?.() as SnapshotSource;
      this.#view = {
        backup: { index: header.index, date: Date.now(), version: String(app.comparison?.version?.()) },
        state,
        read: () => encodeResource({ ...header, cluster }, encodeSessions(sessions), state.read()),
        timer: setTimeout(() => this.drop(), MAX_WAIT).unref(),
      };
    } catch (error) {
      this.#warn(error);
    }
  }

  /** Stores the view, if there is one. The history must be known to have this node's log. It never rejects. */
  async store({ archive, history, signal }: ArchiveDeps): Promise<void> {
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
    if (view !== undefined) this.#warn(new Error('this node has not reached the archive as the leader'));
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
      'the move to a log of changes has no backup, so the points up to the next one need previous',
    );
  }
}
