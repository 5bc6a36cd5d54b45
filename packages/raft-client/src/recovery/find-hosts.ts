import { MethodNotFoundError, UnavailableError } from '@lolraft/raft-core';
import { isRemoteFailure } from '../calls/remote-failure.js';
import type { InspectedHost } from './host-state.js';
import { refuseRecovery } from './losses.js';
import { SURVEY_TIMEOUT_MS } from '@lolraft/raft-core/client/internal';

/** Milliseconds in which a host must respond. */
export const INSPECT_TIMEOUT = SURVEY_TIMEOUT_MS;

export interface HostSearch<Host> {
  inspect(address: string, timeout: number): Promise<Host>;
  /** The addresses of the other hosts that a host knows. */
  addressesOf(host: Host): readonly string[];
}

/**
 * Discovers hosts from the endpoints, following every address that a host knows. It needs no majority.
 * @param silent Addresses to skip. Addresses that do not respond are added to it.
 */
export async function findHosts<Host extends InspectedHost>(
  search: HostSearch<Host>,
  endpoints: readonly string[],
  silent: Set<string>,
): Promise<Host[]> {
  const visited = new Set(silent);
  const found = new Map<string, Host>();
  const visit = async (address: string): Promise<void> => {
    if (visited.has(address)) return;
    visited.add(address);
    const host = await stateAt(search, address);
    if (host === undefined) return void silent.add(address);
    if ((found.get(host.id)?.store ?? host.store) !== host.store)
      refuseRecovery(`two processes run as ${host.id}: stop one`);
    found.set(host.id, host);
    await Promise.all(search.addressesOf(host).map(visit));
  };
  await Promise.all(endpoints.map(visit));
  if (found.size === 0) throw new UnavailableError(`no host responds at ${endpoints.join(', ')}`, 'not_applied');
  return [...found.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
}

async function stateAt<Host>(search: HostSearch<Host>, address: string): Promise<Host | undefined> {
  try {
    return await search.inspect(address, INSPECT_TIMEOUT);
  } catch (error) {
    if (error instanceof MethodNotFoundError)
      refuseRecovery(
        `the node at ${address} is of another kind: name other endpoints, or recover from a data directory`,
      );
    if (!isRemoteFailure(error)) throw error;
    return undefined;
  }
}
