import type { RaftClient } from '@lolraft/raft-client';
import { MethodNotFoundError, UnavailableError } from '@lolraft/raft-core';
import { isRemoteFailure } from '../client/remote-failure.js';
import { refuse } from './losses.js';
import { callRecovery, type HostState } from './recovery-service.js';

/** Milliseconds in which a host must respond. */
const TIMEOUT = 3_000;

/**
 * Discovers hosts from the endpoints, following every address that a host knows. It needs no map.
 * @param silent Addresses to skip. Addresses that do not respond are added to it.
 */
export async function findHosts(
  client: Pick<RaftClient, 'call'>,
  endpoints: readonly string[],
  silent: Set<string>,
): Promise<HostState[]> {
  const visited = new Set(silent);
  const found = new Map<string, HostState>();
  const visit = async (address: string): Promise<void> => {
    if (visited.has(address)) return;
    visited.add(address);
    const host = await stateAt(client, address);
    if (host === undefined) return void silent.add(address);
    if ((found.get(host.id)?.store ?? host.store) !== host.store) refuse(`two processes run as ${host.id}: stop one`);
    found.set(host.id, host);
    const ofMaps = host.maps.flatMap(({ hosts }) => Object.values(hosts).map((each) => each.address));
    await Promise.all([...host.addresses, ...ofMaps].map(visit));
  };
  await Promise.all(endpoints.map(visit));
  if (found.size === 0)
    throw new UnavailableError(`no host of a sharded service responds at ${endpoints.join(', ')}`, 'not_applied');
  return [...found.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
}

async function stateAt(client: Pick<RaftClient, 'call'>, address: string): Promise<HostState | undefined> {
  try {
    return await callRecovery(client, address, 'Inspect', null, TIMEOUT);
  } catch (error) {
    if (error instanceof MethodNotFoundError)
      refuse(`the node at ${address} has no shards, or an older build: upgrade it, or recover from a data directory`);
    if (!isRemoteFailure(error)) throw error;
    return undefined;
  }
}
