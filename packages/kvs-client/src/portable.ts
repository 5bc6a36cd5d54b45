// The entry point for browsers: all exports that do not need Node.

// The client.
export {
  KvsClient,
  type CasResult,
  type Expectation,
  type ChangeOptions,
  type PutOptions,
  type TxnOutcome,
  type WatchedKeys,
} from './client/kvs-client.js';
export type { GetOptions, RangeOptions } from './client/range-pages.js';
export type { ListedKeys, PartResponse, PartStats, RangePage, ShardStats, WatchKeysOptions } from './client/types.js';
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

// For lol's own packages, tools and tests.
/** @internal */
export { findTxnExcess } from './model/txn-bounds.js';
/** @internal */
export { decodeCommand, encodeCommand, lendCommand } from './codec/command-codec.js';
/** @internal */
export {
  decodeLeaseTimes,
  decodeNamedLeases,
  decodeTtls,
  encodeLeaseTimes,
  encodeNamedLeases,
  encodeTtls,
  type NamedLeases,
} from './codec/lessor-codec.js';
/** @internal */
export { LESSOR_METHODS, LESSOR_SERVICE } from './model/lessor.js';
/** @internal */
export { SHARD_METHODS, SHARD_SERVICE } from './model/shard-service.js';
/** @internal */
export { decodeQuery, encodeQuery } from './codec/query-codec.js';
/** @internal */
export { encodeResponseInSteps } from './codec/long-response.js';
/** @internal */
export { decodeResponse, encodeResponse, lendResponse } from './codec/response-codec.js';
/** @internal */
export { asOfNow, countKeys, readPage, type ReadPage } from './client/range-pages.js';
/** @internal */
export { firstKeyFrom, firstLeaseFrom, keysOf } from './shards/shard-keys.js';
/** @internal */
export { resultInSteps, resultOf } from './client/result-of.js';
/** @internal */
export { asKvsError } from './client/kvs-error.js';
/** @internal */
export { rangeOf, singleKey } from './client/keys.js';
/** @internal */
export { eventCredit, WATCH_METHODS, WATCH_SERVICE } from './watch/protocol.js';
/** @internal */
export { WATCH_DESCRIPTORS } from './watch/descriptors.js';
/** @internal */
export {
  encodeEvent,
  encodeWatchResponse,
  type EncodedUpdate,
  type MovedKeys,
  type WatchEnd,
  type WatchEvent,
} from './watch/response-codec.js';
/** @internal */
export { decodeWatchRequest, type WatchBegin, type WatchRequest } from './watch/request-codec.js';
/** @internal */
export type { Response, Failure } from './model/responses.js';

// Former names.
export type {
  /** @deprecated Use `StoreResponse`. */
  StoreResponse as StoreAnswer,
} from './client/result-of.js';
export type {
  /** @deprecated Use `PartResponse`. */
  PartResponse as PartAnswer,
} from './client/types.js';
export {
  /** @deprecated Use `leaseRoutingKey`. */
  leaseRoutingKey as placeOfLease,
} from './shards/shard-keys.js';
export {
  /** @deprecated Use `encodeWatchResponse`. */
  encodeWatchResponse as encodeWatchAnswer,
} from './watch/response-codec.js';
