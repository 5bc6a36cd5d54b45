import { hostOfReplica } from '@lolraft/raft-core/internal';
import { type ShardMap, shardsOf } from '../directory/shard-map.js';
import { ALL_KEYS, holdsKey, type KeyRange } from '../keys/key-range.js';
import type { ServiceView } from '../survey/service-view.js';

/**
 * The next range to split off for the initial split keys, or undefined if none can start now. It halves the idle shard
 * with the most pending split keys, so that many groups can soon split in parallel.
 */
export function nextInitialSplit(map: ShardMap): KeyRange | undefined {
  const { cuts = [], moves } = map;
  const busy = new Set(moves.flatMap(({ source, target }) => [source, target]));
  let next: KeyRange | undefined;
  let most = 0;
  for (const shard of cuts.length === 0 ? [] : shardsOf(map, ALL_KEYS)) {
    if (busy.has(shard.group)) continue;
    const within = cuts.filter((key) => key !== shard.from && holdsKey(shard, key));
    const from = within[Math.floor(within.length / 2)];
    if (from === undefined || within.length <= most) continue;
    most = within.length;
    next = { from, to: shard.to };
  }
  return next;
}

/** Whether the first group of a declared app may lack its initial state, which the new shards must get from it. */
export function awaitsFirstState(view: ServiceView): boolean {
  const leader = view.leader(view.map.first);
  const hosts = leader === undefined ? Object.keys(view.map.hosts) : [hostOfReplica(leader.id)];
  return leader?.log === undefined && hosts.some((id) => view.host(id)?.app !== undefined);
}
