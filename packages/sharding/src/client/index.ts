// The client side of a sharded service, without the code of its hosts.

// The client.
export { ShardClient, type ShardClientOptions } from './shard-client.js';
export { CrossShardError } from './errors.js';

// Keys and key ranges.
export { keyOfBytes, type Key, type KeyRange, type Keys } from '../keys/key-range.js';
