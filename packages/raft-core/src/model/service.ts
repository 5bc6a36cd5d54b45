import type { GroupId, NodeId } from './ids.js';
import { copyForCall } from './copy-for-call.js';
import { copyChanges, type MemberChange } from './membership.js';
import type { VersionRange } from './versions.js';

/** A unary request from a client or administrator, over any transport. */
export type ServiceRequest =
  | WriteRequest
  | SessionRequest
  | QueryRequest
  | StatusRequest
  | TakeSnapshotRequest
  | ChangeMembershipRequest
  | TransferLeadershipRequest
  | TuneRequest
  | RaiseClusterVersionRequest
  | InvokeRequest;
export type ServiceResponse =
  | WriteResponse
  | SessionResponse
  | QueryResponse
  | StatusResponse
  | TakeSnapshotResponse
  | ChangeMembershipResponse
  | TransferLeadershipResponse
  | TuneResponse
  | RaiseClusterVersionResponse
  | InvokeResponse;

/** A request with a stream of responses. */
export type StreamRequest = WatchStatusRequest | ReadSnapshotRequest | InvokeStreamRequest;
export type StreamItem = StatusResponse | SnapshotPart | InvokeItem;

const STREAMS: ReadonlySet<RequestType> = new Set<RequestType>(['watchStatus', 'readSnapshot', 'invokeStream']);

export function isStreamRequest(request: AnyRequest): request is StreamRequest {
  return STREAMS.has(request.type);
}

/** Any client request. */
export type AnyRequest = ServiceRequest | StreamRequest | InvokeDuplexRequest;

type RequestType = AnyRequest['type'];

const WITHOUT_EFFECT: ReadonlySet<RequestType> = new Set<RequestType>([
  'query',
  'status',
  'watchStatus',
  'readSnapshot',
]);

/**
 * Whether a request may change state, so that its outcome is unknown if no response arrives. Methods of an app's
 * services are assumed to.
 */
export function mayHaveEffect({ type }: { readonly type: RequestType }): boolean {
  return !WITHOUT_EFFECT.has(type);
}

/** Deep-copies a request that must outlive the function call, for example while waiting for a connection. */
export function copyRequest<T extends AnyRequest>(request: T): T {
  switch (request.type) {
    case 'write':
    case 'invoke':
    case 'invokeStream':
      return { ...request, payload: copyForCall(request.payload) };
    case 'query':
      return { ...request, payload: copyForCall(request.payload), level: { ...request.level } };
    case 'changeMembership':
      return { ...request, changes: copyChanges(request.changes) };
    case 'tune':
      return { ...request, settings: new Map(request.settings) };
    default:
      return { ...request };
  }
}

export interface WriteRequest {
  readonly type: 'write';
  readonly group: GroupId;
  /** The client's session. 0 is "no session": a retry of such a write may apply twice. */
  readonly session: number;
  /** The command's sequence number in its session, starting at 1. 0 without a session. */
  readonly sequence: number;
  /** How many sequence numbers up to this one the client still awaits: 1 to `MAX_WINDOW`, or 0 without a session. */
  readonly window: number;
  readonly payload: Uint8Array;
  /** When the write is acknowledged. By default `apply`. */
  readonly acknowledge?: Acknowledge;
}

/**
 * When a write is acknowledged:
 * - `apply`: once the leader has applied it, with the app's response.
 * - `commit`: once it is committed. It will be applied, but the app's response is not returned.
 */
export type Acknowledge = 'apply' | 'commit';

/** The command is committed at `index`. `value` is the app's response, or undefined with `acknowledge: 'commit'`. */
export interface WriteResponse {
  readonly type: 'write';
  readonly index: number;
  readonly value: Uint8Array | undefined;
  /** The app has refused the command, and `value` encodes its `AppError`. Older builds never set it. */
  readonly refused?: true;
}

export type SessionOperation = 'open' | 'keep' | 'close';

