import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { KvsClient } from '@lolraft/kvs-client';
import { RaftError } from '@lolraft/raft-core';
import { type ServiceHealth, ShardAdmin } from '@lolraft/sharding';
import { freePorts, makeDataFolder, ServerProcess } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { Servers } from '../cluster/servers.js';
import { KVS } from '../kvs/kvs-cluster.js';
import type { BenchOptions } from '../options.js';

const IDS = ['n1', 'n2', 'n3', 'n4', 'n5'];
const REPLICAS = 3;
/** Milliseconds. */
const POLL_INTERVAL = 250;
const TIMEOUT = 600_000;
/** Concurrent puts while a store is filled. */
const FILL_CONCURRENCY = 32;

/** Five processes of `kvs serve --shards`, with a client and an administrator. */
export class ShardedStore {
  readonly servers: Servers;
  readonly client: KvsClient;
  readonly admin: ShardAdmin;

  private constructor(servers: Servers) {
    this.servers = servers;
    const caller = { transport: new WsClientTransport(), endpoints: servers.nodes.map(({ address }) => address) };
    this.client = new KvsClient({ ...caller, timeout: 60_000 });
    this.admin = new ShardAdmin(caller);
  }

  /** Resolves when all shards exist and are spread over the nodes. Automatic splits are disabled. */
  static async start({ data, storage }: BenchOptions, shards: number, quotaBytes?: number): Promise<ShardedStore> {
    const folder = makeDataFolder(data, 'kvs');
    const ports = await freePorts(IDS.length);
    const members = IDS.map((id, i) => ({ id, address: `ws://127.0.0.1:${String(ports[i])}` }));
    const launch = (id: string): Promise<ServerProcess> => {
      const args = [
        ...[KVS, 'serve', '--id', id, '--shards', String(shards), '--storage', storage],
        ...['--members', members.map((member) => `${member.id}=${member.address}`).join(',')],
        ...['--data-dir', path.join(folder.path, id)],
        ...(quotaBytes === undefined ? [] : ['--quota-bytes', String(quotaBytes)]),
      ];
      return ServerProcess.start(`kvs ${id}`, process.execPath, args, path.join(folder.path, `${id}.log`));
    };
    const onStopped = (): void => folder.remove();
    const store = new ShardedStore(await Servers.start({ members, launch, signal: 'SIGKILL', onStopped }));
    try {
      await store.#settle(shards);
    } catch (error) {
      await store.stop();
      throw error;
    }
    return store;
  }

  async #settle(shards: number): Promise<void> {
    await this.until(
      `there are ${shards} shards`,
      ({ map }) => map.shards.length === shards && map.policy !== undefined,
    );
    await this.admin.configure({ automatic: false, splitBytes: 0, splitRate: 0 });
    await this.until('nothing moves', isFullyReplicated);
    await this.admin.apply(await this.admin.plan());
    await this.until('all groups have their replicas', isFullyReplicated);
  }

  /** The first report of the hosts for which `holds` is true. */
  async until(what: string, holds: (health: ServiceHealth) => boolean): Promise<ServiceHealth> {
    const deadline = performance.now() + TIMEOUT;
    let cause: RaftError | undefined;
    while (performance.now() < deadline) {
      this.servers.check();
      try {
        const health = await this.admin.health();
        if (holds(health)) return health;
      } catch (error) {
        if (!(error instanceof RaftError)) throw error;
        cause = error;
      }
      await sleep(POLL_INTERVAL);
    }
    throw new Error(`timed out waiting until ${what}`, { cause });
  }

  async fill(count: number, keyOf: (n: number) => string, value: Uint8Array): Promise<void> {
    let next = 0;
    const write = async (): Promise<void> => {
      while (next < count) await this.client.put(keyOf(next++), value);
    };
    await Promise.all(Array.from({ length: FILL_CONCURRENCY }, write));
  }

  async stop(): Promise<void> {
    await Promise.all([this.client.close(), this.admin.close()]);
    await this.servers.stop();
  }
}

/** Whether nothing moves, and each group has all its voters. */
export function isFullyReplicated({ map, groups, moves }: ServiceHealth): boolean {
  const isPlacing = Object.values(map.groups).some(({ wanted }) => wanted !== undefined);
  return (
    moves.length === 0 &&
    !isPlacing &&
    groups.every(({ state, live }) => state === 'healthy' && live.length >= REPLICAS)
  );
}
