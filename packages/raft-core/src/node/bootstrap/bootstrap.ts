import { validateConfiguration, type Configuration } from '../../model/configuration.js';
import { IdentityMismatchError, InvalidArgumentError } from '../../model/errors.js';
import type { BootstrapSettings } from '../../model/group-settings.js';
import { clusterId, nodeId, storeId, type ClusterId, type NodeId } from '../../model/ids.js';
import { sha256Hex } from '../../model/sha256.js';
import type { SnapshotRecord } from '../../model/state.js';
import { CLUSTER_VERSION } from '../../model/versions.js';
import { errorWithReason } from '../../model/reason.js';
import type { RaftStorage, StoredState } from '../../ports/storage.js';
import { wasRestored } from './restore.js';

/** An initial member as a user writes it. */
export interface MemberOption {
  readonly id: string;
  readonly address: string;
  /**
   * The id of the data directory (`StoredState.store`), for every member or for none. Members with stores are a
   * bootstrap record: the group waits for no absent member, and a lost directory never bootstraps it again.
   */
  readonly initialStore?: string | undefined;
}

/** Identifies a cluster: by the name and token from which its id is derived or, for a joining node, by the id. */
export type ClusterOption = (ClusterName | { readonly id: string }) & {
  /** @internal The cluster version with which a new cluster begins. Default: the highest that its members share. */
  readonly initialVersion?: number | undefined;
};

export interface ClusterName {
  /** A human-readable name, which is part of the cluster's identity. */
  readonly name: string;
  /** Distinguishes clusters with the same name and members, such as those of successive tests. Not a secret. */
  readonly token: string;
}

/**
 * A cluster's id: 128 bits of SHA-256 over the name, the token and the ids of the initial members. Nodes with the same
 * settings agree on it without communicating, and a node of another cluster is refused at the handshake (rule 19).
 * `restored` is the digest of the snapshots that the cluster bootstraps from.
 */
export function clusterIdOf(cluster: ClusterName, members: readonly MemberOption[], restored?: string): ClusterId {
  const ids = members.map((m) => m.id).sort();
  const parts = ['lol cluster 1', cluster.name, cluster.token, ids, ...(restored === undefined ? [] : [restored])];
  return sha256Hex(JSON.stringify(parts)).slice(0, 32) as ClusterId;
}

/** Whether the members are a bootstrap record, and not the list of an automatic bootstrap. */
export function isBootstrapRecord(members: readonly MemberOption[]): boolean {
  return members.some(({ initialStore }) => initialStore !== undefined);
}

/** The longest member list whose subsets `initialMembersOf` searches. */
const MAX_SUBSET_MEMBERS = 12;

/**
 * The members with which the cluster `id` began, if they are some but not all of `members`: the list has been edited.
 * @param idOf The id of a cluster that begins with the given members.
 */
function initialMembersOf(
  id: string,
  members: readonly MemberOption[],
  idOf: (initial: readonly MemberOption[]) => string,
): readonly MemberOption[] | undefined {
  if (members.length > MAX_SUBSET_MEMBERS) return undefined;
  for (let bits = 1; bits < 2 ** members.length - 1; bits++) {
    const subset = members.filter((_, i) => (bits & (1 << i)) !== 0);
    if (idOf(subset) === id) return subset;
  }
  return undefined;
}

/** The configuration of a new group, in which every initial member is a voter. @throws {InvalidArgumentError} */
export function bootstrapConfiguration(
  members: readonly MemberOption[],
  settings: Partial<BootstrapSettings> = {},
  clusterVersion = CLUSTER_VERSION,
): Configuration {
  if (isBootstrapRecord(members) && members.some(({ initialStore }) => initialStore === undefined))
    throw new InvalidArgumentError('give initialStore for every initial member, or for none');
  return validateConfiguration({
    voters: members.map(({ id, address, initialStore: store }) => ({
      id: nodeId(id),
      address,
      ...(store !== undefined && { store: storeId(store) }),
    })),
    outgoing: [],
    learners: [],
    clusterVersion,
    ...(Object.keys(settings).length === 0 ? undefined : { settings }),
  });
}

