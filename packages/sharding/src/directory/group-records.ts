import { hostOfReplica, numberOfReplica } from '@lolraft/raft-core/internal';
import type { SeenMember } from './changes.js';
import { hostsOf, replicaNumberOf, type ShardGroup } from './shard-map.js';

export function sameIds(a: readonly string[], b: readonly string[]): boolean {
  return a.length === b.length && a.every((id) => b.includes(id));
}

/**
 * The record of a group that is to be on other hosts. It replaces an earlier placement.
 * @param number For the replicas on hosts that the group has left: higher than any that the group has had.
 */
export function withWanted(group: ShardGroup, wanted: readonly string[], number: number): ShardGroup {
  const returning = wanted.filter((id) => group.left.includes(id));
  const numbers = Object.fromEntries(returning.map((id) => [id, number]));
  return rewritten(group, group.hosts, sameIds(wanted, group.hosts) ? undefined : wanted, numbers);
}

/**
 * The record of a group whose committed configuration has these members. The configuration is right, not the map: an
 * administrator or a recovery may have changed it. A learner counts only if the map has it as a member.
 * @param number As of `withWanted`, for a wanted host whose replica was removed.
 */
export function withMembers(group: ShardGroup, members: readonly SeenMember[], number: number): ShardGroup {
  const isRecorded = (id: string): boolean =>
    group.hosts.includes(hostOfReplica(id)) && numberOfReplica(id) === replicaNumberOf(group, hostOfReplica(id));
  const counted = members.filter(({ id, isVoter }) => isVoter || isRecorded(id));
  const hosts = [...new Set(counted.map(({ id }) => hostOfReplica(id) as string))].sort();
  const removed = group.hosts.filter((id) => !hosts.includes(id) && group.wanted?.includes(id) === true);
  const numbers = Object.fromEntries([
    ...counted.map(({ id }): [string, number] => [hostOfReplica(id), numberOfReplica(id)]),
    ...removed.map((id): [string, number] => [id, number]),
  ]);
  const next = rewritten(group, hosts, sameIds(group.wanted ?? hosts, hosts) ? undefined : group.wanted, numbers);
  const isSame =
    sameIds(hosts, group.hosts) && hosts.every((id) => replicaNumberOf(next, id) === replicaNumberOf(group, id));
  return isSame ? group : next;
}

/** Every host that the record had, and has no more, gets a tombstone in `left`. */
function rewritten(
  group: ShardGroup,
  hosts: readonly string[],
  wanted: readonly string[] | undefined,
  numbers: Readonly<Record<string, number>>,
): ShardGroup {
  const isUsed = (id: string): boolean => hosts.includes(id) || wanted?.includes(id) === true;
  const left = [...group.left, ...hostsOf(group)].filter((id) => !isUsed(id));
  const all = Object.entries({ ...group.replicaNumbers, ...numbers }).filter(([, number]) => number > 0);
  return {
    founders: group.founders,
    hosts,
    left,
    ...(wanted !== undefined && { wanted }),
    ...(all.length > 0 && { replicaNumbers: Object.fromEntries(all) }),
  };
}
