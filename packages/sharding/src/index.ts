export * from './keys/key-range.js';
export { Holdings, type OrderContext, type StoredHoldings } from './group/holdings.js';
export * from './group/orders.js';
export * from './group/parted-app.js';
export type { AppLogOptions } from './group/warnings.js';
export { type Departure, type Position, type Serving, type Sight, sightOf, type Stay } from './group/stays.js';
export { GROUP_ELSEWHERE, NOT_HERE } from './group/not-here.js';
export { ShardApp, type ShardAppOptions } from './group/shard-app.js';
export { openShardState, type OpenedState, type StoredShard } from './group/shard-snapshot.js';
export {
  EMPTY_MAP,
  groupOfEpoch,
  hostsOf,
  isLaterGroup,
  isRetired,
  type Move,
  type MovePhase,
  type Shard,
  type ShardGroup,
  type ShardHostRecord,
  type ShardMap,
  type ShardRange,
  shardsOf,
  shardsWith,
  withRangeIn,
} from './directory/shard-map.js';
export type * from './directory/changes.js';
export { DEFAULT_POLICY, type ShardPolicy } from './directory/policy.js';
export type { GroupHealth, HostHealth, MoveProgress, ServiceHealth } from './survey/health.js';
export type { HostQuota } from './survey/reports.js';
export type { ShardMetrics } from './monitor/shard-metrics.js';
export type { ShardMonitor } from './monitor/shard-monitor.js';
export { BUSY, changeMap, REFUSED, STALE } from './directory/change-map.js';
export { DIRECTORY, directoryApp, directoryCodec, type MapQuery } from './directory/directory-app.js';
export { CrossShardError } from './client/errors.js';
export { DirectoryClient, type DirectoryClientOptions } from './client/directory-client.js';
export { GroupClients, type GroupClientOptions } from './client/group-clients.js';
export { GroupOrders, type FetchedPiece } from './client/group-orders.js';
export { SharedConnections } from './client/shared-connections.js';
export {
  ShardClient,
  type PartAnswer,
  type ShardCallOptions,
  type ShardClientOptions,
  type ShardReadOptions,
  type ShardWriteOptions,
} from './client/shard-client.js';
export { nextStep, type MoveStep } from './moves/next-step.js';
export { advanceMove, type MoveSite } from './moves/advance-move.js';
export { Conductor, CONDUCTOR_TIMES, type ConductorOptions, type ConductorTimes } from './moves/conductor.js';
export { ShardDuties } from './host/shard-duties.js';
export type { HostCallOptions, ShardDutyOptions } from './host/shard-duty-options.js';
export { ShardHost, type ShardHostOptions } from './host/shard-host.js';
export { nextCut } from './moves/next-cut.js';
export { placeNew, plan, planLeaders, type PlannedChange, type PlannedLeader } from './planner/plan.js';
export type { GroupWeights } from './planner/placement.js';
export { keyedApp, type Applied, type KeyedApp } from './keyed/keyed-app.js';
export { KeyedClient } from './keyed/keyed-client.js';
export { ShardAdmin } from './admin/shard-admin.js';
export type { AdminCallOptions } from './admin/admin-client.js';
export { type LeftChange, UnfinishedPlanError } from './admin/unfinished-plan.js';
export type { RecoveryOptions, RecoveryResult } from './recovery/recover.js';
export type { RecoveredGroup } from './recovery/recovered-groups.js';
/** @internal */
export { recoveryAdvice, serviceLines } from './admin/health-text.js';
/** @internal */
export { shardsStatus } from './admin/shards-status.js';
/** @internal */
export { readShards, type ReadShardsOptions } from './backup/read-shards.js';
/** @internal */
export { saveBackup } from './backup/save-backup.js';
/** @internal */
export { withRelay } from './relay/relay-transport.js';
/** @internal */
export { forkCommands, type ForkedHost } from './recovery/fork-map.js';
