import type { RecoveryRecord } from '../group/orders.js';
import type { MemberOption } from '@lolraft/raft-core';
import { ALL_KEYS, commonRange, type Key, type KeyRange } from '../keys/key-range.js';
import type { ShardPolicy } from './policy.js';

/** A host that groups can be placed on. */
export interface ShardHostRecord {
  /** Where other hosts and clients reach the host. */
  readonly address: string;
  /** The host's failure domain, such as a rack or availability zone. By default each host is its own. */
  readonly zone?: string | undefined;
  /** The host is drained: it gets no new replicas, and its replicas move away. */
  readonly isLeaving?: boolean | undefined;
  /** A recovery has set `isLeaving`. Both flags are cleared when the host joins with another data directory. */
  readonly isLost?: boolean | undefined;
  /** The id of the data directory that the host ran with last. Absent until the directory has cluster version 4. */
  readonly store?: string | undefined;
}

/** The last removal of a host. It stays after the name has returned, because it revokes older certificates. */
export interface HostRemoval {
  readonly id: string;
  /** The time of the removal, in milliseconds since 1970. */
  readonly time: number;
  /** The data directory that the host had. */
  readonly store?: string | undefined;
  /** An administrator has added the name again. */
  readonly isAdmitted?: true | undefined;
}

/** A group, and the hosts that it lives on. */
export interface ShardGroup {
  /**
   * The group's initial members, at the addresses that they had. All others join it. If they have stores, they are its
   * bootstrap record. They never change, not even if a host gets another store.
   */
  readonly founders: readonly MemberOption[];
  /** The group's members, as far as the directory knows. */
  readonly hosts: readonly string[];
  /** The target hosts of a placement in progress. Absent if there is none. */
  readonly wanted?: readonly string[] | undefined;
  /** Hosts that the group has left: the tombstones of their replicas. It can return only if the map has an id. */
  readonly left: readonly string[];
  /** The number of the group's last replica on each host to which it has returned. On other hosts, the number is 0. */
  readonly replicaNumbers?: Readonly<Record<string, number>> | undefined;
}

/** From `from` on, up to the next shard, keys are in this group. */
export interface Shard {
  readonly from: Key;
  readonly group: string;
}

/**
 * - `copy`: the source serves the range, and the target gets a copy.
 * - `switch`: the move is committed. The source stops serving the range, and then the target starts.
 * - `clean`: the target serves it. The source deletes its copy.
 * - `cancel`: the move is cancelled. The source serves the range, and the target deletes its copy.
 */
export type MovePhase = 'copy' | 'switch' | 'clean' | 'cancel';

/** A range on its way from one group to another. */
export interface Move {
  /** The epoch in which the move began. So ids are unique and increasing. */
  readonly id: number;
  readonly range: KeyRange;
  readonly source: string;
  readonly target: string;
  readonly phase: MovePhase;
}

/** @internal No group migrates beyond this version. */
export interface LastVersion {
  readonly version: number;
  /** If set, the version never changes, and the groups may end their logs of calls. */
  readonly isFinal: boolean;
}

/** @internal The cluster version from which a map may have a `lastVersion`, and a shard may log changes. */
export const LAST_VERSION_SINCE = 11;

/**
 * The state of the directory: which group serves which keys, on which hosts. It is an immutable plain value.
 *
 * Clients route by `shards`. During a switch it already names the target, which accepts calls as soon as it safely
 * can.
 */
export interface ShardMap {
  /** The map's version, which increases with each change. 0 before the bootstrap. */
  readonly epoch: number;
  /** A random id. A host follows only the map whose id it stores. Absent until the directory has cluster version 5. */
  readonly id?: string | undefined;
  /** The settings that override `DEFAULT_POLICY`. Without a policy, nothing is automatic. */
  readonly policy?: Partial<ShardPolicy> | undefined;
  /** The stores of the last hosts that were forgotten. A host with one of them does not join again. */
  readonly forgotten?: readonly string[] | undefined;
  /** The removals of hosts, oldest first. Absent until the directory has cluster version 7. */
  readonly removals?: readonly HostRemoval[] | undefined;
  /** Keys at which the service has split shards automatically. It merges shards only at these keys. */
  readonly automaticSplits?: readonly Key[] | undefined;
  /** By group: the ids of the members that a recovery has removed, because their hosts were declared lost. */
  readonly lostMembers?: Readonly<Record<string, readonly string[]>> | undefined;
  /** The epoch at which the map was last recovered from a single data directory. */
  readonly forked?: number | undefined;
  /** A number that grows with each recovery of the directory. Absent before the first one. See `HostGenerations`. */
  readonly generation?: number | undefined;
  /** The last recovery of the directory itself. */
  readonly recovery?: RecoveryRecord | undefined;
  /**
   * A host has made this map from the reports of the shards, because the directory is unavailable. It may lack groups
   * and hosts, so it serves only for routing and for the status.
   */
  readonly isInferred?: true | undefined;
  readonly hosts: Readonly<Record<string, ShardHostRecord>>;
  readonly groups: Readonly<Record<string, ShardGroup>>;
  /** The group that initially had all keys. */
  readonly first: string;
  /** The group of this map itself, if it is placed like the others. It has no keys. */
  readonly directory?: string | undefined;
  /** The shards, in key order. The first shard begins at the empty key. */
  readonly shards: readonly Shard[];
  /** The initial split keys that are still pending. The hosts split at them, move by move. */
  readonly cuts?: readonly Key[] | undefined;
  /** @internal The first group has staged shards of a backup, which only the change `restore` moves. */
  readonly isRestoring?: true | undefined;
  /** @internal A restore has left the first group without keys. It stays, because commands use it by default. */
  readonly keepsFirst?: true | undefined;
  /** @internal For a declared app: the `version` at which its logs of calls end. See `switch/service-switch.ts`. */
  readonly lastVersion?: LastVersion | undefined;
  readonly moves: readonly Move[];
  /** How many replicas a group is to have. */
  readonly replicas: number;
}

