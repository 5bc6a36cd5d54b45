import { AppError, type Member, membersOf, type NodeId, nodeId } from '@lolraft/raft-core';
import { hostOfReplica, replicaId } from '@lolraft/raft-core/internal';
import { REFUSED } from '../directory/change-map.js';
import { DIRECTORY } from '../directory/directory-app.js';
import {
  EMPTY_MAP,
  groupOf,
  groupOfEpoch,
  hostsOf,
  isRetired,
  isUnknownHost,
  isUnrecovered,
  replicaNumberOf,
  type ShardMap,
} from '../directory/shard-map.js';
import type { KeyRange } from '../keys/key-range.js';
import { KeySet } from '../keys/key-set.js';
import type { HostState, ReplicaState } from './recovery-service.js';
import { isReplacedMember } from './replaced-member.js';

export function refuse(why: string): never {
  throw new AppError(REFUSED, why);
}

export interface Survivor extends ReplicaState {
  readonly host: HostState;
}

export interface GroupLoss {
  readonly id: string;
  readonly hasMajority: boolean;
  /** The replica with the newest log. Undefined if none has survived. */
  readonly newest: Survivor | undefined;
  /** All member ids that it is known to have, or to have had. */
  readonly members: readonly NodeId[];
}

/** What is left of a service. */
export interface Losses {
  /** Those that respond, and were not removed from the service. */
  readonly hosts: readonly HostState[];
  /** The hosts that are declared lost. One that has lost only its disk may respond. */
  readonly lost: readonly string[];
  /** The newest that any host has of this service. It may be stale, or empty. */
  readonly map: ShardMap;
  readonly groups: readonly GroupLoss[];
}

/**
 * @param missing Ranges that no group of the map has. A group that an earlier recovery has not seen counts only if
 * all its ranges are missing. Otherwise the recovery would delete some of its keys.
 * @throws {AppError} if the hosts contradict the declaration, or some of them are not accounted for.
 */
export function assessLosses(
  responding: readonly HostState[],
  declared: readonly string[],
  missing: readonly KeyRange[] = [],
): Losses {
  const map = newestMap(responding, declared);
  const responds = (id: string): boolean => responding.some((host) => host.id === id);
  // A removed host may still run, and so may one that an earlier recovery did not know. Neither takes part.
  const hosts = responding.filter(
    ({ id, store, followedRebuild, isExcluded }) =>
      !isExcluded && map.forgotten?.includes(store) !== true && !isUnknownHost(map, id, followedRebuild),
  );
  // By a stale map, a host may look removed although it has joined again under its old id.
  const removed = assessGroup(DIRECTORY, hosts, declared, map).hasMajority ? formerlyLost(map) : [];
  const lost = [...new Set([...declared, ...removed.filter((id) => !responds(id))])];
  const missingKeys = new KeySet(missing);
  // Unknown ranges count as missing ones, until the group has a leader that reports them.
  const isNeeded = ({ group, held = missing }: ReplicaState): boolean =>
    !isRetired(map, group) ||
    (isUnrecovered(map, group) && held.length > 0 && held.every((range) => missingKeys.covers(range)));
  const present = hosts.flatMap(({ replicas }) => replicas.filter(hasData).filter(isNeeded));
  const ids = new Set([DIRECTORY, ...Object.keys(map.groups), ...present.map(({ group }) => group)]);
  const groups = [...ids].map((id) => assessGroup(id, hosts, lost, map));
  const used = groups.flatMap((loss) => possibleHosts(loss, map, hosts));
  const silent = [...new Set(used)].filter((id) => !responds(id) && !lost.includes(id));
  if (silent.length > 0)
    refuse(`no response from ${silent.join(', ')}, which may have newer data: start each, or declare it lost too`);
  for (const id of lost) {
    const witness = responds(id) ? undefined : hosts.find(({ peers }) => peers.includes(id));
    if (witness !== undefined) refuse(`${id} is not lost: it is connected to ${witness.id}`);
  }
  return { hosts, lost, map, groups };
}

/** The hosts that the last recovery of the directory knew, and that have left the service by now. */
function formerlyLost({ hosts, rebuilt }: ShardMap): string[] {
  return (rebuilt?.hosts ?? []).filter((id) => !Object.hasOwn(hosts, id));
}

