// Runs a host of a sharded service.
export { ShardHost, type ShardHostOptions } from './host/shard-host.js';
export { ShardRuntime } from './host/shard-runtime.js';
export type { HostCallOptions, ShardRuntimeOptions } from './host/shard-runtime-options.js';

// Makes an app shardable.
export * from './group/shardable-app.js';
export { ShardApp, type ShardAppOptions } from './group/shard-app.js';
export { keyOfBytes, type Key, type KeyRange, type Keys } from './keys/key-range.js';

// Clients.
export {
  ShardClient,
  type PartResponse,
  type ShardCallOptions,
  type ShardClientOptions,
  type ShardReadOptions,
  type ShardWriteOptions,
} from './client/shard-client.js';
export { CrossShardError } from './client/errors.js';
export { DirectoryClient, type DirectoryClientOptions } from './client/directory-client.js';
export { GroupClients, type GroupClientOptions } from './client/group-clients.js';

// Administration, monitoring and recovery.
export { ShardAdmin } from './admin/shard-admin.js';
export type { AdminCallOptions } from './admin/admin-client.js';
export { UnfinishedPlanError, type LeftChange } from './admin/unfinished-plan.js';
export type { ShardMetrics } from './monitor/shard-metrics.js';
export type { ShardMonitor } from './monitor/shard-monitor.js';
export type { ShardStatusOptions } from './monitor/status-source.js';
export type { GroupHealth, HostHealth, MoveProgress, ServiceHealth } from './survey/health.js';
export type { HostQuota } from './survey/reports.js';
export type { RecoveryOptions, RecoveryResult } from './recovery/recover.js';
export type { RecoveredGroup } from './recovery/recovered-groups.js';

// The directory, which stores the shard map.
export { directoryApp, DIRECTORY, type MapQuery } from './directory/directory-app.js';
export type {
  Move,
  MovePhase,
  HostRemoval,
  Shard,
  ShardGroup,
  ShardHostRecord,
  ShardMap,
  ShardRange,
} from './directory/shard-map.js';
export type { ShardPolicy } from './directory/policy.js';
export { BUSY, changeMap } from './directory/change-map.js';
export type * from './directory/changes.js';

// Placement, moves and range ownership.
export { plan, placeNew, planLeaders, type PlannedChange, type PlannedLeader } from './planner/plan.js';
export type { GroupWeights } from './planner/placement.js';
export { MoveCoordinator, type MoveCoordinatorOptions, type CoordinatorTimes } from './moves/move-coordinator.js';
export { nextStep, type MoveStep } from './moves/next-step.js';
export { RangeOwnership, type OrderContext, type StoredOwnership } from './group/range-ownership.js';
export type { AppLogOptions } from './group/warnings.js';
export {
  watchCoverageOf,
  type Departure,
  type Position,
  type Serving,
  type WatchCoverage,
  type OwnershipPeriod,
} from './group/ownership-periods.js';
export type {
  CopiedRange,
  CopiedPiece,
  Order,
  RecoveryRecord,
  MoveStatus,
  OutgoingStatus,
  IncomingStatus,
} from './group/orders.js';
