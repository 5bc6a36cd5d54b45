import { fileURLToPath } from 'node:url';
import { RaftClient } from '@lolraft/raft-client';
import { type NodeStatus, RaftError } from '@lolraft/raft-core';
import { ProcessCluster, type ProcessNode, until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { ROOT } from '../../support/shell.js';

/** Real processes of `kvs serve` or `lock serve`. */
export class AppCluster extends ProcessCluster {
  #client: RaftClient | undefined;

  /** Resolves once there is a leader. */
  static async start(app: 'kvs' | 'lock', count: number): Promise<AppCluster> {
    const script = fileURLToPath(new URL(`apps/${app}/bin/${app}.cjs`, ROOT));
    const cluster = await new AppCluster().add(...Array.from({ length: count }, (_, i) => `n${i + 1}`));
    return cluster.startAll(
      ({ id }) => cluster.serveCommand(script, id),
      () => cluster.leader(),
    );
  }

  /** A node's status, or undefined if it does not respond in time. */
  async status({ address }: ProcessNode): Promise<NodeStatus | undefined> {
    this.#client ??= new RaftClient({ transport: new WsClientTransport(), endpoints: this.addresses, session: false });
    try {
      return await this.#client.status(address, { timeout: 1_000 });
    } catch (error) {
      if (error instanceof RaftError) return undefined;
      throw error;
    }
  }

  /**
   * Waits until a node knows a leader.
   * @throws if its process has exited.
   */
  async joined(node: ProcessNode): Promise<void> {
    await until(async () => {
      node.process?.check();
      return (await this.status(node))?.leader !== undefined;
    }, `${node.id} knows a leader`);
  }

  /** Waits for a responding node that is the leader. */
  async leader(): Promise<ProcessNode> {
    let found: ProcessNode | undefined;
    await until(async () => {
      const statuses = await Promise.all(this.nodes.map((node) => this.status(node)));
      const terms = statuses.map((status) => (status?.role === 'leader' ? status.term : -1));
      const newest = Math.max(...terms);
      found = newest < 0 ? undefined : this.nodes[terms.indexOf(newest)];
      if (found === undefined) this.check();
      return found !== undefined;
    }, 'the cluster has a leader');
    return found!;
  }

  override async [Symbol.asyncDispose](): Promise<void> {
    await this.#client?.close();
    await super[Symbol.asyncDispose]();
  }
}
