import type { Configuration } from '@lolraft/raft-core';
import { hostOfReplica, numberOfReplica, membersOf } from '@lolraft/raft-core/internal';
import { DIRECTORY, directoryCodec } from '../directory/directory-app.js';
import { groupOf, hostsOf, type ShardGroup, type ShardMap } from '../directory/shard-map.js';
import { encodeOrder } from '../group/orders.js';
import { EPOCH_GAP } from './recover.js';

/** The only host of a cluster that is made of one data directory. */
export interface ForkedHost {
  readonly id: string;
  readonly address: string;
  readonly store: string;
  /** By group: the configuration in which the host is the only voter. */
  readonly groups: ReadonlyMap<string, Configuration>;
}

/**
 * The last command of each group of a cluster that is made of one data directory.
 *
 * - The map gets a new id and loses all other hosts. Otherwise hosts and clients would take the two clusters for one,
 *   and the old one may still run.
 * - Each shard is halted until `settleFork`, because the logs may end at different points of a move.
 * @param id The random id of the new map.
 */
export function forkCommands(map: ShardMap, host: ForkedHost, id: string): Map<string, Uint8Array> {
  const halt = encodeOrder({ type: 'halt', move: Number.MAX_SAFE_INTEGER, drop: [], isForced: true });
  const shards = [...host.groups.keys()].filter((group) => group !== DIRECTORY);
  const commands = new Map(shards.map((group) => [group, halt]));
  commands.set(DIRECTORY, directoryCodec.command.encode({ type: 'recover', map: forkMap(map, host, id) }));
  return commands;
}

function forkMap(map: ShardMap, host: ForkedHost, id: string): ShardMap {
  const names = new Set([...Object.keys(map.groups), ...host.groups.keys()]);
  const { address, store } = host;
  // The logs of the groups may know later moves and replicas than the map does.
  const epoch = map.epoch + EPOCH_GAP;
  return {
    ...map,
    id,
    epoch,
    forked: epoch,
    lostMembers: undefined,
    // Without its target, a move cannot continue, and its source would wait for it.
    moves: map.moves.filter(({ target }) => host.groups.has(target)),
    hosts: { [host.id]: { address, store, zone: map.hosts[host.id]?.zone } },
    groups: Object.fromEntries([...names].map((name) => [name, forkGroup(map, name, host)])),
  };
}

/** A group of which the host has no replica is on no host, until a recovery serves its keys again. */
function forkGroup(map: ShardMap, name: string, host: ForkedHost): ShardGroup {
  const record = groupOf(map, name);
  const configuration = host.groups.get(name);
  const members = configuration === undefined ? [] : membersOf(configuration).map(({ id }) => id);
  const former = [
    ...(record === undefined ? [] : [...hostsOf(record), ...record.left]),
    ...(configuration?.removed ?? []).map(hostOfReplica),
  ];
  const numbers = members.map((member) => [hostOfReplica(member), numberOfReplica(member)] as const);
  const used = Object.entries({ ...record?.replicaNumbers, ...Object.fromEntries(numbers) }).filter(([, n]) => n > 0);
  return {
    founders: [],
    hosts: configuration === undefined ? [] : [host.id],
    left: [...new Set(former)].filter((id) => !members.some((member) => hostOfReplica(member) === id)),
    ...(used.length > 0 && { replicaNumbers: Object.fromEntries(used) }),
  };
}
