import { AppError } from '@lolraft/raft-core';
import { hostOfReplica } from '@lolraft/raft-core/internal';
import { STALE } from '../directory/change-map.js';
import type { MapChange } from '../directory/changes.js';
import { fetchSplitKey } from '../directory/map-service.js';
import { type ShardMap, shardsOf } from '../directory/shard-map.js';
import type { DirectoryClient } from '../client/directory-client.js';
import type { Conditions } from '../planner/conditions.js';
import { placeNewWith } from '../planner/plan.js';
import type { ServiceView } from '../survey/service-view.js';
import type { ReconcilerClients } from './reconcile-group.js';
import { policyOf, type WantedSplit } from './scheduler.js';

/** Applies changes that were planned for this map. After a concurrent change, it drops the rest for replanning. */
export async function makeChanges(
  map: ShardMap,
  changes: readonly MapChange[],
  directory: Pick<DirectoryClient, 'change'>,
): Promise<void> {
  let expected = map.epoch;
  try {
    for (const change of changes) ({ epoch: expected } = await directory.change({ ...change, expected } as MapChange));
  } catch (error) {
    if (!(error instanceof AppError) || error.appCode !== STALE) throw error;
  }
}

/**
 * Asks the leader of a group for its middle key, and begins to move the keys from there on to a new group.
 * @returns False if the group cannot be split now.
 */
export async function beginSplit(
  view: ServiceView,
  { group, by }: WantedSplit,
  conditions: Conditions,
  { groups, directory }: ReconcilerClients,
): Promise<boolean> {
  const bytes = view.bytes(group) / 2;
  const address = view.map.hosts[hostOfReplica(view.leader(group)?.id ?? '')]?.address;
  if (address === undefined || placeNewWith(view.map, conditions, bytes).length === 0) return false;
  const key = await groups.call(group, view.map, (client) => fetchSplitKey(client, address, group, by));
  if (key === undefined) return false;
  const map = await directory.read();
  const [part] = shardsOf(map, { from: key });
  const to = placeNewWith(map, conditions, bytes);
  if (part?.group !== group || to.length === 0 || !policyOf(map).automatic) return false;
  await makeChanges(map, [{ type: 'split', range: { from: key, to: part.to }, to, expected: map.epoch }], directory);
  return true;
}
