import { AppError, groupId, InvalidArgumentError, nodeId, storeId, UnknownEntryError } from '@lolraft/raft-core';
import { hostOfReplica } from '@lolraft/raft-core/internal';
import { describeRange, isEmptyRange, type Key, type KeyRange, sameRange } from '../keys/key-range.js';
import type { HostLocation, MapChange, MapChanged, StepChange } from './changes.js';
import { sameIds, withMembers, withWanted } from './group-records.js';
import { MAX_BOUNDARY, MAX_FORGOTTEN, MAX_GROUPS, MAX_HOSTS, MAX_SHARDS, MAX_ZONE } from './limits.js';
import { amended } from './map-edits.js';
import {
  groupOf,
  groupOfEpoch,
  hostsOf,
  hostWithStore,
  isLaterGroup,
  isRemovedHost,
  type Move,
  type ShardGroup,
  type ShardHostRecord,
  type ShardMap,
  shardsOf,
  type LastVersion,
  withRangeIn,
} from './shard-map.js';

/** `appCode` of a change that cannot be made to this map. */
export const REFUSED = 'SHARD_CHANGE_REFUSED';
/** `appCode` of a change that must wait. A group takes part in one move and one membership change at a time. */
export const BUSY = 'SHARD_BUSY';
/** `appCode` of a change that expected another epoch. */
export const STALE = 'SHARD_MAP_CHANGED';

function refuse(why: string): never {
  throw new AppError(REFUSED, why);
}

/** The result of a change. The epoch increases if the map changes. */
export interface ChangedMap {
  readonly map: ShardMap;
  readonly result: MapChanged;
}

/**
 * Applies a change to the map. This is a pure function.
 * @throws {AppError} with `appCode` `REFUSED`, `BUSY` or `STALE`. The map is then unchanged.
 */
export function changeMap(map: ShardMap, change: MapChange): ChangedMap {
  if ('expected' in change && change.expected !== undefined && change.expected !== map.epoch)
    throw new AppError(STALE, `the map is of epoch ${map.epoch}, not of ${change.expected}: look again`);
  if (change.type === 'recover') {
    const epoch = Math.max(map.epoch + 1, change.map.epoch);
    // The log of a recovered directory may have a policy that no host has seen.
    return { map: { ...change.map, policy: change.map.policy ?? map.policy, epoch }, result: { epoch } };
  }
  if (change.type === 'amend') {
    const next = amended(map, change);
    return { map: next, result: { epoch: next.epoch } };
  }
  const { type } = change.type === 'withStores' ? change.change : change;
  if (map.epoch === 0 && type !== 'found') throw new AppError(BUSY, 'the map of shards is not founded yet');
  const changed = applyChange(map, change);
  const next = changed === map ? map : { ...changed, epoch: map.epoch + 1 };
  const move = change.type === 'move' ? next.moves.find(({ range }) => sameRange(range, change.range)) : undefined;
  return { map: next, result: { epoch: next.epoch, ...(move === undefined ? undefined : { move: move.id }) } };
}

