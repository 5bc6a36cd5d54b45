import { type ErrorCode, type NodeStatus, RaftError } from '@lolraft/raft-core';
import { hostOfReplica } from '@lolraft/raft-core/internal';
import { planLeaders, type PlannedLeader } from '../planner/plan.js';
import { transferLeader } from '../reconcile/spread-leaders.js';
import type { AdminClient } from './admin-client.js';
import { type LeftChange, UnfinishedPlanError } from './unfinished-plan.js';

const CALLER_ERRORS: ReadonlySet<ErrorCode> = new Set<ErrorCode>([
  ...(['ABORTED', 'CLOSED', 'PERMISSION_DENIED', 'UNAUTHENTICATED'] as const),
]);

/** Spreads the leaders over the hosts. `ShardAdmin` describes the calls. */
export class LeaderBalance {
  readonly #client: AdminClient;

  constructor(client: AdminClient) {
    this.#client = client;
  }

  async plan(): Promise<PlannedLeader[]> {
    const map = await this.#client.map();
    const leaders = new Map<string, string>();
    await Promise.all(
      Object.keys(map.groups).map(async (group) => {
        try {
          const { leader } = await this.#client.groups.call(group, map, (client) => client.status());
          if (leader !== undefined) leaders.set(group, hostOfReplica(leader));
        } catch (error) {
          // Skip a group without a reachable leader.
          if (!isGroupError(error)) throw error;
        }
      }),
    );
    return planLeaders(map, leaders);
  }

  async apply(changes: readonly PlannedLeader[]): Promise<void> {
    const left: LeftChange<PlannedLeader>[] = [];
    for (const change of changes) {
      try {
        await this.#transfer(change);
      } catch (error) {
        if (!isGroupError(error)) throw error;
        left.push({ change, error });
      }
    }
    if (left.length > 0) throw new UnfinishedPlanError(left, changes.length);
  }

  async #transfer(change: PlannedLeader): Promise<void> {
    const map = await this.#client.map();
    try {
      await transferLeader(map, this.#client.groups, change);
    } catch (error) {
      if (isStillNeeded(change, await this.#client.groups.call(change.group, map, (client) => client.status())))
        throw error;
    }
  }
}

/** Whether an error concerns one group, rather than the caller. */
const isGroupError = (error: unknown): error is Error => error instanceof RaftError && !CALLER_ERRORS.has(error.code);

/** Whether the source still leads, and the target is still a voter. */
function isStillNeeded({ from, to }: PlannedLeader, { leader, membership }: NodeStatus): boolean {
  const isVoter = membership.members.some(({ id, role }) => hostOfReplica(id) === to && role === 'voter');
  return hostOfReplica(leader ?? '') === from && isVoter;
}
