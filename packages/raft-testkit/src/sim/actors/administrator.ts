import type { Configuration, MemberChange } from '@lolraft/raft-core';
import { isBlank, membersOf } from '@lolraft/raft-core/internal';
import type { CallEnd } from '../workload/calls.js';
import type { SimRandom } from '../kernel/random.js';
import type { MembershipSettings, Scenario } from '../scenarios/scenario.js';
import type { SimCluster } from '../sim-cluster.js';
import type { SimNode } from '../sim-node.js';

/** More voters would slow runs down without finding anything new. */
const MAX_VOTERS = 7;

/**
 * Requests random membership changes and leadership transfers, like several uncoordinated operators. Requests overlap,
 * about half are invalid, and they continue during faults.
 */
export class Administrator {
  readonly #cluster: SimCluster;
  readonly #settings: MembershipSettings;
  readonly #random: SimRandom;
  #stopped = false;

  constructor(cluster: SimCluster, settings: MembershipSettings) {
    this.#cluster = cluster;
    this.#settings = settings;
    this.#random = cluster.kernel.random.fork();
    this.#next();
    if (settings.returns === true) this.#emptyRemovedDisks();
  }

  static of(cluster: SimCluster, { membership }: Scenario): Administrator | undefined {
    return membership === undefined ? undefined : new Administrator(cluster, membership);
  }

  stop(): void {
    this.#stopped = true;
  }

  #next(): void {
    this.#cluster.kernel.after(this.#random.between(0, 2 * this.#settings.every), () => {
      if (this.#stopped) return;
      this.#act();
      this.#next();
    });
  }

  /** Empties the disks of removed nodes, even after `stop`: a node that was added again must be able to join. */
  #emptyRemovedDisks(): void {
    const { kernel, nodes, ledgers } = this.#cluster;
    kernel.after(this.#random.between(0, 2 * this.#cluster.consensus.electionTimeoutMax), () => {
      for (const node of nodes) {
        const hasStopped = node.group(0)?.failure?.code === 'REMOVED';
        if (!hasStopped && ledgers[0]?.membership.refuses(node.id, node.disk.store) !== true) continue;
        node.loseDisk();
        node.lost = false;
        node.begins = 'joins';
        node.start();
        const { membership } = this.#cluster.ledger(0);
        if (membership.revokes(node.id, node.certificateDate)) membership.revoked.add(node.disk.store);
      }
      for (const node of nodes) this.#replaceRevokedCertificate(node);
      this.#emptyRemovedDisks();
    });
  }

  /** Replaces a revoked certificate, often late, so that an id returns while its node still has the old one. */
  #replaceRevokedCertificate(node: SimNode): void {
    const { membership } = this.#cluster.ledger(0);
    if (!membership.revokes(node.id, node.certificateDate) || (!this.#stopped && this.#random.chance(0.5))) return;
    node.crash();
    membership.revoked.delete(node.disk.store);
    node.certificateDate = this.#cluster.now;
    node.start();
  }

  #act(): void {
    const random = this.#random;
    const group = random.int(this.#cluster.ledgers.length);
    const node = random.chance(0.9) ? this.#cluster.leader(group) : random.pick(this.#cluster.nodes);
    if (node === undefined) return;
    const timeout = random.chance(0.3) ? random.between(1, 4 * this.#cluster.consensus.electionTimeoutMax) : undefined;
    if (random.chance(0.2)) {
      const target = random.chance(0.5) ? random.pick(this.#cluster.nodes).id : undefined;
      this.#cluster.transfer(node, group, target, {
        timeout: timeout ?? this.#cluster.consensus.electionTimeoutMax * 20,
      });
      return;
    }
    this.#change(node, group, timeout);
  }

  #change(node: SimNode, group: number, timeout: number | undefined): void {
    const state = node.group(group)?.consensusState;
    if (state === undefined || this.#cluster.hasDamagedFiles) return;
    const { configuration, index } = state.configurations.current;
    const changes = this.#drawChanges(configuration);
    if (changes.length === 0) return;
    const expected = this.#random.chance(0.3) ? index - (this.#random.chance(0.2) ? 1 : 0) : undefined;
    const description = changes.map((change) => `${change.type} ${change.id}`).join(', ');
    const name = this.#cluster.ledger(group).group;
    this.#cluster.kernel.trace.tell(this.#cluster.now, node.id, `-- ${name} is to ${description}`);
    this.#cluster.change(node, group, changes, { expected, timeout }, (end: CallEnd) => {
      if (end.type === 'ok') this.#cluster.membershipChanges++;
    });
  }

  /** Draws one or two changes or, occasionally, replaces all voters at once. */
  #drawChanges(configuration: Configuration): MemberChange[] {
    const random = this.#random;
    // A node that is joining has no configuration yet.
    if (isBlank(configuration)) return [];
    if (this.#settings.returns === true && random.chance(0.7)) return [this.#drawTowardsReturn(configuration)];
    const members = new Set<string>(membersOf(configuration).map((m) => m.id));
    if (this.#settings.returns !== true) for (const id of configuration.removed ?? []) members.add(id);
    const outside = random.shuffled(this.#cluster.nodes.filter(({ id }) => !members.has(id)).map(({ id }) => id));
    if (random.chance(0.1)) {
      const pairs = configuration.voters.slice(0, outside.length);
      return pairs.map(({ id }, i): MemberChange => {
        const by = outside[i] ?? id;
        return { type: 'replace', id, by: { id: by, address: `sim:${by}` } };
      });
    }
    const count = random.chance(0.3) ? 2 : 1;
    return Array.from({ length: count }, () => this.#drawChange(configuration, outside.pop()));
  }

  /** Removes a member, or adds a removed id again. Independent draws seldom do both to an id within one run. */
  #drawTowardsReturn(configuration: Configuration): MemberChange {
    const { removed = [], voters } = configuration;
    if (removed.length === 0 || voters.length >= MAX_VOTERS)
      return { type: 'remove', id: this.#random.pick(membersOf(configuration)).id };
    const id = this.#random.pick(removed);
    return { type: 'add', id, address: `sim:${id}`, role: this.#random.chance(0.75) ? 'voter' : 'learner' };
  }

  #drawChange(configuration: Configuration, newcomer: SimNode['id'] | undefined): MemberChange {
    const random = this.#random;
    const { id } = random.pick(membersOf(configuration));
    const kind = random.unit();
    const canAddVoter = configuration.voters.length < MAX_VOTERS;
    if (newcomer !== undefined && canAddVoter && kind < 0.45) {
      const role = random.chance(0.75) ? 'voter' : 'learner';
      return { type: 'add', id: newcomer, address: `sim:${newcomer}`, role };
    }
    if (newcomer !== undefined && kind < 0.6)
      return { type: 'replace', id, by: { id: newcomer, address: `sim:${newcomer}` } };
    if (kind < 0.72) return { type: 'remove', id };
    if (kind < 0.84) return { type: 'promote', id };
    if (kind < 0.94) return { type: 'demote', id };
    return { type: 'prioritize', id, priority: random.int(3) };
  }
}
