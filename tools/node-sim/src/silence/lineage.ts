import { membersOf } from '@lolraft/raft-core/internal';
import type { Cluster } from '../world/cluster.js';

/** Milliseconds between two checks. A store is a member for much longer before it can win an election. */
const CHECK_INTERVAL = 100;

/**
 * Checks that no second cluster begins. Cluster ids cannot show that, because the automatic bootstrap derives the same
 * one again. So each leader must have a store that the configuration of a known store has bound.
 */
export class Lineage {
  readonly #cluster: Cluster;
  /** The stores that are, or were, members of the one cluster. */
  readonly #stores = new Set<string>();
  #mayBegin = false;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    cluster.world.spawn(this.#watch());
  }

  /** Whether the cluster that was last allowed has had a leader. */
  get hasBegun(): boolean {
    return this.#stores.size > 0;
  }

  /** Allows one new cluster. No disk of an earlier one may be left. */
  allowCluster(): void {
    this.#stores.clear();
    this.#mayBegin = true;
  }

  async #watch(): Promise<never> {
    for (;;) {
      this.#check();
      await this.#cluster.world.sleep(CHECK_INTERVAL);
    }
  }

  #check(): void {
    const stores = this.#stores;
    const replicas = this.#cluster.running.flatMap(({ host }) =>
      [...host.groups.values()].map(({ consensusState }) => consensusState),
    );
    const leaders = replicas.filter(({ role }) => role === 'leader').map(({ identity }) => identity);
    if (this.#mayBegin && leaders[0] !== undefined) {
      this.#mayBegin = false;
      stores.add(leaders[0].store);
    }
    for (const { configuration } of replicas.filter(({ identity }) => stores.has(identity.store)))
      for (const { store } of membersOf(configuration)) if (store !== undefined) stores.add(store);
    const stranger = leaders.find(({ store }) => !stores.has(store));
    if (stranger === undefined) return;
    const check = this.hasBegun ? 'second cluster' : 'early cluster';
    this.#cluster.world.fail(`${check}: ${stranger.node} leads a cluster that was not allowed to begin`);
  }
}
