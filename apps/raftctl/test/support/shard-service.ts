import { type ClientTransport, type MountedService, systemClock } from '@lolraft/raft-core';
import { MetricsService } from '@lolraft/raft-metrics/service';
import { MemorySnapshots } from '@lolraft/raft-testkit';
import { keyedApp, type KeyedApp, ShardHost, type ShardHostOptions, type ShardPolicy } from '@lolraft/sharding';
import { MemoryCluster, type NodeDefaults, nodeIds } from '@lolraft/tool-cluster-kit';
import { expect } from 'chai';
import { run } from '../../src/index.js';
import { testTerminal } from './cluster.js';

export interface Add {
  readonly item: string;
  readonly add: number;
}

export const stock: KeyedApp<Add, number, number> = {
  keyOf: ({ item }) => item,
  apply: (value = 0, { add }) => ({ value: value + add, answer: value + add }),
};

/** Four hosts of a sharded service, three of them initial members, and a raftctl that reaches them. */
export class ShardService extends MemoryCluster<ShardHost, Partial<ShardHostOptions>> {
  /** The host that raftctl is given. */
  endpoint = 'n1';
  /** More endpoints that raftctl is given. */
  otherEndpoints: readonly string[] = [];
  /** What raftctl dials with. */
  transport: ClientTransport = this.network.client();
  /** What the hosts mount, from their next start on. */
  services: readonly MountedService[] = [];

  /** The version with which the service begins. Default: the highest. */
  initialVersion: number | undefined;

  constructor() {
    // raftctl pauses in real time.
    super({ name: 'stock', ids: nodeIds(3), clock: systemClock() });
  }

  startAll(policy: Partial<ShardPolicy> = {}): Promise<this> {
    return this.start(nodeIds(4), { policy });
  }

  /** With an empty directory. */
  async startHost(id: string, initial: 'new' | 'existing', policy: Partial<ShardPolicy> = {}): Promise<void> {
    await this.wipe(id);
    await this.startNode(id, { initial, policy });
  }

  protected createNode(defaults: NodeDefaults, options?: Partial<ShardHostOptions>): Promise<ShardHost> {
    return ShardHost.start({
      ...defaults,
      cluster: { ...defaults.cluster, initialVersion: this.initialVersion },
      app: () => keyedApp(stock),
      zone: `zone-${defaults.id}`,
      times: { interval: 50, removeAfter: 500 },
      clients: this.network.client(),
      snapshots: new MemorySnapshots(),
      services: (owner) => [new MetricsService(owner).mounted, ...this.services],
      log: () => undefined,
      ...options,
    });
  }

  protected override closeNode(host: ShardHost): Promise<void> {
    return host.close();
  }

  shards(args: readonly string[], answer?: () => string | Promise<string>, timeout?: number) {
    return this.raftctl(['shards', ...args], answer, timeout);
  }

  /** @param answer Gives the user's reply to a prompt, and may act first. */
  async raftctl(args: readonly string[], answer?: () => string | Promise<string>, timeout = 10_000) {
    const terminal = testTerminal(answer && []);
    const { asked } = terminal;
    const ask = async (question: string): Promise<string> => {
      asked.push(question);
      return (await answer?.()) ?? '';
    };
    const endpoints = [this.endpoint, ...this.otherEndpoints].map((id) => `mem:${id}`);
    const connect = ({ group }: { readonly group: string }) => ({
      ...{ transport: this.transport, endpoints, group, timeout },
    });
    const code = await run(args, { terminal: { ...terminal, ask }, connect });
    return { code, out: terminal.out.join('\n'), err: terminal.err.join('\n'), asked };
  }

  /** @returns What the command has printed. */
  async succeeds(...args: string[]): Promise<string> {
    const { code, out, err } = await this.raftctl(args, undefined, 60_000);
    expect(code, `${args.join(' ')}: ${out}${err}`).to.equal(0);
    return out;
  }

  untilListed(what: RegExp): Promise<string> {
    return this.until(
      async () => {
        const { code, out, err } = await this.shards(['ls']);
        if (err !== '' && code !== 0) throw new Error(err);
        return what.test(out) && out;
      },
      `the list matches ${String(what)}`,
    );
  }
}
