import { GroupClients, ShardAdmin, type ShardMap } from '@lolraft/sharding';
import { GroupOrders, shardsOf } from '@lolraft/sharding/internal';
import { RaftError } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ChaosCluster } from '../cluster/chaos-cluster.js';
import { checkOwners, checkMatchesMap, type OwnershipReport } from './owners.js';

const ALL = { from: '' };
/** The timeout of one request, in milliseconds. */
const TIMEOUT = 3_000;
/** Milliseconds between two ownership checks. Each queries every group twice. */
const PAUSE = 500;

/** Tracks the shard map of a store, and checks which groups serve its keys. */
export class ShardedStore implements AsyncDisposable {
  readonly #cluster: ChaosCluster;
  readonly #admin: ShardAdmin;
  readonly #groups: GroupClients;
  #ownershipChecks = 0;
  #known: ShardMap | undefined;

  constructor(cluster: ChaosCluster) {
    const { transport, addresses: endpoints } = cluster;
    this.#cluster = cluster;
    this.#admin = new ShardAdmin({ transport, endpoints, timeout: TIMEOUT });
    this.#groups = new GroupClients({ transport, timeout: TIMEOUT });
  }

  /** The number of completed ownership checks. */
  get ownershipChecks(): number {
    return this.#ownershipChecks;
  }

  /** The moves that can still be cancelled, by the last known map. */
  get copying(): readonly number[] {
    return (this.#known?.moves ?? []).flatMap(({ id, phase }) => (phase === 'copy' ? [id] : []));
  }

  /**
   * Reads the current map, and updates the cluster's shard layout from it.
   * @throws {RaftError}
   */
  async map(): Promise<ShardMap> {
    const map = await this.#admin.map();
    this.#known = map;
    // Until sharding is initialized, one group has all keys.
    if (map.epoch === 0) return map;
    const locations = shardsOf(map, ALL).flatMap(({ from, to, group }) => {
      const nodes = map.groups[group]?.hosts ?? [];
      return [{ group, from, to, nodes }];
    });
    this.#groups.retain(map);
    this.#cluster.shards = locations;
    const others = new Set(locations.map(({ group }) => group));
    this.#cluster.groups = [...(map.directory === undefined ? [] : [map.directory]), ...others];
    return map;
  }

  /**
   * Switches the automatic management off. Changes that it has started continue.
   * @throws after `bound` milliseconds.
   */
  async pause(bound: number): Promise<void> {
    await until(() => unlessRefused(this.#admin.configure({ automatic: false })), 'the management is paused', bound);
  }

  /**
   * Waits until no move is in progress and there are at least `shards` shards.
   * @throws after `bound` milliseconds.
   */
  async waitUntilStable(shards: number, bound: number): Promise<ShardMap> {
    let map: ShardMap | undefined;
    const isReady = async (): Promise<boolean> => {
      map = await unlessRefused(this.map());
      return map !== undefined && isStable(map) && map.shards.length >= shards;
    };
    try {
      await until(isReady, `nothing moves, and there are ${String(shards)} shards`, bound);
    } catch (error) {
      throw new Error(`the last map was ${JSON.stringify(map)}`, { cause: error });
    }
    return map as ShardMap;
  }

  /**
   * Checks ownership repeatedly until `signal` fires.
   * @throws if two groups serve one key.
   */
  async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await sleep(PAUSE, undefined, { signal }).catch(() => undefined);
      const map = await unlessRefused(this.map());
      if (map === undefined) continue;
      const before = await this.#queryOwnership(map);
      checkOwners(before, await this.#queryOwnership(map));
      this.#ownershipChecks++;
    }
  }

  /**
   * Checks that each group serves exactly its ranges in the map. No move may be in progress.
   * @throws if one does not, or has not responded after `bound` milliseconds.
   */
  async checkAll(bound: number): Promise<void> {
    const map = await this.waitUntilStable(1, bound);
    let reports: OwnershipReport[] = [];
    const allRespond = async (): Promise<boolean> => {
      reports = await this.#queryOwnership(map);
      return shardsOf(map, ALL).every((shard) => reports.some(({ group }) => group === shard.group));
    };
    await until(allRespond, 'each shard reports its ranges', bound);
    checkMatchesMap(map, reports);
  }

  /** Queries the ranges of all groups, skipping those that do not respond. */
  async #queryOwnership(map: ShardMap): Promise<OwnershipReport[]> {
    const orders = new GroupOrders(this.#groups, map);
    const groups = Object.keys(map.groups).filter((group) => group !== map.directory);
    const reports = await Promise.all(
      groups.map(async (group) => {
        const standing = await unlessRefused(orders.standing(group));
        return standing === undefined ? [] : [{ group, last: standing.last, held: standing.held }];
      }),
    );
    return reports.flat();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.#admin.close(), this.#groups.close()]);
  }
}

function isStable({ moves, cuts = [], groups }: ShardMap): boolean {
  return moves.length === 0 && cuts.length === 0 && Object.values(groups).every(({ wanted }) => wanted === undefined);
}

async function unlessRefused<T>(call: Promise<T>): Promise<T | undefined> {
  try {
    return await call;
  } catch (error) {
    if (error instanceof RaftError) return undefined;
    throw error;
  }
}
