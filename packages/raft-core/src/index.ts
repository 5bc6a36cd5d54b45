// A node with one Raft group, and a host with many.
export { RaftNode, type NodeOptions } from './node/raft-node.js';
export { RaftHost, type MountingHostOptions } from './node/host/host.js';
export { RaftGroup } from './node/group/group.js';
export type { GroupOptions, HostOptions, NewGroupOptions } from './node/host/host-options.js';
export type { GroupCallOptions, HostedGroup } from './node/host/host-groups.js';
export { Events, type HostEvents } from './node/events.js';
export type { HostLimits } from './node/limits.js';
export type { OptionsInput } from './input/options-input.js';

// The replicated state machine.
export {
  typedApp,
  type CodedApp,
  type CommandContext,
  type TypedApp,
  type TypedCommand,
} from './node/app/typed-app.js';
export { jsonCodec, bytesCodec, type AppCodec, type Codec } from './node/app/codec.js';
export type * from './ports/app.js';
export type { AppHost } from './ports/app-host.js';
export type {
  AppliedPosition,
  AppliedState,
  Checkpoint,
  CheckpointFiles,
  DurableState,
} from './ports/durable-state.js';

// Options and results of reads, writes and administration.
export type {
  ApplyOptions,
  CallerOptions,
  CommitOptions,
  ReadOptions,
  SessionOptions,
  ClientSessionInfo,
  WaitOptions,
  WriteOptions,
} from './node/calls/call-options.js';
export type { ForwardOptions } from './node/calls/forwarder.js';
export type { PendingCalls } from './node/group/group-driver.js';
export type {
  AddedReplica,
  AddReplicaOptions,
  ChangedMembership,
  ChangeOptions,
  TransferredLeadership,
  TuneOptions,
} from './node/group/administration.js';
export type { WriteResult } from './node/group/proposals.js';
export type { ReadResult } from './node/group/read-queue.js';
export type { CompactionOptions } from './node/snapshots/compaction-options.js';
export type { TakenSnapshot } from './node/snapshots/snapshot-waiters.js';

// Bootstrap, membership, settings and versions.
export type { ClusterOption, MemberOption } from './node/bootstrap/bootstrap.js';
export { waitForInit, type Initialized, type InitOptions } from './node/bootstrap/init.js';
export { changeSnapshot, RESTORE_GAP, type RestoreChange, type RestoreSource } from './node/bootstrap/restore.js';
export {
  nodeId,
  groupId,
  storeId,
  clusterId,
  DEFAULT_GROUP,
  type NodeId,
  type GroupId,
  type ClusterId,
  type StoreId,
} from './model/ids.js';
export type { Member, Configuration } from './model/configuration.js';
export type { Removal } from './model/configuration.js';
export type { AgreementChange, ConfigurationChange, MemberChange, MembershipGoal } from './model/membership.js';
export type { BootstrapSettings, GroupSettings } from './model/group-settings.js';
export type { ConsensusOptions } from './consensus/options.js';
export {
  supports,
  requireClusterVersion,
  CLUSTER_VERSION,
  type BuildVersions,
  type VersionRange,
  type PeerBuild,
} from './model/versions.js';
export { SINCE } from './model/features.js';

// Errors.
export {
  RaftError,
  InvalidArgumentError,
  EntryTooLargeError,
  NotLeaderError,
  OverloadedError,
  LeadershipLostError,
  DeadlineExceededError,
  SessionExpiredError,
  SequenceForgottenError,
  AppliedResponseEvictedError,
  TooManySessionsError,
  AbortedError,
  ClosedError,
  UnavailableError,
  GroupNotFoundError,
  ForeignPositionError,
  GroupExistsError,
  GroupRemovedError,
  MethodNotFoundError,
  PositionGoneError,
  ProtocolError,
  CorruptionError,
  StorageFailedError,
  StorageFullError,
  StorageLockedError,
  StorageFormatError,
  IdentityMismatchError,
  StoreRefusedError,
  DataLossError,
  RemovedError,
  ChangeInProgressError,
  UnauthenticatedError,
  PermissionDeniedError,
  ConfigurationChangedError,
  QuorumAtRiskError,
  LearnerBehindError,
  ClusterVersionError,
  TransferFailedError,
  SnapshotStoreError,
  SnapshotNotFoundError,
  SnapshotExistsError,
  UnknownEntryError,
  AppFailedError,
  AppError,
  InternalError,
  type Outcome,
  type ErrorCode,
  type RaftErrorOptions,
  type LeaderHint,
  type AppErrorOptions,
} from './model/errors.js';
export { DamagedDirectoryError } from './model/damaged-directory.js';

