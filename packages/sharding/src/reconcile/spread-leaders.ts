import { hostOfReplica, replicaId } from '@lolraft/raft-core/internal';
import type { GroupClients } from '../client/group-clients.js';
import { groupOf, replicaNumberOf, type ShardMap } from '../directory/shard-map.js';
import { planLeaders, type PlannedLeader } from '../planner/plan.js';
import type { ServiceView } from '../survey/service-view.js';

/**
 * The transfers that balance leaders over the hosts. It skips groups whose members have priorities, groups in a
 * membership change, which a transfer would abort, and groups whose members have different builds of a declared app,
 * in which the best build leads.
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
    const builds = new Set(view.liveVoters(id).map((host) => view.host(host)?.app?.id));
    const hasOneBuild = builds.size <= 1 || id === map.directory;
    // A group that is left out of `groups` still counts for its leader's host, but is not moved.
    if (!isChanging && hasOneBuild && members.every(({ priority }) => priority === 0))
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
 * Transfers leaderships away from hosts that lead more groups than others. A busy host loses its leaders, so without
 * this one host would eventually lead nearly all. Each call makes only a quarter of the transfers, because a host may
 * be slow only briefly.
 * @throws {RaftError} if a transfer fails. The others are still made.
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
      // A failed transfer, such as to a host that is still loading its state, must not block the others.
      failures.push(error);
    }
  }
  if (failures.length > 0) throw failures[0];
}
