import { AppError } from '@lolraft/raft-core';
import { hostOfReplica } from '@lolraft/raft-core/internal';
import { REFUSED } from '../directory/change-map.js';
import type { PlannedChange } from '../planner/plan.js';
import { readGroupState, type ReconcilerClients } from '../reconcile/reconcile-group.js';
import type { ShardMap } from '../directory/shard-map.js';
import type { ServiceView } from '../survey/service-view.js';

/** Learners leave drained hosts. The planner does not see them, because the map does not have them. */
export function planLearners(view: ServiceView): PlannedChange[] {
  const { groups, hosts: records } = view.map;
  return Object.entries(groups).flatMap(([group, { hosts, wanted = hosts }]) =>
    view
      .learners(group)
      .filter((host) => records[host]?.isLeaving === true)
      .map((from): PlannedChange => ({ group, from, hosts: wanted, reason: 'host leaves' })),
  );
}

/** Queries the group, because a report may be stale. @throws {RaftError} without a leader. */
export async function hasLearner(
  map: ShardMap,
  group: string,
  host: string,
  groups: ReconcilerClients['groups'],
): Promise<boolean> {
  const { membership } = await groups.call(group, map, (client) => readGroupState(client, map, group));
  return membership.members.some(({ id, role }) => role === 'learner' && hostOfReplica(id) === host);
}

/** @throws {AppError} with `appCode` `REFUSED` if the host is a learner of a group. */
export async function checkNoLearner(
  view: ServiceView,
  host: string,
  groups: ReconcilerClients['groups'],
): Promise<void> {
  // The reconciling loop removes a learner that has a tombstone, as after a cancelled placement.
  for (const [group, { left }] of Object.entries(view.map.groups))
    if (
      !left.includes(host) &&
      view.learners(group).includes(host) &&
      (await hasLearner(view.map, group, host, groups))
    )
      throw new AppError(REFUSED, `${host} is a learner of group ${group}: drain the host and apply the plan first`);
}
