import { withDefaults } from '../../internal/with-defaults.js';
import { consensusOptions, DEFAULT_CONSENSUS_OPTIONS, type ConsensusOptions } from '../../consensus/options.js';
import { InvalidArgumentError } from '../../model/errors.js';
import { checkBootstrapSettings, type BootstrapSettings } from '../../model/group-settings.js';
import { clusterId, groupId, nodeId, type GroupId, type NodeId } from '../../model/ids.js';
import { checkOptionNames, type OptionNames, REQUIRED } from '../../model/option-names.js';
import { refuseStoredName } from '../../model/replica-names.js';
import { MAX_REALM } from '../../model/snapshot-record.js';
import type { RaftApp } from '../../ports/app.js';
import type { Clock } from '../../ports/clock.js';
import type { SnapshotStore } from '../../ports/snapshots.js';
import type { RaftStorage } from '../../ports/storage.js';
import type { Transport } from '../../ports/transport.js';
import { checkFitsInMessage } from '../message-size.js';
import type { ForwardOptions } from '../calls/forwarder.js';
import type { ProblemCheck } from '../calls/host-problems.js';
import { bootstrapConfiguration, type ClusterOption, type MemberOption } from '../bootstrap/bootstrap.js';
import { hostLimits, type HostLimits } from '../limits.js';
import type { RestoreSource } from '../bootstrap/restore.js';
import { compactionOptions, type CompactionOptions } from '../snapshots/compaction-options.js';
import { systemClock } from '../system-clock.js';
import { warnOfUnknownOptions } from '../../model/unknown-options.js';

export interface GroupOptions {
  readonly app: RaftApp;
  /** Overrides the host's compaction options for this group. */
  readonly compaction?: Partial<CompactionOptions>;
  /** Overrides the host's initial group settings for this group. */
  readonly settings?: Partial<BootstrapSettings>;
  /**
   * Bootstraps the group from a snapshot of another group (see `RaftGroup.readSnapshot`). It must be the same on each
   * initial member, and is ignored after the bootstrap.
   */
  readonly restore?: RestoreSource | undefined;
}

/** Options for creating a group on a running host (see `RaftHost.createGroup`). */
export interface NewGroupOptions extends GroupOptions {
  /**
   * `new` bootstraps the group with `members`. `existing` joins a group that other hosts run, and waits until a member
   * adds this host (see `RaftGroup.changeMembership`).
   */
  readonly initial: 'new' | 'existing';
  /** The initial members: any hosts of the cluster, including this one. Each must get the same list. */
  readonly members?: readonly MemberOption[];
  /**
   * @internal The number of this replica: 0 by default. A group that was removed from this host can return with
   * `initial: 'existing'` and a higher number than it had. Add it to the group as `replicaId(host, number)`.
   */
  readonly replica?: number;
}

