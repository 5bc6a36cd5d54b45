import { type MemberChange, type MemberStatus, nodeId } from '@lolraft/raft-core';
import { hostOfReplica, numberOfReplica, replicaId } from '@lolraft/raft-core/internal';
import type { MapChange } from '../directory/changes.js';
import { sameIds, withMembers } from '../directory/group-records.js';
import { groupOf, hostsOf, replicaNumberOf, type ShardGroup } from '../directory/shard-map.js';
import type { GroupState } from '../survey/reports.js';
import type { ServiceView } from '../survey/service-view.js';

/** One step that brings a group and its record in the map closer together. */
export type GroupStep =
  | { readonly type: 'map'; readonly change: MapChange }
  | { readonly type: 'members'; readonly changes: readonly MemberChange[] };

/**
 * The next step for a group; undefined if there is none, or the group is in the middle of a change.
 *
 * - The group's configuration is right about its members, and the map about where they should be.
 * - A member that the map does not know is removed only if it is a learner on a drained host.
 * - A working voter is removed only together with its replacement, which has caught up by then.
 * @param state As the leader of the group has it. Act only on one that was read after the map, and is not stale.
 * @param mayRepair Whether a replica on this host may be rebuilt in place, or a learner on it be removed.
 */
export function nextGroupStep(
  view: ServiceView,
  id: string,
  state: GroupState,
  mayRepair: (host: string) => boolean,
): GroupStep | undefined {
  const { map } = view;
  const group = groupOf(map, id);
  const { committed, joint, members } = state.membership;
  if (group === undefined || !committed || joint) return undefined;
  if (map.id !== undefined) {
    const seen = members.map(({ id: member, address, role }) => ({ id: member, address, isVoter: role === 'voter' }));
    if (withMembers(group, seen, map.epoch + 1) !== group)
      return { type: 'map', change: { type: 'members', group: id, members: seen, expected: map.epoch } };
  }
  const obsolete = members.filter((member) => member.role === 'learner' && hasTombstone(group, member));
  if (obsolete.length > 0) return removing(obsolete);
  const drained = members.find(({ id: member, role }) => {
    const host = hostOfReplica(member);
    if (role !== 'learner' || hostsOf(group).includes(host)) return false;
    return map.hosts[host]?.isLeaving === true && mayRepair(host);
  });
  if (drained !== undefined) {
    if (map.id === undefined) return removing([drained]);
    // With a tombstone, the host deletes its replica, and the group can return to it under a new member id.
    const host = hostOfReplica(drained.id);
    return { type: 'map', change: { type: 'tombstone', group: id, host, expected: map.epoch } };
  }
  const repairs = repairsOf(view, id, group, members, mayRepair);
  if (repairs.length > 0) return { type: 'members', changes: repairs };
  return group.wanted === undefined ? undefined : placementStep(view, id, group, state);
}

function hasTombstone(group: ShardGroup, { id }: MemberStatus): boolean {
  const host = hostOfReplica(id);
  return group.left.includes(host) || numberOfReplica(id) < replicaNumberOf(group, host);
}

function removing(members: readonly MemberStatus[]): GroupStep {
  return { type: 'members', changes: members.map(({ id }) => ({ type: 'remove', id })) };
}

/** The changes that give a replica back to a host with an empty directory, or to one whose renewal was interrupted. */
function repairsOf(
  view: ServiceView,
  id: string,
  { hosts, wanted = hosts }: ShardGroup,
  members: readonly MemberStatus[],
  mayRepair: (host: string) => boolean,
): MemberChange[] {
  return members.flatMap((member): MemberChange[] => {
    const host = hostOfReplica(member.id);
    const store = view.host(host)?.store;
    const isVoter = hosts.includes(host) && wanted.includes(host);
    const isLearner = member.role === 'learner' && !hosts.includes(host) && !wanted.includes(host);
    if (store === undefined || !(isVoter || isLearner) || !mayRepair(host)) return [];
    const promotion = isVoter && member.role === 'learner' ? [{ type: 'promote', id: member.id } as const] : [];
    if (member.store === store) return promotion;
    // A member can announce a new address itself only if it has the store that its group knows.
    const address = view.map.hosts[host]?.address ?? member.address;
    // A replica with entries may be the last good copy, so only an administrator may discard it.
    const isEmpty = (view.replica(id, host)?.lastIndex ?? 0) === 0;
    if (isEmpty && address !== member.address) return [{ type: 'move', id: member.id, address }];
    if (member.store === undefined) return promotion;
    return isEmpty ? [{ type: 'renew', id: member.id }, ...promotion] : [];
  });
}

function placementStep(view: ServiceView, id: string, group: ShardGroup, state: GroupState): GroupStep | undefined {
  const { wanted = [] } = group;
  const { members } = state.membership;
  const voters = members.flatMap((member) => (member.role === 'voter' ? [hostOfReplica(member.id) as string] : []));
  const arriving = wanted.filter((host) => !voters.includes(host));
  const leaving = members.filter((member) => {
    const host = hostOfReplica(member.id);
    return hostsOf(group).includes(host) && !wanted.includes(host);
  });
  if (arriving.length + leaving.length === 0 || (view.map.id === undefined && sameIds(voters, wanted)))
    return { type: 'map', change: { type: 'placed', group: id, hosts: wanted } };
  const additions = arriving.map((host): MemberChange => {
    const member = replicaId(nodeId(host), replicaNumberOf(group, host));
    if (members.some((each) => each.id === member)) return { type: 'promote', id: member };
    return { type: 'add', id: member, address: view.map.hosts[host]?.address ?? '', role: 'voter' };
  });
  const removals = leaving.map((member): MemberChange => ({ type: 'remove', id: member.id }));
  return { type: 'members', changes: [...additions, ...removals] };
}
