// For other lol packages only. This API is not stable.
export { asReleased, isDeclaredApp, versionOf } from './define-app.js';
export { Replica, type ReplicaOptions } from './host/replica.js';
export type { LocalReport } from './group/call-counts.js';
export { hostedApp } from './host/host-app.js';
export { Workers } from './host/workers.js';
export { checkRuntime, lateUse, warnIfUnhandled } from './dropped-promises.js';
export { type BackupContents, encodeBackup } from './machine/backup.js';
export {
  type CarriedCounts,
  carriedTaskProblems,
  type CarriedTasks,
  carriedTasksOf,
  countCarried,
  ofDeclaredApp,
  onlyIdempotencyKeys,
  readCarriedTasks,
  type TaskChoice,
} from './machine/carried-tasks.js';
export { carryOver, hasDevelopmentState, hostDevelopmentApp } from './dev/carry-over.js';
// For lolraft/testing.
export { decodeChanges } from './changes/entry.js';
export { migrate } from './changes/migrate.js';
export type { MigrationObserver } from './changes/record-migrations.js';
export { compareStates } from './state/compare-states.js';
export type { MigrationReport, ReportedChange } from './state/migration-report.js';
export { migrationsText } from './changes/plan.js';
export { withOwnNames } from './renames.js';
export { encodeSqlRequest, hasChanges, UNCHECKED } from './machine/messages.js';
export { ROW_COUNT_DIFFERS, SQL_COMMAND, type SqlCount, type SqlRows, type SqlWrite } from './machine/operator-sql.js';
export { checkInput } from './schema.js';
export { Runner } from './machine/runner.js';
export { isPlainObject } from './state/check-value.js';
export { kindOf } from './state/kind-of.js';
export { WatchCheck } from './live/watch-check.js';
export { errorMessage, isBug, synchronous } from './errors.js';
export type { AppClock } from './group/leader.js';
export { findMigrationError } from './old-log/upgrade.js';
export {
  decodeMessage,
  requestedName,
  encodeMessage,
  type Entry,
  isMessage,
  type Request,
  textOf,
} from './machine/messages.js';
export { decodeResult, resultText } from './machine/response.js';
export { type Contents, readSnapshot } from './machine/snapshot.js';
export { TaskDraft, taskError } from './machine/task-draft.js';
export { queueOf } from './machine/tasks.js';
export { fieldsOf, hasSchema, isSameVersion, missingFrom } from './manifest.js';
export { decode, encode } from './state/codec.js';
export { hashEncoded } from './state/digest.js';
export { cloneState, digestOf } from './state/stored-state.js';
export { Transaction } from './state/transaction.js';
export { decodeKey } from './state/keys.js';
// For @lolraft/app-sqlite.
export type {
  CopyOptions,
  ImportOptions,
  DatabaseDeclaration,
  DatabaseEvaluation,
  DatabaseLoader,
  Engine,
  EngineMachine,
  EngineOptions,
  Environment,
  MigrationStep,
  RecordedTransaction,
  ReportOptions,
  RunningQuery,
  StateTransaction,
  StoredCopy,
} from './machine/engine.js';
export { DATABASE, type Meta } from './machine/snapshot.js';
export { isTask, type TaskRecord, Tasks } from './machine/tasks.js';
export { checkMigrationOrder } from './declared-migrations.js';
export { hasDatabase, SCHEMA_FIELD, type SqlStep } from './state/database.js';
export { textsOf } from './state/tree.js';
// For @lolraft/sharding/declared.
export { Caller, type Route } from './client/caller.js';
export { roleOfRead } from './host/requests.js';
export type { OwnNode } from './client/held-calls.js';
export type { CallHold } from './status.js';
export type { Calls, InputOf, Watches } from './client/declared-client.js';
export { TaskCalls } from './client/task-calls.js';
export type { EncodedPage } from './task-list.js';
export { MAX_FAILURES } from './host/task-reports.js';
export { assignShardKeys } from './shards/assign-keys.js';
export { type KeyFunctions, shardKeyOfCall } from './key-functions.js';
export { ShardReplica } from './shards/shard-replica.js';
export { checkShardable, hasEffects, refuseLead } from './shards/shardable.js';
export type { Positioned } from './client/own-writes.js';
export { type ServesWatches, WatchStreams } from './client/watch-streams.js';
export { watchService } from './live/watch-service.js';
export { type LimitStatus, limitStatuses } from './machine/limit-usage.js';
export { type AppReport, combineReports, combineStatus, decodeFailure, type EncodedFailure } from './status.js';
export { inspectService } from './inspect/inspect-service.js';
export type { RestorePlan } from './inspect/restore-plan.js';
// For raftctl.
export { dependsOnState, EntryOutcomes, type EntryOutcome } from './inspect/entry-outcomes.js';
export { type StoredApp, storedAppOf } from './inspect/stored-app.js';
export { commandOf, dateOfEntry, listedAs, readEntry } from './inspect/logged-command.js';
export {
  type AppDescription,
  type GroupReport,
  INSPECT_SERVICE,
  type InspectMethods,
  type LogPage,
  type LogQuery,
  type LogRecord,
} from './inspect/protocol.js';
export { wrongClockText } from './group/clocks.js';
export { MAX_PAGE, readAsAllowed } from './task-list.js';
export { columnErrors } from './state/database.js';
export { decodeRow } from './state/row-codec.js';
export { resetRowCache } from './state/row-cache.js';
export { bugError } from './errors.js';
export { errorHook } from './guard/error-hook.js';
export type { ThreadLimit } from './guard/call-limits.js';
export { Incidents } from './guard/incidents.js';
export { noticeService } from './guard/notices.js';
export { checkDeadline, hasDeadline, setDeadline } from './deadline.js';
export { Watchdog } from './guard/watchdog.js';
