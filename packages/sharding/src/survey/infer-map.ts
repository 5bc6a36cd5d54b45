import { hostOfReplica } from '@lolraft/raft-core/internal';
import {
  groupOf,
  hostsOf,
  isRetired,
  type ShardGroup,
  type ShardMap,
  UNKNOWN_GROUP,
  type Shard,
  type ShardRange,
  shardsOf,
} from '../directory/shard-map.js';
import { ALL_KEYS } from '../keys/key-range.js';
import { KeySet } from '../keys/key-set.js';
import type { ServiceView } from './service-view.js';

/**
 * A map for routing while the directory is unavailable: the ranges and members that the leaders of the shards report,
 * on top of the last known map. A wrong route does no harm, because a group refuses keys that it does not serve.
 * @param known The newest map from the directory. It is empty if all hosts that respond have restarted without one.
 * @param view Its map is `known`, completed by `HostNote.completeMap`.
 * @returns `known` if the leaders add nothing to it.
 */
export function inferMap(known: ShardMap, view: ServiceView): ShardMap {
  const hosts = { ...view.map.hosts };
  const groups = { ...view.map.groups };
  const claims: ShardRange[] = [];
  let { epoch } = view.map;
  let hasNewMembers = false;
  // If two reports have the same range, the group with the later move has it now.
  const lastMove = (id: string): number => view.leader(id)?.standing?.last ?? 0;
  for (const id of view.reportedGroups.toSorted((a, b) => lastMove(b) - lastMove(a))) {
    const { standing, leadership } = view.leader(id) ?? {};
    if (standing === undefined || standing.halted?.isForced === true || isRetired(known, id)) continue;
    for (const member of leadership?.membership.members ?? [])
      hosts[hostOfReplica(member.id)] ??= { address: member.address };
    const recorded = hostsOf(groupOf(known, id) ?? groupOn([]));
    if (view.voters(id).some((host) => !recorded.includes(host))) {
      groups[id] = groupOn(view.voters(id));
      hasNewMembers = true;
    }
    for (const range of standing.held) claims.push({ ...range, group: id });
    epoch = Math.max(epoch, standing.last);
  }
  const shards = firstClaims([...claims, ...shardsOf(view.map, ALL_KEYS)]);
  if (!hasNewMembers && JSON.stringify(shards) === JSON.stringify(known.shards)) return known;
  if (shards.some(({ group }) => group === UNKNOWN_GROUP)) groups[UNKNOWN_GROUP] = groupOn([]);
  return { ...view.map, epoch: Math.max(epoch, known.epoch + 1), isInferred: true, hosts, groups, shards };
}

/** Each key goes to the first range that has it. */
function firstClaims(claims: readonly ShardRange[]): Shard[] {
  const unclaimed = new KeySet([ALL_KEYS]);
  const shards: Shard[] = [];
  for (const claim of claims) {
    for (const { from } of unclaimed.within(claim)) shards.push({ from, group: claim.group });
    unclaimed.delete(claim);
  }
  shards.sort((a, b) => (a.from < b.from ? -1 : 1));
  return shards.filter(({ group }, i) => group !== shards[i - 1]?.group);
}

function groupOn(hosts: readonly string[]): ShardGroup {
  return { founders: [], hosts, left: [] };
}