/** Opens, renews or closes a session on the leader, through the log (thesis §6.3). */
export interface SessionRequest {
  readonly type: 'session';
  readonly group: GroupId;
  readonly operation: SessionOperation;
  /** The session's id, or 0 for `open`. */
  readonly session: number;
  /** With `keep`: all sequence numbers up to this one are settled, and may be forgotten. */
  readonly acknowledged: number;
}

/** The operation was applied at `index`. */
export interface SessionResponse {
  readonly type: 'session';
  readonly session: number;
  readonly index: number;
  /** The session expires after this much inactivity, in milliseconds of log time. */
  readonly ttl: number;
  /** Maximum range of sequence numbers in flight. */
  readonly window: number;
}

/**
 * - `linearizable`: sees every write acknowledged to any client before the call began (thesis §6.4).
 * - `lease`: the same without a round trip while the leader holds a lease, provided that clocks stay within
 *   `GroupSettings.maxClockDrift`. Falls back to `linearizable` if there is no lease or leases are off.
 * - `local`: reads this node's applied state, at `minIndex` or later. Possibly stale, never torn.
 */
export type ReadLevel =
  | { readonly type: 'linearizable' }
  | { readonly type: 'lease' }
  | { readonly type: 'local'; readonly minIndex: number };

export interface QueryRequest {
  readonly type: 'query';
  readonly group: GroupId;
  readonly level: ReadLevel;
  readonly payload: Uint8Array;
}

/** `index` is the applied index that the response reflects. */
export interface QueryResponse {
  readonly type: 'query';
  readonly index: number;
  readonly value: Uint8Array;
}

export interface StatusRequest {
  readonly type: 'status';
  readonly group: GroupId;
  /** @internal The host first checks that the snapshots of all its groups exist. Older builds ignore it. */
  readonly checkSnapshots?: boolean;
}

/**
 * Streams the node's status: immediately, on each change of role, term, leader or configuration, and at least every
 * `interval` milliseconds. A slow reader skips states instead of receiving stale ones.
 */
export interface WatchStatusRequest {
  readonly type: 'watchStatus';
  readonly group: GroupId;
  readonly interval: number;
}

export interface StatusResponse {
  readonly type: 'status';
  readonly status: NodeStatus;
}

/** @internal An erasure's steps, in order: at the leader of each group, at each replica, and once at each host. */
export type ErasureStep = 'leader' | 'replica' | 'host';

/** Takes a snapshot on the receiving node, and waits until it is recorded. */
export interface TakeSnapshotRequest {
  readonly type: 'takeSnapshot';
  readonly group: GroupId;
  /** @internal Drops the log up to the snapshot. An app with a durable state takes only a checkpoint. */
  readonly compact?: boolean;
  /** @internal Runs this step of an erasure instead. Older builds ignore it. */
  readonly erase?: ErasureStep;
}

/** The node's newest snapshot: the one just taken, or an existing one that is as recent. */
export interface TakeSnapshotResponse {
  readonly type: 'takeSnapshot';
  /** @internal Absent if the node's build, app or storage does not support the step of `erase`. */
  readonly erased?: boolean;
  readonly index: number;
  readonly size: number;
}

/**
 * Changes the membership on the leader and waits for completion. New voters catch up first. The request may be retried
 * after a failure, and completed steps are not undone.
 */
export interface ChangeMembershipRequest {
  readonly type: 'changeMembership';
  readonly group: GroupId;
  readonly changes: readonly MemberChange[];
  /** If set, the index that the current configuration must have (see `MembershipStatus`). */
  readonly expected: number | undefined;
  /** Promotes a learner as soon as it has the configuration, and ignores unreachable voters. */
  readonly force: boolean;
  /** @internal Instead of `changes`: see `RaftGroup.addReplica`. An older build finds no change, and refuses. */
  readonly addReplica?: { readonly id: NodeId; readonly address: string; readonly after?: number };
}

/** The configuration of `index` is committed. */
export interface ChangeMembershipResponse {
  readonly type: 'changeMembership';
  readonly index: number;
  /** @internal The number that `addReplica` has got. Absent: 0. */
  readonly replica?: number;
}

