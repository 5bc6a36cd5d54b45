import type { Connection } from '@lolraft/cli';
import { RaftClient } from '@lolraft/raft-client';
import { RaftError } from '@lolraft/raft-core';
import { DEFAULT_GROUP, SURVEY_TIMEOUT_MS } from '@lolraft/raft-core/client/internal';
import { findAllGroups, isGroupElsewhere } from '../find-groups.js';

/**
 * Runs a command at the endpoints or, if they lack the group, at the hosts that have it.
 * @param orDirectory Whether the command runs in the directory if the service has no such group.
 */
export async function atGroupHosts<T>(
  connection: Connection,
  run: (connection: Connection) => Promise<T>,
  orDirectory = false,
): Promise<T> {
  try {
    return await run(connection);
  } catch (error) {
    if (!isGroupElsewhere(error)) throw error;
    const { group, endpoints, isGone } = await locateGroup(connection, orDirectory);
    if (isGone)
      throw new RaftError(
        'GROUP_NOT_FOUND',
        `the service has no group ${group}: name one of "raftctl shards ls" with --group`,
        { cause: error },
      );
    if (group === connection.group && endpoints.every((address) => connection.endpoints.includes(address))) throw error;
    return await run({ ...connection, group, endpoints });
  }
}

/** Finds the group's hosts in the newest map that any endpoint has. Without shards, it asks the nodes. */
export async function locateGroup(
  connection: Connection,
  orDirectory: boolean,
): Promise<Pick<Connection, 'group' | 'endpoints'> & { readonly isGone: boolean }> {
  const { addressesOf, mapAt } = await import('@lolraft/sharding/client/internal');
  await using client = new RaftClient({
    ...connection,
    timeout: SURVEY_TIMEOUT_MS,
    maxDials: connection.endpoints.length,
  });
  const maps = await Promise.all(connection.endpoints.map((address) => mapAt(client, address)));
  const [newest] = maps.filter((map) => map !== undefined).sort((a, b) => b.epoch - a.epoch);
  if (newest === undefined) {
    const found = connection.group === DEFAULT_GROUP ? undefined : await findAllGroups(client, connection.endpoints);
    return { group: connection.group, endpoints: found?.running.get(connection.group) ?? [], isGone: false };
  }
  const has = (id: string): boolean => Object.hasOwn(newest.groups, id);
  const group = orDirectory && !has(connection.group) ? (newest.directory ?? connection.group) : connection.group;
  return { group, endpoints: addressesOf(newest, group), isGone: !has(group) };
}
