import { IdentityMismatchError, InvalidArgumentError } from '@lolraft/raft-core';
import type { ShardMap, ShardRange } from '../directory/shard-map.js';
import { describeRange } from '../keys/key-range.js';

/** The keys of a command or query are in more than one shard. There are no transactions over several shards. */
export class CrossShardError extends InvalidArgumentError {
  /** The shards that have any of the keys, with their full ranges, in key order, by the newest map. */
  readonly shards: readonly ShardRange[];

  constructor(shards: readonly ShardRange[]) {
    const [first, second] = shards.map((shard) => `${shard.group} (keys from ${describeRange(shard)})`);
    const more = shards.length > 2 ? `, and ${shards.length - 2} more` : '';
    super(
      `one call cannot span several shards, and its keys are in ${first} and ${second}${more}: ` +
        'make one call for each shard, or merge the shards',
    );
    this.shards = shards;
  }
}

/** The directory has another map than the one that the caller knows. Epochs of two maps cannot be compared. */
export class OtherMapError extends IdentityMismatchError {
  readonly #map: ShardMap;

  constructor(map: ShardMap) {
    super('the directory has begun again with another map of shards: see docs/runbooks/losing-a-majority.md');
    this.#map = map;
  }

  /** The other map. It is a getter, so that a logger does not print the whole map with the error. */
  get map(): ShardMap {
    return this.#map;
  }
}