/** Makes the leader transfer leadership to `target` or the best voter (thesis §3.10), and waits for completion. */
export interface TransferLeadershipRequest {
  readonly type: 'transferLeadership';
  readonly group: GroupId;
  readonly target: NodeId | undefined;
  /** @internal All other replicas get the state of `target`. The response comes at once, and names the old leader. */
  readonly keep?: boolean;
}

export interface TransferLeadershipResponse {
  readonly type: 'transferLeadership';
  readonly leader: NodeId;
  readonly term: number;
}

/**
 * Changes the named settings atomically. Node settings apply to the receiving node until it restarts. Group settings
 * (prefix `group.`) go through the leader's log. With no settings, only returns the current values.
 */
export interface TuneRequest {
  readonly type: 'tune';
  readonly group: GroupId;
  readonly settings: ReadonlyMap<string, SettingValue>;
  /** For group settings: the index that the current configuration must have (see `MembershipStatus`). */
  readonly expected?: number;
}

/** Numbers are in the setting's unit. `Infinity` disables a limit. */
export type SettingValue = number | string | boolean;

/**
 * - `node`: applies to one node, until it restarts.
 * - `group`: replicated through the log.
 * - `fixed`: set at node startup, or for the entire cluster at bootstrap.
 */
export type SettingScope = 'node' | 'group' | 'fixed';

export interface Setting {
  /** The name that `tune` takes, such as `compaction.entries`. */
  readonly name: string;
  /** The value in effect. */
  readonly value: SettingValue;
  readonly scope: SettingScope;
  /** The default value. This and the following fields are absent if the node does not report them. */
  readonly default?: SettingValue;
  /** The unit of a number. See `SettingUnit`. */
  readonly unit?: string;
  /** Inclusive minimum. */
  readonly min?: number;
  /** Inclusive maximum. */
  readonly max?: number;
  /** The allowed strings. */
  readonly choices?: readonly string[];
}

export interface TuneResponse {
  readonly type: 'tune';
  readonly settings: readonly Setting[];
}

/**
 * Irreversibly raises the cluster version on the leader (rule 20). Every member must be connected and support it.
 * Requesting the current version is not an error.
 */
export interface RaiseClusterVersionRequest {
  readonly type: 'raiseClusterVersion';
  readonly group: GroupId;
  readonly version: number;
  /** If set, the index that the current configuration must have (see `MembershipStatus`). */
  readonly expected: number | undefined;
}

/** The configuration of `index` is committed. */
export interface RaiseClusterVersionResponse {
  readonly type: 'raiseClusterVersion';
  readonly index: number;
}

/** The bytes of the node's newest snapshot: a file that a new cluster can start from. */
export interface ReadSnapshotRequest {
  readonly type: 'readSnapshot';
  readonly group: GroupId;
}

/** One chunk of a resource of `size` bytes. The stream ends after the last chunk. */
export interface SnapshotPart {
  readonly type: 'snapshotPart';
  readonly index: number;
  readonly size: number;
  readonly offset: number;
  readonly bytes: Uint8Array;
}

/** Calls a method of an app's mounted service (see `MountedService`). Services belong to the host, not to a group. */
export interface InvokeRequest {
  readonly type: 'invoke';
  /** The service's name with its package, such as `lol.lock.v1.Lock`. */
  readonly service: string;
  readonly method: string;
  readonly payload: Uint8Array;
}

export interface InvokeResponse {
  readonly type: 'invoke';
  readonly value: Uint8Array;
}

/** Says that a stream is meant for the leader of `group`, and ends with its term. Older builds ignore it. */
export interface ToLeader {
  readonly group: GroupId;
  /** The caller cannot dial the leader, so a node that follows it may serve the stream. */
  readonly standIn: boolean;
}

/** Like `InvokeRequest`, for a server-streaming method. */
export interface InvokeStreamRequest {
  readonly type: 'invokeStream';
  readonly toLeader?: ToLeader;
  readonly service: string;
  readonly method: string;
  readonly payload: Uint8Array;
}

