import { RaftClient, type RaftClientOptions } from '@lolraft/raft-client';
import { GROUP_CLIENT_OPTIONS } from '@lolraft/raft-client/internal';
import {
  ClosedError,
  type ErrorCode,
  groupId,
  GroupNotFoundError,
  RaftError,
  UnavailableError,
} from '@lolraft/raft-core';
import { warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import { type ShardMap, shardsOf } from '../directory/shard-map.js';
import { GROUP_ELSEWHERE } from '../group/not-here.js';
import type { KeyRange } from '../keys/key-range.js';
import { addressesOf } from './host-maps.js';
import { SharedConnections } from './shared-connections.js';

/** The options shared by all group clients. */
export type GroupClientOptions = Omit<RaftClientOptions, 'endpoints' | 'group'>;

interface Entry {
  readonly client: RaftClient;
  /** The map that the client has its endpoints from. Two inferred maps may differ in one epoch. */
  map: ShardMap;
  /** The number of calls in flight. */
  calls: number;
  /** The keys of the calls in flight that were routed by key. */
  readonly routed: Set<KeyRange>;
}

/** Errors which mean that no known address runs the group. */
const GONE: ReadonlySet<ErrorCode> = new Set<ErrorCode>([...GROUP_ELSEWHERE, 'UNAVAILABLE']);

/** Creates one client per group on demand. Each client has its own session. */
export class GroupClients {
  readonly #options: GroupClientOptions;
  readonly #endpoints: readonly string[];
  readonly #onLeaderless: (() => void) | undefined;
  readonly #entries = new Map<string, Entry>();
  /** Clients that will be closed when their last call ends. */
  readonly #retired = new Set<Entry>();
  readonly #ends = new Set<Promise<void>>();
  #isClosed = false;

  /**
   * @param endpoints that the caller gave. They may be tunnels or balancers, and the only addresses it can dial.
   * @param onLeaderless Called while a call waits for a leader: a newer map may have other hosts.
   */
  constructor(options: GroupClientOptions, endpoints: readonly string[] = [], onLeaderless?: () => void) {
    warnOfUnknownOptions('GroupClients', options, GROUP_CLIENT_OPTIONS);
    this.#onLeaderless = onLeaderless;
    this.#endpoints = endpoints;
    this.#options = { ...options, transport: new SharedConnections(options.transport, options.clock) };
  }

  /**
   * Calls a group of the map.
   * @param keys Must not be shared with another call, since it is tracked by identity. See `withdrawMisrouted`.
   * @throws {UnavailableError} if the map has no such group.
   */
  async call<T>(group: string, map: ShardMap, run: (client: RaftClient) => Promise<T>, keys?: KeyRange): Promise<T> {
    const entry = this.#entries.get(group) ?? this.#open(group, map);
    entry.calls++;
    if (keys !== undefined) entry.routed.add(keys);
    try {
      return await run(entry.client);
    } catch (error) {
      // The group may have left all its hosts while the client was idle. The next call starts from the map's hosts.
      if (error instanceof RaftError && GONE.has(error.code)) this.#retire(group, entry);
      throw error;
    } finally {
      entry.calls--;
      if (keys !== undefined) entry.routed.delete(keys);
      this.#endIfIdle(entry);
    }
  }

  /**
   * Gives each client the present hosts of its group, so that none waits for dead addresses. Ends the clients of groups
   * that the map does not have any more, and with them their sessions.
   */
  retain(map: ShardMap): void {
    for (const [group, entry] of this.#entries) {
      if (map === entry.map) continue;
      entry.map = map;
      if (Object.hasOwn(map.groups, group)) entry.client.setEndpoints(this.#endpointsOf(group, map));
      else if (map.isInferred !== true) {
        // With one dead address among the others, the client would never find out by itself.
        entry.client.onLeaderless = () => entry.client.withdraw(new GroupNotFoundError(groupId(group)), () => true);
        this.#retire(group, entry);
      }
    }
  }

  #endpointsOf(group: string, map: ShardMap): string[] {
    const addresses = addressesOf(map, group);
    if (addresses.length === 0) return [];
    const hosts = Object.values(map.hosts);
    return [...addresses, ...this.#endpoints.filter((endpoint) => !hosts.some(({ address }) => address === endpoint))];
  }

  #open(group: string, map: ShardMap): Entry {
    if (this.#isClosed) throw new ClosedError('the client');
    const endpoints = this.#endpointsOf(group, map);
    if (endpoints.length === 0) throw new UnavailableError(`no host of group ${group} is known`, 'not_applied');
    const client = new RaftClient({ ...this.#options, endpoints, group });
    const entry = { client, map, calls: 0, routed: new Set<KeyRange>() };
    client.onLeaderless = () => {
      this.#onLeaderless?.();
      withdrawMisrouted(group, entry);
    };
    this.#entries.set(group, entry);
    return entry;
  }

  #retire(group: string, entry: Entry): void {
    if (this.#entries.get(group) === entry) this.#entries.delete(group);
    this.#retired.add(entry);
    this.#endIfIdle(entry);
  }

  #endIfIdle(entry: Entry): void {
    if (entry.calls > 0 || !this.#retired.delete(entry)) return;
    const end = entry.client.close().finally(() => this.#ends.delete(end));
    this.#ends.add(end);
  }

  /** Settles all calls. Idempotent. */
  async close(): Promise<void> {
    this.#isClosed = true;
    const clients = [...this.#entries.values(), ...this.#retired].map(({ client }) => client.close());
    this.#entries.clear();
    await Promise.all([...clients, ...this.#ends]);
  }
}

/**
 * A group without a leader cannot respond that keys have moved. So if a newer map has the keys of a waiting call in
 * another group, the calls that have had no effect fail, and their callers route them again.
 */
function withdrawMisrouted(group: string, { client, map, routed }: Entry): void {
  if ([...routed].every((keys) => shardsOf(map, keys)[0]?.group === group)) return;
  client.withdraw(new UnavailableError(`group ${group} has no leader`, 'not_applied'), () => true);
}