function applyChange(map: ShardMap, change: Exclude<MapChange, { type: 'recover' | 'amend' }>): ShardMap {
  switch (change.type) {
    case 'found':
      return bootstrap(map, change);
    case 'host':
      if (isRemovedHost(map, change.id)) refuse(`host ${change.id} was removed: an administrator has to add it again`);
      return withHost(map, change);
    case 'withStores':
      return Object.entries(change.stores).reduce(withStore, applyChange(map, change.change));
    case 'drain':
      return drain(map, change);
    case 'forget':
      return forget(map, change.id);
    case 'removeHost':
      return removeHost(map, change);
    case 'admitHost':
      return admitHost(map, change.id);
    case 'move':
      if (map.isRestoring === true && (change.to === map.first || beginsInFirst(map, change.range)))
        throw new AppError(BUSY, `group ${map.first} restores a backup: wait for its end`, { retryable: true });
      return beginMove(map, change.range, change.to);
    case 'restore':
      // A late request must not move a shard that has arrived.
      return beginsInFirst(map, change.range) ? beginMove(map, change.range, change.to) : map;
    case 'restored': {
      const { isRestoring, ...restored } = map;
      return isRestoring === true ? { ...restored, keepsFirst: true } : map;
    }
    case 'lastVersion':
      return withLastVersion(map, change);
    case 'place':
      return place(map, change.group, change.hosts);
    case 'step':
    case 'placed':
    case 'remove':
      return step(map, change);
    case 'identify':
      return map.id === undefined ? { ...map, id: change.id } : map;
    case 'configure':
      return configure(map, change);
    case 'members':
      return recordMembers(map, change);
    case 'split':
      return withAutomaticSplits(beginMove(map, change.range, change.to), [change.range.from]);
    case 'tombstone':
      return withTombstone(map, change);
    case 'keepSplit':
      return keepSplit(map, change.at);
    default:
      // A change from a newer build. Skipping it would make replicas diverge (rule 20).
      throw new UnknownEntryError(`this build does not know the change ${JSON.stringify(change satisfies never)}`);
  }
}

function withLastVersion(map: ShardMap, { version, isFinal }: LastVersion): ShardMap {
  const { lastVersion: last } = map;
  if (last?.version === version && (last.isFinal || !isFinal)) return map;
  if (last?.isFinal === true) refuse(`the data has version ${last.version} for good`);
  if (isFinal && last?.version !== version) refuse(`version ${version} has not been proposed`);
  return { ...map, lastVersion: { version, isFinal } };
}

function configure(map: ShardMap, change: Extract<MapChange, { type: 'configure' }>): ShardMap {
  const { policy, replicas = map.replicas, unlessSet } = change;
  if (map.id === undefined) throw new AppError(BUSY, 'the map of shards has no id yet', { retryable: true });
  if (unlessSet === true && map.policy !== undefined) return map;
  checkReplicas(replicas);
  return { ...map, replicas, policy: { ...map.policy, ...policy } };
}

function checkReplicas(replicas: number): void {
  if (!Number.isSafeInteger(replicas) || replicas < 1) refuse(`a group cannot have ${replicas} replicas`);
}

// ---- hosts ----

function bootstrap(map: ShardMap, change: Extract<MapChange, { type: 'found' }>): ShardMap {
  const { group, directory, hosts, replicas, cuts = [], isRestoring, inherited: { policy, removals } = {} } = change;
  // All initial hosts propose the same change, and the first one wins.
  if (map.epoch > 0) return map;
  checked(() => groupId(group));
  if (isLaterGroup(group)) refuse(`${group} is a name for later groups: choose another one for the first`);
  checkReplicas(replicas);
  checkSplitKeys(cuts);
  const initial = {
    ...map,
    first: group,
    shards: [{ from: '', group }],
    replicas,
    ...(isRestoring && { isRestoring }),
    ...(policy && { policy }),
    ...(removals && { removals: removals.slice(-MAX_HOSTS) }),
  };
  const all = hosts.reduce(withHost, cuts.length === 0 ? initial : { ...initial, cuts });
  const ids = checkHosts(
    all,
    hosts.map(({ id }) => id),
  );
  const groups = { [group]: newGroup(all, ids) };
  if (directory === undefined) return { ...all, groups };
  checked(() => groupId(directory));
  if (directory === group) refuse(`group ${group} cannot have both the keys and their map`);
  return { ...all, directory, groups: { ...groups, [directory]: newGroup(all, ids) } };
}

