// The values that `lolraft/client` needs, without the code of a node. Only for other packages of lol, and not stable.
export { linkSignal, onAbort, raceAbort } from './internal/abort.js';
export { AsyncQueue } from './internal/async-queue.js';
export { CancellableGenerator } from './internal/cancellable-generator.js';
export { backoff } from './internal/backoff.js';
export { errorMessage } from './internal/error-message.js';
export { forEachLimited } from './internal/for-each-limited.js';
export { interopDefault } from './internal/interop-default.js';
export { moduleUrl } from './internal/module-url.js';
export {
  CALLER_OPTIONS,
  forwarded,
  READ_OPTIONS,
  warnOfUnknownOptions,
  WRITE_OPTIONS,
} from './model/unknown-options.js';
export { withDefaults } from './internal/with-defaults.js';
export { MAX_ADDRESS, checkPriority } from './model/configuration.js';
export { readLevelOf, timeoutError } from './model/call-input.js';
export { bytesError, checkedBytes, copyBytes } from './model/copy-bytes.js';
export { EntryBatch } from './model/entry-batch.js';
export { MAX_WINDOW } from './model/entry.js';
export {
  AbortedError,
  AppError,
  AppFailedError,
  AppliedResponseEvictedError,
  ChangeInProgressError,
  ClosedError,
  ClusterVersionError,
  AppVersionError,
  ConfigurationChangedError,
  CorruptionError,
  DataLossError,
  DEADLINE_PASSED,
  DeadlineExceededError,
  EntryTooLargeError,
  errorData,
  ForeignPositionError,
  GroupExistsError,
  GroupNotFoundError,
  GroupRemovedError,
  IdentityMismatchError,
  InternalError,
  InvalidArgumentError,
  LeadershipLostError,
  LearnerBehindError,
  MAX_APP_DETAILS,
  MethodNotFoundError,
  NotLeaderError,
  OverloadedError,
  PermissionDeniedError,
  PositionGoneError,
  ProtocolError,
  QuorumAtRiskError,
  RaftError,
  RemovedError,
  SequenceForgottenError,
  SessionExpiredError,
  SnapshotExistsError,
  SnapshotNotFoundError,
  SnapshotStoreError,
  StorageFailedError,
  StorageFormatError,
  StorageFullError,
  StorageLockedError,
  StoreRefusedError,
  TooManySessionsError,
  TransferFailedError,
  UnauthenticatedError,
  UnavailableError,
  UnknownEntryError,
} from './model/errors.js';
export { DEFAULT_GROUP, clusterId, groupId, nodeId, storeId } from './model/ids.js';
export { MAX_CHUNK_BYTES, MAX_NAMED_GROUPS, MAX_PEER_PAYLOAD_BYTES, NO_GROUP } from './model/messages.js';
export { REQUIRED, checkOptionNames } from './model/option-names.js';
export { hostOfReplica, memberId } from './model/replica-ids.js';
export { replicaRequest } from './model/replica-numbers.js';
export { checkEnvelopeGroup, parseStoredMemberName, storedMemberName } from './model/replica-names.js';
export { MAX_SERVICE_NAME } from './model/service-description.js';
export { copyRequest, mayHaveEffect } from './model/service.js';
export {
  MAX_REALM,
  MAX_TAG_BYTES,
  decodeSnapshotRecord,
  encodeSnapshotRecord,
  tagged,
} from './model/snapshot-record.js';
export { unwrapResponse } from './node/app/app-responses.js';
export { jsonCodec } from './node/app/codec.js';
export { checkAppMethods, TYPED_APP_RULES, typedApp } from './node/app/typed-app.js';
export { wrapApp } from './node/app/wrap-app.js';
export {
  decodeCommands,
  decodeResults,
  checkFollowOptions,
  isSameValue,
  itemsOf,
  WATCH_OPTIONS,
} from './node/feed/items.js';
export { checkPosition } from './node/feed/position.js';
export { decodeCommandPage, decodeResultPage, encodeFeedRequest, FEED_SERVICE } from './node/feed/protocol.js';
export { AwakeClock } from './node/awake-clock.js';
export { systemClock } from './node/system-clock.js';
export { waitAtMost, waitFor } from './node/wait-for.js';
export { settleEnd } from './ports/call-handler.js';
export { complete, type Stepwise } from './internal/stepwise.js';
export { hasReason, readFailure } from './model/failure.js';
export { type AnyReason, because, type Failure, type Grounds, groundsOf } from './model/reason.js';
export { eraOf } from './model/era.js';
export { printable, printableLog } from './internal/printable.js';
export * from './input/index.js';
export { warnOnce } from './internal/warn-once.js';
export { Dialler, SLOW_DIAL_MS, SlowDialError, SURVEY_TIMEOUT_MS } from './node/calls/dialler.js';
export type { ClientDialOptions, EarlyCall } from './ports/client-dial.js';
export { toMilliseconds } from './input/duration.js';
export { APP_VERSION_SERVICE, checkWantedAppVersion } from './model/app-version.js';