/** In an inferred map, the placeholder group for ranges that no leader has reported. */
export const UNKNOWN_GROUP = 'unknown';

export const EMPTY_MAP: ShardMap = {
  epoch: 0,
  hosts: {},
  groups: {},
  first: '',
  shards: [],
  moves: [],
  replicas: 3,
};

/** How many replicas a group should have. A service on one host needs no redundancy, unless a recovery left it so. */
export function replicasWanted(
  { replicas, lostMembers = {} }: Pick<ShardMap, 'replicas' | 'lostMembers'>,
  usableHosts: number,
): number {
  return usableHosts > 1 || Object.keys(lostMembers).length > 0 ? replicas : usableHosts;
}

/** A shard with its end. */
export interface ShardRange extends KeyRange {
  readonly group: string;
}

/** The part of the range that each shard has, in order of keys. */
export function shardsOf({ shards }: Pick<ShardMap, 'shards'>, range: KeyRange): ShardRange[] {
  const parts: ShardRange[] = [];
  const first = lastFrom(shards, range.from);
  for (let i = first; i < shards.length; i++) {
    const shard = shards[i] as Shard;
    if (i > first && range.to !== undefined && shard.from >= range.to) break;
    const end = shards[i + 1]?.from;
    const to = range.to === undefined || (end !== undefined && end < range.to) ? end : range.to;
    parts.push({ from: shard.from > range.from ? shard.from : range.from, to, group: shard.group });
  }
  return parts;
}

/** The shards that have any of the keys, with their full ranges, in key order. */
export function shardsWith(map: Pick<ShardMap, 'shards'>, keys: readonly KeyRange[]): ShardRange[] {
  return shardsOf(map, ALL_KEYS).filter((shard) => keys.some((range) => commonRange(shard, range) !== undefined));
}

/** The last shard that begins at `key` or before it. */
export function lastFrom(shards: readonly Shard[], key: Key): number {
  let low = 0;
  let high = shards.length;
  while (high - low > 1) {
    const middle = (low + high) >>> 1;
    if ((shards[middle] as Shard).from <= key) low = middle;
    else high = middle;
  }
  return low;
}

/** The shards after the range has gone to a group; neighbours that are in one group are one shard. */
export function withRangeIn(shards: readonly Shard[], range: KeyRange, group: string): Shard[] {
  const after = range.to === undefined ? [] : shardsOf({ shards }, { from: range.to });
  const all = [
    ...shards.filter(({ from }) => from < range.from),
    { from: range.from, group },
    ...after.map(({ from, group: other }) => ({ from, group: other })),
  ];
  return all.filter((shard, i) => shard.group !== all[i - 1]?.group);
}

const LATER_GROUP = /^shard-(\d+)$/;

/** The id of a group that is created in this epoch. */
export function groupOfEpoch(epoch: number): string {
  return `shard-${epoch}`;
}

/** Whether a move created the group. Such groups start without keys, while the first group starts with all. */
export function isLaterGroup(group: string): boolean {
  return LATER_GROUP.test(group);
}

/** Whether the group has been removed permanently. */
export function isRetired(map: ShardMap, group: string): boolean {
  if (map.epoch === 0 || Object.hasOwn(map.groups, group)) return false;
  const epoch = LATER_GROUP.exec(group)?.[1];
  return group === map.first || (epoch !== undefined && Number(epoch) <= map.epoch);
}

/** The epoch in which a group was created. 0 for the first group and the directory. */
export function epochOfGroup(group: string): number {
  return Number(LATER_GROUP.exec(group)?.[1] ?? 0);
}

/** The record of a host that runs with this data directory. */
export function hostWithStore(host: ShardHostRecord, store: string): ShardHostRecord {
  const { isLost, ...record } = host;
  return isLost === true && host.store !== store ? { ...record, isLeaving: false, store } : { ...host, store };
}

/** Whether the host was removed, and no administrator has added its name again. */
export function isRemovedHost({ hosts, removals = [] }: ShardMap, host: string): boolean {
  return !Object.hasOwn(hosts, host) && removals.some(({ id, isAdmitted }) => id === host && isAdmitted !== true);
}

/** Whether this is the data directory of a host that was forgotten or removed. */
export function isForgottenStore({ forgotten = [], removals = [] }: ShardMap, store: string): boolean {
  return forgotten.includes(store) || removals.some((removal) => removal.store === store);
}

/** The group's current hosts and the target hosts of its placement. */
export function hostsOf({ hosts, wanted = [] }: ShardGroup): string[] {
  return [...new Set([...hosts, ...wanted])];
}

/** The number of the replica that the group has on a host, is to get, or had last. */
export function replicaNumberOf({ replicaNumbers = {} }: ShardGroup, host: string): number {
  return Object.hasOwn(replicaNumbers, host) ? (replicaNumbers[host] ?? 0) : 0;
}

export function groupOf({ groups }: Pick<ShardMap, 'groups'>, id: string): ShardGroup | undefined {
  return Object.hasOwn(groups, id) ? groups[id] : undefined;
}
