import {
  type ClusterRule,
  type Membership,
  type Peer,
  findCluster,
  probePeers,
  type SearchOptions,
  textLog,
} from '@lolraft/node/internal';
import {
  clusterIdOf,
  DEFAULT_GROUP,
  IdentityMismatchError,
  InvalidArgumentError,
  type MemberOption,
  membersOf,
  type StoredState,
} from '@lolraft/raft-core';
import { classifyStore, initialMembersOf, wasRestored } from '@lolraft/raft-core/internal';
import { checkFolderName } from './folder-name.js';
import type { Network } from './network.js';
import { type CheckedOptions, restoreName } from './options.js';
import { DIRECTORY, hasShards } from './stored-shards.js';
import type { Stores } from './stores.js';

/** Milliseconds for which a node that joins shards waits for a host to respond. */
const JOIN_TIMEOUT = 60_000;

function hasBootstrapped(peers: readonly Peer[], id: string): boolean {
  return peers.some((peer) => peer.clusterId === id && peer.hasBootstrapped);
}

function addCommands(members: readonly MemberOption[]): string {
  return members.map(({ id, address }) => `raftctl add ${id} ${address}`).join('; ');
}

/**
 * Finds out which cluster a node belongs to. With the automatic bootstrap, the id of a cluster follows from its name
 * and its first members. So if `members` has grown since, the options describe a second, empty cluster. The core does
 * not bootstrap that one; this class joins the first one instead, or says what to do.
 */
export class ClusterIdentity implements ClusterRule {
  readonly name: string;
  readonly members: readonly MemberOption[];
  readonly #group: string;
  readonly #options: CheckedOptions;
  readonly #network: Network;
  readonly #stores: Stores;
  /** The cluster id derived from the options. */
  readonly #ownId: string;

  constructor(options: CheckedOptions, network: Network, stores: Stores, group: string) {
    this.name = options.cluster;
    this.members = network.members;
    this.#group = group;
    this.#options = options;
    this.#network = network;
    this.#stores = stores;
    this.#ownId = this.#idOf(network.members);
  }

