import { type NodeStatus, RaftError, type RaftGroup } from '@lolraft/raft-core';
import { STATS_QUERY } from '../state/stats-query.js';

/** After a start, a node waits so long for a leader before it serves the state that it had (milliseconds). */
export const LEADER_WAIT_MS = 2_000;

/**
 * Whether the state of this node is recent enough to serve. A node that joins, or replays its log, passes through old
 * states: they lack keys, and the users that protect the keys. So the node first catches up with the leader, once.
 */
export class Readiness {
  readonly #group: Pick<RaftGroup, 'read' | 'status'>;
  #hasCaughtUp = false;
  /** One read serves all calls that wait. */
  #read: Promise<void> | undefined;

  constructor(group: Pick<RaftGroup, 'read' | 'status'>) {
    this.#group = group;
  }

  get isReady(): boolean {
    return this.#hasCaughtUp || isRestartedWithoutLeader(this.#group.status());
  }

  /** Resolves if the node is ready. @throws {RaftError} if it knows no leader, or does not catch up in time. */
  async wait(): Promise<void> {
    if (this.isReady) return;
    this.#read ??= this.#catchUp().finally(() => (this.#read = undefined));
    await this.#read;
  }

  /** Catches up before the first call needs it. If the cluster fails this attempt, that call makes another. */
  async prepare(): Promise<void> {
    try {
      await this.wait();
    } catch (error) {
      if (!(error instanceof RaftError)) throw error;
    }
  }

  async #catchUp(): Promise<void> {
    await this.#group.read(STATS_QUERY);
    this.#hasCaughtUp = true;
  }
}

/**
 * A member that restarts without a majority serves the state that it had, so that an operator can still back it up.
 * Only a log that has reached the node's admission binds the node's id to its directory.
 */
function isRestartedWithoutLeader(status: NodeStatus): boolean {
  const { id, storeId, leader, uptime = 0, appliedIndex, commitIndex, membership } = status;
  if (leader !== undefined || uptime < LEADER_WAIT_MS || appliedIndex < commitIndex) return false;
  return membership.members.some((member) => member.id === id && member.store === storeId);
}
