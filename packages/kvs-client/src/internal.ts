// Only for other packages of lol. These exports are not stable.
export { findTxnExcess } from './model/txn-bounds.js';
export { decodeCommand, encodeCommand, lendCommand } from './codec/command-codec.js';
export {
  decodeLeaseTimes,
  decodeNamedLeases,
  decodeTtls,
  encodeLeaseTimes,
  encodeNamedLeases,
  encodeTtls,
} from './codec/lessor-codec.js';
export { LESSOR_METHODS, LESSOR_SERVICE } from './model/lessor.js';
export { SHARD_METHODS, SHARD_SERVICE } from './model/shard-service.js';
export { decodeQuery, encodeQuery } from './codec/query-codec.js';
export { encodeResponseInSteps } from './codec/long-response.js';
export { decodeResponse, encodeResponse, lendResponse } from './codec/response-codec.js';
export { asOfNow, countKeys, readPage, type ReadPage } from './client/range-pages.js';
export { firstKeyFrom, firstLeaseFrom, keysOf } from './shards/shard-keys.js';
export { resultInSteps, resultOf } from './client/result-of.js';
export { asKvsError } from './client/kvs-error.js';
export { rangeOf, singleKey } from './client/keys.js';
export { followKeys } from './mirror/follow-keys.js';
export { eventCredit, WATCH_METHODS, WATCH_SERVICE } from './watch/protocol.js';
export { WATCH_DESCRIPTORS } from './watch/descriptors.js';
export { encodeEvent, encodeWatchResponse, type EncodedUpdate } from './watch/response-codec.js';
export { decodeWatchRequest, type WatchBegin } from './watch/request-codec.js';
export type { Response, Failure } from './model/responses.js';
