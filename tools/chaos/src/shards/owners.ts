import type { KeyRange, ShardMap } from '@lolraft/sharding';
import { commonRange, describeRange, sameRange, shardsOf } from '@lolraft/sharding/internal';

/** The key ranges that a group reported as its own. */
export interface OwnershipReport {
  readonly group: string;
  /** The number of the last move that the group knows of. */
  readonly last: number;
  readonly held: readonly KeyRange[];
}

/**
 * Checks that no key is served by two groups.
 * @param before Reports that were all taken before any report in `after`.
 * @throws if two groups served a key between the two rounds.
 */
export function checkOwners(before: readonly OwnershipReport[], after: readonly OwnershipReport[]): void {
  const stable = before.flatMap((report) => {
    // In one move a group either loses or gains a range. So it has continuously served the ranges in both reports.
    const later = after.find(({ group, last }) => group === report.group && last === report.last);
    return later === undefined ? [] : [{ group: report.group, held: commonRanges(report.held, later.held) }];
  });
  checkDisjoint(stable);
}

/**
 * Checks that the groups serve what the map says. No move may be in progress.
 * @throws if a key is served by no group, the wrong group, or two groups.
 */
export function checkMatchesMap(map: Pick<ShardMap, 'shards'>, reports: readonly OwnershipReport[]): void {
  checkDisjoint(reports);
  for (const { group, ...range } of shardsOf(map, { from: '' })) {
    const held = reports.find((report) => report.group === group)?.held ?? [];
    const isServed = commonRanges(held, [range]).some((both) => sameRange(both, range));
    if (!isServed)
      throw new Error(`${group} does not serve the keys from ${describeRange(range)}, which the map assigns to it`);
  }
}

function checkDisjoint(all: readonly Pick<OwnershipReport, 'group' | 'held'>[]): void {
  for (const [i, one] of all.entries())
    for (const other of all.slice(i + 1)) {
      const [both] = commonRanges(one.held, other.held);
      if (both !== undefined)
        throw new Error(`${one.group} and ${other.group} both serve the keys from ${describeRange(both)}`);
    }
}

function commonRanges(some: readonly KeyRange[], others: readonly KeyRange[]): KeyRange[] {
  return some.flatMap((one) => others.flatMap((other) => commonRange(one, other) ?? []));
}
