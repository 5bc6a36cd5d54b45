import { anObject, type OptionRules, readOptions, rule, toMilliseconds, type Warn } from '@lolraft/raft-core/internal';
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
   * When a new service repairs, balances, splits and merges, such as `{ replaceAfter: '10m' }`.
   * Later, use `raftctl shards policy`. Default: it does all four automatically.
   */
  readonly policy?: Partial<ShardPolicy> | undefined;
  /**
   * Restores the backup of an app without shards even if it has idempotency keys, which shards cannot take over. A
   * retry of a call from before the backup then runs again. Default: such a backup is refused.
   */
  readonly dropIdempotencyKeys?: boolean | undefined;
}

/** The maximum number of keys in `splitAt`. The directory and the first shard are groups too. */
const MAX_SPLITS = MAX_GROUPS - 2;

const RULES: OptionRules<ShardOptions> = {
  replicas: rule('a positive integer', (value) => Number.isSafeInteger(value) && Number(value) > 0),
  zone: rule(`a string of 1 to ${MAX_ZONE} characters`, (value) => isText(value, MAX_ZONE)),
  splitAt: rule(
    `a list of up to ${MAX_SPLITS} shard keys in ascending order`,
    (keys) =>
      Array.isArray(keys) &&
      keys.length <= MAX_SPLITS &&
      keys.every((key, i) => isText(key, MAX_BOUNDARY) && key > String(keys[i - 1] ?? '')),
  ),
  policy(value, name, warn) {
    const policy = { ...anObject(value, name, warn) };
    for (const key of Object.keys(policy))
      if (key.endsWith('After')) policy[key] = toMilliseconds(policy[key], `${name}.${key}`);
    checkPolicy(policy);
    return policy;
  },
  dropIdempotencyKeys: rule('true or false', (value) => typeof value === 'boolean'),
};

/** Checks the options now: the directory would refuse them only in the background. @throws {InvalidArgumentError} */
export function readShardOptions(options: ShardOptions, warn: Warn): ShardOptions {
  return readOptions('shards', options, RULES, { warn, only: true, prefix: 'shards.' });
}

function isText(value: unknown, maxLength: number): value is string {
  return typeof value === 'string' && value.length > 0 && value.length <= maxLength;
}
