import { groupId, type Configuration } from '@lolraft/raft-core';
import { decodeNotes, findMember, openedOf } from '@lolraft/raft-core/internal';
import type { CallEnd } from '../workload/calls.js';
import type { SimRandom } from '../kernel/random.js';
import type { LossSettings, Scenario } from '../scenarios/scenario.js';
import { startWithoutDisk } from './second-cluster.js';
import type { SimCluster } from '../sim-cluster.js';
import type { SimNode } from '../sim-node.js';

/** Milliseconds between attempts to report a lost disk to the cluster. */
const RETRY_MS = 50;

/**
 * Destroys disks one at a time, of initial and joined members, even during bootstrap. A supervisor restarts the node
 * with its usual command, which must be harmless. Later an operator follows the runbook: the member is renewed, and
 * the node joins with an empty disk.
 */
export class DiskLosses {
  readonly #cluster: SimCluster;
  readonly #settings: LossSettings;
  readonly #random: SimRandom;
  /** Whether the scenario also restarts nodes for upgrades. */
  readonly #restarts: boolean;
  /** The node that the cluster has grown from, if it began with one. */
  readonly #first: SimNode | undefined;
  readonly #isExplicit: boolean;
  #stopped = false;

  constructor(cluster: SimCluster, settings: LossSettings, { nodes, upgrades, explicitBootstrap }: Scenario) {
    this.#cluster = cluster;
    this.#restarts = upgrades !== undefined;
    this.#first = nodes === 1 ? cluster.node(0) : undefined;
    this.#isExplicit = explicitBootstrap !== undefined;
    this.#settings = settings;
    this.#random = cluster.kernel.random.fork();
    this.#next();
  }

  static of(cluster: SimCluster, scenario: Scenario): DiskLosses | undefined {
    return scenario.losses === undefined ? undefined : new DiskLosses(cluster, scenario.losses, scenario);
  }

  /** Stops further losses. `settled` becomes true once all affected nodes have recovered. */
  stop(): void {
    this.#stopped = true;
  }

  get settled(): boolean {
    return this.#cluster.nodes.every(({ lost }) => !lost);
  }

