import { NO_FORWARDING } from '@lolraft/app/parts/internal';
import { type Command, MAX_RETENTION_REVISIONS, type Retention } from '@lolraft/kvs-client';
import { EntryKind, type Timer } from '@lolraft/raft-core';
import { CHANGE_BYTES } from '../machine/history/history.js';
import type { StoreDeps } from './store-deps.js';

/** The history of a new store uses at most this fraction of the quota, which leaves space for keys. */
const HISTORY_SHARE = 1 / 4;
/** The interval of compaction by age, as a fraction of `historyTime`. */
const INTERVAL_FRACTION = 1 / 10;
const MIN_INTERVAL_MS = 100;
const MAX_INTERVAL_MS = 60_000;

export interface HistoryOptions {
  /** History older than this is compacted (milliseconds). Default: no compaction by age. */
  readonly historyTime?: number | undefined;
  /** The store's quota in bytes, which sets the retention of a new store. Default: the retention is not set. */
  readonly quotaBytes?: number | undefined;
}

/** The retention of a new store. */
function newRetention(quotaBytes: number): Retention {
  return { revisions: MAX_RETENTION_REVISIONS, bytes: Math.floor(quotaBytes * HISTORY_SHARE) };
}

/** A moment at which the store was at a revision. */
interface Mark {
  readonly at: number;
  readonly revision: number;
}

/** A compaction for the quota that is not applied yet. */
interface Compaction {
  readonly revision: number;
  /** The bytes that this compaction frees beyond the previous one. */
  readonly bytes: number;
}

/**
 * Compacts the history of a store while this node leads. The leader decides by its own clock, and the log has only the
 * decision, so all members compact the same revisions.
 */
export class StoreHistory {
  readonly #deps: StoreDeps;
  readonly #options: HistoryOptions;
  #term: number | undefined;
  #timer: Timer | undefined;
  /** The marks of this leader term, oldest first. Earlier revisions count as written at the first mark. */
  #marks: Mark[] = [];
  /** The compactions that `compactOldest` has queued, oldest first. */
  #compactions: Compaction[] = [];

  constructor(deps: StoreDeps, options: HistoryOptions) {
    this.#deps = deps;
    this.#options = options;
  }

  /** Called at each change of role, term or leader. */
  stateChanged(): void {
    const { term } = this.#deps.leadership;
    if (term === this.#term) return;
    this.close();
    this.#term = term;
    if (term === undefined) return;
    const { quotaBytes, historyTime } = this.#options;
    if (quotaBytes !== undefined && this.#isNew)
      void this.#write({ type: 'setRetention', ...newRetention(quotaBytes) });
    if (historyTime !== undefined) this.#scheduleCompaction(term, historyTime);
  }

  /**
   * Whether the log has never had a command. The retention then becomes the first command, so the next leader finds
   * either the retention or a store that is still new. Stores that earlier builds bootstrapped are not changed.
   */
  get #isNew(): boolean {
    const { log } = this.#deps.group;
    if (log.baseIndex > 0) return false;
    const entries = log.cached(1, log.lastIndex, Infinity);
    if (entries?.lastIndex !== log.lastIndex) return false;
    for (let index = 1; index <= log.lastIndex; index++) if (entries.kind(index) === EntryKind.Command) return false;
    return true;
  }

  #scheduleCompaction(term: number, historyTime: number): void {
    const interval = Math.min(MAX_INTERVAL_MS, Math.max(MIN_INTERVAL_MS, historyTime * INTERVAL_FRACTION));
    this.#timer = this.#deps.clock.setTimer(interval, () => {
      if (this.#term !== term || this.#deps.leadership.term !== term) return;
      this.#scheduleCompaction(term, historyTime);
      this.#compactBefore(this.#deps.clock.now() - historyTime);
    });
  }

  /** Records the current revision, and compacts the revisions that are older than the time `before`. */
  #compactBefore(before: number): void {
    const { store } = this.#deps.app;
    if (store.revision !== this.#marks.at(-1)?.revision)
      this.#marks.push({ at: this.#deps.clock.now(), revision: store.revision });
    let last: Mark | undefined;
    while (this.#marks[0] !== undefined && this.#marks[0].at <= before) last = this.#marks.shift();
    if (last !== undefined && last.revision > store.compactRevision)
      void this.#write({ type: 'compact', revision: last.revision });
  }

  /** The bytes of the quota that the history uses. */
  get bytes(): number {
    return this.#deps.app.store.history.bytes;
  }

  /** The bytes that the compactions queued by `compactOldest` have yet to free. */
  get compactingBytes(): number {
    const oldest = this.#deps.app.store.history.oldestRevision ?? Infinity;
    return this.#compactions.reduce((sum, { revision, bytes }) => (revision >= oldest ? sum + bytes : sum), 0);
  }

  /**
   * Queues a compaction of the oldest revisions that take `wanted` bytes, beyond those that are being compacted.
   * @returns the bytes that it frees; 0 if this node does not lead.
   */
  compactOldest(wanted: number): number {
    if (this.#term === undefined) return 0;
    const { history, compactRevision, revision: newest } = this.#deps.app.store;
    let revision = Math.max(compactRevision, this.#compactions.at(-1)?.revision ?? 0);
    let bytes = 0;
    for (let number = history.firstAfter(revision); ; number++) {
      const change = history.logged(number);
      if (change === undefined || change.revision > newest || (bytes >= wanted && change.revision > revision)) break;
      ({ revision } = change);
      bytes += CHANGE_BYTES + change.replaced.size;
    }
    if (bytes === 0) return 0;
    const compaction = { revision, bytes };
    this.#compactions.push(compaction);
    void this.#write({ type: 'compact', revision }, 'apply').then(() => {
      this.#compactions = this.#compactions.filter((other) => other !== compaction);
    });
    return bytes;
  }

  /** Compacts all history. @throws {NotLeaderError} if this node does not lead. */
  async compact(): Promise<void> {
    const { app, group, leadership } = this.#deps;
    // Once the leadership is confirmed, the store has all acknowledged writes.
    await leadership.confirm();
    const { revision, compactRevision } = app.store;
    if (revision > compactRevision)
      await group.write(app.ownCommand({ type: 'compact', revision }), { acknowledge: 'apply' }, NO_FORWARDING);
  }

  /** Sets how much history is kept from now on. @throws {NotLeaderError} as `compact`. */
  async retain(retention: Retention): Promise<void> {
    const { app, group } = this.#deps;
    const payload = app.ownCommand({ type: 'setRetention', ...retention });
    await group.write(payload, { acknowledge: 'apply' }, NO_FORWARDING);
  }

  /** Proposes a command as leader. Never rejects: after a failure, this leader or the next one decides again. */
  async #write(command: Command, acknowledge: 'commit' | 'apply' = 'commit'): Promise<void> {
    const payload = this.#deps.app.ownCommand(command);
    await this.#deps.group.write(payload, { acknowledge }, NO_FORWARDING).catch(() => undefined);
  }

  close(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#marks = [];
    this.#compactions = [];
    this.#term = undefined;
  }
}