export interface HostOptions {
  /** This node's id: 1 to 63 letters, digits, `-` or `_`. */
  readonly id: string;
  /**
   * `{ name, token }`, equal on all initial members, from which the cluster's id is derived. A joining node may pass `{
   * id }`.
   */
  readonly cluster: ClusterOption;
  /**
   * `new` bootstraps the cluster with `members`, unless this store is already bootstrapped. `existing` never
   * bootstraps: a fresh store joins, and waits until a member adds it (see `RaftGroup.changeMembership`).
   */
  readonly initial: 'new' | 'existing';
  /** The initial members. Each must get the same list. A joining node may pass them instead of the cluster's id. */
  readonly members?: readonly MemberOption[];
  /** The groups to run, by id, each with its own app. May be empty if all groups are created later. */
  readonly groups: Readonly<Record<string, GroupOptions>>;
  /**
   * Returns the options for a stored group that is not in `groups`, such as one created at run time. If this is absent
   * or returns undefined, the group stays stopped until `RaftHost.startGroup`.
   */
  readonly storedGroups?: (group: GroupId) => GroupOptions | undefined;
  /** Carries messages and calls. The host takes ownership, and starts and closes it. */
  readonly transport: Transport;
  /** Keeps the log, the term and the vote. The host takes ownership, and closes it. */
  readonly storage: RaftStorage;
  /** Keeps snapshots. The host takes ownership, and closes it. Without a store, logs grow forever. */
  readonly snapshots?: SnapshotStore;
  /** When groups take snapshots and what they keep. */
  readonly compaction?: Partial<CompactionOptions>;
  /**
   * The initial replicated settings of each group, which must be the same on each initial member. Ignored after the
   * bootstrap: change them with `RaftGroup.tune` then.
   */
  readonly settings?: Partial<BootstrapSettings>;
  /**
   * Makes a follower forward writes, membership changes and leadership transfers to the leader. By default they fail
   * with a `NotLeaderError` that names the leader.
   */
  readonly forward?: ForwardOptions;
  /**
   * Checks whose findings appear in the status. The list is read at each status request. Everyone who may read the
   * status sees their text.
   */
  readonly problems?: readonly ProblemCheck[] | undefined;
  /**
   * If true, and this node has lost its data directory, it asks the leader to renew it, and waits. If false, it also
   * refuses such requests as a leader. Default: it grants them, but stops with `STORE_REFUSED` after its own loss.
   */
  readonly autoRenew?: boolean | undefined;
  /** The source of time, timers and randomness. Default: the system's. */
  readonly clock?: Clock;
  /** The settings `consensus.*`, such as election timeouts. */
  readonly consensus?: Partial<ConsensusOptions>;
  /** The settings `limits.*` of this host. */
  readonly limits?: Partial<HostLimits>;
}

export interface CheckedHostOptions {
  readonly id: NodeId;
  readonly cluster: ClusterOption;
  readonly initial: 'new' | 'existing';
  readonly members: readonly MemberOption[];
  readonly groups: ReadonlyMap<GroupId, GroupOptions>;
  readonly storedGroups: (group: GroupId) => GroupOptions | undefined;
  /** Validates the options of a group added later, and fills in the host's defaults. @throws {InvalidArgumentError} */
  readonly checkGroup: (name: string, options: GroupOptions) => GroupOptions;
  readonly transport: Transport;
  readonly storage: RaftStorage;
  readonly snapshots: SnapshotStore | undefined;
  readonly forward: ForwardOptions | undefined;
  readonly problems: readonly ProblemCheck[];
  readonly autoRenew: boolean | undefined;
  readonly clock: Clock;
  readonly consensus: ConsensusOptions;
  readonly limits: HostLimits;
}

const GROUP_OPTIONS: OptionNames<GroupOptions> = { app: REQUIRED, compaction: true, settings: true, restore: true };

/** The option names of a group, including those that only `createGroup` uses. */
const ANY_GROUP_OPTIONS: OptionNames<GroupOptions & Partial<NewGroupOptions>> = {
  ...GROUP_OPTIONS,
  initial: true,
  members: true,
  replica: true,
};

/** Includes `services`, which `RaftHost` and `RaftNode` add, so that one object can serve as the options of either. */
const HOST_OPTIONS: OptionNames<HostOptions & { readonly services?: unknown }> = {
  id: REQUIRED,
  cluster: REQUIRED,
  initial: REQUIRED,
  members: true,
  groups: REQUIRED,
  transport: REQUIRED,
  storage: REQUIRED,
  snapshots: true,
  compaction: true,
  settings: true,
  forward: true,
  problems: true,
  autoRenew: true,
  clock: true,
  consensus: true,
  limits: true,
  storedGroups: true,
  services: true,
};

function checkCluster(cluster: ClusterOption): void {
  if ('id' in cluster) {
    clusterId(cluster.id);
    return;
  }
  const { name, token } = cluster;
  if (typeof name !== 'string' || name.length === 0 || typeof token !== 'string')
    throw new InvalidArgumentError('cluster needs a name and a token, both strings, or the id of a cluster to join');
}

function checkedProblems(checks: readonly ProblemCheck[] = []): readonly ProblemCheck[] {
  const isCheck = (check?: Partial<ProblemCheck>): boolean =>
    typeof check?.name === 'string' && typeof check.problem === 'function';
  const input: unknown = checks;
  if (!Array.isArray(input) || !checks.every(isCheck))
    throw new InvalidArgumentError('problems must be a list of objects with a name and a method problem');
  return checks;
}

