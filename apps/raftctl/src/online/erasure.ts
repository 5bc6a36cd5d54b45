import type { RaftClient } from '@lolraft/raft-client';
import { RaftError } from '@lolraft/raft-core';
import type { ErasureStep } from '@lolraft/raft-core/internal';
import type { OnlineCall } from '../command.js';
import { forNodes } from './node-replicas.js';
import { SNAPSHOT_TIMEOUT_MS } from './nodes.js';

/** Why deleted data may remain on a node. */
export interface Remains {
  readonly reason: string;
  /** False if the node does not support erasure, so that a repeat would not help. */
  readonly isFailure: boolean;
}

const UNSUPPORTED: Record<ErasureStep, string> = {
  leader: 'that needs cluster version 10: upgrade all nodes',
  replica: 'its app keeps files of its own',
  host: 'its storage cannot erase',
};

/** Runs one step of an erasure at a node. Undefined if it has succeeded. */
export async function eraseAt(
  call: OnlineCall,
  client: RaftClient,
  address: string,
  step: ErasureStep,
): Promise<Remains | undefined> {
  try {
    const isErased = await client.eraseAt(address, step, { timeout: call.namedTimeout ?? SNAPSHOT_TIMEOUT_MS });
    return isErased ? undefined : { reason: UNSUPPORTED[step], isFailure: false };
  } catch (error) {
    if (!(error instanceof RaftError)) throw error;
    return { reason: error.message, isFailure: true };
  }
}

/** Runs the step of all leaders at once, because each waits for its clients. @returns the result of a group. */
export async function prepareLeaders(call: OnlineCall): Promise<(group: string) => Remains | undefined> {
  const results = new Map<string, Remains | undefined>();
  await forNodes(call, undefined, async (_id, atNode) => {
    const steps: (() => Promise<unknown>)[] = [];
    try {
      await atNode(async (client, address) => {
        const status = await client.status(address);
        if (status.role === 'leader')
          steps.push(async () => results.set(status.group, await eraseAt(call, client, address, 'leader')));
        return [];
      });
    } catch (error) {
      // The next step reports this node, and the groups that it leads have no result.
      if (!(error instanceof RaftError)) throw error;
    }
    await Promise.all(steps.map((step) => step()));
  });
  return (group) =>
    results.has(group)
      ? results.get(group)
      : { reason: `no leader of group ${group} responds, or the group has just changed`, isFailure: true };
}