/** Checks the initial split keys. Each adds a group, in addition to the first group and the directory. */
function checkSplitKeys(cuts: readonly Key[]): void {
  if (cuts.length + 2 > MAX_GROUPS) refuse(`there can be ${MAX_GROUPS - 1} shards at the beginning`);
  cuts.forEach((key, i) => {
    if (key.length > MAX_BOUNDARY) refuse(`a shard begins at a key of at most ${MAX_BOUNDARY} characters`);
    if (key <= (cuts[i - 1] ?? '')) refuse('the keys at which shards are to begin are out of order');
  });
}

function withHost(map: ShardMap, { id, address, zone }: HostLocation): ShardMap {
  checked(() => nodeId(id));
  if (address.length === 0) refuse(`host ${id} has no address`);
  if (zone !== undefined && (zone.length === 0 || zone.length > MAX_ZONE))
    refuse(`the zone of host ${id} must have 1 to ${MAX_ZONE} characters`);
  const known = Object.hasOwn(map.hosts, id) ? map.hosts[id] : undefined;
  if (known === undefined && Object.keys(map.hosts).length >= MAX_HOSTS) refuse(`there are ${MAX_HOSTS} hosts already`);
  if (known?.address === address && known.zone === zone) return map;
  const host: ShardHostRecord = { ...known, address, zone };
  return { ...map, hosts: { ...map.hosts, [id]: host } };
}

function withStore(map: ShardMap, [id, store]: readonly [string, string]): ShardMap {
  const host = Object.hasOwn(map.hosts, id) ? map.hosts[id] : undefined;
  if (host === undefined) return refuse(`there is no host ${id}`);
  checked(() => storeId(store));
  return host.store === store ? map : { ...map, hosts: { ...map.hosts, [id]: hostWithStore(host, store) } };
}

function forget(map: ShardMap, host: string): ShardMap {
  if (!Object.hasOwn(map.hosts, host)) return map;
  for (const [id, group] of Object.entries(map.groups))
    if (hostsOf(group).includes(host)) refuse(`group ${id} is on host ${host}: drain the host first`);
  const next = { ...map, hosts: without(map.hosts, host) };
  const store = map.id === undefined ? undefined : map.hosts[host]?.store;
  return store === undefined ? next : { ...next, forgotten: [...(map.forgotten ?? []), store].slice(-MAX_FORGOTTEN) };
}

function removeHost(map: ShardMap, { id, time }: Extract<MapChange, { type: 'removeHost' }>): ShardMap {
  checked(() => nodeId(id));
  if (isRemovedHost(map, id)) return map;
  const { removals = [] } = map;
  const last = removals.find((each) => each.id === id);
  const removal = { id, time: Math.max(time, last?.time ?? 0), store: map.hosts[id]?.store ?? last?.store };
  return { ...forget(map, id), removals: [...removals.filter((each) => each !== last), removal].slice(-MAX_HOSTS) };
}

function admitHost(map: ShardMap, id: string): ShardMap {
  if (!isRemovedHost(map, id)) return map;
  return { ...map, removals: map.removals?.map((each) => (each.id === id ? { ...each, isAdmitted: true } : each)) };
}

function drain(map: ShardMap, { id, isLeaving }: Extract<MapChange, { type: 'drain' }>): ShardMap {
  const host = Object.hasOwn(map.hosts, id) ? map.hosts[id] : undefined;
  if (host === undefined) return refuse(`there is no host ${id}`);
  const { isLost, ...record } = host;
  if ((host.isLeaving ?? false) === isLeaving && isLost !== true) return map;
  return { ...map, hosts: { ...map.hosts, [id]: { ...record, isLeaving } } };
}

function checkHosts({ hosts }: ShardMap, hostIds: readonly string[], left: readonly string[] = []): string[] {
  const ids = [...new Set(hostIds)].sort();
  if (ids.length === 0) refuse('a group needs a host');
  if (ids.length < hostIds.length) refuse('a group has one replica on a host');
  for (const id of ids) {
    if (!Object.hasOwn(hosts, id)) refuse(`there is no host ${id}`);
    if (left.includes(id)) refuse(`the group has left host ${id}, and a group never comes back to a host`);
  }
  return ids;
}