  #next(): void {
    this.#cluster.kernel.after(this.#random.between(0, 2 * this.#settings.every), () => {
      if (this.#stopped) return;
      this.#loseDisk(this.#first?.begins === 'founds' ? this.#first : this.#random.pick(this.#cluster.nodes));
      this.#next();
    });
  }

  #loseDisk(node: SimNode): void {
    if (!this.settled || this.#cluster.hasDamagedFiles || !this.#toleratesLossOf(node)) return;
    const { onlyOldCopies = false } = this.#settings;
    const isOld = (onlyOldCopies || this.#random.chance(0.4)) && this.#isKnown(node);
    if (onlyOldCopies && !isOld) return;
    // During bootstrap, a cluster tolerates one lost disk only if there is no other fault.
    this.#cluster.spared = this.#cluster.ledgers.some(({ committed }) => committed === 0);
    if (!isOld && node === this.#first && node.begins === 'founds') {
      this.#loseFirst(node);
      return;
    }
    if (isOld) node.putBackDisk();
    else node.loseDisk();
    if (isOld) this.#failStarts(node);
    const { electionTimeoutMax } = this.#cluster.consensus;
    this.#later(this.#random.between(0, electionTimeoutMax), () => {
      node.start();
    });
    // A supervisor keeps restarting the node, even after its peers have refused it.
    if (isOld) {
      this.#later(this.#settings.neglect / 2, () => {
        if (!this.#isRefused(node)) return;
        node.crash();
        node.start();
      });
    }
    this.#later(this.#random.between(0, this.#settings.neglect), () => {
      const { ledgers } = this.#cluster;
      // A cluster that was bootstrapping may have accepted the new disk, and may depend on it by now.
      const isAccepted = ledgers.every((_, index) => node.group(index)?.consensusState.seated === true);
      // A group that has not begun needs this node to say that it is empty, and has no leader that could renew it.
      const isNeeded = ledgers.some(({ group }) =>
        this.#cluster.nodes.every(({ disk }) => !disk.group(groupId(group))?.lastIndex),
      );
      if (!isOld && (isAccepted || isNeeded || node.autoRenew === true)) {
        this.#confirm(node);
        return;
      }
      // The runbook says to join with an empty disk, but the usual command works too. Wiping a disk that a group has
      // accepted would be a second loss.
      if (isOld || (this.#random.chance(0.5) && !ledgers.some((_, index) => this.#hasAccepted(index, node)))) {
        node.loseDisk();
        node.begins = 'joins';
      }
      this.#replace(node, 0);
    });
  }

  /** Makes the node's next starts fail: when the host is about to listen, or already after its storage was opened. */
  #failStarts(node: SimNode): void {
    const { failedStarts = 0 } = this.#settings;
    if (failedStarts === 0) return;
    if (this.#random.chance(0.5)) node.failingStarts = failedStarts;
    else for (let i = 0; i < failedStarts; i++) node.disk.load();
  }

  /** The sole initial member runs with its usual options for a while, and then joins with another empty disk. */
  #loseFirst(node: SimNode): void {
    node.loseDisk();
    node.isAddressTaken = true;
    this.#later(this.#random.between(0, this.#cluster.consensus.electionTimeoutMax), () => {
      const host = startWithoutDisk(this.#cluster, node);
      this.#later(this.#random.between(0, this.#settings.neglect), () => {
        host.kill();
        node.isAddressTaken = false;
        node.begins = 'joins';
        this.#replace(node, 0);
      });
    });
  }

  /** Schedules `run`, which runs even after `stop`, because a recovery must finish. */
  #later(delay: number, run: () => void): void {
    this.#cluster.kernel.after(delay, run);
  }

  /**
   * Whether every group can tolerate the loss of this node's disk: in each possible voter set, the other nodes that
   * have participated form a majority. The library guarantees no more than that.
   */
  #toleratesLossOf(node: SimNode): boolean {
    const { nodes, ledgers } = this.#cluster;
    return ledgers.every(({ group, committed }, index) => {
      // The first entry does not yet record the stores of the initial members.
      const entries = (other: SimNode): number => other.disk.group(groupId(group))?.lastIndex ?? 0;
      const participants = new Set(nodes.filter((other) => other !== node && entries(other) > 1));
      if (participants.size === 0) {
        // During bootstrap, a loss is tolerated only if all other initial members are up and stay up.
        if (this.#cluster.troubled || this.#restarts || this.#isExplicit || this.#first !== undefined) return false;
        const others = nodes.filter((other) => other !== node && other.begins === 'founds');
        const isReady = (other: SimNode): boolean => {
          const state = other.group(index)?.consensusState;
          return state?.log.lastIndex === 0 && others.every(({ id }) => id === other.id || state.peerStores.has(id));
        };
        return committed === 0 && entries(node) === 0 && others.every(isReady);
      }
      // A node that is down may be the only one with the newest configuration.
      if ([node, ...participants].some((other) => other.group(index) === undefined)) return false;
      const countParticipants = (half: Configuration['voters']): number => {
        // Once there are seats, a voter without one has no vote (rule 19), even if it has entries from an earlier
        // leader.
        const seated = half.filter(({ store }) => store !== undefined);
        return (seated.length > 0 ? seated : half).filter(({ id }) =>
          [...participants].some((other) => other.id === id),
        ).length;
      };
      const known = nodes.flatMap((other) => other.group(index)?.consensusState.configurations.possibleFrom(0) ?? []);
      // A change that is under way may count on this node already.
      const goals = nodes.flatMap((other) => other.group(index)?.consensusState.leadership?.change?.goal ?? []);
      const halves = [...known, ...goals]
        .flatMap(({ configuration: { voters, outgoing } }) => [voters, outgoing])
        .filter((half) => half.some(({ id }) => id === node.id));
      return known.length > 0 && halves.every((half) => half.length >= 3 && countParticipants(half) > half.length / 2);
    });
  }

  /** Whether a group has given a seat to the disk that the node has now, as far as a running node knows. */
  #hasAccepted(group: number, { id, disk }: SimNode): boolean {
    return this.#cluster.nodes.some((other) => {
      const configuration = other.group(group)?.consensusState.configuration;
      return configuration !== undefined && findMember(configuration, id)?.store === disk.store;
    });
  }

  #isRefused(node: SimNode): boolean {
    return this.#cluster.ledgers.some((_, index) => node.group(index)?.failure?.code === 'STORE_REFUSED');
  }

  /**
   * Waits until every group has accepted the new disk. Repeats the renewal if the node is refused, because the request
   * may have gone to a stale leader.
   */
  #confirm(node: SimNode): void {
    this.#later(RETRY_MS, () => {
      const { ledgers } = this.#cluster;
      const groups = ledgers.map((_, index) => node.group(index));
      if (this.#isRefused(node)) {
        this.#replace(node, 0);
        return;
      }
      const isIn = (index: number): boolean => {
        const configuration = this.#cluster.leader(index)?.group(index)?.consensusState.configuration;
        if (configuration === undefined) return false;
        const isMember = findMember(configuration, node.id) !== undefined;
        return !isMember || groups[index]?.consensusState.seated === true;
      };
      if (groups.every((_, index) => isIn(index))) {
        node.lost = false;
        this.#cluster.spared = false;
      } else this.#confirm(node);
    });
  }

  /** Whether every other node has recorded this node's current start, so that any of them detects an old copy. */
  #isKnown(node: SimNode): boolean {
    const { disk, process } = node;
    // The copy of a sole voter leads before any node can refuse it: see docs/reference/guarantees.md.
    if (process === undefined || disk.opened === 0 || !disk.hasCopy || node.hasStartedAlone) return false;
    return this.#cluster.ledgers.every(({ group }) =>
      this.#cluster.nodes.every((other) => {
        const { starts } = decodeNotes(other.disk.group(groupId(group))?.state?.notes);
        return other === node || openedOf(starts.get(disk.store) ?? 0) === disk.opened;
      }),
    );
  }

  /** Renews the member in each group in turn while the node is down, then restarts the node. */
  #replace(node: SimNode, group: number): void {
    const { nodes, ledgers } = this.#cluster;
    node.crash();
    if (group === ledgers.length) {
      node.start();
      this.#confirm(node);
      return;
    }
    const retry = (): void => {
      this.#later(RETRY_MS, () => {
        this.#replace(node, group);
      });
    };
    const leader = this.#cluster.leader(group);
    const state = leader?.group(group)?.consensusState;
    if (leader === undefined || state === undefined || !nodes.includes(leader)) {
      // A group that has accepted the new disk may need it to elect a leader.
      if (this.#hasAccepted(group, node)) this.#replace(node, group + 1);
      else retry();
      return;
    }
    const { configuration, index } = state.configurations.current;
    const member = findMember(configuration, node.id);
    // No renewal is needed if the node is not a member, or has no seat. If the new disk has a seat, committed or not, a
    // renewal would declare that disk lost too.
    if (member?.store === undefined ? index <= state.commitIndex : member.store === node.disk.store) {
      this.#replace(node, group + 1);
      return;
    }
    const call = this.#cluster.change(
      leader,
      group,
      [{ type: 'renew', id: node.id }],
      // The change may wait for the node, which stays down until all groups have renewed it.
      { timeout: this.#cluster.consensus.electionTimeoutMax },
      (end: CallEnd) => {
        if (end.type === 'ok') this.#replace(node, group + 1);
        else retry();
      },
    );
    if (call === undefined) retry();
  }
}
