// Only for other packages of lol. These exports are not stable.
export { areComparable, checkAt, decodeCheck, type Digest } from './node/comparison/check-entry.js';
export { avalanche, hashResponse } from './node/comparison/hashes.js';
export { comparedPart, ResultDigest } from './node/comparison/result-digest.js';
export {
  beginsGroupsBackup,
  encodeGroupsBackup,
  type GroupsContents,
  type GroupsSection,
  readGroupsBackup,
  verifyAnyBackup,
} from './node/snapshots/format/groups-backup.js';
export { readSessionTable } from './node/snapshots/format/read-session-table.js';
export { APP_VERSION_SINCE, checkAppVersion, withAppVersion } from './model/app-version.js';
export { statedVersionOf } from './node/app/app-version.js';
export { classifyBatch } from './node/group/classify-batch.js';
export { bootstrapConfiguration, isBootstrapRecord, clusterIdOf } from './node/bootstrap/bootstrap.js';
export { decodeStoreNotes } from './model/store-notes.js';
export { trustStore } from './node/host/start-history.js';
export {
  describeWaitingNode,
  type InitRequest,
  NO_CLUSTER,
  requestInit,
  requestRestore,
  type RestoreResult,
  type WaitingNode,
} from './node/bootstrap/init-service.js';
export type { InitHooks, WaitingControl } from './node/bootstrap/init-hooks.js';
export { type BackupSpool, checkAdmits } from './node/bootstrap/sent-backup.js';
export {
  derivedId,
  type Membership,
  mustCheckArchive,
  planStart,
  refusalOfPeer,
  type StartFacts,
  type StartRule,
  type StartPlan,
  type WaitReason,
} from './node/bootstrap/start-plan.js';
export { classifyStore, type StoreClass } from './node/bootstrap/store-class.js';
export { beganWithSent, restoreConflict } from './node/bootstrap/restore-conflict.js';
export { ALL_SHARDS, checkNotRevoked, revocationsOf } from './node/bootstrap/restored-revocations.js';
export * from './internal/compare-clocks.js';
export {
  type BackupStatus,
  type FailedCheck,
  type HostCondition,
  type LastMigration,
  isStreamRequest,
  mayHaveEffect,
  copyRequest,
} from './model/service.js';
export { Forwarder } from './node/calls/forwarder.js';
export { failedChecks } from './node/calls/host-problems.js';
export {
  encodeTimeCommand,
  readTimeCommand,
  skipAfterRestore,
  type TokenSkip,
  tokenTime,
} from './model/after-restore.js';
export { eraOf, positionAt } from './model/era.js';
export { EARLIEST_DATE, termsByDate, trustedDate } from './model/trusted-date.js';
export { MAX_CLOCK_SKEW } from './model/removals.js';
export type { FencedSurvivor, Inspected } from './consensus/recovery/forced-recovery.js';
export { wasRestored, importSnapshot } from './node/bootstrap/restore.js';
export {
  hostOfReplica,
  memberId,
  numberOfReplica,
  replicaId,
  resolveMember,
} from './model/replica-ids.js';
export {
  checkEnvelopeGroup,
  parseEnvelopeGroup,
  parseStoredGroupName,
  parseStoredMemberName,
  refuseStoredName,
  storedGroupName,
  storedMemberName,
} from './model/replica-names.js';
export { isDuplicate, isOnlyKnown, isRunningCopy } from './ports/duplicate-peers.js';
export { Semaphore } from './node/snapshots/transfer/semaphore.js';
export { varintLength, writeVarint } from './internal/varint.js';
export { codecOf } from './node/app/codec.js';
export { TYPED_APP_RULES, checkAppMethods } from './node/app/typed-app.js';
export { wrapApp } from './node/app/wrap-app.js';
export { ChunkReader } from './internal/chunk-reader.js';
export {
  CALLER_OPTIONS,
  forwarded,
  READ_OPTIONS,
  warnOfUnknownOptions,
  WRITE_OPTIONS,
} from './model/unknown-options.js';
export { withDefaults } from './internal/with-defaults.js';
export { interopDefault } from './internal/interop-default.js';
export { moduleUrl } from './internal/module-url.js';
export { errorMessage } from './internal/error-message.js';
export { forEachLimited } from './internal/for-each-limited.js';
export { printable, printableLog } from './internal/printable.js';
export { encodeErrorWithData, encodeError, unwrapResponse } from './node/app/app-responses.js';
export { durationText } from './internal/duration-text.js';
export { sizeText } from './internal/size-text.js';
export { waitAtMost, waitFor } from './node/wait-for.js';
export { captureRootContext, detached, detachedClock } from './internal/detached.js';
export { backoff } from './internal/backoff.js';
export { linkSignal, onAbort, raceAbort } from './internal/abort.js';
export { AsyncQueue } from './internal/async-queue.js';
export { DeadlineHeap, type DeadlineItem } from './internal/deadline-heap.js';
export { TimeSlicer } from './internal/time-slicer.js';
export { isCheckpoint, tagged, encodeSnapshotRecord, decodeSnapshotRecord } from './model/snapshot-record.js';
export { openSnapshotBytes } from './node/snapshots/parts/open-snapshot.js';
export { kindOfTag } from './ports/snapshot-names.js';
export {
  readResourceHeader,
  scanResource,
  encodeResource,
  openResource,
  type ResourceHeader,
} from './node/snapshots/format/resource.js';
export { complete, type Stepwise } from './internal/stepwise.js';
export { hasReason, readFailure } from './model/failure.js';
export { type AnyReason, because, type Failure, type Grounds, groundsOf, type Reason } from './model/reason.js';
export type { RefusalDetails } from './ports/transport.js';
export { RESTORE_LABEL } from './node/bootstrap/restore.js';
export { COMMIT } from './model/commit.js';
export { FULL_VERSION, checkVersion, CLUSTER_VERSION_MAX, BUILD_VERSIONS, BUILD } from './model/versions.js';
export { isRevocation } from './node/host/revocations.js';
export * from './input/index.js';
export { checkHostSettings, SETTINGS_RULES, servicesRule } from './node/host/host-rules.js';
export { WORKER_ADVICE } from './internal/worker-advice.js';
export { warnOnce } from './internal/warn-once.js';
export type { EntrySlot, Evaluator } from './ports/evaluator.js';
export type { ThreadCall, ThreadCaller, ThreadMethod, ThreadSender } from './ports/thread-call.js';
export type { LeadershipControl, SuccessorPolicy } from './ports/leadership.js';
export type { LogSwitch } from './ports/log-switch.js';
export type { ErasureStep } from './model/service.js';
export type { ErasureContext } from './ports/durable-state.js';
export { entryName } from './model/entry-name.js';
export { damageAdvice } from './model/damaged-directory.js';
export { DEFAULT_GROUP_SETTINGS } from './model/group-settings.js';
export { checkOptionNames, REQUIRED, type OptionNames } from './model/option-names.js';
export { goalOf, leave, nextStep } from './model/membership.js';
export { decodeNotes, MAX_NOTES_BYTES } from './model/notes.js';
export { openedOf } from './model/incarnation.js';
export { timeoutError } from './model/call-input.js';
export { copyForCall } from './model/copy-for-call.js';
export { checkedBytes, copyBytes } from './model/copy-bytes.js';
export { typeName } from './internal/is-bytes.js';
export { combineCrc32c } from './model/crc32c.js';
export { cutEntries, StoredEntries } from './ports/stored-entries.js';
export { responderOf, callHandler, type CallResponder } from './ports/call-handler.js';
export { sessionPayload } from './sessions/session-payload.js';
export { decodeSessions, encodeSessions } from './sessions/table-codec.js';
export { consensusOptions, DEFAULT_CONSENSUS_OPTIONS } from './consensus/options.js';
export { holdsLease } from './consensus/reads/lease.js';
export { AwakeClock } from './node/awake-clock.js';
export { DEFAULT_HOST_LIMITS, hostLimits, MAX_ENTRY_BYTES } from './node/limits.js';
export { DEFAULT_COMPACTION } from './node/snapshots/compaction-options.js';
export { termAfterRecovery } from './consensus/recovery/forced-recovery.js';
export { RESTORE_TERM_GAP } from './model/lead-tokens.js';
export { checkLeadWork, Leads } from './node/app/leads.js';
export { drawHex128, drawStoreId } from './model/ids.js';
export { grants, roleOf, isForwardable, ACCESS_ROLES } from './model/access.js';
export { findMethod } from './model/service-description.js';
export { invariant } from './model/errors.js';
export { isEntryKind, ENTRY_HEADER_BYTES, MAX_WINDOW } from './model/entry.js';
export {
  settingsOf,
  membersOf,
  findMember,
  isBlank,
  isJoint,
  validateConfiguration,
  encodeConfiguration,
  decodeConfiguration,
  MAX_ADDRESS,
  MAX_REMOVED,
  MAX_PRIORITY,
  BLANK_CONFIGURATION,
} from './model/configuration.js';
export { isTransfer, NO_GROUP, MAX_CHUNK_BYTES } from './model/messages.js';
export { refusalOfBuild } from './model/versions.js';
export { raised } from './consensus/membership/raise.js';
