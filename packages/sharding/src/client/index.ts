/** The client side of a sharded service, without the code of its hosts. */
export * from '../keys/key-range.js';
export { GROUP_ELSEWHERE, NOT_HERE } from '../group/not-here.js';
export { CrossShardError } from './errors.js';
/** @internal */
export { addressesOf, mapAt } from './host-maps.js';
export { ShardClient, type ShardClientOptions } from './shard-client.js';
/** @internal */
export { nameGroup } from '../backup/name-group.js';

// Former names.
export {
  /** @deprecated Use `endsAfter`. */
  endsAfter as endsBehind,
} from '../keys/key-range.js';
