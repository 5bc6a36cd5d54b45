import { findMember } from '@lolraft/raft-core/internal';
import type { Scenario } from '../scenarios/scenario.js';
import type { SimCluster } from '../sim-cluster.js';
import type { SimNode } from '../sim-node.js';

/** An administrator who adds the nodes after the initial members to each initial group, one after another. */
export class Growth {
  readonly #cluster: SimCluster;
  readonly #added: readonly (readonly [SimNode, 'voter' | 'learner'])[];
  #stopped = false;

  constructor(cluster: SimCluster, { nodes, growth: { voters, learners } = { voters: 0, learners: 0 } }: Scenario) {
    this.#cluster = cluster;
    const added = cluster.nodes.slice(nodes, nodes + voters + learners);
    this.#added = added.map((node, i) => [node, i < voters ? 'voter' : 'learner']);
    for (const group of cluster.ledgers.keys()) this.#addLater(group, 0);
  }

  stop(): void {
    this.#stopped = true;
  }

  #addLater(group: number, position: number): void {
    const cluster = this.#cluster;
    const next = this.#added[position];
    if (next === undefined) return;
    const [{ id }, role] = next;
    cluster.kernel.after(cluster.consensus.heartbeatInterval, () => {
      if (this.#stopped) return;
      const leader = cluster.leader(group);
      const configuration = leader?.group(group)?.consensusState.configuration;
      if (leader === undefined || configuration === undefined) {
        this.#addLater(group, position);
        return;
      }
      const isMember = findMember(configuration, id) !== undefined;
      const isLearner = configuration.learners.some((member) => member.id === id);
      if (cluster.ledger(group).wasRemoved(id) || (isMember && (role === 'learner' || !isLearner))) {
        this.#addLater(group, position + 1);
        return;
      }
      const change = isMember
        ? ({ type: 'promote', id } as const)
        : ({ type: 'add', id, address: `sim:${id}`, role } as const);
      cluster.change(leader, group, [change], { timeout: 4 * cluster.consensus.electionTimeoutMax }, () => {
        this.#addLater(group, position);
      });
    });
  }
}