  /**
   * @returns Undefined if the node must wait for its cluster: the bootstrap is manual, and the storage is new.
   * @throws {IdentityMismatchError | InvalidArgumentError} that says which option to change.
   */
  async resolve(stored: StoredState, signal: AbortSignal): Promise<Membership | undefined> {
    const { join = false, bootstrap, restore, clusterId } = this.#options;
    if ('dev' in this.#options && this.#options.dev === true) return this.#forDevelopment(stored);
    const { identity, hasGroups, hasJoinedShards } = classifyStore(stored);
    const isUsed = hasGroups || hasJoinedShards;
    if (isUsed) await checkFolderName(this.#stores, this.name);
    if (identity !== undefined && identity.node !== this.#network.id)
      throw new IdentityMismatchError(
        `${this.#stores.name} belongs to node ${identity.node}, not to ${this.#network.id}: change id or folder`,
      );
    this.#checkShards(stored);
    if (clusterId !== undefined) {
      if (identity === undefined || identity.cluster === clusterId) return this.#existing(clusterId);
      throw new IdentityMismatchError(
        `${this.#stores.name} belongs to another cluster than the option clusterId names. After "raftctl recover", ` +
          'the survivor needs the folder of --into, and each other node an empty one',
      );
    }
    if (restore !== undefined && !join) {
      if (isUsed) this.#checkRestoredBefore(restoreName(this.#options) ?? '', stored);
      else if (bootstrap !== 'manual') return this.#asConfigured();
    }
    if (bootstrap === 'manual') return identity === undefined || !isUsed ? undefined : this.#existing(identity.cluster);
    if (identity === undefined && join && this.#group === DIRECTORY) return await this.#joinShards(signal);
    return identity === undefined ? await this.#forNewStorage() : await this.#forUsedStorage(identity.cluster, stored);
  }

  /** A cluster of an older build has no name, but its id follows from the options. */
  refusalOf({ clusterName, clusterId }: Peer): string | undefined {
    if (clusterName === this.name || clusterId === this.#ownId || this.beganWithFewer(clusterId)) return undefined;
    const other = clusterName === undefined ? 'another service' : `the cluster "${clusterName}"`;
    return `runs ${other}, not "${this.name}": correct the option members, or stop that node`;
  }

  /** Whether the cluster `id` began with some but not all of `members`. */
  beganWithFewer(id: string): boolean {
    return this.#initialMembersOf(id) !== undefined;
  }

  #checkShards(stored: StoredState): void {
    const { name } = this.#stores;
    if (this.#group !== DIRECTORY && hasShards(stored))
      throw new InvalidArgumentError(`${name} has shards, so app must be the result of shardApp`);
    if (this.#group === DIRECTORY && !hasShards(stored) && classifyStore(stored).hasBootstrapped)
      throw new InvalidArgumentError(
        this.#options.restore === undefined
          ? `${name} has the data of an app without shards. Save a backup of it, and restore that into new folders`
          : `restore needs a new folder, but ${name} has an interrupted restore, or the app without shards`,
      );
  }

  #checkRestoredBefore(file: string, stored: StoredState): void {
    const store = classifyStore(stored);
    const hasJoined = store.hasJoinedShards || (hasShards(stored) && store.hasBootstrapped);
    // Of all shards, only the first shows a restore, and it may be on other nodes.
    if (hasJoined && !stored.groups.some(({ group, lastIndex }) => group === DEFAULT_GROUP && lastIndex > 0)) {
      this.#options.log(`${file} is not read: ${this.#stores.name} is in use. Remove the option restore`);
      return;
    }
    // After `raftctl init`, a follower has no members until the leader has sent it the state.
    if (this.#options.bootstrap === 'manual' && store.kind === 'joining') return;
    if (!wasRestored(stored))
      throw new InvalidArgumentError(`restore needs a new folder, but ${this.#stores.name} is in use by a cluster`);
    this.#options.log(`${file} is not read: ${this.#stores.name} was restored before. Remove the option restore`);
  }

  /** `members` may name any hosts, so only they know the cluster id. */
  async #joinShards(signal: AbortSignal): Promise<Membership> {
    const peer = await findCluster({ ...this.#search, signal }, JOIN_TIMEOUT, textLog(this.#options.log));
    const refusal = this.refusalOf(peer);
    if (refusal !== undefined) throw new IdentityMismatchError(`${peer.address} ${refusal}`);
    return this.#existing(peer.clusterId);
  }

  async #forNewStorage(): Promise<Membership> {
    const { cluster, join = false } = this.#options;
    const peers = await probePeers(this.#search);
    if (!peers.some((peer) => peer.clusterId === this.#ownId)) {
      const smaller = peers.find((peer) => this.beganWithFewer(peer.clusterId));
      if (smaller !== undefined) return this.#inSmallerCluster(smaller.clusterId);
      const sameName = peers.find((peer) => peer.clusterName === cluster);
      if (join && sameName !== undefined) return this.#existing(sameName.clusterId);
    }
    if (!join) this.#refuseConflict(peers);
    return this.#asConfigured();
  }

  async #forUsedStorage(id: string, stored: StoredState): Promise<Membership> {
    const { cluster, join = false } = this.#options;
    const store = classifyStore(stored);
    if (id === this.#ownId) {
      if (!join && !store.hasBootstrapped) this.#refuseConflict(await probePeers(this.#search));
      return this.#asConfigured();
    }
    if (wasRestored(stored) || store.hasJoinedShards) return this.#existing(id);
    if (this.beganWithFewer(id)) return this.#inSmallerCluster(id);
    if (join && (await probePeers(this.#search)).some((peer) => peer.clusterId === id && peer.clusterName === cluster))
      return this.#existing(id);
    const added = await this.#addedMajority(id, stored);
    if (added !== undefined) {
      this.#options.log(
        `${this.#stores.name} has the data of this cluster, and the option members adds no node to it. This node ` +
          `runs on, so that the new ones start no empty cluster. To keep the data, give all nodes ` +
          `clusterId: '${id}', start the new ones with empty folders, and run: ${addCommands(added)}. ` +
          'To begin anew, give all nodes new folders',
      );
      return this.#existing(id);
    }
    throw new IdentityMismatchError(
      `${this.#stores.name} was made with another cluster name or other members. Use the cluster and members with ` +
        'which the cluster began, and change members with raftctl. If this node has moved, set the option address. ' +
        `After "raftctl init", keep bootstrap: 'manual'. After "raftctl recover", set the option clusterId` +
        `. The id of this data is '${id}'`,
    );
  }

  /**
   * The nodes that `members` adds to the stored cluster, if they are a majority. They would bootstrap an empty cluster
   * unless they find this node running. The id does not show such an edit if an address has changed too.
   */
  async #addedMajority(id: string, stored: StoredState): Promise<readonly MemberOption[] | undefined> {
    const group = stored.groups.find((each) => each.group === this.#group);
    if (group === undefined || !classifyStore(stored).hasBootstrapped) return undefined;
    const former = membersOf(group.snapshot.configuration);
    const added = this.members.filter((member) => !former.some((each) => each.id === member.id));
    const keepsAll = former.length > 0 && former.length + added.length === this.members.length;
    if (!keepsAll || added.length <= former.length) return undefined;
    const hasSameName = this.#idOf(former) === id || (await checkFolderName(this.#stores, this.name));
    return hasSameName ? added : undefined;
  }

  /** Asks the members why the core does not bootstrap the cluster `id`. Undefined if they show no conflict. */
  async explainBlock(id: string): Promise<{ advice: string; mustStop: boolean } | undefined> {
    const advice = this.#conflictWith(await probePeers(this.#search), id);
    // A restored node stays up: otherwise the members without the backup would miss it, and bootstrap an empty cluster.
    return advice === undefined ? undefined : { advice, mustStop: id === this.#ownId };
  }

  #refuseConflict(peers: readonly Peer[]): void {
    const conflict = this.#conflictWith(peers, this.#ownId);
    if (conflict !== undefined) throw new IdentityMismatchError(conflict);
  }

  #conflictWith(peers: readonly Peer[], id: string): string | undefined {
    // Then this node only joins its cluster.
    if (hasBootstrapped(peers, id)) return undefined;
    const others = peers.filter((peer) => peer.clusterId !== id);
    const [other] = others;
    if (other === undefined) return undefined;
    // An initial member's cluster id differs from the derived one only after a restore.
    if (id !== this.#ownId)
      return (
        `${other.address} runs another cluster, which did not begin with the backup of this node. This node does not ` +
        'bootstrap without that member. Stop it, and start it with a new folder, and with the same cluster, members ' +
        'and restore as this node'
      );
    const older = others.find((peer) => this.beganWithFewer(peer.clusterId));
    if (older !== undefined)
      return (
        `${older.address} runs this cluster with fewer members, so this node stops and starts no second one. ` +
        `Delete ${this.#stores.name}, which has no data, start the node again, and run "raftctl add"`
      );
    const { cluster } = this.#options;
    const what =
      other.clusterName === cluster
        ? `a cluster "${cluster}" that began with other members or from a backup`
        : `another cluster than "${cluster}"`;
    return (
      `${other.address} runs ${what}, so this node stops and does not bootstrap. Delete ${this.#stores.name}, which ` +
      'has no data. To restore a backup, give every first member the same file as restore. To add this node to that ' +
      'cluster, set join: true and run "raftctl add", or "raftctl renew" if it has lost its disk. For a new ' +
      'cluster, give all nodes the same cluster and members'
    );
  }

  #asConfigured(): Membership {
    const { members } = this.#network;
    return { cluster: this.#named(members), initial: this.#options.join === true ? 'existing' : 'new', members };
  }

  /** Each start restores another state. The id must not depend on it, or clients would refuse the node. */
  #forDevelopment({ store }: StoredState): Membership {
    const members = this.members.map((member) => ({ ...member, initialStore: store }));
    const id = clusterIdOf({ name: this.name, token: 'development' }, members);
    return { cluster: { id, name: this.name }, initial: 'new', members };
  }

  #existing(id: string): Membership {
    const cluster = { id, name: this.#options.cluster };
    return { cluster, initial: 'existing', members: this.members };
  }

  #inSmallerCluster(id: string): Membership {
    // A host of shards adds itself.
    if (this.#group === DIRECTORY) return this.#existing(id);
    const first = this.#initialMembersOf(id) ?? [];
    const added = this.members.filter((member) => !first.includes(member));
    this.#options.log(
      `this cluster began with ${first.map((member) => member.id).join(', ')}, ` +
        'and the option members adds no node to it. ' +
        'If you have not done so, run: ' +
        addCommands(added),
    );
    return this.#existing(id);
  }

  /** The members with which the cluster `id` began, if they are some but not all of `members`. */
  #initialMembersOf(id: string): readonly MemberOption[] | undefined {
    return initialMembersOf(id, this.members, (subset) => this.#idOf(subset));
  }

  /** The addresses tell apart two clusters with one name, such as a test's and the real one. */
  #named(members: readonly MemberOption[]): { readonly name: string; readonly token: string } {
    const token = JSON.stringify(members.map(({ address }) => address).sort());
    // A node with shards must not take part in the cluster of the same app without them.
    return { name: this.name, token: this.#group === DIRECTORY ? `${token} shards` : token };
  }

  #idOf(members: readonly MemberOption[]): string {
    return clusterIdOf(this.#named(members), members);
  }

  get #search(): SearchOptions {
    const { peers: addresses, clientTransport: clients } = this.#network;
    return { addresses, clients, withNames: true, group: this.#group, credential: this.#options.credential };
  }
}
