// Checks that the recorded snapshots of a host still exist, and replaces missing ones while the apps have the state.
//
// 1. Only `SnapshotNotFoundError` means missing. Any other failure is reported, and replaces nothing.
// 2. A check does not step or wake its group. The host has one timer, for one group after the other.
// 3. Each wait has a limit, so a store that hangs delays no caller for long.
import { onAbort } from '../../internal/abort.js';
import { invariant, SnapshotNotFoundError, SnapshotStoreError } from '../../model/errors.js';
import type { GroupId } from '../../model/ids.js';
import type { FailedCheck } from '../../model/service.js';
import { sameTag } from '../../model/snapshot-record.js';
import type { SnapshotTag } from '../../model/state.js';
import type { Clock } from '../../ports/clock.js';
import type { SnapshotStore } from '../../ports/snapshots.js';
import type { Events, HostEvents } from '../events.js';
import type { GroupDriver } from '../group/group-driver.js';
import { snapshotExists } from '../snapshots/snapshot-exists.js';
import { waitAtMost, waitFor } from '../wait-for.js';

/** Milliseconds in the background: between two checks of one group, at least between any two, and for one. */
const BACKGROUND = { interval: 600_000, minPause: 3_000, timeout: 60_000 };
/** A round checks all groups, this many at a time. Milliseconds for one check, and until the last one begins. */
const ROUND = { parallel: 16, checkTimeout: 3_000, timeout: 7_000 };
/** Milliseconds for which a request and a shutdown wait for a round and its replacements. */
const REQUEST_TIMEOUT = ROUND.timeout + ROUND.checkTimeout;
const SHUTDOWN_TIMEOUT = 60_000;
/** Requests reuse a round for this many milliseconds per group, which bounds the load that readers can cause. */
const REUSE_PER_GROUP = 20;

export interface SnapshotAuditDeps {
  readonly clock: Clock;
  readonly store: SnapshotStore;
  readonly events: Events<HostEvents>;
  readonly drivers: ReadonlyMap<GroupId, GroupDriver>;
}

/** The tag of the recorded snapshot, if the group has a state from which it could replace that. */
function replaceableTag({ failure, consensus: { state }, comparison }: GroupDriver): SnapshotTag | undefined {
  const hasState = failure === undefined && !state.unreadable && state.installing === undefined;
  return hasState && comparison.refusal === undefined ? state.snapshot.tag : undefined;
}

/** Runs `step` for each item, a few at a time. A worker ends when its step returns false. */
async function inParallel<T>(items: readonly T[], step: (item: T) => Promise<boolean>): Promise<void> {
  let next = 0;
  const work = async (): Promise<void> => {
    while (next < items.length) if (!(await step(items[next++] as T))) return;
  };
  await Promise.all(Array.from({ length: ROUND.parallel }, work));
}

export class SnapshotAudit {
  readonly #deps: SnapshotAuditDeps;
  /** The snapshots that were found missing. An entry counts only while its tag is the recorded one. */
  readonly #missing = new Map<GroupId, SnapshotTag>();
  readonly #stop = new AbortController();
  #requested: Promise<void> | undefined;
  #reuseUntil = -Infinity;
  #isStarted = false;

  constructor(deps: SnapshotAuditDeps) {
    this.#deps = deps;
  }

