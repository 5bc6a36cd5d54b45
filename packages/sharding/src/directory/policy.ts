import { InvalidArgumentError } from '@lolraft/raft-core';

/** The automation policy of a service. Times are in milliseconds. */
export interface ShardPolicy {
  /** Whether the service repairs, balances, splits and merges. Started changes continue if this is turned off. */
  readonly automatic: boolean;
  /** If a host is down for this long, its replicas are rebuilt on other hosts. Default: 300,000. */
  readonly replaceAfter: number;
  /** Replicas move for other reasons only after the hosts and the map are stable for this long. Default: 30,000. */
  readonly balanceAfter: number;
  /** How many groups and ranges may move at a time. Default: 4. */
  readonly maxChanges: number;
  /** A shard with more bytes is split. Default: 128 MiB. 0: never. */
  readonly splitBytes: number;
  /**
   * A shard with more calls per second is split, if that lasts for `balanceAfter`, it has more than one host's share of
   * all calls, and no single key gets most of them. Default: 10,000. 0: never.
   */
  readonly splitRate: number;
  /**
   * An automatic split is undone if both parts together stay below a quarter of both limits for this long. A limit of
   * 0 counts as its default here. Default: 600,000.
   */
  readonly mergeAfter: number;
}

export const DEFAULT_POLICY: ShardPolicy = {
  automatic: false,
  replaceAfter: 300_000,
  balanceAfter: 30_000,
  maxChanges: 4,
  splitBytes: 128 * 2 ** 20,
  splitRate: 10_000,
  mergeAfter: 600_000,
};

/** @throws {InvalidArgumentError} on an unknown name, or a value that the setting cannot have. */
export function checkPolicy(policy: object): void {
  for (const [name, value] of Object.entries(policy) as [string, unknown][]) {
    if (!Object.hasOwn(DEFAULT_POLICY, name))
      throw new InvalidArgumentError(
        `the policy has no setting ${JSON.stringify(name.slice(0, 40))}: ` +
          `it has ${Object.keys(DEFAULT_POLICY).join(', ')}`,
      );
    if (value === undefined) continue;
    const least = name === 'maxChanges' ? 1 : 0;
    const unit = name.endsWith('After') ? ', in milliseconds' : '';
    if (name === 'automatic') {
      if (typeof value !== 'boolean') throw new InvalidArgumentError('automatic must be true or false');
    } else if (!Number.isSafeInteger(value) || Number(value) < least)
      throw new InvalidArgumentError(`${name} must be an integer of at least ${least}${unit}`);
  }
}
