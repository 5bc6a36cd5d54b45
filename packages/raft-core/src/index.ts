export * from './model/ids.js';
export * from './model/access.js';
export * from './model/errors.js';
export { damageAdvice, DamagedDirectoryError } from './model/damaged-directory.js';
export * from './model/entry.js';
export * from './model/entry-batch.js';
export { EntryDraft } from './model/entry-draft.js';
export * from './model/configuration.js';
export * from './model/versions.js';
export { SINCE } from './model/features.js';
export {
  checkGroupSettings,
  DEFAULT_GROUP_SETTINGS,
  GROUP_SETTING_NAMES,
  type BootstrapSettings,
  type GroupSettings,
} from './model/group-settings.js';
export type { SettingUnit } from './model/setting-definition.js';
export { checkOptionNames, type OptionNames, REQUIRED } from './model/option-names.js';
export {
  goalOf,
  leave,
  nextStep,
  type AgreementChange,
  type ConfigurationChange,
  type MemberChange,
  type MembershipGoal,
  type MembershipStep,
} from './model/membership.js';
export type * from './model/state.js';
export { decodeNotes, MAX_NOTES_BYTES, type Notes } from './model/notes.js';
export { openedOf } from './model/incarnation.js';
export type { Seat } from './model/seat.js';
export * from './model/snapshot-record.js';
export * from './model/messages.js';
export * from './model/service.js';
export {
  checkServices,
  type DuplexDescription,
  findDuplex,
  findMethod,
  MAX_SERVICE_NAME,
  type MethodDescription,
  type MethodRole,
  type ServiceDescription,
} from './model/service-description.js';
export { copyBytes } from './model/copy-bytes.js';
export { combineCrc32c, crc32c } from './model/crc32c.js';
export type * from './ports/app.js';
export type * from './ports/app-host.js';
export type * from './ports/clock.js';
export type * from './ports/mounted-service.js';
export type * from './ports/snapshots.js';
export {
  parseSnapshotFileName,
  parseSnapshotTag,
  sameSnapshotOwner,
  snapshotFileName,
  snapshotOwnerPath,
  snapshotTag,
  type NamedSnapshot,
} from './ports/snapshot-names.js';
export type * from './ports/storage.js';
export type * from './ports/directory-format.js';
export { cutEntries, StoredEntries, type InspectedEntry } from './ports/stored-entries.js';
export { checkTermOrder, planGroupWrite } from './ports/group-write.js';
export type * from './ports/transport.js';
export { responderOf, type CallResponder, callHandler, settleEnd } from './ports/call-handler.js';
export {
  SessionTable,
  type Applied,
  type CachedResponse,
  type FrozenSessions,
  type StoredSession,
} from './sessions/session-table.js';
export type { FrozenSession, SessionEntry, SessionState, EntryDecision } from './sessions/session-registry.js';
export { sessionPayload, readSessionPayload } from './sessions/session-payload.js';
export { decodeSessions, encodeSessions } from './sessions/table-codec.js';
export { Consensus } from './consensus/consensus.js';
export { consensusOptions, DEFAULT_CONSENSUS_OPTIONS, type ConsensusOptions } from './consensus/options.js';
export type { Effect, Input, Refusal } from './consensus/effects.js';
export { holdsLease, leaseEnd } from './consensus/reads/lease.js';
export type { ConsensusState, Leadership } from './consensus/state.js';
export { AwakeClock } from './node/awake-clock.js';
export { waitFor } from './node/wait-for.js';
export { systemClock } from './node/system-clock.js';
export { Events, type HostEvents } from './node/events.js';
export { DEFAULT_HOST_LIMITS, hostLimits, MAX_ENTRY_BYTES, type HostLimits } from './node/limits.js';
export { clusterIdOf, type ClusterOption, type MemberOption } from './node/bootstrap/bootstrap.js';
export { type Initialized, type InitOptions, waitForInit } from './node/bootstrap/init.js';
export { RaftGroup } from './node/group/group.js';
export type { PendingCalls } from './node/group/group-driver.js';
export type {
  ChangedMembership,
  ChangeOptions,
  TransferredLeadership,
  TuneOptions,
} from './node/group/administration.js';
export type {
  ApplyOptions,
  CallerOptions,
  CommitOptions,
  ReadOptions,
  SessionOptions,
  ClientSessionInfo,
  WriteOptions,
} from './node/calls/call-options.js';
export type { WriteResult } from './node/group/proposals.js';
export type { ReadResult } from './node/group/read-queue.js';
export type { ForwardOptions } from './node/calls/forwarder.js';
export type { GroupOptions, HostOptions, NewGroupOptions } from './node/host/host-options.js';
export type { GroupCallOptions, HostedGroup } from './node/host/host-groups.js';
export { compactionOptions, DEFAULT_COMPACTION, type CompactionOptions } from './node/snapshots/compaction-options.js';
export { RESTORE_TERM_GAP } from './consensus/election/first-entries.js';
export {
  changeSnapshot,
  importSnapshot,
  RESTORE_GAP,
  type RestoreChange,
  type RestoreSource,
} from './node/bootstrap/restore.js';
export type { TakenSnapshot } from './node/snapshots/snapshot-creator.js';
export {
  encodeResource,
  openResource,
  type OpenResource,
  type ResourceHeader,
} from './node/snapshots/format/resource.js';
export { RaftHost, type MountingHostOptions } from './node/host/host.js';
export { RaftNode, type NodeOptions } from './node/raft-node.js';
export { bytesCodec, jsonCodec, type AppCodec, type Codec } from './node/app/codec.js';
export { encodeError, unwrapResponse } from './node/app/app-responses.js';
export {
  checkAppMethods,
  typedApp,
  type CodedApp,
  type CommandContext,
  type TypedApp,
  type TypedCommand,
} from './node/app/typed-app.js';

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
