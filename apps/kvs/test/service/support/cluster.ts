import { KvsClient } from '@lolraft/kvs-client';
import { BUILD_VERSIONS, RaftHost, type VersionRange } from '@lolraft/raft-core';
import { MemoryNetwork, MemorySnapshots, VirtualClock } from '@lolraft/raft-testkit';
import { MemoryStorage } from '@lolraft/storage-memory';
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
  /** The cluster versions that each node's build supports. */
  readonly builds?: Readonly<Record<string, VersionRange>>;
  /** A member that does not start with the others. */
  readonly absent?: string;
}

/** Stays open when its node stops, so that the node can start again. */
class LastingStorage extends MemoryStorage {
  override async close(): Promise<void> {}
}

/** Nodes of the key-value server on one virtual clock, over memory. */
export class Cluster implements AsyncDisposable {
  readonly clock = new VirtualClock();
  readonly network = new MemoryNetwork({ clock: this.clock });
  readonly nodes = new Map<string, Node>();
  readonly #ids: readonly string[];
  readonly #options: ClusterOptions;
  readonly #clients: KvsClient[] = [];
  readonly #disks = new Map<string, LastingStorage>();

  private constructor(count: number, options: ClusterOptions) {
    this.#ids = Array.from({ length: count }, (_, i) => `n${i + 1}`);
    this.#options = options;
  }

  static async start(count = 3, options: ClusterOptions = {}): Promise<Cluster> {
    const cluster = new Cluster(count, options);
    for (const id of cluster.#ids) if (id !== options.absent) await cluster.#startNode(id, options.builds?.[id]);
    await cluster.leader();
    return cluster;
  }

  async stop(id: string): Promise<void> {
    const node = this.nodes.get(id);
    if (node === undefined) return;
    this.nodes.delete(id);
    node.service.close();
    await this.done(node.host.close(), `${id} stops`);
  }

  /** Starts a node again on its data, with this build. */
  async upgrade(id: string): Promise<void> {
    await this.stop(id);
    await this.#startNode(id);
  }

  async #startNode(id: string, build = BUILD_VERSIONS): Promise<void> {
    const disk = this.#disks.get(id) ?? new LastingStorage();
    this.#disks.set(id, disk);
    const { clock, network } = this;
    const { forward = false, quotaBytes = 2 ** 30, ...options } = this.#options;
    const app = new KvsApp({ quotaBytes, onWarning: () => undefined });
    let service: KvsService | undefined;
    const starting = RaftHost.start(
      {
        id,
        cluster: { name: 'kvs', token: 'test' },
        initial: 'new',
        members: this.#ids.map((one) => ({ id: one, address: `mem:${one}` })),
        groups: { main: { app } },
        transport: network.transport(`mem:${id}`),
        storage: disk,
        snapshots: new MemorySnapshots(),
        clock,
        ...(forward ? { forward: { transport: network.client() } } : undefined),
        services: (host) => {
          const stores = [{ group: host.group('main'), app }];
          service = new KvsService({ events: host.events, stores, clock }, { quotaBytes, ...options });
          return [service.mounted];
        },
      },
      build,
    );
    const host = await this.done(starting, `${id} starts`);
    this.nodes.set(id, { id, host, app, service: service! });
  }

  client(...ids: string[]): KvsClient {
    const endpoints = (ids.length === 0 ? this.#ids : ids).map((id) => `mem:${id}`);
    const client = new KvsClient({ transport: this.network.client(), endpoints, clock: this.clock });
    this.#clients.push(client);
    return client;
  }

  #find(except?: Node): Node | undefined {
    const term = (node: Node): number => groupOf(node).consensusState.term;
    return [...this.nodes.values()]
      .filter((node) => node !== except && groupOf(node).consensusState.role === 'leader')
      .sort((a, b) => term(b) - term(a))[0];
  }

  async leader(except?: Node): Promise<Node> {
    await this.clock.until(() => this.#find(except) !== undefined, 'there is a leader');
    return this.#find(except)!;
  }

  followers(leader: Node): Node[] {
    return [...this.nodes.values()].filter((node) => node !== leader);
  }

  isolate({ id }: Node): void {
    this.network.cut(
      [`mem:${id}`],
      this.#ids.filter((one) => one !== id).map((one) => `mem:${one}`),
    );
  }

  /** Advances the clock until the call has ended. */
  async done<T>(call: Promise<T>, what = 'the call', within = 20_000): Promise<T> {
    let over = false;
    const end = (): void => {
      over = true;
    };
    call.then(end, end);
    await this.clock.until(() => over, what, { within });
    return call;
  }

  async fails(call: Promise<unknown>, what = 'the call'): Promise<Error> {
    try {
      await this.done(call, what);
    } catch (error) {
      return error as Error;
    }
    throw new Error(`${what} ought to fail`);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.network.heal();
    await this.done(Promise.all(this.#clients.map((client) => client.close())), 'the clients close');
    for (const { service } of this.nodes.values()) service.close();
    await this.done(Promise.all([...this.nodes.values()].map((node) => node.host.close())), 'the cluster closes');
  }
}

function groupOf(node: Node) {
  return node.host.group('main');
}
