import { KvsClient } from '@lolraft/kvs-client';
import { RaftClient } from '@lolraft/raft-client';
import { type ClientConnection, DEFAULT_GROUP, type NodeStatus, RaftError } from '@lolraft/raft-core';
import { type Command, ProcessCluster, type ProcessNode, type ServerProcess, until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { PROGRAM } from '../../support/program.js';

/** Processes of `kvs serve` that bootstrap a cluster, join it and leave it. */
export class Fleet extends ProcessCluster {
  readonly transport = new WsClientTransport();
  /** Extra flags for each node's next start. */
  flags: readonly string[] = [];
  /** The script for a node's next start. Default: that of this build. */
  readonly programs = new Map<string, string | undefined>();
  /** The addresses at which a node asks for the cluster. Other nodes start as initial members. */
  readonly joins = new Map<string, readonly string[]>();
  #initialMembers: string | undefined;
  readonly #clients: RaftClient[] = [];
  /** The connections for status requests. */
  readonly #connections = new Map<string, Promise<ClientConnection>>();

  static async bootstrap(ids: readonly string[], flags: readonly string[] = [], program?: string): Promise<Fleet> {
    const fleet = await new Fleet().add(...ids);
    fleet.flags = flags;
    for (const id of ids) fleet.programs.set(id, program);
    return fleet.startAll();
  }

  /** The nodes at the first start, without those that joined later. */
  override get members(): string {
    return (this.#initialMembers ??= super.members);
  }

  addressesOf(...ids: readonly string[]): string[] {
    return ids.map((id) => this.node(id).address);
  }

  /** Declares a node that will join, without starting it. */
  async declare(id: string, via: readonly string[]): Promise<ProcessNode> {
    this.joins.set(id, this.addressesOf(...via));
    this.programs.delete(id);
    await this.add(id);
    return this.node(id);
  }

  /** Starts a new node that asks `via` for the cluster, and waits to be added. */
  async join(id: string, via: readonly string[]): Promise<ProcessNode> {
    const node = await this.declare(id, via);
    await this.start(id);
    return node;
  }

  commandOf(id: string): Command {
    const program = this.programs.get(id) ?? PROGRAM;
    const via = this.joins.get(id);
    return via === undefined
      ? this.serveCommand(program, id, ...this.flags)
      : this.joinCommand(program, id, via, ...this.flags);
  }

  override launch(id: string, command = this.commandOf(id)): Promise<ServerProcess> {
    return super.launch(id, command);
  }

  /** A client that knows these nodes and no others; closed with the fleet. */
  client(...ids: readonly string[]): RaftClient {
    const client = new RaftClient({
      transport: this.transport,
      endpoints: this.addressesOf(...ids),
      timeout: 30_000,
    });
    this.#clients.push(client);
    return client;
  }

  /** Deletes all keys, so that the next test finds a store like a new one. */
  async clear(...ids: readonly string[]): Promise<void> {
    await using client = new KvsClient({
      transport: this.transport,
      endpoints: this.addressesOf(...ids),
      timeout: 60_000,
    });
    await client.deleteRange('all', { idempotent: true });
  }

  /** A node's status in a group; undefined if it does not respond, or lacks the group. */
  async status(id: string, group = DEFAULT_GROUP): Promise<NodeStatus | undefined> {
    const { address } = this.node(id);
    try {
      const connecting = this.#connections.get(address) ?? this.transport.connect(address);
      this.#connections.set(address, connecting);
      const connection = await connecting;
      const response = await connection.call({ type: 'status', group }, { timeout: 2_000 });
      return response.type === 'status' ? response.status : undefined;
    } catch (error) {
      if (!(error instanceof RaftError)) throw error;
      await this.#disconnect(address);
      return undefined;
    }
  }

  async #disconnect(address: string): Promise<void> {
    const connecting = this.#connections.get(address);
    this.#connections.delete(address);
    // There is nothing to close if the connection failed.
    await connecting?.then(
      (connection) => connection.close(),
      () => undefined,
    );
  }

  /** Resolves when a node's status meets the condition. */
  async waitForStatus(
    id: string,
    what: string,
    condition: (status: NodeStatus) => boolean,
    bound = 120_000,
  ): Promise<NodeStatus> {
    let last: NodeStatus | undefined;
    await until(
      async () => {
        last = await this.status(id);
        return last !== undefined && condition(last);
      },
      () => `${id} ${what}, but: ${JSON.stringify(last)}\n${this.log(id).slice(-2_000)}`,
      bound,
    );
    return last as NodeStatus;
  }

  get running(): ProcessNode[] {
    return this.nodes.filter(({ process }) => process?.isRunning);
  }

  /** Waits until these nodes agree that one of them leads, and returns its status. */
  async whenLed(nodes = this.running): Promise<NodeStatus> {
    let leader: NodeStatus | undefined;
    await until(async () => {
      for (const { process } of nodes) process?.check();
      const all = await Promise.all(nodes.map(({ id }) => this.status(id)));
      leader = all.find((status) => status?.role === 'leader');
      return leader !== undefined && all.every((one) => one?.term === leader?.term && one?.leader === leader?.id);
    }, 'the nodes agree on a leader');
    return leader as NodeStatus;
  }

  /** Resolves when a node's process has exited because the node was removed. */
  async removed(id: string): Promise<void> {
    const { process } = this.node(id);
    await until(
      () => process?.exit !== undefined,
      () => `${id} ends as removed:\n${this.log(id).slice(-2_000)}`,
    );
    if (process?.exit?.code !== 0 || !this.log(id).includes('kvs: REMOVED: '))
      throw new Error(`${id} did not end as removed:\n${this.log(id).slice(-2_000)}`);
  }

  override async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#clients.map((client) => client.close()));
    await Promise.all([...this.#connections.keys()].map((address) => this.#disconnect(address)));
    await super[Symbol.asyncDispose]();
  }
}
