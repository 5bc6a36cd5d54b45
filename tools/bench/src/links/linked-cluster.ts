import { LinkProxy, type LinkShape } from '@lolraft/raft-testkit/link';
import { agreedLeader, type Cluster, type ClusterLayout, type ClusterNode } from '../cluster/cluster.js';
import type { BenchClient } from '../load/client.js';
import type { Side } from './sides.js';

/** A cluster with a proxy before each port. Peers and clients use the proxies, and status requests bypass them. */
export class LinkedCluster implements AsyncDisposable {
  readonly servers: Cluster;
  readonly #side: Side;
  /** By the address of their target. */
  readonly #links: ReadonlyMap<string, LinkProxy>;
  readonly #clients: BenchClient[] = [];

  private constructor(side: Side, servers: Cluster, links: ReadonlyMap<string, LinkProxy>) {
    this.#side = side;
    this.servers = servers;
    this.#links = links;
  }

  static async start(
    side: Side,
    data: string | undefined,
    shape: Partial<LinkShape>,
    layout: ClusterLayout = {},
  ): Promise<LinkedCluster> {
    const links = new Map<string, LinkProxy>();
    const advertise = async (address: string): Promise<string> => {
      const link = await LinkProxy.start(address, shape);
      links.set(address, link);
      return link.address;
    };
    try {
      return new LinkedCluster(side, await side.start(data, { ...layout, advertise }), links);
    } catch (error) {
      await Promise.all([...links.values()].map((link) => link.close()));
      throw error;
    }
  }

  /** The bytes that all links have delivered. */
  get bytes(): number {
    return [...this.#links.values()].reduce((sum, { bytes }) => sum + bytes.up + bytes.down, 0);
  }

  setShape(shape: Partial<LinkShape>): void {
    for (const link of this.#links.values()) link.set(shape);
  }

  /** Waits until all nodes agree on a leader. A single node has both roles. */
  async roles(): Promise<{ readonly leader: ClusterNode; readonly follower: ClusterNode }> {
    const leader = await agreedLeader(this.servers);
    return { leader, follower: this.servers.nodes.find((node) => node !== leader) ?? leader };
  }

  async term(): Promise<number> {
    return Math.max(...(await this.servers.views()).map((view) => view?.term ?? 0));
  }

  /** A new client of these nodes. It closes with the cluster. */
  async connect(...nodes: readonly ClusterNode[]): Promise<BenchClient> {
    const client = await this.#side.connect(nodes.flatMap(({ address }) => this.#links.get(address)?.address ?? []));
    this.#clients.push(client);
    return client;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    try {
      this.setShape({ roundTrip: 0, rate: Infinity });
      await Promise.all(this.#clients.map((client) => client.close()));
      await this.servers.stop();
    } finally {
      await Promise.all([...this.#links.values()].map((link) => link.close()));
    }
  }
}