/** The base of a new group's log: no state, and the initial configuration. */
export function initialSnapshotRecord(configuration: Configuration): SnapshotRecord {
  return {
    tag: undefined,
    index: 0,
    term: 0,
    time: 0,
    configuration,
    configurationIndex: 0,
    size: 0,
    checksum: 0,
    version: 1,
  };
}

export interface IdentityOptions {
  readonly id: NodeId;
  readonly cluster: ClusterOption;
  readonly initial: 'new' | 'existing';
  readonly members: readonly MemberOption[];
  /** The digest of the snapshots that new groups are restored from (see `restoreDigest`). */
  readonly restored: string | undefined;
  /** Whether all groups are already bootstrapped, possibly from snapshots that no longer exist. */
  readonly isAlreadyRestored: boolean;
}

/**
 * Returns the store's cluster id, and binds a fresh store to it. A bound store never changes its node or cluster.
 * @throws {IdentityMismatchError | InvalidArgumentError}
 */
export async function establishIdentity(
  storage: RaftStorage,
  stored: StoredState,
  options: IdentityOptions,
): Promise<ClusterId> {
  const { identity } = stored;
  if (identity !== undefined && identity.node !== options.id) {
    throw new IdentityMismatchError(
      `the data directory belongs to node ${identity.node}, not to ${options.id}: start it under its own id, ` +
        'or use another directory',
    );
  }
  if (identity !== undefined && options.isAlreadyRestored) return identity.cluster;
  const { cluster: named } = options;
  if (options.initial === 'existing') return bindToExisting(storage, identity?.cluster, options);
  if ('id' in named && !isBootstrapRecord(options.members) && identity === undefined)
    throw new InvalidArgumentError(
      "a cluster is bootstrapped by name and token: its id is for nodes with initial 'existing', " +
        'or members with initialStore',
    );
  if (!options.members.some((m) => m.id === options.id)) {
    throw new InvalidArgumentError(
      `node ${options.id} is not among the initial members ${options.members.map((m) => m.id).join(', ')}`,
    );
  }
  const idOf = (members: readonly MemberOption[]): ClusterId =>
    'id' in named ? clusterId(named.id) : clusterIdOf(named, members, options.restored);
  const cluster = idOf(options.members);
  if (identity !== undefined && identity.cluster !== cluster) {
    // The id of a restored cluster depends on its backup, which need not be given again.
    if (!('id' in named) && wasRestored(stored)) return identity.cluster;
    // Names that were added to the list change no membership, so an initial member keeps its cluster.
    const initialMembers = initialMembersOf(identity.cluster, options.members, idOf);
    if (initialMembers?.some(({ id }) => id === options.id) === true) return identity.cluster;
    throw errorWithReason(
      IdentityMismatchError,
      `the data directory belongs to cluster ${identity.cluster}, but name, token, members and restored ` +
        `snapshots give ${cluster}: use the settings it was bootstrapped with, ` +
        "or set initial to 'existing' and name the cluster by its id",
      'OTHER_CLUSTER_ID',
    );
  }
  await storage.bind({ cluster, node: options.id });
  return cluster;
}

/** The cluster that a store belongs to, or that a fresh one is to join. */
async function bindToExisting(
  storage: RaftStorage,
  bound: ClusterId | undefined,
  { id, cluster: named, members }: IdentityOptions,
): Promise<ClusterId> {
  const configured = 'id' in named ? clusterId(named.id) : members.length > 0 ? clusterIdOf(named, members) : undefined;
  if (bound !== undefined) {
    if (configured === undefined || configured === bound) return bound;
    throw new IdentityMismatchError(
      `the data directory belongs to cluster ${bound}, not to ${configured}: use another directory, ` +
        'or name the cluster by its id',
    );
  }
  if (configured === undefined)
    throw new InvalidArgumentError(
      `the data directory is new, and initial is 'existing', which never bootstraps: to join, ` +
        'name the cluster by its id, or by name, token and initial members',
    );
  await storage.bind({ cluster: configured, node: id });
  return configured;
}
