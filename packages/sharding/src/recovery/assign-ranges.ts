import { type Move, type Shard, type ShardMap, type ShardRange, shardsOf } from '../directory/shard-map.js';
import type { MoveStatus } from '../group/orders.js';
import type { KeyRange } from '../keys/key-range.js';
import { KeySet } from '../keys/key-set.js';

export interface Assignment {
  readonly shards: readonly Shard[];
  /** The ranges that each group will serve. A group that must wait for another group's recovery is omitted. */
  readonly held: ReadonlyMap<string, readonly KeyRange[]>;
  /** The moves that wait for a group without a majority. All other moves end. */
  readonly moves: readonly Move[];
  /** Ranges of which no group has a complete copy. */
  readonly missing: readonly ShardRange[];
}

/**
 * Decides from the logs of the groups which of them serves each key.
 *
 * A recovered group may claim a range that it had given away. The move that took it is at least as late as the last
 * one that this group knows, and no later than the last one of the new owner. So the claim with the later move wins.
 * Within one move the target wins once it has taken the range. Until then the source has the only complete copy.
 * @param statuses Of the groups with a majority. Those in a move must be halted.
 * @param allowEmpty Whether a missing range is served again.
 */
export function assignRanges(
  map: ShardMap,
  statuses: ReadonlyMap<string, MoveStatus>,
  allowEmpty: boolean,
): Assignment {
  const claims = [...statuses]
    .map(([group, { last, leaving, coming, held, halted }]) => {
      const moved = new KeySet(halted?.range === undefined ? [] : [halted.range]);
      const keys = new KeySet(held);
      if (leaving?.isReleased === true) for (const range of moved.ranges) keys.add(range);
      return {
        group,
        keys,
        last,
        isSource: leaving !== undefined,
        isHalted: halted !== undefined,
        part: coming && moved,
      };
    })
    .sort((a, b) => b.last - a.last || Number(a.isSource) - Number(b.isSource));
  const moves = map.moves.filter(({ source, target }) => !statuses.has(source) || !statuses.has(target));
  const waiting = new Set(moves.flatMap(({ source, target }) => [source, target]));
  const ranges = [...claims.flatMap(({ keys, part }) => [...keys.ranges, ...(part?.ranges ?? [])]), ...map.shards];
  const ends = ranges.flatMap((range) =>
    'to' in range && range.to !== undefined ? [range.from, range.to] : [range.from],
  );
  const bounds = [...new Set(['', ...ends])].sort();
  const shards: Shard[] = [];
  const missing: ShardRange[] = [];
  const held = new Map([...statuses.keys()].map((group) => [group, new KeySet([])]));
  for (const [i, from] of bounds.entries()) {
    const range = { from, to: bounds[i + 1] };
    const recorded = shardsOf(map, range)[0]?.group;
    const claimants = claims.filter(({ keys }) => keys.covers(range));
    const [claim] = claimants;
    // A group without a majority may have newer data than one that is halted, so nothing is decided or deleted yet.
    const isUndecided = recorded !== undefined && !statuses.has(recorded) && claim?.isHalted !== false;
    if (isUndecided) for (const { group } of claimants) waiting.add(group);
    const partial = claims.find(({ part }) => part?.covers(range))?.group;
    const fallback = recorded ?? partial ?? shards.at(-1)?.group ?? claims[0]?.group ?? map.first;
    const group = isUndecided ? recorded : (claim?.group ?? fallback);
    const isMissing =
      claim === undefined && !isUndecided && !moves.some((move) => new KeySet([move.range]).covers(range));
    if (isMissing) missing.push({ ...range, group });
    // Its incomplete copy is all that is left, and settling would delete it.
    if (isMissing && !allowEmpty && partial !== undefined) waiting.add(partial);
    if (claim !== undefined || allowEmpty) held.get(group)?.add(range);
    if (shards.at(-1)?.group !== group) shards.push({ from, group });
  }
  const settled = [...held].filter(([group]) => !waiting.has(group));
  return { shards, moves, missing, held: new Map(settled.map(([group, keys]) => [group, keys.ranges])) };
}
