import {
  clusterIdOf,
  IdentityMismatchError,
  InvalidArgumentError,
  RaftError,
  type CallOptions,
  type ClusterOption,
  type MemberOption,
  type StoredState,
} from '@lolraft/raft-core';
import { askClusterName, askStatus } from '../cluster-check.js';
import type { Network } from './network.js';
import { logOf, type NodeOptions } from './options.js';
import { wasRestored } from './restore.js';

/** Milliseconds that a peer has to say which cluster it is in. */
const ASK_TIMEOUT = 1_000;
/** Of longer lists of members, not every subset is tried. */
const MAX_SUBSET_MEMBERS = 12;

/** The cluster that a node starts in. */
export interface Membership {
  readonly cluster: ClusterOption;
  readonly initial: 'new' | 'existing';
  /** The backup to begin with. */
  readonly restore?: string;
}

interface Peer {
  readonly address: string;
  readonly clusterId: string;
  readonly clusterName: string | undefined;
  readonly hasBootstrapped: boolean;
}

/** Whether no leader has written to this storage. It may have the state of a backup, which binds no member to a store. */
export function isEmpty({ groups }: StoredState): boolean {
  return groups.every(
    ({ lastIndex, snapshot }) =>
      lastIndex === snapshot.index && snapshot.configuration.voters.every(({ store }) => store === undefined),
  );
}

/**
 * Finds out which cluster a node belongs to. The id of a cluster follows from its name and its first members. So if
 * `members` has grown since, the options describe a second, empty cluster, which must never be bootstrapped.
 */
export class ClusterIdentity {
  readonly #options: NodeOptions;
  readonly #network: Network;
  readonly #storageName: string;
  /** The id that the options give. */
  readonly #ownId: string;

  constructor(options: NodeOptions, network: Network, storageName: string) {
    this.#options = options;
    this.#network = network;
    this.#storageName = storageName;
    this.#ownId = this.#idOf(network.members);
  }

