import {
  assessReplicas,
  checkDeclared,
  hasData,
  replicasWithData,
  type Survivor,
  undeclared,
} from '@lolraft/raft-client/internal';
import { AppError, type NodeId, nodeId } from '@lolraft/raft-core';
import { hostOfReplica, isBootstrapRecord, replicaId, membersOf } from '@lolraft/raft-core/internal';
import { REFUSED } from '../directory/change-map.js';
import { DIRECTORY } from '../directory/directory-app.js';
import {
  EMPTY_MAP,
  groupOf,
  groupOfEpoch,
  hostsOf,
  isRetired,
  replicaNumberOf,
  type ShardMap,
} from '../directory/shard-map.js';
import { isExcludedBy } from './generations.js';
import type { HostState } from './recovery-service.js';

export function refuse(why: string): never {
  throw new AppError(REFUSED, why);
}

export interface GroupLoss {
  readonly id: string;
  readonly hasMajority: boolean;
  /** The replica with the newest log. Undefined if none has survived. */
  readonly newest: Survivor<HostState> | undefined;
  /** All member ids that the group is known to have, or to have had. */
  readonly members: readonly NodeId[];
}

/** The state of a service after a loss of hosts. */
export interface Losses {
  /** The hosts that respond, and were not removed from the service. */
  readonly hosts: readonly HostState[];
  /** The hosts that are declared lost. One that has lost only its disk may respond. */
  readonly lost: readonly string[];
  /** The hosts that respond, but have missed an earlier recovery of the directory. */
  readonly excluded: readonly HostState[];
  /** The newest map of this service that any host has. It may be stale, or empty. */
  readonly map: ShardMap;
  readonly groups: readonly GroupLoss[];
}

/** @throws {AppError} if the hosts contradict the declaration, or some of them are not accounted for. */
export function assessLosses(responding: readonly HostState[], lost: readonly string[]): Losses {
  const mapId = commonMapId(responding, lost);
  const mapsOf = (states: readonly HostState[]): ShardMap[] =>
    states.flatMap((host) => host.maps).filter(({ id }) => id === mapId);
  // A host that has missed a recovery takes no part, even if it has not noticed that yet. Nor does a removed one.
  const generation = Math.max(
    ...responding.map(({ generations }) => generations.latest),
    ...mapsOf(responding).map((each) => each.generation ?? 0),
  );
  const current = responding.filter(({ generations }) => !isExcludedBy(generations, generation));
  if (current.length === 0)
    refuse(
      'all hosts that respond have missed an earlier recovery: ask another host, or recover from a data directory',
    );
  const map = mapsOf(current)
    .filter((each) => (each.generation ?? 0) === generation)
    .reduce((a, b) => (b.epoch > a.epoch ? b : a), { ...EMPTY_MAP, id: mapId });
  const hosts = current.filter(({ store }) => map.forgotten?.includes(store) !== true);
  const excluded = responding.filter((host) => !current.includes(host));
  const present = hosts.flatMap(({ replicas }) =>
    replicas.filter((each) => hasData(each) && !isRetired(map, each.group)),
  );
  const ids = new Set([DIRECTORY, ...Object.keys(map.groups), ...present.map(({ group }) => group)]);
  const groups = [...ids].map((id) => assessGroup(id, hosts, lost, map));
  const used = groups.flatMap((loss) => possibleHosts(loss, map, hosts));
  checkDeclared(responding, used, lost, hosts);
  return { hosts, lost, excluded, map, groups };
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

/** The hosts in the newest note, if it is newer than `map`. A host that has restarted has a note, but no map. */
function laterHosts(hosts: readonly HostState[], map: ShardMap): readonly string[] {
  const [newest] = hosts.map(({ knownHosts }) => knownHosts).sort((a, b) => b.epoch - a.epoch);
  return newest !== undefined && newest.epoch > map.epoch ? newest.ids : [];
}

function commonMapId(hosts: readonly HostState[], lost: readonly string[]): string | undefined {
  const id = undeclared(hosts, lost).find(({ mapId }) => mapId !== undefined)?.mapId;
  const others = hosts.filter(({ mapId = id }) => mapId !== id).map((host) => host.id);
  if (others.length > 0)
    refuse(
      `${others.join(', ')} follow another map of shards than the other hosts. Stop the hosts that have lost their ` +
        'disks and begun a second map, and declare them lost. Later, let them join with empty directories',
    );
  return id;
}

function assessGroup(id: string, hosts: readonly HostState[], lost: readonly string[], map: ShardMap): GroupLoss {
  const replaced =
    map.lostMembers !== undefined && Object.hasOwn(map.lostMembers, id) ? (map.lostMembers[id] ?? []) : [];
  const all = replicasWithData(hosts, id).filter((each) => !replaced.includes(each.id));
  const { hasMajority, newest } = assessReplicas(id, all, lost);
  const record = groupOf(map, id);
  const recorded =
    record === undefined ? [] : hostsOf(record).map((host) => replicaId(nodeId(host), replicaNumberOf(record, host)));
  const members = [...recorded, ...all.map((each) => each.id), ...(record === undefined ? lost.map(nodeId) : [])];
  return { id, hasMajority, newest, members };
}

/**
 * The new groups of splits that have no majority yet, but will have one. With a bootstrap record, most initial members
 * must run for that. Without one, all must.
 */
export function startingGroups({ map, hosts, groups }: Losses): string[] {
  const isStarting = ({ id, hasMajority }: GroupLoss): boolean => {
    if (hasMajority || !map.moves.some((move) => move.phase === 'copy' && groupOfEpoch(move.id) === id)) return false;
    const { founders = [] } = groupOf(map, id) ?? {};
    const running = founders.filter((member) =>
      hosts.some((host) => host.id === member.id && host.store === (member.initialStore ?? host.store)),
    );
    const hasMajorityRunning = 2 * running.length > founders.length;
    return hasMajorityRunning && (isBootstrapRecord(founders) || running.length === founders.length);
  };
  return groups.filter(isStarting).map(({ id }) => id);
}
