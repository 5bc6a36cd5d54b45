// What `start` and the `serve` commands share. Not a public API: any release may change it.
export { isSqliteFile, openBackup, verifyBackup, verifyBackupBytes } from './backup/restore-source.js';
export { type TaskChoice, withTaskChoice, withTasks } from './backup/with-tasks.js';
export { aboveEarlierRestores, renumber } from './backup/renumber.js';
export { RESERVED_NAMES_FOLDER } from './recovery/reserved-names.js';
export { RESTORE_FOLDER } from './backup/restore-files.js';
export { bucketOf, checkArchive, isArchive, openArchive, type OpenBucket } from './archive/location.js';
export { type CheckedBackup, checkRestoreEarly, readBackup, type RestoreTarget } from './archive/options.js';
export {
  type Backup,
  listBackups,
  newBackup,
  periodsOf,
  type Point,
  pointText,
  type Segment,
  SHARDS,
  segmentsAfter,
} from './archive/parts.js';
export { type ReplayApp, replayBundle } from './archive/replay.js';
export { type Bundle, openBundle } from './archive/bundle.js';
export type { SearchArchives } from './backup/restore-files.js';
export type { ImportParts } from './backup/with-tasks.js';
export { findRestorePoint } from './archive/restore-point.js';
export { listHistories } from './archive/find-history.js';
export { type History, historyText } from './archive/histories.js';
export { type Fork, forkText, hasFork, overlapping, parseBranch, readBranch, readFork } from './archive/forks.js';
export { LogTree } from './archive/log-tree.js';
export { readLog } from './archive/log-reader.js';
export { writeOrigin } from './archive/origin.js';
export { storesOf } from './archive/own-history.js';
export { requestFor, withRequest } from './backup/restore-request.js';
export { DatedBatch, isDamage, putSegment, readSegments } from './archive/segment.js';
export { UPLOADS_PER_MERGE } from './archive/merge.js';
export { Pruning } from './archive/pruning.js';
export { markVerified } from './archive/verified.js';
export type { ClusterRule, Membership } from './cluster/membership.js';
export { defaultBootstrap } from './cluster/default-bootstrap.js';
export { isAtForeignName } from './http/rebinding.js';
export { hidesKeys } from './status-page/hides-keys.js';
export { certificateOf } from './http/responder.js';
export { parseLocation, warnIfNotLocal } from './location.js';
export { textLog } from './log/text-log.js';
export { readArchiveLocation } from './recovery/archive-location.js';
export { readArchivedWrites, type SurvivorIdentity } from './recovery/read-archive.js';
export { endOnSignal } from './run/end-on-signal.js';
export type { AppParts, Composition } from './run/composition.js';
export { Monitoring } from './run/monitoring.js';
export { initializesItself, runNode, type RunningNode, type RunOptions } from './run/run-node.js';
export { checkTls, NodeSecurity, type PortFiles } from './security/node-security.js';
export { FrameTransport } from '@lolraft/transport-kit';
export { checkPorts, type DataPort, hostOf, parseDate, portAccess, parseListen } from '@lolraft/transport-kit/internal';
export { listenAddress, localUrl } from './http/address.js';
export { refuseAppCall } from './http/app-call.js';
export { probeHealth, type HealthProbeTls } from './health/probe.js';
export { isPassed } from './health/check.js';
export { findClusterPoint } from './archive/group-restore.js';
export { findLists, listGroupBackups, readList, verifyGroupBackup } from './archive/group-parts.js';
export { GroupCensus } from './backup/group-census.js';
export {
  type BackupSummary,
  type RestoreObstacle,
  type RestoreProgress,
  restoreProgressOf,
  type RestoreReport,
} from './backup/restore-progress.js';
export { type NamedNode, saveGroups } from './backup/save-groups.js';
export {
  hasAllGroups,
  ONLY_MAIN,
  type RestoreRecord,
  type RestoreState,
  StagedGroups,
} from './backup/staged-groups.js';
