import { AppError, RaftError } from '@lolraft/raft-core';
import { REFUSED, STALE } from '../directory/change-map.js';
import { sameIds } from '../directory/group-records.js';
import { groupOf, hostsOf } from '../directory/shard-map.js';
import { conditionsOf } from '../planner/conditions.js';
import type { GroupWeights } from '../planner/placement.js';
import { obstaclesOf, type PlannedChange, planWith } from '../planner/plan.js';
import { reconcileGroup } from '../reconcile/reconcile-group.js';
import { ServiceView } from '../survey/service-view.js';
import type { AdminCallOptions, AdminClient } from './admin-client.js';
import { hasLearner, planLearners } from './learners.js';
import { UnfinishedPlanError } from './unfinished-plan.js';

/** Plans the placement of replicas on hosts, and moves them there. `ShardAdmin` documents the methods. */
export class ReplicaPlans {
  readonly #client: AdminClient;

  constructor(client: AdminClient) {
    this.#client = client;
  }

  async plan(weights?: GroupWeights): Promise<PlannedChange[]> {
    return planOf(await this.#client.currentView(), weights);
  }

  async obstacles(): Promise<string[]> {
    const view = await this.#client.currentView();
    return obstaclesOf(view.map, conditionsOf(view));
  }

  async review(): Promise<{ changes: PlannedChange[]; obstacles: string[]; isPlacing: boolean }> {
    const view = await this.#client.currentView();
    const isPlacing = Object.values(view.map.groups).some(({ wanted }) => wanted !== undefined);
    return { changes: planOf(view), obstacles: obstaclesOf(view.map, conditionsOf(view)), isPlacing };
  }

  async apply(changes: readonly PlannedChange[], options: AdminCallOptions = {}): Promise<void> {
    for (const [i, change] of changes.entries()) {
      const { group, hosts } = change;
      try {
        await this.#removeLearner(change, options);
        await this.#client.change(options, async () => {
          const found = groupOf(await this.#client.map(), group);
          if (found === undefined) return undefined;
          checkStillApplies(change, found.wanted ?? found.hosts);
          if (found.wanted !== undefined && !sameIds(found.wanted, hosts))
            await this.#waitForPlacement(group, found.wanted, options);
          return { type: 'place', group, hosts };
        });
        await this.#waitForPlacement(group, hosts, options);
      } catch (error) {
        if (!(error instanceof AppError) || error.appCode !== REFUSED) throw error;
        throw new UnfinishedPlanError(
          changes.slice(i).map((left) => ({ change: left, error })),
          changes.length,
        );
      }
    }
  }

  /** Makes a change from `planLearners`. It takes the steps of the reconciling loop, so both may run concurrently. */
  async #removeLearner({ group, from, to }: PlannedChange, options: AdminCallOptions): Promise<void> {
    if (from === undefined || to !== undefined) return;
    const clients = { groups: this.#client.groups, directory: this.#client.directory };
    const { signal = new AbortController().signal } = options;
    await this.#client.until(`the learner ${from} has left group ${group}`, options, async (map) => {
      const record = groupOf(map, group);
      if (record === undefined || hostsOf(record).includes(from)) return true;
      if (!(await hasLearner(map, group, from, this.#client.groups))) return true;
      if (map.hosts[from]?.isLeaving !== true) throw new AppError(REFUSED, `${from} is not drained any more`);
      try {
        await reconcileGroup(new ServiceView(map, {}), group, clients, (host) => host === from, signal);
      } catch (error) {
        if (!isConflict(error)) throw error;
      }
      return false;
    });
  }

  /** Waits for the end of a placement. @throws {AppError} with `appCode` `REFUSED` if it was cancelled or replaced. */
  async #waitForPlacement(id: string, hosts: readonly string[], options: AdminCallOptions): Promise<void> {
    await this.#client.until(`group ${id} is on ${hosts.join(', ')}`, options, (map) => {
      const group = groupOf(map, id);
      if (group === undefined || sameIds(group.hosts, hosts)) return true;
      if (group.wanted !== undefined && sameIds(group.wanted, hosts)) return false;
      throw new AppError(REFUSED, `the placement of group ${id} on ${hosts.join(', ')} was cancelled`);
    });
  }

  async placed(options: AdminCallOptions = {}): Promise<void> {
    await this.#client.until('all groups are on the hosts that they are wanted on', options, ({ groups }) =>
      Object.values(groups).every(({ wanted }) => wanted === undefined),
    );
  }
}

function planOf(view: ServiceView, weights?: GroupWeights): PlannedChange[] {
  return [...planLearners(view), ...planWith(view.map, conditionsOf(view), weights)];
}

/** Whether another change of the map or of the members came first. */
function isConflict(error: unknown): boolean {
  if (error instanceof AppError) return error.appCode === STALE;
  return error instanceof RaftError && ['CHANGE_IN_PROGRESS', 'CONFIGURATION_CHANGED'].includes(error.code);
}

/** @throws {AppError} if the group's hosts match neither the start nor the goal of the planned change. */
function checkStillApplies({ group, from, to, hosts }: PlannedChange, present: readonly string[]): void {
  const before = [...hosts.filter((id) => id !== to), ...(from === undefined ? [] : [from])];
  if (sameIds(before, present) || sameIds(hosts, present)) return;
  throw new AppError(REFUSED, `group ${group} is on ${present.join(', ')} by now`);
}
