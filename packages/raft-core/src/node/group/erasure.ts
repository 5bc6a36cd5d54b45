// The steps of an erasure in one group.
import { backoff } from '../../internal/backoff.js';
import { AbortedError, NotLeaderError, UnavailableError } from '../../model/errors.js';
import type { FrozenSessions } from '../../sessions/session-table.js';
import { noSnapshots, notApplied } from '../calls/call-errors.js';
import { waitFor } from '../wait-for.js';
import type { GroupDriver } from './group-driver.js';
import type { RaftGroup } from './group.js';

/** Milliseconds that a step waits for a leader, and for a replica that catches up. */
const LEADER_TIMEOUT = 5_000;
const CATCH_UP_TIMEOUT = 60_000;
/** Milliseconds between two checks, and between two snapshots. */
const POLL = { min: 10, max: 1_000 };
const SNAPSHOT_RETRY = { min: 100, max: 15_000 };
/** No session has this id, so closing it only advances the time of the log. */
const UNUSED_SESSION = Number.MAX_SAFE_INTEGER;

export class Erasure {
  readonly #group: RaftGroup;
  readonly #driver: GroupDriver;
  readonly #signal: AbortSignal;

  constructor(group: RaftGroup, driver: GroupDriver, signal: AbortSignal) {
    this.#group = group;
    this.#driver = driver;
    this.#signal = signal;
  }

  /**
   * At the leader: waits until the replicated state has no more copies of deleted data. A cached response is never
   * dropped early, because a retry may still need it. Its client acknowledges it, or its session expires.
   */
  async prepare(): Promise<void> {
    const { app, applier } = this.#driver;
    const index = await this.#catchUp();
    await app.prepareErasure?.(this.#signal);
    const timeout = 2 * applier.sessions.settings.sessionTtl + LEADER_TIMEOUT;
    await this.#until('a client has not acknowledged an earlier response', timeout, async () => {
      await this.#group.session('close', UNUSED_SESSION, { signal: this.#signal, timeout: CATCH_UP_TIMEOUT });
      return this.#read(() => !hasResponseUpTo(applier.sessions.freeze(), index));
    });
  }

  /**
   * Drops this replica's entries and snapshots from before the call, also its backup for a rollback, and has the app
   * clean its files.
   * @returns false if the app has files, and cannot clean them.
   */
  async eraseReplica(): Promise<boolean> {
    const { app, host, snapshots } = this.#driver;
    const group = this.#group;
    if (snapshots === undefined) throw noSnapshots();
    const index = await this.#catchUp();
    const dropLog = (): Promise<boolean> => group.compact().then(() => group.log.baseIndex >= index);
    await this.#until('a follower or a backup still needs the log', CATCH_UP_TIMEOUT, dropLog, SNAPSHOT_RETRY);
    await this.#until('the disk has not written the compaction', CATCH_UP_TIMEOUT, () => !snapshots.isRemovingEntries);
    const remains: string[] = [];
    await app.durableState?.eraseDeleted?.({
      index,
      signal: this.#signal,
      checkpoint: () => group.checkpoint(),
      checkSpace: (bytes) => host.checkSpace(bytes),
      reportRemains: (reason) => void remains.push(reason),
    });
    // Older snapshots are deleted last, because an export may have copied remains from the app's files.
    await snapshots.deleteOlder(index);
    await snapshots.dropRollbackBackup();
    if (remains.length > 0) throw new UnavailableError(remains.join('; '), 'not_applied');
    return app.durableState === undefined || app.durableState.eraseDeleted !== undefined;
  }

  /** Waits until this replica has applied all that is committed now. @returns the applied index. */
  async #catchUp(): Promise<number> {
    let applied = 0;
    await this.#until('this node reaches no leader, so it may lack the deletion', LEADER_TIMEOUT, async () => {
      try {
        applied = await this.#read((index) => index);
        return true;
      } catch (error) {
        if (error instanceof NotLeaderError) return false;
        throw error;
      }
    });
    return applied;
  }

  /** A linearizable read between two batches. */
  #read<T>(read: (index: number) => T): Promise<T> {
    const { reads, failure } = this.#driver;
    return new Promise((resolve, reject) => {
      let result: T;
      reads.read(new Uint8Array(), { signal: this.#signal, timeout: CATCH_UP_TIMEOUT }, failure, {
        readState: (index) => void (result = read(index)),
        resolve: () => resolve(result),
        reject,
      });
    });
  }

  async #until(
    problem: string,
    timeout: number,
    holds: () => boolean | Promise<boolean>,
    delays = POLL,
  ): Promise<void> {
    const { clock } = this.#driver;
    const deadline = clock.now() + timeout;
    for (let attempt = 1; !(await holds()); attempt++) {
      // The first attempt alone may take the whole timeout, and may have shared an earlier snapshot.
      if (attempt > 1 && clock.now() >= deadline) throw new UnavailableError(problem, 'not_applied');
      await waitFor(clock, backoff(delays, attempt), this.#signal);
      if (this.#signal.aborted) throw new AbortedError('not_applied', this.#signal.reason);
      if (this.#driver.failure !== undefined) throw notApplied(this.#driver.failure);
    }
  }
}

function hasResponseUpTo({ sessions, responses }: FrozenSessions, index: number): boolean {
  return sessions.some(({ id, state }) => {
    const [oldest] = responses.get(id)?.keys() ?? [];
    return oldest !== undefined && (state.applied.get(oldest) ?? 0) <= index;
  });
}
