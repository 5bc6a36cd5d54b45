import { KvsClient } from '@lolraft/kvs-client';
import { groupId, RaftHost, UnavailableError } from '@lolraft/raft-core';
import { MemoryNetwork, MemorySnapshots } from '@lolraft/raft-testkit';
import { MemoryStorage } from '@lolraft/storage-memory';
import { KvsApp } from '../../src/machine/app.js';
import { WatchService } from '../../src/service/watch/watch-service.js';
import { until } from '../process/support/processes.js';

const MAIN = groupId('main');

export interface StoreNode {
  readonly id: string;
  readonly address: string;
  readonly app: KvsApp;
  readonly host: RaftHost;
  readonly watches: WatchService;
}

/** Nodes of the key-value server in this process, which serve watches, over a network that can be cut. */
export class StoreCluster implements AsyncDisposable {
  readonly network = new MemoryNetwork();
  readonly nodes: StoreNode[] = [];
  readonly #clients: KvsClient[] = [];

  /** @param options.keep See `WatchHub`. */
  static async start({ ids = ['n1', 'n2', 'n3'], isOld = false, keep = 300_000 } = {}): Promise<StoreCluster> {
    const cluster = new StoreCluster();
    const members = ids.map((id) => ({ id, address: `mem:${id}` }));
    await Promise.all(
      members.map(async ({ id, address }) => {
        const watches = new WatchService(keep);
        const app: KvsApp = new KvsApp(watches.add(MAIN, () => app.store));
        const host = await RaftHost.start({
          ...{ id, members, cluster: { name: 'kvs test', token: '' }, initial: 'new', groups: { main: { app } } },
          transport: cluster.network.transport(address),
          storage: new MemoryStorage(),
          snapshots: new MemorySnapshots(),
          // A partitioned node must need a snapshot, even if it has just received one.
          compaction: { trailingEntries: 5, fetchingBytes: 0 },
          // A build from before there were watches has no such service.
          services: isOld ? [] : (own: RaftHost) => [watches.mount(own)],
        });
        cluster.nodes.push({ id, address, app, host, watches });
      }),
    );
    return cluster;
  }

  /** A client that knows these nodes at first, or all; closed with the cluster. */
  client(...ids: readonly string[]): KvsClient {
    const known = this.nodes.filter(({ id }) => ids.length === 0 || ids.includes(id));
    const client = new KvsClient({ transport: this.network.client(), endpoints: known.map(({ address }) => address) });
    this.#clients.push(client);
    return client;
  }

  /** A client that reaches only this node, even if it learns of others. */
  clientOf({ address }: StoreNode): KvsClient {
    const transport = this.network.client();
    const client = new KvsClient({
      transport: {
        connect: (to, options) =>
          to === address ? transport.connect(to, options) : Promise.reject(new UnavailableError(to, 'not_applied')),
      },
      endpoints: [address],
    });
    this.#clients.push(client);
    return client;
  }

  async leader(): Promise<StoreNode> {
    const find = (): StoreNode | undefined =>
      this.nodes.find(({ host }) => host.group(MAIN).status().role === 'leader');
    await until(() => find() !== undefined, 'a leader');
    return find() as StoreNode;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#clients.map((client) => client.close()));
    await Promise.all(this.nodes.map(({ host }) => host.close()));
  }
}
