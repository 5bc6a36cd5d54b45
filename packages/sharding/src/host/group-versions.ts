import type { RaftHost } from '@lolraft/raft-core';
import { REPLICA_IDS_SINCE, replicaId, tryRaise, versionedGroup, membersOf } from '@lolraft/raft-core/internal';
import { groupOf, type ShardMap } from '../directory/shard-map.js';

/** In milliseconds. A failed attempt is retried after the next read of the map. */
const TIMEOUT = 2_000;

/**
 * Raises the cluster version of the groups that this host leads, if they need it: to return to a host, or to get a key
 * in fragments while a member is away. Members that are down do not hold that up, or a dead one could never be
 * replaced. A map has an id only once the directory has that version, which says that all hosts support it.
 * @throws {RaftError} if a member runs an older build nevertheless.
 */
export async function raiseGroupVersions(host: Pick<RaftHost, 'id' | 'groups'>, map: ShardMap): Promise<void> {
  if (map.id === undefined) return;
  const due = [...host.groups.values()].filter((group) => {
    const { id, failure, isLeader, configuration } = group;
    if (failure !== undefined || !isLeader || configuration.clusterVersion >= REPLICA_IDS_SINCE) return false;
    const present = [replicaId(host.id, group.replica), ...group.connectedPeers];
    const isMemberAway = membersOf(configuration).some((member) => !present.includes(member.id));
    return (
      groupOf(map, id)?.replicaNumbers !== undefined || (isMemberAway && map.moves.some(({ target }) => target === id))
    );
  });
  const wish = { versions: [REPLICA_IDS_SINCE], waitsForAbsent: false };
  const errors = await Promise.all(due.map((group) => tryRaise(versionedGroup(group, TIMEOUT), wish)));
  for (const error of errors) if (error?.retryable === false) throw error;
}
