import type { NodeId } from '@lolraft/raft-core';
import { hostOfReplica, numberOfReplica, membersOf } from '@lolraft/raft-core/internal';
import { DIRECTORY } from '../directory/directory-app.js';
import {
  groupOf,
  hostsOf,
  hostWithStore,
  isLaterGroup,
  type ShardGroup,
  type ShardHostRecord,
  type ShardMap,
} from '../directory/shard-map.js';
import type { GroupLoss, Losses } from './losses.js';

/**
 * The newest map, updated with the discovered hosts, and with the members in the groups' logs.
 * @param isStale Whether the map's record of a group may be wrong. The reconciler corrects the other records.
 */
export function withRealMembers(losses: Losses, isStale: (group: string) => boolean): ShardMap {
  const { map } = losses;
  const hosts: Record<string, ShardHostRecord> = { ...map.hosts };
  for (const { newest } of losses.groups)
    for (const { id, address } of newest === undefined ? [] : membersOf(newest.configuration))
      hosts[hostOfReplica(id)] ??= { address };
  for (const { id, address, zone, store } of losses.hosts)
    hosts[id] = hostWithStore({ ...hosts[id], address, zone }, store);
  const everyHost = [...new Set([...Object.keys(hosts), ...losses.lost])];
  const groups = { ...map.groups };
  for (const loss of losses.groups) {
    const { id, newest } = loss;
    if (newest === undefined || (groupOf(map, id) !== undefined && !isStale(id))) continue;
    const { voters, outgoing } = newest.configuration;
    const members = [...voters, ...outgoing].map((member) => member.id);
    groups[id] = recordOf(losses, loss, members, everyHost);
  }
  if (map.epoch > 0) return { ...map, hosts, groups };
  const first = Object.keys(groups).find((id) => id !== DIRECTORY && !isLaterGroup(id)) ?? 'main';
  const replicas = Math.max(map.replicas, ...Object.values(groups).map((group) => group.hosts.length));
  return { ...map, hosts, groups, first, replicas, directory: DIRECTORY };
}

/**
 * The record of a group with these members. Any other host may have had a replica, so each gets a tombstone, and the
 * group returns there with a new number.
 */
export function recordOf(
  { map, hosts: states }: Losses,
  { id, newest, members: known }: GroupLoss,
  members: readonly NodeId[],
  everyHost: readonly string[],
): ShardGroup {
  const { founders = [], left = [], replicaNumbers } = groupOf(map, id) ?? {};
  const numbers: Record<string, number> = { ...replicaNumbers };
  const present = states.flatMap(({ replicas }) => replicas.filter(({ group }) => group === id).map((each) => each.id));
  const { removed = [], learners = [] } = newest?.configuration ?? {};
  for (const member of [...known, ...present, ...removed, ...learners.map((each) => each.id)])
    numbers[hostOfReplica(member)] = Math.max(numbers[hostOfReplica(member)] ?? 0, numberOfReplica(member));
  for (const member of members) numbers[hostOfReplica(member)] = numberOfReplica(member);
  const hosts = [...new Set(members.map((member) => hostOfReplica(member) as string))].sort();
  const used = Object.entries(numbers).filter(([, number]) => number > 0);
  return {
    founders,
    hosts,
    left: [...new Set([...left, ...everyHost])].filter((host) => !hosts.includes(host)),
    ...(used.length > 0 && { replicaNumbers: Object.fromEntries(used) }),
  };
}

/** Lost hosts that do not run again are forgotten, or drained until they return if groups still have them. */
export function withoutLostHosts(map: ShardMap, { lost, hosts: states, groups }: Losses): ShardMap {
  // The map does not have all learners.
  const members = groups.flatMap(({ hasMajority, newest }) =>
    hasMajority && newest !== undefined ? membersOf(newest.configuration) : [],
  );
  const used = new Set([...Object.values(map.groups).flatMap(hostsOf), ...members.map(({ id }) => hostOfReplica(id))]);
  const hosts = Object.entries(map.hosts).flatMap(([id, host]): [string, ShardHostRecord][] => {
    if (!lost.includes(id) || states.some((state) => state.id === id)) return [[id, host]];
    if (!used.has(id)) return [];
    return [[id, host.isLeaving === true ? host : { ...host, isLeaving: true, isLost: true }]];
  });
  return { ...map, hosts: Object.fromEntries(hosts) };
}

/** Adds the members on lost hosts that the groups have removed, and those that a lost directory is about to remove. */
export function withLostMembers(map: ShardMap, { lost, groups }: Losses): ShardMap {
  const known = new Map(Object.entries(map.lostMembers ?? {}));
  const entries = groups.flatMap(({ id, hasMajority, newest, members }): [string, string[]][] => {
    const own = newest === undefined ? [] : membersOf(newest.configuration).map((member) => member.id);
    const removed = [
      ...(newest?.configuration.removed ?? []),
      ...(id === DIRECTORY && !hasMajority ? [...members, ...own] : []),
    ];
    const ids = new Set([
      ...(known.get(id) ?? []),
      ...removed.filter((member) => lost.includes(hostOfReplica(member))),
    ]);
    return ids.size > 0 && groupOf(map, id) !== undefined ? [[id, [...ids]]] : [];
  });
  return { ...map, lostMembers: Object.fromEntries(entries) };
}
