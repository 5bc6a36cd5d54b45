// Connects to a cluster from Node.
export { connect, type ConnectOptions } from './connect.js';

// The client, and all other exports that also work in browsers.
export * from './portable.js';

// Former names.
export type {
  /** @deprecated Use `StoreResponse`. */
  StoreResponse as StoreAnswer,
} from './client/result-of.js';
export type {
  /** @deprecated Use `PartResponse`. */
  PartResponse as PartAnswer,
} from './client/store-calls.js';
export {
  /** @deprecated Use `leaseRoutingKey`. */
  leaseRoutingKey as placeOfLease,
} from './shards/shard-keys.js';
export {
  /** @deprecated Use `encodeWatchResponse`. */
  encodeWatchResponse as encodeWatchAnswer,
} from './watch/response-codec.js';