/**
 * Starts a bidirectional streaming call. The caller's messages follow it, and the responses are `InvokeItem`s. The two
 * directions are independent.
 */
export interface InvokeDuplexRequest {
  readonly type: 'invokeDuplex';
  readonly toLeader?: ToLeader;
  readonly service: string;
  readonly method: string;
}

export interface InvokeItem {
  readonly type: 'invokeItem';
  readonly bytes: Uint8Array;
}

export type Role = 'follower' | 'preCandidate' | 'candidate' | 'leader';

/** A leader's view of one peer; indexes as in Raft §5.3. */
export interface PeerStatus {
  /** The peer's id as a member. */
  readonly id: NodeId;
  /** The peer's address in the configuration. */
  readonly address: string;
  /** During joint consensus, a voter of either half is a `voter`. */
  readonly role: 'voter' | 'learner';
  /** Whether this node has a connection to the peer's host. */
  readonly connected: boolean;
  /** The cluster versions that the peer supported when it last connected. Undefined if it never has. */
  readonly versions: VersionRange | undefined;
  /** The peer's data directory is rejected, because this node has seen a later start of it. Renew the member. */
  readonly oldCopy?: boolean;
  /** The progress of replication to the peer. Undefined if the responding node is not the leader. */
  readonly replication:
    | {
        /** `snapshot`: the peer's next entries are compacted, so it is fetching a snapshot. */
        readonly state: 'probe' | 'replicate' | 'snapshot';
        /** The last entry that is known to be durable at the peer, and equal to the leader's. */
        readonly matchIndex: number;
        /** The next entry to send. */
        readonly nextIndex: number;
        /** Append messages that are sent and not acknowledged. */
        readonly inflightMessages: number;
        /** The bytes of entries in those messages. */
        readonly inflightBytes: number;
        /** Milliseconds since the last contact with the peer in this term. */
        readonly lastContact: number;
        /** The last heartbeat round-trip time in milliseconds, if any. */
        readonly roundTrip: number | undefined;
        /** The failure detector's suspicion level. Undefined if there are too few samples. */
        readonly phi: number | undefined;
        /** The snapshot that is offered to the peer, if any. */
        readonly snapshot:
          | {
              /** The last entry that the snapshot covers. */
              readonly index: number;
              /** The snapshot's size in bytes. */
              readonly size: number;
              /** The bytes that the peer has received. */
              readonly received: number;
            }
          | undefined;
      }
    | undefined;
}

/**
 * During joint consensus, `incoming` votes only in the new half, `outgoing` only in the old half, and `voter` in both.
 * Otherwise there are only voters and learners.
 */
export type MemberRole = 'voter' | 'incoming' | 'outgoing' | 'learner';

export interface MemberStatus {
  /** The member's id. */
  readonly id: NodeId;
  /**
   * Where the other members dial this one. A group's only member reports where it runs. Empty if the node that
   * reports may be a copy.
   */
  readonly address: string;
  /** Whether the member votes. */
  readonly role: MemberRole;
  /** The data directory bound to the id. Undefined until a leader has reached the member. */
  readonly store: string | undefined;
  /** Leadership is transferred to the eligible voter with the highest priority. */
  readonly priority: number;
  /** A learner that is meant to vote. The leader promotes it once it has caught up. */
  readonly promoting?: true;
}

/** The configuration in effect on a node. */
export interface MembershipStatus {
  /** The index of the configuration's entry, for use as `expected` in a change. */
  readonly index: number;
  /** Whether the configuration's entry is known to be committed. */
  readonly committed: boolean;
  /** Whether a change of voters is in progress, so that both the old and the new ones need a majority. */
  readonly joint: boolean;
  /** The voters and the learners. */
  readonly members: readonly MemberStatus[];
  /** The learners that the current change is waiting for. Empty except on the leader. */
  readonly catchingUp: readonly CatchUpStatus[];
}

