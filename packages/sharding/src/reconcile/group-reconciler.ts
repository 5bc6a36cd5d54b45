import { AppError, RaftError } from '@lolraft/raft-core';
import { STALE } from '../directory/change-map.js';
import { sameIds } from '../directory/group-records.js';
import { groupOf, type ShardGroup } from '../directory/shard-map.js';
import type { ServiceView } from '../survey/service-view.js';
import { nextGroupStep } from './group-step.js';
import { reconcileGroup, type ReconcilerClients } from './reconcile-group.js';
import { policyOf } from './scheduler.js';
import type { Tasks } from './tasks.js';

/** A placement is cancelled after this many attempts that were rejected, or whose new replica did not catch up. */
const MAX_ATTEMPTS = 3;
const PLACEMENT_ERRORS: ReadonlySet<string> = new Set(['LEARNER_BEHIND', 'INVALID_ARGUMENT']);

/** Begins the next step for each group whose members are not those of the map. */
export class GroupReconciler {
  readonly #clients: ReconcilerClients;
  readonly #tasks: Tasks;
  /** Failed attempts of each group at its present placement. */
  readonly #failures = new Map<string, number>();

  constructor(clients: ReconcilerClients, tasks: Tasks) {
    this.#clients = clients;
    this.#tasks = tasks;
  }

  run(view: ServiceView): void {
    const { groups } = view.map;
    const { automatic, maxChanges } = policyOf(view.map);
    const mayRepair = (): boolean => automatic;
    for (const id of this.#failures.keys()) if (groups[id]?.wanted === undefined) this.#failures.delete(id);
    let running = Object.keys(groups).filter((id) => this.#tasks.has(`group ${id}`)).length;
    for (const [id, group] of Object.entries(groups)) {
      const [name, goal] = [`group ${id}`, group.wanted?.join() ?? ''];
      this.#tasks.abortUnless(name, goal);
      if (this.#tasks.has(name)) continue;
      // A report is only a hint to query the group. Placements were counted against the limit when they began.
      const state = view.leader(id)?.leadership;
      const isDue =
        state !== undefined && running < maxChanges && nextGroupStep(view, id, state, mayRepair) !== undefined;
      if (group.wanted === undefined && !isDue) continue;
      running++;
      this.#tasks.run(name, (signal) => this.#step(view, id, group, mayRepair, signal), goal);
    }
  }

  async #step(
    view: ServiceView,
    id: string,
    { wanted }: ShardGroup,
    mayRepair: () => boolean,
    signal: AbortSignal,
  ): Promise<boolean> {
    try {
      return await reconcileGroup(view, id, this.#clients, mayRepair, signal);
    } catch (error) {
      if (error instanceof AppError && error.appCode === STALE) return true;
      if (wanted === undefined || view.map.id === undefined) throw error;
      if (!(error instanceof RaftError) || !PLACEMENT_ERRORS.has(error.code)) throw error;
      const failures = (this.#failures.get(id) ?? 0) + 1;
      this.#failures.set(id, failures);
      if (failures >= MAX_ATTEMPTS) await this.#cancel(id, wanted);
      throw error;
    }
  }

  /** The map has changed during the attempt, so it is read again. */
  async #cancel(id: string, wanted: readonly string[]): Promise<void> {
    const { directory } = this.#clients;
    const map = await directory.read();
    const group = groupOf(map, id);
    if (group?.wanted !== undefined && sameIds(group.wanted, wanted))
      await directory.change({ type: 'place', group: id, hosts: group.hosts, expected: map.epoch });
  }
}
