import { text } from 'node:stream/consumers';
import { type ClientTransport, jsonCodec, type MountedService, systemClock } from '@lolraft/raft-core';
import { MetricsService } from '@lolraft/raft-metrics/service';
import { MemorySnapshots } from '@lolraft/raft-testkit';
import {
  type KeyRange,
  partedApp,
  type ShardableApp,
  ShardHost,
  type ShardHostOptions,
  type ShardPolicy,
} from '@lolraft/sharding';
import { MemoryCluster, type NodeDefaults, nodeIds } from '@lolraft/tool-cluster-kit';
import { expect } from 'chai';
import { run } from '../../src/index.js';
import { testTerminal } from './cluster.js';

/** A command and a query are both the name of an item. */
export const stockCodec = jsonCodec<string, number>();

/** Counts the commands for each item. */
export function stock(): ShardableApp {
  const counts = new Map<string, number>();
  const within = ({ from, to }: KeyRange) =>
    [...counts].filter(([key]) => key >= from && (to === undefined || key < to));
  const encode = (range: KeyRange): Uint8Array => Buffer.from(JSON.stringify(within(range)));
  const replace = (range: KeyRange, json = '[]'): void => {
    for (const [key] of within(range)) counts.delete(key);
    for (const [key, count] of JSON.parse(json) as [string, number][]) counts.set(key, count);
  };
  return partedApp(
    {
      apply: (item) => counts.set(item, (counts.get(item) ?? 0) + 1).get(item) ?? 0,
      query: (item) => counts.get(item) ?? 0,
      install: async (snapshot) => replace({ from: '' }, snapshot && (await text(snapshot.read()))),
      snapshot() {
        const bytes = encode({ from: '' });
        return { read: () => [bytes] };
      },
      keysOfCommand: (item) => item,
      keysOfQuery: (item) => item,
      exportKeys: (range) => ({ bytes: encode(range) }),
      importKeys: (range, bytes) => replace(range, bytes && Buffer.from(bytes).toString()),
    },
    stockCodec,
  );
}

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

  /** Starts a host with an empty directory. */
  async startHost(id: string, initial: 'new' | 'existing', policy: Partial<ShardPolicy> = {}): Promise<void> {
    await this.wipe(id);
    await this.startNode(id, { initial, policy });
  }

  protected createNode(defaults: NodeDefaults, options?: Partial<ShardHostOptions>): Promise<ShardHost> {
    return ShardHost.start({
      ...defaults,
      cluster: { ...defaults.cluster, initialVersion: this.initialVersion },
      app: stock,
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