/** A learner awaiting promotion. */
export interface CatchUpStatus {
  /** The learner's id. */
  readonly id: NodeId;
  /** The last entry that the learner has. */
  readonly matchIndex: number;
  /** The entry at which this round ends. */
  readonly target: number;
  /** The number of this round. Each targets the end of the log at its start. */
  readonly round: number;
}

/** A node's snapshot activity. */
export interface SnapshotStatus {
  /** Size of the newest snapshot in bytes, or 0 if there is none. */
  readonly size: number;
  /**
   * - `idle`
   * - `taking`: writing a snapshot of the local state.
   * - `fetching`: receiving a snapshot from the leader, with `received` of `total` bytes so far.
   * - `installing`: the app is replacing its state.
   * - `unreadable`: the recorded snapshot cannot be read, and the app has no state until it is replaced.
   */
  readonly activity: 'idle' | 'taking' | 'fetching' | 'installing' | 'unreadable';
  /** While `fetching`: the bytes received so far. */
  readonly received: number;
  /** While `fetching`: the size of that snapshot in bytes. */
  readonly total: number;
  /** Why the last snapshot attempt failed, in human-readable form. Undefined if it succeeded. */
  readonly failure: string | undefined;
  /** True if a replica waits for the failed snapshot: this node could not fetch it, or make it for a follower. */
  readonly blocksReplica?: boolean;
}

/** The build that a node runs. */
export interface BuildStatus {
  /** The package version, for display. */
  readonly version: string;
  /** The supported cluster versions. */
  readonly versions: VersionRange;
}

/** The pending calls of one group on a node. */
export interface PendingStatus {
  /** Writes that are not settled. */
  readonly writes: number;
  /** The bytes of the unsettled writes, which count against `maxPendingWriteBytes`. */
  readonly writeBytes: number;
  /** Reads that are not settled. */
  readonly reads: number;
  /** At the leader: bytes that are appended and not committed. */
  readonly uncommittedBytes: number;
}

export interface DiskStatus {
  /** `slow`: a write has been pending for over half an election timeout. `full`: there is no space for entries. */
  readonly state: 'ok' | 'slow' | 'full';
  /** The number of the group's writes that are not yet durable. */
  readonly pendingWrites: number;
  /** The age of the oldest pending write in milliseconds, or 0. */
  readonly oldest: number;
}

