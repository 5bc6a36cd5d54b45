import { RaftClient, type RaftClientOptions } from '@lolraft/raft-client';
import { type Clock, RaftError, type RaftHost, waitFor } from '@lolraft/raft-core';
import type { ShardMap } from '../directory/shard-map.js';
import type { HostNote } from '../host/host-note.js';
import { askHost } from './recovery-service.js';

/** Milliseconds between two requests. */
const INTERVAL = 10_000;
const TIMEOUT = 2_000;

export interface FenceOptions {
  readonly host: Pick<RaftHost, 'address' | 'groups' | 'stopGroup'>;
  readonly note: Pick<HostNote, 'mapId' | 'addresses'>;
  readonly caller: Omit<RaftClientOptions, 'endpoints'> & { readonly clock: Clock };
  readonly warn: (text: string) => void;
  readonly signal: AbortSignal;
}

/**
 * Stops the replicas that a recovery has removed. Lost hosts may come back as a majority of their old groups and of the
 * old directory, and then nothing that they read tells them. So a host asks all others at its start, and later one at a
 * time. It deletes nothing: `LocalReplicas` does, once the recovered group confirms the removal.
 */
export async function fenceLostReplicas(options: FenceOptions): Promise<void> {
  const { host, note, caller, signal } = options;
  for (let round = 0; !signal.aborted; round++) {
    const others = note.mapId === undefined ? [] : note.addresses.filter((address) => address !== host.address);
    const asked = round === 0 ? others : others.filter((_, i) => i === round % others.length);
    if (asked.length > 0) await askAll(asked, options);
    await waitFor(caller.clock, INTERVAL, signal);
  }
}

async function askAll(addresses: readonly string[], options: FenceOptions): Promise<void> {
  const { caller, note, signal } = options;
  const client = new RaftClient({ ...caller, endpoints: addresses, maxDials: addresses.length });
  const abort = (): void => void client.close();
  signal.addEventListener('abort', abort);
  const ask = async (address: string): Promise<void> => {
    try {
      const { id, lostMembers } = await askHost(client, address, 'LostMembers', null, TIMEOUT);
      if (id === note.mapId) await stopLost(lostMembers, options);
    } catch (error) {
      // That host is down or has an older build, or this one closes.
      if (!(error instanceof RaftError)) throw error;
    }
  };
  try {
    await Promise.all(addresses.map(ask));
  } finally {
    signal.removeEventListener('abort', abort);
    await client.close();
  }
}

async function stopLost(lostMembers: ShardMap['lostMembers'], { host, warn }: FenceOptions): Promise<void> {
  const lost = new Map(Object.entries(lostMembers ?? {}));
  const replicas = [...host.groups.values()].filter(({ id, consensusState }) =>
    lost.get(id)?.includes(consensusState.identity.node),
  );
  if (replicas.length > 0) warn('this host was declared lost in a recovery, so it stops its old replicas');
  await Promise.all(replicas.map(({ id }) => host.stopGroup(id)));
}
