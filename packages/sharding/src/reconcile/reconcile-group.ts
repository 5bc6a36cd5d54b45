import type { RaftClient } from '@lolraft/raft-client';
import { LeadershipLostError } from '@lolraft/raft-core';
import type { DirectoryClient } from '../client/directory-client.js';
import type { GroupClients } from '../client/group-clients.js';
import { directoryCodec } from '../directory/directory-app.js';
import type { ShardMap } from '../directory/shard-map.js';
import { encodeShardQuery } from '../group/orders.js';
import type { GroupState } from '../survey/reports.js';
import type { ServiceView } from '../survey/service-view.js';
import { nextGroupStep } from './group-step.js';

/**
 * Milliseconds that a membership change may take before the map is read again. The next attempt resumes from there.
 */
const CHANGE_TIMEOUT = 600_000;

export interface ReconcilerClients {
  readonly groups: Pick<GroupClients, 'call'>;
  readonly directory: Pick<DirectoryClient, 'change' | 'read'>;
}

/**
 * The configuration of a group, with every change that was committed before the call.
 * @throws {RaftError} if the group has no leader.
 */
export async function readGroupState(
  client: Pick<RaftClient, 'read' | 'status'>,
  { directory, epoch }: ShardMap,
  group: string,
): Promise<GroupState> {
  const query =
    group === directory ? directoryCodec.query.encode({ unless: epoch }) : encodeShardQuery({ type: 'standing' });
  // A deposed leader still responds to `status`, but it lacks what a linearizable read has seen.
  const { index } = await client.read(query);
  const { membership, clusterVersion, commitIndex } = await client.status();
  if (commitIndex < index) throw new LeadershipLostError(`group ${group} has changed its leader`);
  return { membership, clusterVersion };
}

/**
 * Takes the next step for a group. It is stateless, so any host or administrator can take the following one.
 * @returns False if there was no step to take.
 * @throws {RaftError} Progress is kept.
 */
export async function reconcileGroup(
  view: ServiceView,
  id: string,
  { groups, directory }: ReconcilerClients,
  mayRepair: (host: string) => boolean,
  signal: AbortSignal,
): Promise<boolean> {
  return groups.call(id, view.map, async (client) => {
    const state = await readGroupState(client, view.map, id);
    const step = nextGroupStep(view, id, state, mayRepair);
    const call = { expected: state.membership.index, timeout: CHANGE_TIMEOUT, signal };
    if (step?.type === 'map') await directory.change(step.change);
    if (step?.type === 'members') await client.changeMembership(step.changes, call);
    return step !== undefined;
  });
}