  /** @throws {IdentityMismatchError | InvalidArgumentError} that says which option to change. */
  async resolve(stored: StoredState): Promise<Membership> {
    const { join = false, restore, clusterId } = this.#options;
    const { identity, groups } = stored;
    if (identity !== undefined && identity.node !== this.#network.id)
      throw new IdentityMismatchError(
        `${this.#storageName} belongs to node ${identity.node}, not to ${this.#network.id}: change id or folder`,
      );
    if (clusterId !== undefined) {
      if (identity === undefined || identity.cluster === clusterId) return this.#existing(clusterId);
      throw new IdentityMismatchError(
        `${this.#storageName} belongs to another cluster than the option clusterId names. After "raftctl recover", ` +
          'the survivor needs the folder of --into, and each other node an empty one',
      );
    }
    if (restore !== undefined && !join) {
      if (groups.length === 0) return { cluster: this.#named(this.#network.members), initial: 'new', restore };
      if (!wasRestored(stored))
        throw new InvalidArgumentError(`restore needs a new folder, but ${this.#storageName} is in use by a cluster`);
      logOf(this.#options)(
        `${restore} is not read: ${this.#storageName} was restored before. Remove the option restore`,
      );
    }
    return identity === undefined ? await this.#forNewStorage() : await this.#forUsedStorage(identity.cluster, stored);
  }

  async #forNewStorage(): Promise<Membership> {
    const { cluster, join = false } = this.#options;
    const peers = await this.#askPeers();
    if (!peers.some((peer) => peer.clusterId === this.#ownId)) {
      const smaller = peers.find((peer) => this.#firstMembersOf(peer.clusterId) !== undefined);
      if (smaller !== undefined) return this.#inSmallerCluster(smaller.clusterId);
      const namesake = peers.find((peer) => peer.clusterName === cluster);
      if (join && namesake !== undefined) return this.#existing(namesake.clusterId);
    }
    if (!join) this.#refuseConflict(peers);
    return this.#asConfigured();
  }

  async #forUsedStorage(id: string, stored: StoredState): Promise<Membership> {
    const { cluster, join = false } = this.#options;
    if (id === this.#ownId) {
      if (!join && isEmpty(stored)) this.#refuseConflict(await this.#askPeers());
      return this.#asConfigured();
    }
    if (wasRestored(stored)) return this.#existing(id);
    if (this.#firstMembersOf(id) !== undefined) return this.#inSmallerCluster(id);
    if (join && (await this.#askPeers()).some((peer) => peer.clusterId === id && peer.clusterName === cluster))
      return this.#existing(id);
    throw new IdentityMismatchError(
      `${this.#storageName} was made with another cluster name or other members. Use the cluster and members with ` +
        'which the cluster began, and change members with raftctl. If this node has moved, set the option address. ' +
        'After "raftctl recover", set the option clusterId',
    );
  }

  /** Why a node of the cluster `id` must not bootstrap now, and what to do; undefined if it may. */
  async findConflict(id: string, signal: AbortSignal): Promise<string | undefined> {
    return this.#conflictWith(await this.#askPeers(signal), id);
  }

  #refuseConflict(peers: readonly Peer[]): void {
    const conflict = this.#conflictWith(peers, this.#ownId);
    if (conflict !== undefined) throw new IdentityMismatchError(conflict);
  }

  #conflictWith(peers: readonly Peer[], id: string): string | undefined {
    // Then this node only joins its cluster.
    if (peers.some((peer) => peer.clusterId === id && peer.hasBootstrapped)) return undefined;
    const others = peers.filter((peer) => peer.clusterId !== id);
    const [other] = others;
    if (other === undefined) return undefined;
    // Only a backup gives a first member another id than its options do.
    if (id !== this.#ownId)
      return (
        `${other.address} runs another cluster, which did not begin with the backup of this node. This node does not ` +
        'bootstrap while that one runs. Stop it, and start it with a new folder, and with the same cluster, members ' +
        'and restore as this node'
      );
    const older = others.find((peer) => this.#firstMembersOf(peer.clusterId) !== undefined);
    if (older !== undefined)
      return (
        `${older.address} runs this cluster with fewer members, so this node stops and starts no second one. ` +
        `Delete ${this.#storageName}, which has no data, start the node again, and run "raftctl add"`
      );
    const { cluster } = this.#options;
    const what =
      other.clusterName === cluster
        ? `a cluster "${cluster}" that began with other members or from a backup`
        : `another cluster than "${cluster}"`;
    return (
      `${other.address} runs ${what}, so this node stops and does not bootstrap. Delete ${this.#storageName}, which ` +
      'has no data. To restore a backup, give every first member the same file as restore. To add this node to that ' +
      'cluster, set join: true and run "raftctl add". For a new cluster, give all nodes the same cluster and members'
    );
  }

  #asConfigured(): Membership {
    return { cluster: this.#named(this.#network.members), initial: this.#options.join === true ? 'existing' : 'new' };
  }

  #existing(id: string): Membership {
    const cluster = { id, name: this.#options.cluster };
    return { cluster, initial: 'existing' };
  }

  #inSmallerCluster(id: string): Membership {
    const first = this.#firstMembersOf(id) ?? [];
    const added = this.#network.members.filter((member) => !first.includes(member));
    logOf(this.#options)(
      `this cluster began with ${first.map((member) => member.id).join(', ')}, and the option members adds no node to it. ` +
        `If you have not done so, run: ${added.map((member) => `raftctl add ${member.id} ${member.address}`).join('; ')}`,
    );
    return this.#existing(id);
  }

  /** The members with which the cluster `id` began, if they are some but not all of `members`. */
  #firstMembersOf(id: string): readonly MemberOption[] | undefined {
    const { members } = this.#network;
    if (id === this.#ownId || members.length > MAX_SUBSET_MEMBERS) return undefined;
    for (let bits = 1; bits < 2 ** members.length - 1; bits++) {
      const subset = members.filter((_, i) => (bits & (1 << i)) !== 0);
      if (this.#idOf(subset) === id) return subset;
    }
    return undefined;
  }

  /** The addresses tell apart two clusters with one name, such as a test's and the real one. */
  #named(members: readonly MemberOption[]): { readonly name: string; readonly token: string } {
    return { name: this.#options.cluster, token: JSON.stringify(members.map(({ address }) => address).sort()) };
  }

  #idOf(members: readonly MemberOption[]): string {
    return clusterIdOf(this.#named(members), members);
  }

  /** Leaves out peers that do not respond: at a first start, that is normal. */
  async #askPeers(stop?: AbortSignal): Promise<Peer[]> {
    const { credential } = this.#options;
    const timeout = new AbortController();
    const timer = setTimeout(() => timeout.abort(), ASK_TIMEOUT);
    const signal = stop === undefined ? timeout.signal : AbortSignal.any([timeout.signal, stop]);
    const options = { signal, ...(credential !== undefined && { credential }) };
    const peers = await Promise.all(this.#network.peers.map((address) => this.#ask(address, options)));
    clearTimeout(timer);
    return peers.filter((peer) => peer !== undefined);
  }

  async #ask(address: string, options: CallOptions): Promise<Peer | undefined> {
    try {
      const connection = await this.#network.clientTransport.connect(address, options);
      try {
        const { clusterId, leader, lastIndex, snapshotIndex } = await askStatus(connection, options);
        const hasBootstrapped = leader !== undefined || lastIndex > snapshotIndex;
        return { address, clusterId, hasBootstrapped, clusterName: await askClusterName(connection, options) };
      } finally {
        await connection.close();
      }
    } catch (error) {
      if (error instanceof RaftError || options.signal?.aborted === true) return undefined;
      throw error;
    }
  }
}
