export * from './keys/key-range.js';
export { RangeOwnership, type OrderContext, type StoredOwnership } from './group/range-ownership.js';
export * from './group/orders.js';
export * from './group/shardable-app.js';
export type { AppLogOptions } from './group/warnings.js';
export {
  type Departure,
  type Position,
  type Serving,
  type WatchCoverage,
  watchCoverageOf,
  type OwnershipPeriod,
} from './group/ownership-periods.js';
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
  type PartResponse,
  type ShardCallOptions,
  type ShardClientOptions,
  type ShardReadOptions,
  type ShardWriteOptions,
} from './client/shard-client.js';
export { nextStep, type MoveStep } from './moves/next-step.js';
export { advanceMove, type MoveDeps } from './moves/advance-move.js';
export {
  MoveCoordinator,
  COORDINATOR_TIMES,
  type MoveCoordinatorOptions,
  type CoordinatorTimes,
} from './moves/move-coordinator.js';
export { ShardRuntime } from './host/shard-runtime.js';
export type { HostCallOptions, ShardRuntimeOptions } from './host/shard-runtime-options.js';
export { ShardHost, type ShardHostOptions } from './host/shard-host.js';
export { nextInitialSplit } from './moves/next-initial-split.js';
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

// Former names.
export type {
  /** @deprecated Use `PartResponse`. */
  PartResponse as PartAnswer,
} from './client/shard-client.js';
export type {
  /** @deprecated Use `HostLocation`. */
  HostLocation as HostPlace,
  /** @deprecated Use `ExpectedEpoch`. */
  ExpectedEpoch as Expecting,
} from './directory/changes.js';
export {
  /** @deprecated Use `RangeOwnership`. */
  RangeOwnership as Holdings,
  /** @deprecated Use `StoredOwnership`. */
  type StoredOwnership as StoredHoldings,
} from './group/range-ownership.js';
export {
  /** @deprecated Use `ShardQuery`. */
  type ShardQuery as Question,
  /** @deprecated Use `encodeShardQuery`. */
  encodeShardQuery as encodeQuestion,
  /** @deprecated Use `decodeShardQuery`. */
  decodeShardQuery as decodeQuestion,
  /** @deprecated Use `decodeShardResponse`. */
  decodeShardResponse as decodeAnswer,
  /** @deprecated Use `MoveStatus`. */
  type MoveStatus as Standing,
  /** @deprecated Use `OutgoingStatus`. */
  type OutgoingStatus as LeavingStanding,
  /** @deprecated Use `IncomingStatus`. */
  type IncomingStatus as ComingStanding,
} from './group/orders.js';
export type {
  /** @deprecated Use `ShardableApp`. */
  ShardableApp as PartedApp,
  /** @deprecated Use `TypedShardableApp`. */
  TypedShardableApp as TypedPartedApp,
  /** @deprecated Use `KeyTransfer`. */
  KeyTransfer as Parts,
} from './group/shardable-app.js';
export {
  /** @deprecated Use `OwnershipPeriod`. */
  type OwnershipPeriod as Stay,
  /** @deprecated Use `WatchCoverage`. */
  type WatchCoverage as Sight,
  /** @deprecated Use `watchCoverageOf`. */
  watchCoverageOf as sightOf,
} from './group/ownership-periods.js';
export {
  /** @deprecated Use `ShardRuntime`. */
  ShardRuntime as ShardDuties,
} from './host/shard-runtime.js';
export type {
  /** @deprecated Use `ShardRuntimeOptions`. */
  ShardRuntimeOptions as ShardDutyOptions,
} from './host/shard-runtime-options.js';
export {
  /** @deprecated Use `endsAfter`. */
  endsAfter as endsBehind,
} from './keys/key-range.js';
export {
  /** @deprecated Use `MoveCoordinator`. */
  MoveCoordinator as Conductor,
  /** @deprecated Use `MoveCoordinatorOptions`. */
  type MoveCoordinatorOptions as ConductorOptions,
  /** @deprecated Use `CoordinatorTimes`. */
  type CoordinatorTimes as ConductorTimes,
  /** @deprecated Use `COORDINATOR_TIMES`. */
  COORDINATOR_TIMES as CONDUCTOR_TIMES,
} from './moves/move-coordinator.js';
export {
  /** @deprecated Use `nextInitialSplit`. */
  nextInitialSplit as nextCut,
} from './moves/next-initial-split.js';
export type {
  /** @deprecated Use `MoveDeps`. */
  MoveDeps as MoveSite,
} from './moves/advance-move.js';