/** The hosts that may have data of a group. A survivor may be a former member, and the map may be stale. */
function possibleHosts({ id, hasMajority, newest }: GroupLoss, map: ShardMap, hosts: readonly HostState[]): string[] {
  const members = newest === undefined ? [] : membersOf(newest.configuration).map((member) => hostOfReplica(member.id));
  if (hasMajority) return members;
  // Without the directory, any host may have a group that no known map has.
  if (id === DIRECTORY) return [...members, ...Object.keys(map.hosts), ...laterHosts(hosts, map)];
  const record = groupOf(map, id);
  return [...members, ...(record === undefined ? [] : hostsOf(record))];
}

/** A host that has restarted has no map, but its note may be newer than the maps of all others. */
function laterHosts(hosts: readonly HostState[], map: ShardMap): readonly string[] {
  const [newest] = hosts.map(({ knownHosts }) => knownHosts).sort((a, b) => b.epoch - a.epoch);
  return newest !== undefined && newest.epoch > map.epoch ? newest.ids : [];
}

function hasData({ lastIndex, failure }: ReplicaState): boolean {
  return lastIndex > 0 && failure !== 'REMOVED';
}

function newestMap(hosts: readonly HostState[], lost: readonly string[]): ShardMap {
  const survivors = hosts.filter((host) => !lost.includes(host.id));
  if (survivors.length === 0) refuse(`only ${hosts.map(({ id }) => id).join(', ')} respond, and are declared lost`);
  const id = survivors.find(({ mapId }) => mapId !== undefined)?.mapId;
  const others = hosts.filter(({ mapId = id }) => mapId !== id).map((host) => host.id);
  if (others.length > 0)
    refuse(
      `${others.join(', ')} follow another map of shards than the other hosts. Stop the hosts that have lost their ` +
        'disks and begun a second map, and declare them lost. Later, let them join with empty directories',
    );
  const maps = hosts.flatMap((host) => host.maps).filter((map) => map.id === id);
  return maps.reduce((a, b) => (b.epoch > a.epoch ? b : a), { ...EMPTY_MAP, id });
}

function assessGroup(id: string, hosts: readonly HostState[], lost: readonly string[], map: ShardMap): GroupLoss {
  const all = hosts.flatMap((host) =>
    host.replicas
      .filter((replica) => replica.group === id && hasData(replica) && !isReplacedMember(map, id, replica.id))
      .map((each) => ({ ...each, host })),
  );
  const working = all.filter(({ failure }) => failure === undefined);
  const [newest] = working.toSorted((a, b) => b.lastTerm - a.lastTerm || b.lastIndex - a.lastIndex);
  const { voters = [], outgoing = [] } = newest?.configuration ?? {};
  const isAlive = ({ id: member, store }: Member): boolean =>
    working.some((each) => each.id === member && (store ?? each.host.store) === each.host.store);
  const isMajority = (half: readonly Member[]): boolean => 2 * half.filter(isAlive).length > half.length;
  const hasMajority = isMajority(voters) && (outgoing.length === 0 || isMajority(outgoing));
  if (!hasMajority) {
    const declared = all.find(({ host }) => lost.includes(host.id));
    if (declared !== undefined)
      refuse(
        `${declared.host.id} is not lost: it responds, and has data of group ${id}. Repeat the recovery without declaring it`,
      );
    const stopped = all.find(({ failure }) => failure !== undefined);
    if (stopped !== undefined && (newest === undefined || isNewer(stopped, newest)))
      refuse(
        `the newest replica of group ${id} has stopped on ${stopped.host.id} (${stopped.failure ?? ''}): ` +
          'repair that host and restart it, or stop it and declare it lost too',
      );
  }
  const record = groupOf(map, id);
  const recorded =
    record === undefined ? [] : hostsOf(record).map((host) => replicaId(nodeId(host), replicaNumberOf(record, host)));
  const members = [...recorded, ...all.map((each) => each.id), ...(record === undefined ? lost.map(nodeId) : [])];
  return { id, hasMajority, newest, members };
}

function isNewer(a: ReplicaState, b: ReplicaState): boolean {
  return (a.lastTerm - b.lastTerm || a.lastIndex - b.lastIndex) > 0;
}

/** The new groups of splits that have no majority yet, but will have one: most of their initial members run. */
export function startingGroups({ map, hosts, groups }: Losses): string[] {
  const isStarting = ({ id, hasMajority }: GroupLoss): boolean => {
    if (hasMajority || !map.moves.some((move) => move.phase === 'copy' && groupOfEpoch(move.id) === id)) return false;
    const { founders = [] } = groupOf(map, id) ?? {};
    const running = founders.filter((member) =>
      hosts.some((host) => host.id === member.id && host.store === (member.initialStore ?? host.store)),
    );
    return 2 * running.length > founders.length;
  };
  return groups.filter(isStarting).map(({ id }) => id);
}