// ---- groups ----

/** Makes a group. A bootstrap record binds all initial members, so it gets none if one host's store is not known. */
function newGroup({ hosts }: ShardMap, ids: readonly string[]): ShardGroup {
  const hasRecord = ids.every((id) => hosts[id]?.store !== undefined);
  const founders = ids.map((id) => ({
    id,
    address: hosts[id]?.address ?? '',
    ...(hasRecord && { initialStore: hosts[id]?.store }),
  }));
  return { founders, hosts: ids, left: [] };
}

function groupIn(map: ShardMap, id: string): ShardGroup {
  return groupOf(map, id) ?? refuse(`there is no group ${id}`);
}

function place(map: ShardMap, id: string, hostIds: readonly string[]): ShardMap {
  const group = groupIn(map, id);
  const wanted = checkHosts(map, hostIds, map.id === undefined ? group.left : []);
  if (sameIds(group.wanted ?? group.hosts, wanted)) return map;
  if (map.id !== undefined)
    return { ...map, groups: { ...map.groups, [id]: withWanted(group, wanted, map.epoch + 1) } };
  if (group.wanted !== undefined) throw new AppError(BUSY, `group ${id} is on its way to other hosts`);
  return { ...map, groups: { ...map.groups, [id]: { ...group, wanted } } };
}

function recordMembers(map: ShardMap, { group: id, members }: Extract<MapChange, { type: 'members' }>): ShardMap {
  const before = groupIn(map, id);
  const group = withMembers(before, members, map.epoch + 1);
  if (group === before) return map;
  const unknown = members
    .map((member) => ({ id: hostOfReplica(member.id), address: member.address }))
    .filter((host) => group.hosts.includes(host.id) && !Object.hasOwn(map.hosts, host.id));
  const all = unknown.reduce(withHost, map);
  checkHosts(all, group.hosts);
  return { ...all, groups: { ...map.groups, [id]: group } };
}

function withTombstone(map: ShardMap, { group: id, host }: Extract<MapChange, { type: 'tombstone' }>): ShardMap {
  const group = groupIn(map, id);
  if (hostsOf(group).includes(host)) refuse(`group ${id} is on host ${host}: place it elsewhere`);
  if (group.left.includes(host)) return map;
  return { ...map, groups: { ...map.groups, [id]: { ...group, left: [...group.left, host] } } };
}

/** Records the progress of a change. A late or duplicate step has no effect. */
function step(map: ShardMap, change: StepChange): ShardMap {
  if (change.type === 'step') return stepMove(map, change.move, change.phase);
  const group = groupOf(map, change.group);
  if (group === undefined) return map;
  if (change.type === 'remove') {
    const isUsed =
      change.group === map.directory ||
      map.shards.some((shard) => shard.group === change.group) ||
      map.moves.some(({ source, target }) => source === change.group || target === change.group);
    return isUsed ? map : { ...map, groups: without(map.groups, change.group) };
  }
  if (group.wanted === undefined || !sameIds(group.wanted, change.hosts)) return map;
  const { founders, hosts, wanted, left, replicaNumbers } = group;
  const gone = hosts.filter((id) => !wanted.includes(id));
  const placed = { founders, hosts: wanted, left: [...left, ...gone], ...(replicaNumbers && { replicaNumbers }) };
  return { ...map, groups: { ...map.groups, [change.group]: placed } };
}

// ---- moves ----

function beginsInFirst(map: ShardMap, range: KeyRange): boolean {
  return shardsOf(map, range)[0]?.group === map.first;
}