// Client requests, node status, and the services that an app adds.
export type {
  ServiceRequest,
  ServiceResponse,
  StreamRequest,
  StreamItem,
  AnyRequest,
  WriteRequest,
  Acknowledge,
  WriteResponse,
  SessionOperation,
  SessionRequest,
  SessionResponse,
  ReadLevel,
  QueryRequest,
  QueryResponse,
  StatusRequest,
  WatchStatusRequest,
  StatusResponse,
  TakeSnapshotRequest,
  TakeSnapshotResponse,
  ChangeMembershipRequest,
  ChangeMembershipResponse,
  TransferLeadershipRequest,
  TransferLeadershipResponse,
  TuneRequest,
  SettingValue,
  SettingScope,
  Setting,
  TuneResponse,
  RaiseClusterVersionRequest,
  RaiseClusterVersionResponse,
  ReadSnapshotRequest,
  SnapshotPart,
  InvokeRequest,
  InvokeResponse,
  InvokeStreamRequest,
  InvokeDuplexRequest,
  InvokeItem,
  Role,
  PeerStatus,
  MemberRole,
  MemberStatus,
  MembershipStatus,
  CatchUpStatus,
  SnapshotStatus,
  BuildStatus,
  PendingStatus,
  DiskStatus,
  NodeStatus,
  DivergenceStatus,
  ChangedSetting,
} from './model/service.js';
export type * from './ports/mounted-service.js';
export type {
  DuplexDescription,
  MethodDescription,
  MethodRole,
  ServiceDescription,
} from './model/service-description.js';
export type { AccessRole } from './model/access.js';

// For storage adapters.
export type * from './ports/storage.js';
export { planGroupWrite, checkTermOrder } from './ports/group-write.js';
export type * from './ports/directory-format.js';
export type { InspectedEntry } from './ports/stored-entries.js';
export { EntryKind, type Entry, type Proposal } from './model/entry.js';
export * from './model/entry-batch.js';
export { EntryDraft } from './model/entry-draft.js';
export type * from './model/state.js';
export type { ProblemCheck } from './node/calls/host-problems.js';
export type { Notes } from './model/notes.js';
export { crc32c } from './model/crc32c.js';

// For snapshot stores.
export type * from './ports/snapshots.js';
export type { Archive } from './ports/archive.js';
export {
  parseSnapshotFileName,
  parseSnapshotTag,
  sameSnapshotOwner,
  snapshotFileName,
  snapshotOwnerPath,
  snapshotTag,
  type NamedSnapshot,
} from './ports/snapshot-names.js';

// For transports.
export type * from './ports/transport.js';
export {
  classOf,
  type ConsensusMessage,
  type SeatInfo,
  type PreVoteRequest,
  type PreVoteReply,
  type VoteRequest,
  type VoteReply,
  type AppendRequest,
  type AppendReply,
  type AppendRejected,
  type Heartbeat,
  type HeartbeatReply,
  type StoreRefused,
  type MemberRemoved,
  type ReadIndexRequest,
  type ReadIndexReply,
  type TimeoutNow,
  type SnapshotOffer,
  type SnapshotReply,
  type TransferMessage,
  type SnapshotPull,
  type SnapshotChunk,
  type SnapshotGone,
  type HostBeat,
  type PeerRequest,
  type PeerResponse,
  type GroupMessage,
  type PeerMessage,
  type NotUnderstood,
  type ReceivedMessage,
  type ReceivedGroupMessage,
  type PeerEnvelope,
  type ReceivedEnvelope,
  type MessageClass,
} from './model/messages.js';
export type { Seat } from './model/seat.js';

// The clock.
export type * from './ports/clock.js';
export { systemClock } from './node/system-clock.js';

// The consensus state and the client sessions of a group.
export { Consensus } from './consensus/consensus.js';
export type { Effect, Input, Refusal } from './consensus/effects.js';
export type { ConsensusState, Leadership } from './consensus/state.js';
export {
  SessionTable,
  type Applied,
  type CachedResponse,
  type FrozenSessions,
  type StoredSession,
} from './sessions/session-table.js';
export type { FrozenSession, SessionEntry, SessionState, EntryDecision } from './sessions/session-registry.js';

// The feed of commands, and watched queries.
export type { Feed, FeedItem, FollowOptions, WatchedResult, WatchQueryOptions } from './node/feed/items.js';
export type { CommandRefusal } from './node/feed/outcomes.js';
