import { checkOptionNames, InvalidArgumentError, type OptionNames } from '@lolraft/raft-core';
import { MAX_BOUNDARY, MAX_GROUPS, MAX_ZONE } from '../directory/limits.js';
import { checkPolicy, type ShardPolicy } from '../directory/policy.js';

/** The option `shards` of `start`. All but `zone` are read only when the service is created. */
export interface ShardOptions {
  /** Replicas of each shard of a new service. Default: 3. */
  readonly replicas?: number | undefined;
  /** The failure domain of this node, such as a rack. Default: each node is its own zone. */
  readonly zone?: string | undefined;
  /** The keys at which the initial shards begin, in ascending order, such as `['h', 'p']`. Default: one shard. */
  readonly splitAt?: readonly string[] | undefined;
  /**
   * When a new service repairs, balances, splits and merges, such as `{ replaceAfter: 600_000 }`. Times are in
   * milliseconds. Later, use `raftctl shards policy`. Default: it does all four automatically.
   */
  readonly policy?: Partial<ShardPolicy> | undefined;
}

const NAMES: OptionNames<ShardOptions> = { replicas: true, zone: true, splitAt: true, policy: true };

/** The directory would refuse such values only in the background. @throws {InvalidArgumentError} */
export function checkShardOptions(options: ShardOptions): void {
  if (typeof options !== 'object') throw new InvalidArgumentError('shards must be an object, such as { replicas: 3 }');
  checkOptionNames('shards', options, NAMES, { only: true });
  const { replicas = 1, zone, splitAt = [], policy = {} } = options;
  if (!Number.isSafeInteger(replicas) || replicas < 1)
    throw new InvalidArgumentError(
      `shards.replicas must be a positive integer, not ${typeof replicas === 'string' ? 'a string' : replicas}`,
    );
  if (zone !== undefined && !isText(zone, MAX_ZONE))
    throw new InvalidArgumentError(`shards.zone must be a string of 1 to ${MAX_ZONE} characters`);
  const isInOrder = (key: unknown, i: number): boolean => isText(key, MAX_BOUNDARY) && key > (splitAt[i - 1] ?? '');
  // The directory and the first shard are groups too.
  if (!Array.isArray(splitAt) || splitAt.length > MAX_GROUPS - 2 || !splitAt.every(isInOrder))
    throw new InvalidArgumentError(`shards.splitAt must list up to ${MAX_GROUPS - 2} shard keys in ascending order`);
  checkPolicy(policy);
}

function isText(value: unknown, maxLength: number): value is string {
  return typeof value === 'string' && value.length > 0 && value.length <= maxLength;
}
