import { KvsClient } from '@lolraft/kvs-client';
import { groupId, RaftHost, systemClock, UnavailableError } from '@lolraft/raft-core';
import { MemorySnapshots } from '@lolraft/raft-testkit';
import { MemoryCluster, type NodeDefaults, nodeIds } from '@lolraft/tool-cluster-kit';
import { KvsApp } from '../../src/machine/app.js';
import { WatchService } from '../../src/service/watch/watch-service.js';

const MAIN = groupId('main');

export interface StoreNode {
  readonly id: string;
  readonly address: string;
  readonly app: KvsApp;
  readonly host: RaftHost;
  readonly watches: WatchService;
}

interface StoreOptions {
  /** Runs a build from before there were watches. */
  readonly isOld?: boolean;
  /** See `WatchHub`. */
  readonly keep?: number;
}

/** Nodes of the key-value server in this process, which serve watches, over a network that can be cut. */
export class StoreCluster extends MemoryCluster<StoreNode, StoreOptions> {
  static start({ ids = nodeIds(3), ...options }: StoreOptions & { ids?: string[] } = {}): Promise<StoreCluster> {
    return new StoreCluster({ name: 'kvs test', ids, clock: systemClock() }).start(ids, options);
  }

  protected async createNode(defaults: NodeDefaults, { isOld = false, keep = 300_000 }: StoreOptions = {}) {
    const watches = new WatchService(keep);
    const app: KvsApp = new KvsApp(watches.add(MAIN, () => app.store));
    const host = await RaftHost.start({
      ...defaults,
      groups: { main: { app } },
      snapshots: new MemorySnapshots(),
      // A partitioned node must need a snapshot, even if it has just received one.
      compaction: { trailingEntries: 5, fetchingBytes: 0 },
      services: isOld ? [] : (own: RaftHost) => [watches.mount(own)],
    });
    return { id: host.id, address: this.world.address(host.id), app, host, watches };
  }

  client(...ids: readonly string[]): KvsClient {
    return this.use(new KvsClient(this.connection(...ids)));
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
    return this.use(client);
  }
}
