// The entry point for browsers: all exports that do not need Node.
export type * from './model/key-value.js';
export type * from './model/requests.js';
export type * from './model/responses.js';
export * from './model/limits.js';
export { findTxnExcess } from './model/txn-bounds.js';
export { decodeCommand, encodeCommand, lendCommand } from './codec/command-codec.js';
export {
  decodeLeaseTimes,
  decodeNamedLeases,
  decodeTtls,
  encodeLeaseTimes,
  encodeNamedLeases,
  encodeTtls,
  type LeaseTime,
  type NamedLeases,
} from './codec/lessor-codec.js';
export { LESSOR_METHODS, LESSOR_SERVICE } from './model/lessor.js';
export { SHARD_METHODS, SHARD_SERVICE } from './model/shard-service.js';
export { decodeQuery, encodeQuery } from './codec/query-codec.js';
export { encodeResponseInSteps } from './codec/long-response.js';
export { decodeResponse, encodeResponse, lendResponse } from './codec/response-codec.js';
export {
  KvsClient,
  type CasResult,
  type Expectation,
  type ChangeOptions,
  type ListedKeys,
  type PutOptions,
  type ShardStats,
  type TxnOutcome,
  type WatchedKeys,
  type WatchKeysOptions,
} from './client/kvs-client.js';
export {
  asOfNow,
  countKeys,
  type GetOptions,
  type RangeOptions,
  readPage,
  type ReadPage,
} from './client/range-pages.js';
export type { PartResponse, PartStats, RangePage, StoreCalls } from './client/store-calls.js';
export type { Lease } from './client/lease.js';
export type { GrantOptions, Leases } from './client/leases.js';
export { firstKeyFrom, firstLeaseFrom, keysOf, leaseRoutingKey } from './shards/shard-keys.js';
export { CrossShardError } from '@lolraft/sharding/client';
export { resultInSteps, resultOf, type ResultOf, type StoreResponse } from './client/result-of.js';
export {
  asKvsError,
  KvsError,
  type KvsErrorCode,
  NOT_ON_SHARDS,
  NotOnShardsError,
  QUOTA_EXCEEDED,
  LeaseLostError,
  QuotaExceededError,
  StaleTokenError,
} from './client/kvs-error.js';
export { nextKey, prefixEnd, rangeOf, singleKey, type Bytes, type Range } from './client/keys.js';
export { compareKey, deleteKey, deleteKeys, getKey, getRange, putKey } from './client/operations.js';
export type * from './watch/changes.js';
export { CompactedError } from './watch/compacted-error.js';
export type { Watch } from './watch/watch.js';
export { eventCredit, WATCH_METHODS, WATCH_SERVICE } from './watch/protocol.js';
export { WATCH_DESCRIPTORS } from './watch/descriptors.js';
export {
  type EncodedUpdate,
  encodeEvent,
  encodeWatchResponse,
  type MovedKeys,
  type WatchEnd,
  type WatchEvent,
} from './watch/response-codec.js';
export { decodeWatchRequest, type WatchBegin, type WatchRequest } from './watch/request-codec.js';
export { asJson, asText } from '@lolraft/raft-client';
