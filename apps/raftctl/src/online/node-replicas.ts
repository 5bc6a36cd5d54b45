import type { RaftClient } from '@lolraft/raft-client';
import { groupsText } from '@lolraft/raft-client/internal';
import { RaftError, type Setting, UnavailableError } from '@lolraft/raft-core';
import { GroupClients } from '@lolraft/sharding';
import { forwarded } from '@lolraft/raft-core/internal';
import type { OnlineCall } from '../command.js';
import { isGroupElsewhere } from './find-groups.js';
import { findNodes, type ServiceNode } from './service-nodes.js';

/** An action on one replica of a node. */
export type InReplica = (client: RaftClient, address: string) => Promise<readonly Setting[]>;
/** Runs the action on the first `count` replicas of a node, and returns the settings of the first. */
export type AtNode = (run: InReplica, count?: number) => Promise<readonly Setting[]>;

/** Without shards. It continues after an error in one group, unless the node does not respond. */
async function inGroups(
  { client }: OnlineCall,
  { address, groups }: ServiceNode,
  run: InReplica,
  count = Infinity,
): Promise<readonly Setting[]> {
  const done = new Map<string, readonly Setting[]>();
  let failure: RaftError | undefined;
  const wanted = groups.slice(0, count);
  for (const group of wanted)
    try {
      done.set(group, await run(client.group(group), address));
    } catch (error) {
      if (!(error instanceof RaftError)) throw error;
      failure ??= error;
      if (['UNAVAILABLE', 'DEADLINE_EXCEEDED'].includes(error.code)) break;
    }
  const [first = []] = done.values();
  if (failure === undefined) return first;
  if (done.size === 0) throw failure;
  const left = groupsText(wanted.filter((group) => !done.has(group)));
  throw new RaftError(failure.code, `failed in ${left}, but done in the others: ${failure.message}`, {
    cause: failure,
    outcome: 'unknown',
  });
}

/** Each replica has settings of its own, so a host has one set of them for each of its groups. */
export async function forNodes<T>(
  call: OnlineCall,
  id: string | undefined,
  use: (id: string, atNode: AtNode, groups: readonly string[], address: string) => Promise<T>,
): Promise<T[]> {
  const { nodes, map } = await findNodes(call, id);
  if (map === undefined)
    return Promise.all(
      nodes.map((node) => use(node.id, (run, count) => inGroups(call, node, run, count), node.groups, node.address)),
    );
  const clients = new GroupClients(forwarded(call.connection));
  const atHost = async ({ id: host, address, groups }: ServiceNode, run: InReplica, count = Infinity) => {
    const results: (readonly Setting[])[] = [];
    for (const group of groups) {
      if (results.length >= count) break;
      try {
        results.push(await clients.call(group, map, (client) => run(client, address)));
      } catch (error) {
        // The replica has left the host, or has not arrived yet.
        if (isGroupElsewhere(error)) continue;
        if (!(error instanceof RaftError) || results.length === 0) throw error;
        const message = `in group ${group}, but changed in ${results.length} others: ${error.message}`;
        throw new RaftError(error.code, message, { cause: error, outcome: 'unknown' });
      }
    }
    if (results[0] !== undefined) return results[0];
    throw new UnavailableError(
      `${host} has no replica, and settings belong to replicas: use its start options`,
      'not_applied',
    );
  };
  try {
    return await Promise.all(
      nodes.map((node) => use(node.id, (run, count) => atHost(node, run, count), node.groups, node.address)),
    );
  } finally {
    await clients.close();
  }
}
