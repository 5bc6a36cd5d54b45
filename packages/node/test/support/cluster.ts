import { DEFAULT_GROUP, type RaftApp, RaftHost, systemClock } from '@lolraft/raft-core';
import { FaultyStorage } from '@lolraft/raft-testkit';
import { MemoryCluster, type NodeDefaults, nodeIds } from '@lolraft/tool-cluster-kit';
import type { Barrier } from '../../src/health/catch-up.js';

/** Responds with the number of commands. `hold` pauses it during a command. */
export class CountingApp implements RaftApp {
  count = 0;
  held: Promise<void> | undefined;

  async apply(commands: readonly unknown[]): Promise<Uint8Array[]> {
    await this.held;
    return commands.map(() => Uint8Array.of(++this.count));
  }
  query(): Uint8Array {
    return Uint8Array.of(this.count);
  }
  install(): void {
    this.count = 0;
  }
}

export const barrier: Barrier = (group, options) => group.read(new Uint8Array(0), options);

export interface Node {
  readonly host: RaftHost;
  readonly app: CountingApp;
  readonly storage: FaultyStorage;
}

/** Nodes of one group. They run in real time, as health checks and draining do. */
export class Cluster extends MemoryCluster<Node> {
  /** @param size The number of initial members. */
  constructor(size: number) {
    super({ name: 'service', ids: nodeIds(size), clock: systemClock() });
  }

  protected async createNode(defaults: NodeDefaults): Promise<Node> {
    const app = new CountingApp();
    const storage = new FaultyStorage(defaults.storage);
    const host = await RaftHost.start({
      ...defaults,
      ...(defaults.initial === 'existing' && { cluster: { id: this.node('n1').host.clusterId }, members: [] }),
      groups: { [DEFAULT_GROUP]: { app } },
      storage,
      consensus: { heartbeatInterval: 50, electionTimeoutMin: 400, electionTimeoutMax: 1200 },
    });
    return { host, app, storage };
  }

  protected override closeNode({ storage, host }: Node): Promise<void> {
    storage.resume();
    return host.close();
  }
}
