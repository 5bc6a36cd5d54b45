import { hostOfReplica, replicaId } from '@lolraft/raft-core/internal';
import type { GroupClients } from '../client/group-clients.js';
import { groupOf, replicaNumberOf, type ShardMap } from '../directory/shard-map.js';
import { planLeaders, type PlannedLeader } from '../planner/plan.js';
import type { ServiceView } from '../survey/service-view.js';

/**
 * The transfers after which hosts lead alike many groups. A group stays if its members have priorities, or change: a
 * transfer would end that change.
 */
export function leaderTransfers(view: ServiceView): PlannedLeader[] {
  const { map } = view;
  const leaders = new Map<string, string>();
  const groups: Record<string, ShardMap['groups'][string]> = {};
  for (const [id, group] of Object.entries(map.groups)) {
    const leader = view.leader(id);
    if (leader?.leadership === undefined) continue;
    leaders.set(id, hostOfReplica(leader.id));
    const { members, committed } = leader.leadership.membership;
    const isChanging =
      !committed || group.wanted !== undefined || group.hosts.some((host) => !view.voters(id).includes(host));
    // Without its hosts, a group counts for the host of its leader, and stays there.
    if (!isChanging && members.every(({ priority }) => priority === 0))
      groups[id] = { ...group, hosts: view.liveVoters(id) };
  }
  return planLeaders({ ...map, groups }, leaders);
}

/** @throws {RaftError} */
export async function transferLeader(
  map: ShardMap,
  groups: Pick<GroupClients, 'call'>,
  { group, to }: PlannedLeader,
): Promise<void> {
  const record = groupOf(map, group);
  if (record === undefined) return;
  await groups.call(group, map, (client) => client.transferLeadership(replicaId(to, replicaNumberOf(record, to))));
}

/**
 * Hands over leaderships from hosts that lead more groups than others. A busy host loses its leaders to others, so
 * without this one host would lead nearly all after a while. It makes only a quarter of the transfers, because a host
 * may be slow for a moment only.
 * @throws {RaftError} if a group keeps its leader. Others have gone nevertheless.
 */
export async function spreadLeaders(view: ServiceView, groups: Pick<GroupClients, 'call'>): Promise<void> {
  if (view.map.directory === undefined) return;
  const transfers = leaderTransfers(view);
  let left = Math.ceil(transfers.length / 4);
  const failures: unknown[] = [];
  for (const transfer of transfers) {
    if (left === 0) break;
    try {
      await transferLeader(view.map, groups, transfer);
      left--;
    } catch (error) {
      // One that cannot go, such as to a host that still loads its state, keeps no other from going.
      failures.push(error);
    }
  }
  if (failures.length > 0) throw failures[0];
}
