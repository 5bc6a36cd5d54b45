import { describeExit, type Exit, findFreePorts, NodeProcess } from '@lolraft/node-kit/local';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { KvsClient } from '@lolraft/kvs-client';
import { RaftClient } from '@lolraft/raft-client';
import { type ClientConnection, DEFAULT_GROUP, type NodeStatus, RaftError } from '@lolraft/raft-core';
import { WsClientTransport } from '@lolraft/transport-ws';
import { PROGRAM } from '../../support/program.js';
import { nextBuild } from './next-build.js';
import { until } from './processes.js';

const GRACE = 10_000;

/** One node of a fleet, whether it runs or not. */
export interface FleetNode {
  readonly id: string;
  readonly address: string;
  readonly dataDir: string;
  readonly logFile: string;
  readonly args: readonly string[];
  /** The latest process, whether it still runs or not. */
  process: NodeProcess | undefined;
  /** The build for the node's next start. */
  build: 'this' | 'next';
  /** Another program in place of that build. */
  program?: string | undefined;
}

/** Real processes that bootstrap a cluster, join it and leave it, in a temporary folder. */
export class Fleet implements AsyncDisposable {
  readonly folder = mkdtempSync(path.join(tmpdir(), 'lol-fleet-'));
  readonly transport = new WsClientTransport();
  /** Extra flags for each node's next start. */
  flags: readonly string[];
  readonly #nodes = new Map<string, FleetNode>();
  readonly #free: number[];
  readonly #clients: RaftClient[] = [];
  /** The connections for status requests. */
  readonly #connections = new Map<string, Promise<ClientConnection>>();
  /** The program of the next build, made on first use. */
  #next: Promise<string> | undefined;

  private constructor(firstPort: number, count: number, flags: readonly string[]) {
    this.flags = flags;
    this.#free = Array.from({ length: count }, (_, i) => firstPort + i);
  }

  /** Bootstraps a cluster of these nodes, with capacity for so many nodes in total. */
  static async bootstrap(
    ids: readonly string[],
    capacity = 8,
    flags: readonly string[] = [],
    program?: string,
  ): Promise<Fleet> {
    const fleet = new Fleet(await findFreePorts(capacity), capacity, flags);
    try {
      const initialMembers = ids.map((id) => ({ id, port: fleet.#port() }));
      const members = initialMembers.map(({ id, port }) => `${id}=ws://127.0.0.1:${port}`).join();
      for (const { id, port } of initialMembers) fleet.#add(id, port, ['--members', members]).program = program;
      await Promise.all(ids.map((id) => fleet.start(id)));
      return fleet;
    } catch (error) {
      await fleet[Symbol.asyncDispose]();
      throw error;
    }
  }

  #port(): number {
    const port = this.#free.shift();
    if (port === undefined) throw new Error('the fleet has no free port for another node');
    return port;
  }

  #add(id: string, port: number, how: readonly string[], dataDir = path.join(this.folder, `${id}-${port}`)): FleetNode {
    const listen = ['--listen', `127.0.0.1:${port}`];
    const node: FleetNode = {
      id,
      address: `ws://127.0.0.1:${port}`,
      dataDir,
      logFile: path.join(this.folder, `${id}.log`),
      args: ['--id', id, '--data-dir', dataDir, ...listen, ...how],
      process: undefined,
      build: 'this',
    };
    this.#nodes.set(id, node);
    return node;
  }

  node(id: string): FleetNode {
    const node = this.#nodes.get(id);
    if (node === undefined) throw new Error(`there is no node ${id}`);
    return node;
  }

  addressesOf(...ids: readonly string[]): string[] {
    return ids.map((id) => this.node(id).address);
  }

  /** Declares a node that will join, without starting it. */
  declare(id: string, dataDir: string | undefined, via: readonly string[]): FleetNode {
    return this.#add(id, this.#port(), ['--join', this.addressesOf(...via).join()], dataDir);
  }

  /** Starts a new node that asks `via` for the cluster, and waits to be added. */
  async join(id: string, via: readonly string[]): Promise<FleetNode> {
    const node = this.declare(id, undefined, via);
    await this.start(id);
    return node;
  }

  /** Starts a node that does not run, the way it was started at first, and waits until it serves. */
  async start(id: string): Promise<void> {
    const from = this.log(id).length;
    const started = await this.launch(id);
    await until(
      () => {
        if (started.exit !== undefined) throw new Error(`${id} ended: ${describeExit(started.exit)}\n${this.log(id)}`);
        return this.log(id).slice(from).includes('"msg":"ready"');
      },
      `${id} is ready`,
      120_000,
    );
  }

  /** Starts a node, and does not wait until it serves. */
  async launch(id: string): Promise<NodeProcess> {
    const node = this.node(id);
    const program = node.program ?? (node.build === 'next' ? await (this.#next ??= nextBuild()) : PROGRAM);
    node.process = await NodeProcess.start(program, [...node.args, ...this.flags], node.logFile);
    return node.process;
  }

  log(id: string): string {
    try {
      return readFileSync(this.node(id).logFile, 'utf8');
    } catch {
      return '';
    }
  }

  async terminate(id: string): Promise<Exit | undefined> {
    return this.node(id).process?.stop(GRACE);
  }

  async kill(id: string): Promise<void> {
    const { process } = this.node(id);
    process?.kill('SIGKILL');
    await process?.exited;
  }

  /** Deletes the data of a stopped node. */
  wipe(id: string): void {
    rmSync(this.node(id).dataDir, { recursive: true, force: true });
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

  /** A node's status; undefined if it does not respond. */
  async status(id: string): Promise<NodeStatus | undefined> {
    const { address } = this.node(id);
    try {
      const connecting = this.#connections.get(address) ?? this.transport.connect(address);
      this.#connections.set(address, connecting);
      const connection = await connecting;
      const response = await connection.call({ type: 'status', group: DEFAULT_GROUP }, { timeout: 2_000 });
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

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#clients.map((client) => client.close()));
    await Promise.all([...this.#connections.keys()].map((address) => this.#disconnect(address)));
    await Promise.all([...this.#nodes.values()].map(async ({ process }) => process?.stop(GRACE)));
    rmSync(this.folder, { recursive: true, force: true });
  }
}
