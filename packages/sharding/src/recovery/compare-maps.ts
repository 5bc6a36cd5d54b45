import { RaftClient, type RaftClientOptions } from '@lolraft/raft-client';
import { type Clock, groupId, RaftError, type RaftHost } from '@lolraft/raft-core';
import { onAbort, replicaId } from '@lolraft/raft-core/internal';
import type { DirectoryClient } from '../client/directory-client.js';
import { DIRECTORY } from '../directory/directory-app.js';
import type { ShardMap } from '../directory/shard-map.js';
import type { Warn } from '../group/warnings.js';
import type { HostNote } from '../host/host-note.js';
import type { HostAgent } from '../host/host-agent.js';
import { callRecovery } from './recovery-service.js';
import { SURVEY_TIMEOUT_MS, waitFor } from '@lolraft/raft-core/client/internal';

/** Intervals between two requests while the directory confirms the map: 10 s by default. */
const ROTATION_INTERVALS = 20;
/** Intervals without a response of the directory, after which its hosts may have lost their disks. */
const UNCONFIRMED_INTERVALS = 3;
/** How many hosts are polled while the map is unconfirmed. The note lists the directory's first, then the oldest. */
const FIRST_HOSTS = 8;
/** Milliseconds between two dials. An empty host listens for about a second before it bootstraps. */
const BACKOFF = { max: 250 };

export interface CompareMapsOptions {
  readonly host: Pick<RaftHost, 'id' | 'clusterId' | 'address' | 'groups' | 'stopGroup'>;
  readonly note: Pick<HostNote, 'mapId' | 'generation' | 'hasSeenMap' | 'addresses'>;
  readonly agent: Pick<HostAgent, 'confirmedAt' | 'stopIfExcluded'>;
  readonly directory: Pick<DirectoryClient, 'known'>;
  readonly caller: Omit<RaftClientOptions, 'endpoints'> & { readonly clock: Clock };
  /** Milliseconds between two reads of the map. */
  readonly interval: number;
  readonly warn: Warn;
  readonly signal: AbortSignal;
}

/**
 * Compares the map of this host with those of other hosts, because a majority can be wrong in two ways:
 *
 * - Hosts with lost disks may bootstrap a second map. The request tells them of this one (`second-map.ts`).
 * - Hosts that a recovery has left out may come back as a majority of their old groups and of the old directory.
 *   The response tells this host which of its replicas to stop.
 *
 * The host asks all others at its start, and later one at a time, or all if it leads the directory. While the directory
 * does not confirm the map, it keeps asking the hosts that could bootstrap.
 * It gives its map to a host with an older one.
 */
export async function compareMaps(options: CompareMapsOptions): Promise<void> {
  const { host, caller, interval, signal } = options;
  const { clock } = caller;
  const repeats = (index: number): boolean => index < FIRST_HOSTS && isUnconfirmed(options);
  await pollAll(otherHosts(options), options, repeats);
  let polledAt = clock.now();
  for (let round = 0; !signal.aborted; ) {
    await waitFor(clock, interval, signal);
    if (isUnconfirmed(options)) await pollAll(otherHosts(options).slice(0, FIRST_HOSTS), options, repeats);
    else if (clock.now() - polledAt >= ROTATION_INTERVALS * interval) {
      const others = otherHosts(options);
      const next = round++ % others.length;
      const isLeader = host.groups.get(groupId(DIRECTORY))?.isLeader === true;
      await pollAll(isLeader ? others : others.slice(next, next + 1), options, () => false);
      polledAt = clock.now();
    }
  }
}

function otherHosts({ host, note }: CompareMapsOptions): string[] {
  return note.hasSeenMap ? note.addresses.filter((address) => address !== host.address) : [];
}

function isUnconfirmed({ agent, caller, interval }: CompareMapsOptions): boolean {
  return caller.clock.now() - agent.confirmedAt > UNCONFIRMED_INTERVALS * interval;
}

/** Polls each host once, and again after each interval while `repeats` holds. A dead host delays no other. */
async function pollAll(
  addresses: readonly string[],
  options: CompareMapsOptions,
  repeats: (index: number) => boolean,
): Promise<void> {
  const { caller, interval, signal } = options;
  if (addresses.length === 0 || signal.aborted) return;
  const client = new RaftClient({ ...caller, endpoints: addresses, maxDials: addresses.length, backoff: BACKOFF });
  const stopListening = onAbort(signal, () => void client.close());
  const keepPolling = async (address: string, index: number): Promise<void> => {
    await compareWith(client, address, options);
    while (repeats(index) && !signal.aborted) {
      await waitFor(caller.clock, interval, signal);
      await compareWith(client, address, options);
    }
  };
  try {
    await Promise.all(addresses.map(keepPolling));
  } finally {
    stopListening();
    await client.close();
  }
}

async function compareWith(client: RaftClient, address: string, options: CompareMapsOptions): Promise<void> {
  const { host, note, agent, directory } = options;
  // A host of a second map must not stop the older one.
  if ([...host.groups.values()].some(({ isSecondCluster }) => isSecondCluster)) return;
  const claim = { host: host.id, cluster: host.clusterId, map: note.mapId, generation: note.generation };
  try {
    const other = await callRecovery(client, address, 'CompareMaps', claim, SURVEY_TIMEOUT_MS);
    if (other.id !== undefined && other.id === note.mapId) {
      await agent.stopIfExcluded(other.generation);
      // A later generation may have been recovered from a member that an earlier one declared lost.
      if ((other.generation ?? 0) >= note.generation) await stopLost(other.lostMembers, options);
      // The other host may know only former hosts of the directory, and would then report the directory as lost.
      const map = directory.known;
      if (map.id === other.id && map.epoch > other.epoch)
        await callRecovery(client, address, 'Learn', map, SURVEY_TIMEOUT_MS);
    }
  } catch (error) {
    // The other host is down or runs without shards, or this host is closing.
    if (!(error instanceof RaftError)) throw error;
  }
}

/**
 * Stops the replicas declared lost. `LocalReplicas` deletes them only once the recovered group confirms the removal.
 */
async function stopLost(lostMembers: ShardMap['lostMembers'], { host, warn }: CompareMapsOptions): Promise<void> {
  const lost = new Map(Object.entries(lostMembers ?? {}));
  const replicas = [...host.groups.values()].filter(({ id, replica }) =>
    lost.get(id)?.includes(replicaId(host.id, replica)),
  );
  if (replicas.length > 0) warn('lost', 'this host was declared lost in a recovery, so it stops its old replicas');
  await Promise.all(replicas.map(({ id }) => host.stopGroup(id)));
}
