// Runs a host of a sharded service.
export { ShardHost, type ShardHostOptions } from './host/shard-host.js';
export { ShardRuntime } from './host/shard-runtime.js';
export type { HostCallOptions, ShardRuntimeOptions } from './host/shard-runtime-options.js';

// Makes an app shardable.
export { keyedApp, type Applied, type KeyedApp } from './legacy/keyed/keyed-app.js';
export * from './group/shardable-app.js';
export { ShardApp, type ShardAppOptions } from './group/shard-app.js';
export { keyOfBytes, type Key, type KeyRange, type Keys } from './keys/key-range.js';

// Clients.
export { KeyedClient } from './legacy/keyed/keyed-client.js';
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

// For lol's own packages, tools and tests.
/** @internal */
export { GROUP_ELSEWHERE, NOT_HERE } from './group/not-here.js';
/** @internal */
export { openShardState, type OpenedState, type StoredShard } from './group/shard-snapshot.js';
/** @internal */
export {
  EMPTY_MAP,
  groupOfEpoch,
  hostsOf,
  isLaterGroup,
  isRetired,
  shardsOf,
  shardsWith,
  withRangeIn,
} from './directory/shard-map.js';
/** @internal */
export { DEFAULT_POLICY } from './directory/policy.js';
/** @internal */
export { REFUSED, STALE } from './directory/change-map.js';
/** @internal */
export { directoryCodec } from './directory/directory-app.js';
/** @internal */
export { GroupOrders, type FetchedPiece } from './client/group-orders.js';
/** @internal */
export { SharedConnections } from './client/shared-connections.js';
/** @internal */
export { advanceMove, type MoveDeps } from './moves/advance-move.js';
/** @internal */
export { COORDINATOR_TIMES } from './moves/move-coordinator.js';
/** @internal */
export { nextInitialSplit } from './moves/next-initial-split.js';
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
/** @internal */
export {
  keyAfter,
  rangeOf,
  rangesOf,
  endsAfter,
  earlierEnd,
  isEmptyRange,
  holdsKey,
  commonRange,
  sameRange,
  describeRange,
  ALL_KEYS,
} from './keys/key-range.js';
/** @internal */
export {
  decodeOrder,
  decodeShardQuery,
  decodeShardResponse,
  RECOVERY_SINCE,
  encodeOrder,
  encodeShardQuery,
  type ShardQuery,
} from './group/orders.js';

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
