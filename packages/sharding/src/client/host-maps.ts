import { RaftClient, type RaftClientOptions } from '@lolraft/raft-client';
import { RaftError, systemClock, type Timer } from '@lolraft/raft-core';
import { fetchRoutes } from '../directory/map-service.js';
import { groupOf, hostsOf, type ShardMap } from '../directory/shard-map.js';

/** The number of hosts that one round polls. The next round polls the next ones. */
const HOSTS_PER_ROUND = 8;
const TIMEOUT_MS = 2_000;
/**
 * How long connections wait for the next round. The directory may be slow because its hosts are overloaded, and new TLS
 * handshakes in each round would keep them so.
 */
const IDLE_MS = 5_000;

/** Polls hosts for their cached maps. That needs no majority of any group, but the maps may be stale. */
export class HostMaps {
  readonly #options: RaftClientOptions;
  readonly #onMap: (map: ShardMap) => void;
  /** Closed when idle, so that no connections stay open to hosts that are not needed. */
  #client: RaftClient | undefined;
  #idle: Timer | undefined;
  #round: Promise<void> | undefined;
  #offset = 0;
  #isClosed = false;

  /** @param onMap Gets each map as it arrives, so that a dead host delays nothing. */
  constructor(options: RaftClientOptions, onMap: (map: ShardMap) => void) {
    this.#options = options;
    this.#onMap = onMap;
  }

  /** Polls the endpoints and the hosts of `known`, or joins the round in progress. */
  poll(known: ShardMap): Promise<void> {
    if (this.#isClosed) return Promise.resolve();
    this.#round ??= this.#poll(known).finally(() => {
      this.#round = undefined;
    });
    return this.#round;
  }

  async #poll(known: ShardMap): Promise<void> {
    const { endpoints, clock = systemClock() } = this.#options;
    const all = [...new Set([...endpoints, ...Object.values(known.hosts).map(({ address }) => address)])];
    const first = this.#offset % all.length;
    const addresses = [...all.slice(first), ...all.slice(0, first)].slice(0, HOSTS_PER_ROUND);
    this.#offset = first + addresses.length;
    this.#idle?.cancel();
    const client = this.#client ?? new RaftClient({ ...this.#options, timeout: TIMEOUT_MS, maxDials: HOSTS_PER_ROUND });
    this.#client = client;
    const pollHost = async (address: string): Promise<void> => {
      const map = await mapAt(client, address);
      if (map !== undefined && (endpoints.includes(address) || hasSameHost(known, map, address))) this.#onMap(map);
    };
    try {
      await Promise.all(addresses.map(pollHost));
    } finally {
      // With more hosts, the next round polls other ones.
      if (this.#isClosed || all.length > HOSTS_PER_ROUND) await this.#disconnect();
      else this.#idle = clock.setTimer(IDLE_MS, () => void this.#disconnect());
    }
  }

  async #disconnect(): Promise<void> {
    const client = this.#client;
    this.#client = undefined;
    this.#idle?.cancel();
    await client?.close();
  }

  close(): Promise<void> {
    this.#isClosed = true;
    return this.#disconnect();
  }
}

/** One host's cached map. Undefined if it has none or does not respond: the caller's own request reports why. */
export async function mapAt(client: Pick<RaftClient, 'call'>, address: string): Promise<ShardMap | undefined> {
  try {
    const map = await fetchRoutes(client, address);
    return map.epoch > 0 ? map : undefined;
  } catch (error) {
    if (error instanceof RaftError) return undefined;
    throw error;
  }
}

/** The address of a former host may belong to another service by now. */
function hasSameHost(known: ShardMap, other: ShardMap, address: string): boolean {
  if (known.id !== undefined) return other.id === known.id;
  return Object.entries(known.hosts).some(
    ([id, host]) =>
      host.address === address &&
      Object.hasOwn(other.hosts, id) &&
      (host.store === undefined || host.store === other.hosts[id]?.store),
  );
}

/** The addresses of the hosts that a group is on, or moves to. */
export function addressesOf(map: ShardMap, group: string): string[] {
  const found = groupOf(map, group);
  return (found === undefined ? [] : hostsOf(found)).flatMap((id) => map.hosts[id]?.address ?? []);
}
