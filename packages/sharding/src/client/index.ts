// The client side of a sharded service, without the code of its hosts.

// The client.
export { ShardClient, type ShardClientOptions } from './shard-client.js';
export { CrossShardError } from './errors.js';

// Keys and key ranges.
export { keyOfBytes, type Key, type KeyRange, type Keys } from '../keys/key-range.js';

// For lol's own packages, tools and tests.
/** @internal */
export { GROUP_ELSEWHERE, NOT_HERE } from '../group/not-here.js';
/** @internal */
export { addressesOf, mapAt } from './host-maps.js';
/** @internal */
export { RelayTransport } from '../relay/relay-transport.js';
/** @internal */
export { nameGroup } from '../backup/name-group.js';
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
} from '../keys/key-range.js';

// Former names.
export {
  /** @deprecated Use `endsAfter`. */
  endsAfter as endsBehind,
} from '../keys/key-range.js';
