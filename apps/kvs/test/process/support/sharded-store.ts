import { KvsClient } from '@lolraft/kvs-client';
import { GroupNotFoundError, groupId, type NodeStatus } from '@lolraft/raft-core';
import { ShardAdmin, type ShardMap } from '@lolraft/sharding';
import type { Counters } from '@lolraft/tool-demo';
import { until } from '@lolraft/tool-process-kit';
import { Fleet } from './fleet.js';
import { withEnvironment } from './resources.js';

/** A store with shards, and its clients. */
export class ShardedStore implements AsyncDisposable {
  readonly fleet: Fleet;
  readonly client: KvsClient;
  readonly admin: ShardAdmin;
  readonly #restore: () => void;

  constructor(fleet: Fleet, ids: readonly string[], caller: { readonly credential?: string } = {}) {
    const endpoints = fleet.addressesOf(...ids);
    this.fleet = fleet;
    this.client = new KvsClient({ ...caller, transport: fleet.transport, endpoints, timeout: 60_000 });
    this.admin = new ShardAdmin({ ...caller, transport: fleet.transport, endpoints, timeout: 60_000 });
    this.#restore = withEnvironment({ KVS_ENDPOINTS: endpoints.join(), KVS_TIMEOUT: '60s' });
  }

  static async bootstrap(ids: readonly string[], shards: number): Promise<ShardedStore> {
    return new ShardedStore(await Fleet.bootstrap(ids, ['--shards', String(shards)]), ids);
  }

  /** Waits until there are so many shards, and nothing moves. */
  async waitForShards(shards: number): Promise<ShardMap> {
    let map: ShardMap | undefined;
    await until(
      async () => {
        // A store that is converted has no directory at first.
        map = await this.admin.map().catch((error: unknown) => {
          if (error instanceof GroupNotFoundError) return undefined;
          throw error;
        });
        return map?.shards.length === shards && map.moves.length === 0;
      },
      () => `${shards} shards, but: ${JSON.stringify(map)}`,
    );
    return map as ShardMap;
  }

  /** Restarts a node, and waits until it counts in all its groups, including those bootstrapped without it. */
  async restart(id: string): Promise<void> {
    await this.fleet.start(id);
    await this.counts(id);
  }

  /** Resolves once a node counts for the quorum of each of its groups. Until then, they may need all other members. */
  async counts(id: string): Promise<void> {
    const { groups } = await this.admin.map();
    for (const [group, { hosts }] of Object.entries(groups))
      if (hosts.includes(id))
        await until(async () => hasMet(await this.fleet.status(id, groupId(group))), `${id} is a member of ${group}`);
  }

  /** Splits a shard and merges it again under load. During each step, n1 or n2 is killed and restarted. */
  async splitAndMerge(at: string, load: Counters): Promise<void> {
    const split = this.admin.split(at);
    await this.fleet.kill('n2');
    await more(load, 20);
    await split;
    await this.restart('n2');
    const merge = this.admin.merge(at);
    await this.fleet.kill('n1');
    await more(load, 20);
    await this.restart('n1');
    await merge;
  }

  async keys(): Promise<string[]> {
    const keys: string[] = [];
    for await (const { key } of this.client.range('all')) keys.push(Buffer.from(key).toString());
    return keys;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#restore();
    await Promise.all([this.client.close(), this.admin.close()]);
    await this.fleet[Symbol.asyncDispose]();
  }
}

/** Whether the leader of a group has met all of its members, as far as a node knows. */
function hasMet(status: NodeStatus | undefined): boolean {
  if (status?.leader === undefined) return false;
  const { committed, members } = status.membership;
  return committed && members.length > 0 && members.every(({ store }) => store !== undefined);
}

/** Waits until each client has advanced its counter by so much. */
export async function more(load: Counters, by: number): Promise<void> {
  const goals = [...load.counts].map(([key, count]) => [key, count + by] as const);
  const isReached = (): boolean => goals.every(([key, goal]) => (load.counts.get(key) ?? 0) >= goal);
  await Promise.race([until(isReached, `${by} more writes of each client`), load.ended]);
}