  /** Begins the checks in the background. */
  start(): void {
    invariant(!this.#isStarted, 'a host has one loop of snapshot checks');
    this.#isStarted = true;
    void this.#loop();
  }

  stop(): void {
    this.#stop.abort();
  }

  /** Checks all groups for a client. `problems` then has the snapshots that are still missing. */
  request(): Promise<void> {
    return waitAtMost(this.#deps.clock, this.#sharedRound(), REQUEST_TIMEOUT, this.#stop.signal);
  }

  /** Checks all groups at a shutdown, which is the last chance to store a state that is only in memory. */
  beforeShutdown(): Promise<void> {
    return waitAtMost(this.#deps.clock, this.#round(), SHUTDOWN_TIMEOUT, this.#stop.signal);
  }

  problems(): FailedCheck[] {
    const [first, ...others] = this.#stillMissing();
    if (first === undefined) return [];
    const groups = `group ${first}${others.length > 0 ? ` and ${others.length} more` : ''}`;
    const text =
      `the snapshot of ${groups} is missing, and not replaced yet: ` +
      'keep the node running, and check that it can write snapshots and that nothing else deletes them';
    return [{ name: 'snapshots', kind: 'snapshotMissing', severity: 'error', text }];
  }

  #stillMissing(): GroupId[] {
    for (const group of this.#missing.keys()) if (!this.#isMissing(group)) this.#missing.delete(group);
    return [...this.#missing.keys()];
  }

  #isMissing(group: GroupId): boolean {
    const tag = this.#missing.get(group);
    return tag !== undefined && this.#isRecorded(group, tag);
  }

  #isRecorded(group: GroupId, tag: SnapshotTag): boolean {
    const driver = this.#deps.drivers.get(group);
    const recorded = driver && replaceableTag(driver);
    return recorded !== undefined && sameTag(recorded, tag);
  }

  async #loop(): Promise<void> {
    const { clock, drivers } = this.#deps;
    const { signal } = this.#stop;
    for (let due: GroupId[] = []; !signal.aborted; ) {
      await waitFor(clock, Math.max(BACKGROUND.minPause, BACKGROUND.interval / Math.max(1, drivers.size)), signal);
      if (due.length === 0) due = [...drivers.keys()];
      const group = due.pop();
      if (group === undefined) continue;
      const wasMissing = this.#isMissing(group);
      await this.#check(group, BACKGROUND.timeout);
      // What has deleted one snapshot has probably deleted the others too.
      if (!wasMissing && this.#isMissing(group)) await this.request();
      await waitAtMost(clock, this.#replace(group), BACKGROUND.timeout, signal);
    }
  }

  #sharedRound(): Promise<void> | undefined {
    const { clock, drivers } = this.#deps;
    if (clock.now() < this.#reuseUntil) return undefined;
    this.#requested ??= this.#round().finally(() => {
      this.#requested = undefined;
      this.#reuseUntil = clock.now() + REUSE_PER_GROUP * drivers.size;
    });
    return this.#requested;
  }

  async #round(): Promise<void> {
    const { clock, drivers } = this.#deps;
    const end = clock.now() + ROUND.timeout;
    await inParallel(
      [...drivers.keys()],
      async (group) => (await this.#check(group, ROUND.checkTimeout)) && clock.now() < end,
    );
    await inParallel(this.#stillMissing(), (group) => this.#replace(group).then(() => true));
  }

  /** Checks that a group's recorded snapshot exists. Never rejects. @returns false if the store has failed. */
  async #check(group: GroupId, timeout: number): Promise<boolean> {
    const { clock, store, drivers } = this.#deps;
    const driver = drivers.get(group);
    const tag = driver && replaceableTag(driver);
    if (tag === undefined || this.#stop.signal.aborted) return true;
    const end = new AbortController();
    const timer = clock.setTimer(timeout, () => end.abort());
    const stopListening = onAbort(this.#stop.signal, () => end.abort());
    try {
      if (await snapshotExists(store, tag, end.signal)) this.#missing.delete(group);
      // A newer snapshot may have replaced the missing one meanwhile.
      else if (this.#isRecorded(group, tag)) this.#noteMissing(group, tag);
      return true;
    } catch (error) {
      const late = `the snapshot store has not responded to a check in ${timeout} ms`;
      this.#report(group, end.signal.aborted ? new SnapshotStoreError(late, { retryable: true }) : error);
      return false;
    } finally {
      timer.cancel();
      stopListening();
    }
  }

  #noteMissing(group: GroupId, tag: SnapshotTag): void {
    if (this.#isMissing(group)) return;
    this.#missing.set(group, tag);
    const text = 'the recorded snapshot is missing, so the node takes another: let nothing delete or expire snapshots';
    this.#report(group, new SnapshotNotFoundError(text));
  }

  #report(group: GroupId, error: unknown): void {
    if (!this.#stop.signal.aborted) this.#deps.events.emit('snapshotFailed', { group, what: 'read', error });
  }

  async #replace(group: GroupId): Promise<void> {
    if (this.#isMissing(group)) await this.#deps.drivers.get(group)?.snapshots?.replace();
  }
}
