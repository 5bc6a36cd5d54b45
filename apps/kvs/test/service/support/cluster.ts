import { KvsClient } from '@lolraft/kvs-client';
import { RaftHost, type VersionRange } from '@lolraft/raft-core';
import { MemorySnapshots, VirtualClock } from '@lolraft/raft-testkit';
import { MemoryCluster, type NodeDefaults, nodeIds } from '@lolraft/tool-cluster-kit';
import { KvsApp } from '../../../src/machine/app.js';
import { KvsService, type KvsServiceOptions } from '../../../src/service/kvs-service.js';

export interface Node {
  readonly id: string;
  readonly host: RaftHost;
  readonly app: KvsApp;
  readonly service: KvsService;
}

interface ClusterOptions extends Partial<KvsServiceOptions> {
  /** Whether nodes forward calls to the leader. */
  readonly forward?: boolean;
  /** The cluster versions that the nodes support at their first start. */
  readonly build?: VersionRange;
  /** A member that does not start with the others. */
  readonly absent?: string;
}

/** Nodes of the key-value server, on a clock that the test advances. A restart upgrades a node to this build. */
export class Cluster extends MemoryCluster<Node, VersionRange> {
  declare readonly clock: VirtualClock;
  #options: ClusterOptions = {};

  static async start(count = 3, { build, absent, ...options }: ClusterOptions = {}): Promise<Cluster> {
    const cluster = new Cluster({ name: 'kvs', ids: nodeIds(count), clock: new VirtualClock() });
    cluster.#options = options;
    if (absent !== undefined) await cluster.recordMembers();
    for (const id of cluster.ids) if (id !== absent) await cluster.start([id], build);
    await cluster.leader();
    return cluster;
  }

  protected async createNode(defaults: NodeDefaults, build?: VersionRange): Promise<Node> {
    const { id, clock } = defaults;
    const { forward = false, quotaBytes = 2 ** 30, ...options } = this.#options;
    const app = new KvsApp({ quotaBytes, onWarning: () => undefined });
    let service: KvsService | undefined;
    const host = await RaftHost.start(
      {
        ...defaults,
        groups: { main: { app } },
        snapshots: new MemorySnapshots(),
        ...(forward && { forward: { transport: this.network.client() } }),
        services: (own) => {
          const stores = [{ group: own.group('main'), app }];
          service = new KvsService({ events: own.events, stores, clock }, { quotaBytes, ...options });
          return [service.mounted];
        },
      },
      build,
    );
    return { id, host, app, service: service! };
  }

  protected override closeNode({ service, host }: Node): Promise<void> {
    service.close();
    return host.close();
  }

  client(...ids: string[]): KvsClient {
    return this.use(new KvsClient(this.connection(...ids)));
  }
}