function beginMove(map: ShardMap, range: KeyRange, to: string | readonly string[]): ShardMap {
  if (isEmptyRange(range)) refuse(`there is no key from ${describeRange(range)}`);
  for (const key of [range.from, range.to ?? ''])
    if (key.length > MAX_BOUNDARY) refuse(`a shard begins at a key of at most ${MAX_BOUNDARY} characters`);
  const existing = map.moves.find(
    (move) => sameRange(move.range, range) && (move.target === to || typeof to !== 'string'),
  );
  if (existing !== undefined) return map;
  const parts = shardsOf(map, range);
  const sources = new Set(parts.map(({ group }) => group));
  if (sources.size > 1)
    refuse(`the keys from ${describeRange(range)} are in ${[...sources].join(' and ')}: move one part at a time`);
  const [source = ''] = sources;
  if (source === to) return map;
  const id = map.epoch + 1;
  const target = typeof to === 'string' ? to : groupOfEpoch(id);
  let { groups } = map;
  if (to === map.directory) refuse(`group ${to} has the map of shards, and no keys`);
  if (typeof to === 'string') groupIn(map, to);
  else {
    if (Object.keys(groups).length >= MAX_GROUPS) refuse(`there are ${MAX_GROUPS} groups already`);
    const hosts = checkHosts(map, to);
    groups = { ...groups, [target]: newGroup(map, hosts) };
  }
  for (const { source: from, target: into } of map.moves)
    for (const group of [source, target])
      if (group === from || group === into)
        throw new AppError(BUSY, `group ${group} takes part in another move: wait for its end`, { retryable: true });
  if (withRangeIn(map.shards, range, target).length > MAX_SHARDS) refuse(`there are ${MAX_SHARDS} shards already`);
  const move: Move = { id, range, source, target, phase: 'copy' };
  // Drop the initial split key now, so that a cancelled split does not start again.
  const cuts = map.cuts?.filter((key) => key !== range.from);
  return { ...map, groups, moves: [...map.moves, move], ...(cuts === undefined ? undefined : { cuts }) };
}

const PREVIOUS_PHASE: Readonly<Record<'switch' | 'cancel' | 'clean', Move['phase']>> = {
  switch: 'copy',
  cancel: 'copy',
  clean: 'switch',
};

function stepMove(map: ShardMap, id: number, phase: Extract<StepChange, { type: 'step' }>['phase']): ShardMap {
  const move = map.moves.find((each) => each.id === id);
  if (move === undefined) return map;
  if (phase === 'done') {
    const isOver = move.phase === 'clean' || move.phase === 'cancel';
    return isOver ? withAutomaticSplits({ ...map, moves: map.moves.filter((each) => each !== move) }) : map;
  }
  // The switch is the commit point: after it a move is never cancelled, and before it the source releases nothing.
  if (move.phase !== PREVIOUS_PHASE[phase]) return map;
  return {
    ...map,
    moves: map.moves.map((each) => (each === move ? { ...move, phase } : each)),
    shards: phase === 'switch' ? withRangeIn(map.shards, move.range, move.target) : map.shards,
  };
}

/** Adds keys, and drops those at which no shard begins, now or after a move. */
function withAutomaticSplits(map: ShardMap, added: readonly Key[] = []): ShardMap {
  const keys = [...new Set([...(map.automaticSplits ?? []), ...added])];
  if (keys.length === 0) return map;
  const used = new Set([...map.shards.map(({ from }) => from), ...map.moves.map(({ range }) => range.from)]);
  return { ...map, automaticSplits: keys.filter((key) => used.has(key)) };
}

function keepSplit(map: ShardMap, at: Key): ShardMap {
  const { automaticSplits = [] } = map;
  return automaticSplits.includes(at) ? { ...map, automaticSplits: automaticSplits.filter((key) => key !== at) } : map;
}

// ---- helpers ----

function without<T>(record: Readonly<Record<string, T>>, key: string): Readonly<Record<string, T>> {
  return Object.fromEntries(Object.entries(record).filter(([each]) => each !== key));
}

function checked(check: () => unknown): void {
  try {
    check();
  } catch (error) {
    if (error instanceof InvalidArgumentError) refuse(error.message);
    throw error;
  }
}
