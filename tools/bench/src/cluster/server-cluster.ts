import type { TargetName } from '../options.js';
import type { Cluster, ClusterNode, NodeView, SnapshotWindow } from './cluster.js';
import type { Servers } from './servers.js';

/** Base class for the clusters of all targets: the server processes, and a status connection to each. */
export abstract class ServerCluster<C extends { close(): Promise<void> }> implements Cluster {
  abstract readonly target: TargetName;
  readonly #servers: Servers;
  readonly #connections = new Map<ClusterNode, C>();

  constructor(servers: Servers) {
    this.#servers = servers;
  }

  get nodes(): readonly ClusterNode[] {
    return this.#servers.nodes;
  }

  abstract views(): Promise<readonly (NodeView | undefined)[]>;

  abstract countSnapshots(window: SnapshotWindow): Promise<number>;

  protected abstract connect(address: string): Promise<C>;

  /** The responses, in the order of `nodes`. Undefined for a node that does not respond. */
  protected queryAll<T>(query: (connection: C) => Promise<T>): Promise<(T | undefined)[]> {
    this.#servers.check();
    return Promise.all(this.nodes.map((node) => this.#query(node, query)));
  }

  async #query<T>(node: ClusterNode, query: (connection: C) => Promise<T>): Promise<T | undefined> {
    try {
      let connection = this.#connections.get(node);
      if (connection === undefined) {
        connection = await this.connect(node.address);
        this.#connections.set(node, connection);
      }
      return await query(connection);
    } catch {
      // The node is not up yet, or has stopped. The next poll reconnects.
      const connection = this.#connections.get(node);
      this.#connections.delete(node);
      await connection?.close();
      return undefined;
    }
  }

  end(id: string, signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
    return this.#servers.end(id, signal);
  }

  restart(id: string): Promise<void> {
    return this.#servers.restart(id);
  }

  async stop(): Promise<void> {
    try {
      await Promise.all([...this.#connections.values()].map((connection) => connection.close()));
      this.#servers.check();
    } finally {
      await this.#servers.stop();
    }
  }
}
