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
  /** 0 is "no session": a retry of such a write may apply twice. */
  readonly session: number;
  /** The command's sequence number in its session, starting at 1. 0 without a session. */
  readonly sequence: number;
  /** How many sequence numbers up to this one the client still awaits: 1 to `MAX_WINDOW`, or 0 without a session. */
  readonly window: number;
  readonly payload: Uint8Array;
  /** By default `apply`. */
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
}

export type SessionOperation = 'open' | 'keep' | 'close';

/** Opens, renews or closes a session on the leader, through the log (thesis §6.3). */
export interface SessionRequest {
  readonly type: 'session';
  readonly group: GroupId;
  readonly operation: SessionOperation;
  /** 0 for `open`. */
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

/** @internal In this order: at the leader of each group, at each replica, and once at each host. */
export type ErasureStep = 'leader' | 'replica' | 'host';

/** Takes a snapshot on the receiving node, and waits until it is recorded. */
export interface TakeSnapshotRequest {
  readonly type: 'takeSnapshot';
  readonly group: GroupId;
  /** @internal Drops the log up to it. An app with a durable state takes only a checkpoint. */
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
}

/** The configuration of `index` is committed. */
export interface ChangeMembershipResponse {
  readonly type: 'changeMembership';
  readonly index: number;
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
  readonly name: string;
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
  /** With its package, such as `lol.lock.v1.Lock`. */
  readonly service: string;
  readonly method: string;
  readonly payload: Uint8Array;
}

export interface InvokeResponse {
  readonly type: 'invoke';
  readonly value: Uint8Array;
}

/** Like `InvokeRequest`, for a server-streaming method. */
export interface InvokeStreamRequest {
  readonly type: 'invokeStream';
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
  readonly id: NodeId;
  readonly address: string;
  readonly role: 'voter' | 'learner';
  readonly connected: boolean;
  /** The cluster versions that the peer supported when it last connected. Undefined if it never has. */
  readonly versions: VersionRange | undefined;
  /** The peer's data directory is rejected, because this node has seen a later start of it. Renew the member. */
  readonly oldCopy?: boolean;
  /** Undefined if the responding node is not the leader. */
  readonly replication:
    | {
        /** `snapshot`: the peer's next entries are compacted, so it is fetching a snapshot. */
        readonly state: 'probe' | 'replicate' | 'snapshot';
        readonly matchIndex: number;
        readonly nextIndex: number;
        readonly inflightMessages: number;
        readonly inflightBytes: number;
        /** Milliseconds since the last contact with the peer in this term. */
        readonly lastContact: number;
        /** The last heartbeat round-trip time in milliseconds, if any. */
        readonly roundTrip: number | undefined;
        /** The failure detector's suspicion level. Undefined if there are too few samples. */
        readonly phi: number | undefined;
        /** The offered snapshot, and the bytes that the peer has received. */
        readonly snapshot: { readonly index: number; readonly size: number; readonly received: number } | undefined;
      }
    | undefined;
}

/**
 * During joint consensus, `incoming` votes only in the new half, `outgoing` only in the old half, and `voter` in both.
 * Otherwise there are only voters and learners.
 */
export type MemberRole = 'voter' | 'incoming' | 'outgoing' | 'learner';

export interface MemberStatus {
  readonly id: NodeId;
  readonly address: string;
  readonly role: MemberRole;
  /** The data directory bound to the id. Undefined until a leader has reached the member. */
  readonly store: string | undefined;
  readonly priority: number;
  /** A learner that is meant to vote. The leader promotes it once it has caught up. */
  readonly promoting?: true;
}

/** The configuration in effect on a node. */
export interface MembershipStatus {
  /** The index of the configuration's entry, for use as `expected` in a change. */
  readonly index: number;
  readonly committed: boolean;
  readonly joint: boolean;
  readonly members: readonly MemberStatus[];
  /** The learners that the current change is waiting for. Empty except on the leader. */
  readonly catchingUp: readonly CatchUpStatus[];
}

/** A learner awaiting promotion. It has the log up to `matchIndex`, and this round ends at `target`. */
export interface CatchUpStatus {
  readonly id: NodeId;
  readonly matchIndex: number;
  readonly target: number;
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
  readonly received: number;
  readonly total: number;
  /** Why the last snapshot attempt failed, in human-readable form. Undefined if it succeeded. */
  readonly failure: string | undefined;
  /** True if a replica waits for that snapshot: this node could not fetch it, or could not make it for a follower. */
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
  readonly writes: number;
  readonly writeBytes: number;
  readonly reads: number;
  /** At the leader: bytes that are appended and not committed. */
  readonly uncommittedBytes: number;
}

export interface DiskStatus {
  /** `slow`: a write has been pending for over half an election timeout. `full`: there is no space for entries. */
  readonly state: 'ok' | 'slow' | 'full';
  /** The number of the group's writes that are not yet durable, and the age of the oldest. */
  readonly pendingWrites: number;
  readonly oldest: number;
}

/** A node's view of one group. Times are in milliseconds. */
export interface NodeStatus {
  readonly group: GroupId;
  readonly id: NodeId;
  readonly clusterId: string;
  readonly storeId: string;
  readonly role: Role;
  readonly term: number;
  readonly leader: NodeId | undefined;
  readonly leaderAddress: string | undefined;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  readonly firstIndex: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly durableIndex: number;
  readonly snapshotIndex: number;
  readonly snapshot: SnapshotStatus;
  readonly clusterVersion: number;
  readonly membership: MembershipStatus;
  /** Suspicion of the leader, in phi (Hayashibara et al. 2004). Undefined on the leader, or if no leader is known. */
  readonly phi: number | undefined;
  /** Why the group has stopped on this node, in human-readable form. Undefined while it runs. */
  readonly failure: string | undefined;
  readonly peers: readonly PeerStatus[];
  /** The following fields are undefined if the node does not report them. */
  readonly build: BuildStatus | undefined;
  /** Time since the group started on this node. */
  readonly uptime: number | undefined;
  readonly pending: PendingStatus | undefined;
  readonly disk: DiskStatus | undefined;
  /** Settings that differ from their defaults. */
  readonly settings: readonly ChangedSetting[];
  /** Absent unless the replica on this node differs from others, or from its own log. */
  readonly divergence?: DivergenceStatus;
  /** Only for a declared app whose code has previous versions. */
  readonly appVersions?: AppVersions;
  /** The failed checks of the host option `problems`, if any. Only in the response to a status request. */
  readonly problems?: readonly FailedCheck[];
  /** The host's clock, in milliseconds since 1970. Only in the response to a status request, and not before 0.3. */
  readonly date?: number;
  /** Only in the response to a status request, if the node has continuous backup. */
  readonly backup?: BackupStatus;
  /** Whether the node passes `/readyz`. Only in the response to a status request, without shards, and from 0.4. */
  readonly ready?: boolean;
  /** Only in the response to a status request, if the node's app replicates changes, and not before 0.4. */
  readonly lastMigration?: LastMigration;
}

/** The part of a status that all groups of a host have in common. */
export type HostCondition = Pick<NodeStatus, 'problems' | 'date' | 'backup' | 'ready' | 'lastMigration'>;

/** The last migration that a node's build declares. It tells the builds of a deploy apart. */
export interface LastMigration {
  /** Empty if the build has none. */
  readonly name: string;
  /** Of the build's migrations together: `applied`, `pending`, `running`, `failed`, or `conflict` with the state. */
  readonly state: string;
}

/** See `ProblemCheck`. Builds before 0.3 send only the name and the text. */
export interface FailedCheck {
  readonly name: string;
  readonly text: string;
  readonly kind?: string;
  readonly severity?: 'error' | 'warning';
  readonly peers?: readonly string[];
}

export interface BackupStatus {
  /** Milliseconds since the latest moment whose state can be restored. Only the node that writes the archive knows. */
  readonly age?: number;
}

export interface AppVersions {
  readonly inForce: number;
  /** The oldest version that this node's snapshot and log may need. */
  readonly oldestNeeded: number;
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
