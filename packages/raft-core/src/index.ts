// A node with one Raft group, and a host with many.
export { RaftNode, type NodeOptions } from './node/raft-node.js';
export { RaftHost, type MountingHostOptions } from './node/host/host.js';
export { RaftGroup } from './node/group/group.js';
export type { GroupOptions, HostOptions, NewGroupOptions } from './node/host/host-options.js';
export type { GroupCallOptions, HostedGroup } from './node/host/host-groups.js';
export { Events, type HostEvents } from './node/events.js';
export type { HostLimits } from './node/limits.js';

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
export type * from './ports/app-host.js';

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
  GroupExistsError,
  GroupRemovedError,
  MethodNotFoundError,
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
  AppVersions,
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

// For lol's own packages, tools and tests.
/** @internal */
export { damageAdvice } from './model/damaged-directory.js';
/** @internal */
export { checkGroupSettings, DEFAULT_GROUP_SETTINGS, GROUP_SETTING_NAMES } from './model/group-settings.js';
/** @internal */
export type { SettingUnit } from './model/setting-definition.js';
/** @internal */
export { checkOptionNames, REQUIRED, type OptionNames } from './model/option-names.js';
export type { OptionsInput } from './input/options-input.js';
/** @internal */
export { goalOf, leave, nextStep, type MembershipStep } from './model/membership.js';
/** @internal */
export { decodeNotes, MAX_NOTES_BYTES } from './model/notes.js';
/** @internal */
export { openedOf } from './model/incarnation.js';
/** @internal */
export { checkServices, findDuplex, findMethod, MAX_SERVICE_NAME } from './model/service-description.js';
/** @internal */
export { copyBytes } from './model/copy-bytes.js';
/** @internal */
export { combineCrc32c } from './model/crc32c.js';
/** @internal */
export { cutEntries, StoredEntries } from './ports/stored-entries.js';
/** @internal */
export { responderOf, callHandler, settleEnd, type CallResponder } from './ports/call-handler.js';
/** @internal */
export { sessionPayload, readSessionPayload } from './sessions/session-payload.js';
/** @internal */
export { decodeSessions, encodeSessions } from './sessions/table-codec.js';
/** @internal */
export { consensusOptions, DEFAULT_CONSENSUS_OPTIONS } from './consensus/options.js';
/** @internal */
export { holdsLease, leaseEnd } from './consensus/reads/lease.js';
/** @internal */
export { AwakeClock } from './node/awake-clock.js';
/** @internal */
export { waitFor } from './node/wait-for.js';
/** @internal */
export { DEFAULT_HOST_LIMITS, hostLimits, MAX_ENTRY_BYTES } from './node/limits.js';
/** @internal */
export { clusterIdOf } from './node/bootstrap/bootstrap.js';
/** @internal */
export { compactionOptions, DEFAULT_COMPACTION } from './node/snapshots/compaction-options.js';
/** @internal */
export { RESTORE_TERM_GAP } from './consensus/election/first-entries.js';
/** @internal */
export { importSnapshot } from './node/bootstrap/restore.js';
/** @internal */
export {
  encodeResource,
  openResource,
  type ResourceOptions,
  type OpenResource,
  type ResourceHeader,
} from './node/snapshots/format/resource.js';
/** @internal */
export { encodeError, unwrapResponse } from './node/app/app-responses.js';
/** @internal */
export { checkAppMethods } from './node/app/typed-app.js';
/** @internal */
export { drawHex128, drawStoreId } from './model/ids.js';
/** @internal */
export { grants, roleOf, isForwardable, ACCESS_ROLES } from './model/access.js';
/** @internal */
export { invariant, MAX_APP_DETAILS } from './model/errors.js';
/** @internal */
export { isEntryKind, ENTRY_VERSION, ENTRY_HEADER_BYTES, MAX_WINDOW } from './model/entry.js';
/** @internal */
export {
  settingsOf,
  membersOf,
  findMember,
  memberIn,
  isBlank,
  isJoint,
  bindStore,
  validateConfiguration,
  checkPriority,
  plainConfiguration,
  parseConfiguration,
  encodeConfiguration,
  decodeConfiguration,
  MAX_MEMBERS,
  MAX_ADDRESS,
  MAX_REMOVED,
  MAX_PRIORITY,
  BLANK_CONFIGURATION,
} from './model/configuration.js';
/** @internal */
export {
  rangeText,
  checkVersion,
  CLUSTER_VERSION_MIN,
  CLUSTER_VERSION_MAX,
  BUILD_VERSIONS,
  BUILD,
} from './model/versions.js';
/** @internal */
export {
  MAX_TAG_BYTES,
  MAX_REALM,
  SNAPSHOT_VERSION,
  CHECKPOINT_VERSION,
  MANIFEST_VERSION,
  tagged,
  isCheckpoint,
  sameTag,
  sameResource,
  encodeSnapshotRecord,
  decodeSnapshotRecord,
} from './model/snapshot-record.js';
/** @internal */
export {
  isTransfer,
  MAX_NAMED_GROUPS,
  PeerTopic,
  MAX_PEER_PAYLOAD_BYTES,
  NO_GROUP,
  MAX_CHUNK_BYTES,
} from './model/messages.js';
/** @internal */
export { isStreamRequest, mayHaveEffect, copyRequest } from './model/service.js';

// Former names.
export {
  /** @deprecated Use `isForwardable`. */
  isForwardable as isPassedOn,
} from './model/access.js';
export type {
  /** @deprecated Use `BootstrapSettings`. */
  BootstrapSettings as FoundingSettings,
} from './model/group-settings.js';
export type {
  /** @deprecated Use `SeatInfo`. */
  SeatInfo as Acquaintance,
} from './model/messages.js';
export type {
  /** @deprecated Use `ValidationInfo`. */
  ValidationInfo as CommandTerms,
  /** @deprecated Use `WrittenBytes`. */
  WrittenBytes as GivenBytes,
} from './ports/app.js';
export {
  /** @deprecated Use `CallResponder`. */
  type CallResponder as CallAnswerer,
  /** @deprecated Use `responderOf`. */
  responderOf as answererOf,
  /** @deprecated Use `settleEnd`. */
  settleEnd as tellEnd,
} from './ports/call-handler.js';
export type {
  /** @deprecated Use `EntryDecision`. */
  EntryDecision as Verdict,
} from './sessions/session-registry.js';
export type {
  /** @deprecated Use `CachedResponse`. */
  CachedResponse as FormerAnswer,
} from './sessions/session-table.js';
export {
  /** @deprecated Use `unwrapResponse`. */
  unwrapResponse as readAnswer,
} from './node/app/app-responses.js';
export type {
  /** @deprecated Use `ClientSessionInfo`. */
  ClientSessionInfo as SessionTerms,
} from './node/calls/call-options.js';
export type {
  AppliedPosition,
  AppliedState,
  Checkpoint,
  CheckpointFiles,
  DurableState,
} from './ports/durable-state.js';
