import type { ClientTransport, MountedService } from '@lolraft/raft-core';
import { MetricsService } from '@lolraft/raft-metrics/service';
import { MemoryNetwork, MemorySnapshots } from '@lolraft/raft-testkit';
import { keyedApp, type KeyedApp, ShardHost, type ShardPolicy } from '@lolraft/sharding';
import { MemoryStorage } from '@lolraft/storage-memory';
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
export class ShardService implements AsyncDisposable {
  readonly network = new MemoryNetwork();
  readonly hosts = new Map<string, ShardHost>();
  /** The host that raftctl is given. */
  endpoint = 'n1';
  /** More endpoints that raftctl is given. */
  otherEndpoints: readonly string[] = [];
  /** What raftctl dials with. */
  transport: ClientTransport = this.network.client();
  /** What the hosts mount, from their next start on. */
  services: readonly MountedService[] = [];

  async start(policy: Partial<ShardPolicy> = {}): Promise<this> {
    await Promise.all(
      ['n1', 'n2', 'n3', 'n4'].map((id) => this.startHost(id, id === 'n4' ? 'existing' : 'new', policy)),
    );
    return this;
  }

  /** With an empty directory. */
  async startHost(id: string, initial: 'new' | 'existing', policy: Partial<ShardPolicy> = {}): Promise<void> {
    const members = ['n1', 'n2', 'n3'].map((each) => ({ id: each, address: `mem:${each}` }));
    const host = await ShardHost.start({
      ...{ id, members, initial, policy, cluster: { name: 'stock', token: '' } },
      ...{ transport: this.network.transport(`mem:${id}`), storage: new MemoryStorage() },
      ...{
        app: () => keyedApp(stock),
        zone: `zone-${id}`,
        times: { interval: 20, removeAfter: 500 },
        clients: this.network.client(),
      },
      snapshots: new MemorySnapshots(),
      services: (owner) => [new MetricsService(owner).mounted, ...this.services],
      log: () => undefined,
    });
    this.hosts.set(id, host);
  }

  async stop(...ids: readonly string[]): Promise<void> {
    for (const id of ids) await this.hosts.get(id)?.close();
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

  async until(what: RegExp): Promise<string> {
    for (;;) {
      const { code, out, err } = await this.shards(['ls']);
      if (err !== '' && code !== 0) throw new Error(err);
      if (what.test(out)) return out;
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.hosts.values()].map((host) => host.close()));
  }
}
