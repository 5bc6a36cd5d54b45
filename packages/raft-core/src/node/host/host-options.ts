import type { ConsensusOptions } from '../../consensus/options.js';
import type { BootstrapSettings } from '../../model/group-settings.js';
import type { GroupId } from '../../model/ids.js';
import type { RaftApp } from '../../ports/app.js';
import type { Clock } from '../../ports/clock.js';
import type { SnapshotStore } from '../../ports/snapshots.js';
import type { RaftStorage } from '../../ports/storage.js';
import type { Transport } from '../../ports/transport.js';
import type { ClusterOption, MemberOption } from '../bootstrap/bootstrap.js';
import type { RestoreSource } from '../bootstrap/restore.js';
import type { ForwardOptions } from '../calls/forwarder.js';
import type { ProblemCheck } from '../calls/host-problems.js';
import type { HostLimits } from '../limits.js';
import type { CompactionOptions } from '../snapshots/compaction-options.js';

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
   * adds this host (see `RaftGroup.addReplica`).
   */
  readonly initial: 'new' | 'existing';
  /** The initial members: any hosts of the cluster, including this one. Each must get the same list. */
  readonly members?: readonly MemberOption[];
  /**
   * The number that `RaftGroup.addReplica` has assigned to this host. A group that was removed from this host returns
   * only with such a number, and with `initial: 'existing'`. Default: 0.
   */
  readonly replica?: number;
  /** @internal The version of a cluster that has begun, for a host whose other groups may not show it. */
  readonly clusterVersion?: number;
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
   * with a `NotLeaderError` that names the leader. Example: `{ transport: new WsClientTransport() }`.
   */
  readonly forward?: ForwardOptions;
  /** @internal The token for `AppHost.threadCalls`. */
  readonly credential?: string | undefined;
  /**
   * Checks whose findings appear in the status. Each status request of `main` runs them. Everyone who may read the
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
