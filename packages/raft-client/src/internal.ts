// Only for other packages of lol. These exports are not stable.
export { addAdvice, withAdvice } from './diagnosis/advice.js';
export { formatDialNote, refusalRemedy, reissueRemedy, UNUSABLE_FILES } from './diagnosis/certificates.js';
export * from './diagnosis/merge.js';
export { connectionProblems, unreachedPeers } from './diagnosis/connections.js';
export { hasUnfitBuild, lastMigrationText, readinessText } from './diagnosis/deploy.js';
export { diagnose, type Diagnosis } from './diagnosis/diagnose.js';
export { combineGroups, GROUPS_SERVICE, groupStatesText, surveyGroups } from './diagnosis/groups.js';
export { withLeftovers } from './diagnosis/leftovers.js';
export { compareNames, groupsText } from './diagnosis/names.js';
export { isLoading, isRefusal, lagOf, type Member, replicationOf, stateOf } from './diagnosis/members.js';
export * from './diagnosis/phase.js';
export * from './diagnosis/problem.js';
export { Progress, type Remaining } from './diagnosis/progress.js';
export { backupSummary, backupText } from './diagnosis/backup.js';
export { checkProblem } from './diagnosis/checks.js';
export { clockProblems, measureClock } from './diagnosis/clocks.js';
export * from './diagnosis/local-problems.js';
export type {
  AppOverview,
  CallRow,
  ErrorRow,
  ClusterReport,
  GroupRow,
  MemberRow,
  MoveRow,
  ShardRow,
  StatusSource,
  TaskRow,
} from './diagnosis/report.js';
export { followBacklogs, MAX_LOAD_STALL, stallProblems, withStalls } from './diagnosis/stalls.js';
export {
  type NodeResponse,
  requestStatus,
  type StatusClient,
  statusesOf,
  survey,
  type Survey,
} from './diagnosis/survey.js';
export { checkedOptions, GROUP_CLIENT_OPTIONS } from './options.js';
export {
  type Backlog,
  type Findings,
  mayFail,
  mayFailText,
  type Quorum,
  type StopObstacle,
  stopObstacle,
  spareVoters,
} from './diagnosis/quorum.js';
export { isRemoteFailure } from './calls/remote-failure.js';
export * from './recovery/admin-methods.js';
export * from './recovery/archive-service.js';
export * from './recovery/archived-writes.js';
export { findHosts, type HostSearch } from './recovery/find-hosts.js';
export * from './recovery/host-state.js';
export * from './recovery/losses.js';
export * from './recovery/recover-groups.js';
export { callRecovery, groupRecoveryService } from './recovery/recovery-service.js';
export * from './diagnosis/remedy.js';
export { AWAITS_RENEWAL, isRefusedBlank } from './diagnosis/refused-blank.js';
export { type GatedFix, hasBegun, versionProblems } from './diagnosis/versions.js';
export { isWaitingError, startingProblem, waitingErrorProblem, waitingNodeId } from './diagnosis/waiting.js';
export {
  bytesOfParts,
  nameGroup,
  retryBackupStep,
  saveGroup,
  saveGroupOnce,
  type SaveGroupOptions,
} from './save-group.js';
