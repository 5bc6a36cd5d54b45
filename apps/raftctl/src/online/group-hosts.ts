import type { Connection } from '@lolraft/cli-kit';
import { RaftClient } from '@lolraft/raft-client';
import { RaftError } from '@lolraft/raft-core';

/** Milliseconds in which a host gives its map. */
const MAP_TIMEOUT = 2_000;

/** Whether a request has reached a host that lacks the group, and has had no effect. */
export function isGroupElsewhere(error: unknown): boolean {
  if (!(error instanceof RaftError) || error.outcome !== 'not_applied') return false;
  return error.code === 'GROUP_NOT_FOUND' || error.code === 'GROUP_REMOVED' || isGroupElsewhere(error.cause);
}

/** With shards, an endpoint may lack the group. The command then runs at the hosts that the endpoint's map names. */
export async function atGroupHosts<T>(connection: Connection, run: (connection: Connection) => Promise<T>): Promise<T> {
  try {
    return await run(connection);
  } catch (error) {
    if (!isGroupElsewhere(error)) throw error;
    const endpoints = await hostsOfGroup(connection);
    if (endpoints.every((address) => connection.endpoints.includes(address))) throw error;
    return await run({ ...connection, endpoints });
  }
}

/** By the newest map that an endpoint has. Empty without shards. */
async function hostsOfGroup(connection: Connection): Promise<string[]> {
  const { addressesOf, mapAt } = await import('@lolraft/sharding/client');
  await using client = new RaftClient({ ...connection, timeout: MAP_TIMEOUT, maxDials: connection.endpoints.length });
  const maps = await Promise.all(connection.endpoints.map((address) => mapAt(client, address)));
  const [newest] = maps.filter((map) => map !== undefined).sort((a, b) => b.epoch - a.epoch);
  return newest === undefined ? [] : addressesOf(newest, connection.group);
}
