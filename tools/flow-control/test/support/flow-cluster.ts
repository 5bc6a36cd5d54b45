import type { ClientConnection, ConsensusOptions, GroupId, HostLimits } from '@lolraft/raft-core';
import { WsClientTransport } from '@lolraft/transport-ws';
import type { FlowNodeOptions, FlowReport } from './flow-node.js';
import { ends, ProcessCluster, quickProgram, until } from '@lolraft/tool-process-kit';

const PROGRAM = await quickProgram(new URL('flow-node.js', import.meta.url));
const GROUP = 'main' as GroupId;

/** Nodes in separate processes, with client calls to them. */
export class FlowCluster extends ProcessCluster {
  readonly #clients = new Map<string, ClientConnection>();

  static async start(
    ids: readonly string[],
    limits: Partial<HostLimits> = {},
    consensus: Partial<ConsensusOptions> = {},
  ): Promise<FlowCluster> {
    const cluster = await new FlowCluster().add(...ids);
    const members = cluster.nodes.map(({ id, address }) => ({ id, address }));
    return cluster.startAll(({ id, dataDir: folder, httpPort }) => {
      const options: FlowNodeOptions = { id, folder, httpPort, members, limits, consensus };
      return [process.execPath, '--expose-gc', PROGRAM, JSON.stringify(options)];
    });
  }

  get ids(): string[] {
    return this.nodes.map(({ id }) => id);
  }

  /** Unlike `terminate`, fails if the process does not end by itself once its host has closed. */
  async stop(id: string): Promise<void> {
    await this.#clients.get(id)?.close();
    this.#clients.delete(id);
    const server = this.node(id).process!;
    server.check();
    server.resume();
    server.kill('SIGTERM');
    await ends(server.exited, `${id} ends`, 30_000);
  }

  /** @param collected Whether to run a garbage collection first, which is slow. */
  async report(id: string, collected = false): Promise<FlowReport> {
    const url = `http://127.0.0.1:${this.node(id).httpPort}/${collected ? 'collected' : ''}`;
    return (await (await ends(fetch(url), `${id} reports`, 60_000)).json()) as FlowReport;
  }

  reports(ids = this.ids): Promise<FlowReport[]> {
    return Promise.all(ids.map((id) => this.report(id)));
  }

  /** The leader that all of `ids` follow. */
  leader(ids = this.ids): Promise<string> {
    const agreed = async () => {
      const [first, ...rest] = await this.reports(ids);
      return rest.every(({ leader, term }) => leader === first?.leader && term === first?.term) && first?.leader;
    };
    return until(agreed, 'a leader that all follow', 60_000);
  }

  async #client(id: string): Promise<ClientConnection> {
    const known = this.#clients.get(id);
    if (known !== undefined) return known;
    const client = await new WsClientTransport().connect(this.node(id).address);
    this.#clients.set(id, client);
    void client.closed.then(() => this.#clients.delete(id));
    return client;
  }

  async write(id: string, payload: Uint8Array, timeout = 60_000): Promise<void> {
    const client = await this.#client(id);
    await client.call({ type: 'write', group: GROUP, session: 0, sequence: 0, window: 0, payload }, { timeout });
  }

  override async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.ids.map((id) => this.stop(id))).finally(() => super[Symbol.asyncDispose]());
  }
}
