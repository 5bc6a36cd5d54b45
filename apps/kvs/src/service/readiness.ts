import { setTimeout as sleep } from 'node:timers/promises';
import {
  DeadlineExceededError,
  DEFAULT_GROUP,
  NotLeaderError,
  RaftError,
  type RaftGroup,
  type RaftHost,
} from '@lolraft/raft-core';
import { STATS_QUERY } from '../machine/state/stats-query.js';

/** After starting, a node waits this long for a leader before it serves its local state (milliseconds). */
export const LEADER_WAIT_MS = 2_000;
const PAUSE_MS = 20;

/**
 * Whether the state of this node is recent enough to serve. A node that joins, or replays its log, passes through old
 * states: they lack keys, and the users that protect the keys. So the node first catches up with the leader, once.
 */
export class Readiness {
  readonly #group: Pick<RaftGroup, 'read' | 'status'>;
  readonly #needsWholeLog: () => boolean;
  #hasCaughtUp = false;
  /** One attempt serves all calls that wait. */
  #attempt: Promise<void> | undefined;

  /**
   * @param needsWholeLog Whether a node without a leader must have applied all of its log. The commit index is stored
   * late, so after a crash the rest of the log may have acknowledged writes, and may revoke rights.
   */
  constructor(group: Pick<RaftGroup, 'read' | 'status'>, needsWholeLog: () => boolean) {
    this.#group = group;
    this.#needsWholeLog = needsWholeLog;
  }

  get isReady(): boolean {
    return this.#hasCaughtUp || this.#isRestartedWithoutLeader;
  }

  /**
   * Undefined if the node is ready. Otherwise a promise that resolves when it is.
   * @throws {RaftError} by that promise, if the node finds no leader, or does not catch up in time.
   */
  wait(): Promise<void> | undefined {
    if (this.isReady) return undefined;
    this.#attempt ??= this.#catchUp().finally(() => (this.#attempt = undefined));
    return this.#attempt;
  }

  /** Catches up when the node learns of a leader, so that its first local read works even if it is cut off by then. */
  follow(events: RaftHost['events'], warn: (text: string) => void): void {
    const prepare = (): void =>
      void this.wait()?.catch((error: unknown) => {
        // A large state takes longer than one read. After other failures, the next call or leader begins an attempt.
        if (error instanceof DeadlineExceededError) prepare();
        else if (!(error instanceof RaftError)) warn(`the node could not catch up with the leader: ${String(error)}`);
      });
    // The host is in the middle of its start, or of a turn.
    if (this.#group.status().leader !== undefined) queueMicrotask(prepare);
    events.on('state', ({ group, leader }) => {
      if (group === DEFAULT_GROUP && leader !== undefined) queueMicrotask(prepare);
    });
  }

  async #catchUp(): Promise<void> {
    while (!this.isReady) {
      try {
        await this.#group.read(STATS_QUERY);
        this.#hasCaughtUp = true;
      } catch (error) {
        const isStarting = (this.#group.status().uptime ?? Infinity) < LEADER_WAIT_MS;
        if (isStarting && error instanceof NotLeaderError) await sleep(PAUSE_MS);
        else if (!this.#isRestartedWithoutLeader) throw error;
      }
    }
  }

  /** A member that restarts without a majority serves the state that it has, as one that is cut off does. */
  get #isRestartedWithoutLeader(): boolean {
    const { id, storeId, leader, uptime = 0, appliedIndex, commitIndex, lastIndex, membership } = this.#group.status();
    if (leader !== undefined || uptime < LEADER_WAIT_MS) return false;
    if (appliedIndex < (this.#needsWholeLog() ? lastIndex : commitIndex)) return false;
    // The state must include the node's admission. A node that was killed while it joined has it only in its log.
    if (appliedIndex < membership.index) return false;
    return membership.members.some((member) => member.id === id && member.store === storeId);
  }
}
