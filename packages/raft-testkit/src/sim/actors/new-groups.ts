import type { MemberOption, StoreId } from '@lolraft/raft-core';
import type { SimRandom } from '../kernel/random.js';
import type { Scenario } from '../scenarios/scenario.js';
import type { SimCluster } from '../sim-cluster.js';
import type { SimNode } from '../sim-node.js';

interface NewGroup {
  readonly index: number;
  readonly members: readonly MemberOption[];
  /** The store that each initial member had when the group was decided on. */
  readonly stores: ReadonlyMap<SimNode, StoreId>;
}

/** The members of a bootstrap record, each with its present store. */
export function bootstrapRecordOf(nodes: readonly SimNode[]): MemberOption[] {
  return nodes.map(({ id, disk: { store } }) => ({ id, address: `sim:${id}`, initialStore: store }));
}

/** Creates groups on running hosts, as a shard map does: each host in its own time, and only while it is up. */
export class NewGroups {
  /** A host that creates no group for now. */
  absent: SimNode | undefined;
  /** Whether the groups get bootstrap records. */
  readonly hasRecords: boolean;
  readonly #cluster: SimCluster;
  readonly #random: SimRandom;
  readonly #groups: NewGroup[] = [];

  constructor(cluster: SimCluster, { newGroups, duration, explicitBootstrap }: Scenario) {
    this.#cluster = cluster;
    this.#random = cluster.kernel.random.fork();
    this.hasRecords = explicitBootstrap !== undefined;
    for (let i = 0; i < (newGroups?.count ?? 0); i++) {
      cluster.kernel.after(this.#random.between(0, duration * 0.7), () => {
        // A lost disk is replaced in the groups that existed at the loss.
        if (cluster.nodes.every(({ lost }) => !lost)) this.add(this.pickMembers(newGroups?.members ?? 0));
      });
    }
    for (const node of cluster.nodes) this.#reconcileLater(node);
  }

  static of(cluster: SimCluster, scenario: Scenario): NewGroups | undefined {
    return scenario.newGroups === undefined ? undefined : new NewGroups(cluster, scenario);
  }

  pickMembers(count: number): SimNode[] {
    return this.#random.shuffled(this.#cluster.nodes).slice(0, count);
  }

  /** Decides on a group with these initial members, and returns its index. */
  add(nodes: readonly SimNode[]): number {
    const index = this.#cluster.addLedger();
    const record = bootstrapRecordOf(nodes);
    const members = this.hasRecords ? record : record.map(({ id, address }) => ({ id, address }));
    this.#groups.push({ index, members, stores: new Map(nodes.map((node) => [node, node.disk.store])) });
    return index;
  }

  /** A group without a record needs all its members, so a member with a new disk bootstraps until there is a leader. */
  #bootstraps(node: SimNode, { index, stores }: NewGroup): boolean {
    if (stores.get(node) === node.disk.store) return true;
    return !this.hasRecords && stores.has(node) && this.#cluster.ledger(index).newestLeadership === 0;
  }

  #reconcileLater(node: SimNode): void {
    const { kernel, consensus } = this.#cluster;
    kernel.after(this.#random.between(0, consensus.electionTimeoutMin), () => {
      for (const group of node === this.absent ? [] : this.#groups) {
        const { index, members } = group;
        node.createGroup(index, this.#bootstraps(node, group) ? { initial: 'new', members } : { initial: 'existing' });
      }
      this.#reconcileLater(node);
    });
  }
}
