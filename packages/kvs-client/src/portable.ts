// The entry point for browsers: all exports that do not need Node.

// The client.
export {
  KvsClient,
  type CasResult,
  type Expectation,
  type ChangeOptions,
  type PutOptions,
  type TxnOutcome,
} from './client/kvs-client.js';
export type { GetOptions, RangeOptions } from './client/range-pages.js';
export type {
  ListedKeys,
  PartResponse,
  PartStats,
  RangePage,
  ShardStats,
  WatchedKeys,
  WatchKeysOptions,
} from './client/types.js';
export type { StoreCalls } from './client/store-calls.js';
export type { ResultOf, StoreResponse } from './client/result-of.js';

// Keys and values.
export type * from './model/key-value.js';
export { prefixEnd, nextKey, type Bytes, type Range } from './client/keys.js';
export { asJson, asText } from '@lolraft/raft-client';

// Transactions.
export { compareKey, deleteKey, deleteKeys, getRange, getKey, putKey } from './client/operations.js';

// Watches.
export type { Watch } from './watch/watch.js';
export type * from './watch/changes.js';
export type { Mirror, MirrorOptions } from './mirror/mirror.js';
export type { MovedKeys, WatchEnd } from './watch/response-codec.js';

// Leases.
export type { Lease } from './client/lease.js';
export type { GrantOptions, Leases } from './client/leases.js';
export type { LeaseTime } from './codec/lessor-codec.js';
export { leaseRoutingKey } from './shards/shard-keys.js';

// Errors.
export {
  KvsError,
  NOT_ON_SHARDS,
  NotOnShardsError,
  QUOTA_EXCEEDED,
  LeaseLostError,
  QuotaExceededError,
  StaleTokenError,
  type KvsErrorCode,
} from './client/kvs-error.js';
export { CompactedError } from './watch/compacted-error.js';
export { CrossShardError } from '@lolraft/sharding/client';

// Requests, results and their limits.
export type * from './model/requests.js';
export type {
  Result,
  OperationResult,
  FailureCode,
  StaleTokens,
  PutResult,
  DeleteRangeResult,
  RangeResult,
  TxnResult,
  CompactResult,
  SetRetentionResult,
  StatsResult,
  LeaseGrantResult,
  LeaseRevokeResult,
  LeaseExpireResult,
  LeaseCheckpointResult,
  LeaseInfo,
  LeaseResult,
  LeasesResult,
} from './model/responses.js';
export * from './model/limits.js';