/** A node's view of one group. Times are in milliseconds. */
export interface NodeStatus {
  /** The group that this status describes. */
  readonly group: GroupId;
  /** This replica's id as a member. */
  readonly id: NodeId;
  /** The id that the cluster got at its bootstrap. Nodes with different ones do not connect. */
  readonly clusterId: string;
  /** The id of this node's data directory. */
  readonly storeId: string;
  /** This replica's role in the current term. Learners and stopped replicas are followers. */
  readonly role: Role;
  /** The highest term that this replica has seen. */
  readonly term: number;
  /** The leader of `term`. Undefined if none is known, or the group has stopped on this node. */
  readonly leader: NodeId | undefined;
  /** The address of the last known leader of `term`, if it is a member. */
  readonly leaderAddress: string | undefined;
  /** The last entry that this replica knows to be committed. */
  readonly commitIndex: number;
  /** The last entry that this replica's app has applied. */
  readonly appliedIndex: number;
  /** The first entry that the log still has. It is `lastIndex + 1` if the log is empty. */
  readonly firstIndex: number;
  /** The last entry of the log, which may be neither durable nor committed. */
  readonly lastIndex: number;
  /** The term of the entry at `lastIndex`. */
  readonly lastTerm: number;
  /** The last entry that is synced to this node's storage. */
  readonly durableIndex: number;
  /** The last entry that the newest snapshot or checkpoint covers, or 0 if there is none. */
  readonly snapshotIndex: number;
  /** The size of the newest snapshot, and the work on the next one. */
  readonly snapshot: SnapshotStatus;
  /** The cluster version of the configuration in effect. It decides which formats the group may write. */
  readonly clusterVersion: number;
  /** The version of the app that is in force, by the last committed configuration. Absent: 0. */
  readonly appVersion?: number;
  /** The `RaftApp.version` of this node's build. Absent: 0. */
  readonly statedAppVersion?: number;
  /** The members, by the newest configuration in the log. */
  readonly membership: MembershipStatus;
  /** Suspicion of the leader, in phi (Hayashibara et al. 2004). Undefined on the leader, or if no leader is known. */
  readonly phi: number | undefined;
  /** Why the group has stopped on this node, in human-readable form. Undefined while it runs. */
  readonly failure: string | undefined;
  /** The other members, as this node sees them. */
  readonly peers: readonly PeerStatus[];
  /** This node's build. Undefined if the node does not report it. */
  readonly build: BuildStatus | undefined;
  /** Time since the group started on this node. Undefined if the node does not report it. */
  readonly uptime: number | undefined;
  /** The calls that this replica has not settled yet. Undefined if the node does not report them. */
  readonly pending: PendingStatus | undefined;
  /** Whether the storage keeps up with the group's writes. Undefined if the node does not report it. */
  readonly disk: DiskStatus | undefined;
  /** Settings that differ from their defaults. */
  readonly settings: readonly ChangedSetting[];
  /** How the replica on this node differs from others, or from its own log. Absent if it does not. */
  readonly divergence?: DivergenceStatus;
  /** The failed checks of the host option `problems`, if any. Only in the response to a status request. */
  readonly problems?: readonly FailedCheck[];
  /** The host's clock, in milliseconds since 1970. Only in the response to a status request, and not before 0.3. */
  readonly date?: number;
  /** The state of continuous backup, if the node has it. Only in the response to a status request. */
  readonly backup?: BackupStatus;
  /** Whether the node passes `/readyz`. Only in the response to a status request, without shards, and from 0.4. */
  readonly ready?: boolean;
  /** The last migration of a declared app that logs changes. Only in the response to a status request, from 0.4. */
  readonly lastMigration?: LastMigration;
  /** How many groups the host runs, if several. Only in the response to a status request, and from 0.5. */
  readonly groupCount?: number;
}

/** The part of a status that all groups of a host have in common. */
export type HostCondition = Pick<NodeStatus, 'problems' | 'date' | 'backup' | 'ready' | 'lastMigration' | 'groupCount'>;

/** The last migration that a node's build declares. It tells the builds of a deploy apart. */
export interface LastMigration {
  /** The migration's name. Empty if the build has no migration. */
  readonly name: string;
  /** Of the build's migrations together: `applied`, `pending`, `running`, `failed`, or `conflict` with the state. */
  readonly state: string;
}

/** See `ProblemCheck`. Builds before 0.3 send only the name and the text. */
export interface FailedCheck {
  /** The name of the check. */
  readonly name: string;
  /** What is wrong and what to do, in human-readable form. */
  readonly text: string;
  /** The kind of the problem, which scripts and alerts match. */
  readonly kind?: string;
  /** An error makes the cluster unhealthy, and a warning does not. */
  readonly severity?: 'error' | 'warning';
  /** The members to which the host cannot connect because of the problem. */
  readonly peers?: readonly string[];
}

export interface BackupStatus {
  /** Milliseconds since the latest moment whose state can be restored. Only the node that writes the archive knows. */
  readonly age?: number;
  /** With groups beside `main`: milliseconds since the oldest of their newest backups. */
  readonly groupsAge?: number;
  /** Whether the node saves the groups beside `main` while it leads `main`. */
  readonly savesGroups?: boolean;
}

/** How a replica differs from others, or from its own log. */
export interface DivergenceStatus {
  /** The first index at which the replicas may differ. */
  readonly index: number;
  /** Whether the node has stopped serving, and waits for the snapshot of a peer or for `keepState`. */
  readonly repairing: boolean;
  /** A human-readable description of the difference and the remedy. */
  readonly message: string;
}

export type ChangedSetting = Pick<Setting, 'name' | 'value'>;
