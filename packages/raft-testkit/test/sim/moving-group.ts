import type { Configuration, Member, MemberOption } from '@lolraft/raft-core';
import { hostOfReplica, numberOfReplica, isJoint, membersOf } from '@lolraft/raft-core/internal';
import type { SimCluster, SimNode, SimRandom } from '../../src/sim/index.js';
import { bootstrapRecordOf } from '../../src/sim/actors/new-groups.js';

const TIMEOUT = { timeout: 3_000 };

/**
 * The program of a user who keeps a group on three of the hosts, by the public calls alone. It repeats each step until
 * it sees the effect, so it may crash between any two. It also makes the mistakes that must do no harm.
 */
export class MovingGroup {
  readonly index: number;
  /** What has happened, so that a test can tell that it has tested something. */
  readonly seen = new Set<'return' | 'after' | 'refused bootstrap' | 'refused number'>();
  readonly #cluster: SimCluster;
  readonly #random: SimRandom;
  readonly #record: readonly MemberOption[];
  readonly #wanted: SimNode[];
  /** Each number that `addReplica` has responded with. */
  readonly #assigned: { readonly node: SimNode; readonly replica: number }[] = [];
  /** `GroupRemovedError.replica`, by host. */
  readonly #after = new Map<SimNode, number>();
  /** The highest number that each store has run, and whether it has removed that replica. */
  readonly #stores = new Map<string, { readonly highest: number; readonly isGone: boolean }>();
  /** A replica votes while it is being deleted. A lost disk in that time would be a second loss, and end the group. */
  #isDropping = () => false;

  constructor(cluster: SimCluster, random: SimRandom) {
    this.#cluster = cluster;
    this.#random = random;
    this.index = cluster.addLedger();
    this.#wanted = random.shuffled(cluster.nodes).slice(0, 3);
    this.#record = bootstrapRecordOf(this.#wanted);
    for (const node of this.#wanted) node.createGroup(this.index, { initial: 'new', members: this.#record });
  }

  /** The configuration of the leader, if it is committed and not joint. */
  get #configuration(): Configuration | undefined {
    const state = this.#cluster.leader(this.index)?.group(this.index)?.consensusState;
    const isSettled = state !== undefined && state.configurations.current.index <= state.commitIndex;
    return isSettled && !isJoint(state.configuration) ? state.configuration : undefined;
  }

  #votes(node: SimNode, { voters }: Configuration): boolean {
    const own = node.group(this.index);
    if (own === undefined || own.failure !== undefined) return false;
    return voters.some(({ id, store }) => id === own.consensusState.identity.node && store === node.disk.store);
  }

  /** Whether the wanted hosts, and no others, are members and vote with their present data. */
  get isInPlace(): boolean {
    const configuration = this.#configuration;
    if (configuration === undefined) return false;
    return (
      !this.#isDropping() &&
      membersOf(configuration).length === 3 &&
      this.#wanted.every((node) => this.#votes(node, configuration))
    );
  }

  hasApplied(index: number): boolean {
    return this.#wanted.every((node) => (node.group(this.index)?.consensusState.appliedIndex ?? 0) >= index);
  }

  /** Decides to replace one host by one that does not have a member. */
  move(): void {
    const others = this.#cluster.nodes.filter((node) => !this.#wanted.includes(node));
    this.#wanted[this.#random.int(3)] = this.#random.pick(others);
  }

  /** Makes a host delete its replica, although that replica is still a member. */
  dropReplica(): void {
    const node = this.#random.pick(this.#wanted);
    const [host, replica] = [node.host, node.group(this.index)];
    node.removeGroup(this.index);
    this.#isDropping = () => replica !== undefined && node.host === host && node.group(this.index) === replica;
  }

  /** Takes the next steps towards the wanted hosts. */
  reconcile(): void {
    this.#checkHosts();
    const configuration = this.#configuration;
    const leader = this.#cluster.leader(this.index);
    if (configuration === undefined || leader === undefined) return;
    const missing = this.#wanted.filter((node) => !this.#votes(node, configuration));
    for (const node of this.#cluster.nodes) {
      const member = membersOf(configuration).find(({ id }) => hostOfReplica(id) === node.id);
      const isWanted = this.#wanted.includes(node);
      if (member !== undefined && (isWanted ? this.#isLost(node, member) : missing.length === 0))
        this.#cluster.change(leader, this.index, [{ type: 'remove', id: node.id }], TIMEOUT);
      else if (missing.includes(node)) this.#join(node);
      else if (member === undefined && this.#random.chance(0.1)) node.removeGroup(this.index);
    }
  }

  /** Whether the data of a member is gone, so that it must be removed. */
  #isLost(node: SimNode, { id, store }: Member): boolean {
    if (numberOfReplica(id) <= (this.#after.get(node) ?? -1)) return true;
    return node.autoRenew !== true && store !== undefined && store !== node.disk.store;
  }

  /** Adds a replica in two calls. A deposed leader may get the first, and the second may be late or never come. */
  #join(node: SimNode): void {
    const cluster = this.#cluster;
    const leaders = cluster.nodes.filter((each) => each.group(this.index)?.isLeader === true);
    const options = { ...TIMEOUT, after: this.#after.get(node) };
    cluster.addReplica(this.#random.pick(leaders), this.index, node.id, options, (end) => {
      if (end.type !== 'ok' || this.#random.chance(0.3)) return;
      const replica = end.value ?? 0;
      this.#assigned.push({ node, replica });
      if (replica > 0) this.seen.add('return');
      if (options.after !== undefined) this.seen.add('after');
      cluster.kernel.after(this.#random.between(0, 1_000), () => {
        // A higher number proves that the replica here is no member any more.
        if ((node.group(this.index)?.replica ?? Infinity) < replica) node.removeGroup(this.index);
        else
          node.createGroup(this.index, { initial: 'existing', replica }, (error) => this.#refused(node, error.replica));
      });
    });
  }

  #refused(node: SimNode, replica = 0): void {
    this.#after.set(node, Math.max(replica, this.#after.get(node) ?? 0));
  }

  /** Bootstraps the group again, or creates a replica with a number from long ago. Also on a new disk. */
  makeMistake(): void {
    if (this.#random.chance(0.5) || this.#assigned.length === 0) {
      const { id } = this.#random.pick(this.#record);
      const node = this.#cluster.nodes.find((each) => each.id === id);
      node?.createGroup(this.index, { initial: 'new', members: this.#record }, () =>
        this.seen.add('refused bootstrap'),
      );
    } else {
      const { node, replica } = this.#random.pick(this.#assigned);
      node.createGroup(this.index, { initial: 'existing', replica }, () => this.seen.add('refused number'));
    }
  }

  /** Rule 19: a store never runs a replica that it has removed, nor one with a lower number. */
  #checkHosts(): void {
    for (const { id, host, disk } of this.#cluster.nodes) {
      const ledger = this.#cluster.ledger(this.index);
      if (host === undefined) continue;
      const known = this.#stores.get(disk.store);
      const stored = host.listGroups().find((each) => each.id === ledger.group && each.state !== 'removing');
      const replica = stored && (stored.replica ?? 0);
      if (replica === undefined) {
        if (known !== undefined) this.#stores.set(disk.store, { ...known, isGone: true });
        continue;
      }
      if (known !== undefined && (known.isGone ? replica <= known.highest : replica < known.highest))
        ledger.violate('replica numbers', `${id} runs replica ${replica} after it has removed ${known.highest}`);
      this.#stores.set(disk.store, { highest: replica, isGone: false });
    }
  }
}