/** Validates a group's options, and fills in the host's defaults. @throws {InvalidArgumentError} */
function checkedGroup(
  name: string,
  group: GroupOptions,
  host: Pick<HostOptions, 'snapshots' | 'compaction' | 'settings'>,
): GroupOptions {
  checkOptionNames(`group ${name}`, group, ANY_GROUP_OPTIONS);
  refuseStoredName('group', name);
  const { app, compaction, settings, restore } = group;
  for (const method of ['apply', 'query', 'install'] as const)
    if (typeof app[method] !== 'function')
      throw new InvalidArgumentError(`the app of group ${name} has no method ${method}`);
  if (host.snapshots !== undefined && app.snapshot === undefined && app.fold === undefined)
    throw new InvalidArgumentError(
      `the app of group ${name} makes no snapshots: give it snapshot() or fold(), or the host no snapshot store`,
    );
  if (app.durableState !== undefined && (app.snapshot === undefined || host.snapshots === undefined))
    throw new InvalidArgumentError(
      `the app of group ${name} has a durable state: it needs snapshot() and a snapshot store`,
    );
  if (restore !== undefined && host.snapshots === undefined)
    throw new InvalidArgumentError(`group ${name} is to be restored, and the host has no snapshot store`);
  return {
    app,
    compaction: compactionOptions(withDefaults(host.compaction ?? {}, compaction)),
    settings: checkBootstrapSettings(withDefaults(withDefaults({}, host.settings), settings)),
    restore,
  };
}

/** @throws {InvalidArgumentError} that says which option is wrong. */
export function checkedOptions(options: HostOptions): CheckedHostOptions {
  checkOptionNames('a node', options, HOST_OPTIONS);
  warnOfUnknownOptions('forward', options.forward, {
    transport: true,
    connectTimeout: true,
    clients: true,
    readYourWrites: true,
  });
  warnOfUnknownOptions('cluster', options.cluster, { id: true, name: true, token: true });
  // Copy the options: `checkGroup` reads them later, when the caller may have changed its object.
  const common = { ...options };
  const checkGroup = (name: string, group: GroupOptions): GroupOptions => checkedGroup(name, group, common);
  const groups = new Map<GroupId, GroupOptions>();
  for (const [name, group] of Object.entries(options.groups)) groups.set(groupId(name), checkGroup(name, group));
  checkCluster(options.cluster);
  refuseStoredName('node', options.id);
  if (typeof (options.autoRenew ?? false) !== 'boolean') throw new InvalidArgumentError('autoRenew must be a boolean');
  const realm = options.snapshots?.realm;
  if (realm !== undefined && (realm.length === 0 || realm.length > MAX_REALM))
    throw new InvalidArgumentError(`the realm of the snapshot store must have 1 to ${MAX_REALM} characters`);
  // Copy the members: they are read after the storage has loaded, when the caller may have changed them.
  const members = (options.members ?? []).map((member) => ({ ...member }));
  const maxMessageBytes = options.transport.capabilities.maxMessageBytes;
  checkFitsInMessage(maxMessageBytes, options.limits ?? {}, options.consensus ?? {});
  const initial: string = options.initial;
  if (initial === 'new') bootstrapConfiguration(members);
  else if (initial !== 'existing')
    throw new InvalidArgumentError(`initial must be 'new' or 'existing', not ${initial}`);
  return {
    id: nodeId(options.id),
    cluster: { ...options.cluster },
    initial: options.initial,
    members,
    groups,
    storedGroups: options.storedGroups ?? (() => undefined),
    checkGroup,
    transport: options.transport,
    storage: options.storage,
    snapshots: options.snapshots,
    forward: options.forward,
    problems: checkedProblems(options.problems),
    autoRenew: options.autoRenew,
    clock: options.clock ?? systemClock(),
    consensus: consensusOptions({
      ...options.consensus,
      maxAppendBytes:
        options.consensus?.maxAppendBytes ?? Math.min(DEFAULT_CONSENSUS_OPTIONS.maxAppendBytes, maxMessageBytes),
    }),
    limits: hostLimits(options.limits),
  };
}
