import { readFileSync } from 'node:fs';
import path from 'node:path';
import { type ClientTransport, DEFAULT_GROUP, groupId, type NodeStatus, RaftError } from '@lolraft/raft-core';
import { type Command, makeDataFolder, ServerProcess } from '@lolraft/tool-process-kit';
import type { Links } from '../links/links.js';
import { type Endpoint, loopbackNetwork, type Network } from '../links/network.js';
import type { ShardLocation } from './shard-location.js';
import { buildFor, engineFor, OWN_RUNTIME, type Runtimes } from './runtimes.js';
import { type StoredReport, storedReports } from './stored-reports.js';

const STATUS_TIMEOUT = 1_000;

interface ChaosNode extends Endpoint {
  readonly id: string;
  readonly args: readonly string[];
  readonly log: string;
  server: ServerProcess | undefined;
  paused: boolean;
  starts: number;
}

export interface ChaosClusterOptions {
  readonly nodes: number;
  /** More arguments for `kvs serve`. */
  readonly serve: readonly string[];
  /** Default: this build, on the Node.js of this process. */
  readonly runtimes?: Runtimes;
  /** More arguments for one node, by its position from 0. */
  readonly serveAt?: (position: number) => readonly string[];
  /** The cluster closes it. Default: WebSockets on the loopback interface. */
  readonly network?: Network | undefined;
  /** The size of each node's heap. Default: that of Node.js. */
  readonly heapMib?: number;
}

/** Real processes of `kvs serve`, on a network whose links can be cut. */
export class ChaosCluster implements AsyncDisposable {
  readonly links: Links;
  readonly transport: ClientTransport;
  readonly #network: Network;
  readonly #engineArgs: readonly string[];
  readonly #nodes = new Map<string, ChaosNode>();
  readonly #folder = makeDataFolder(undefined, 'chaos');
  /** The reports of the comparison that were seen in any log, by group and mark. */
  readonly #reports = new Map<string, StoredReport>();
  readonly #ran = new Set<string>();
  #runtimes: Runtimes;
  #isUpgraded = false;
  /** The last known shard layout. The code that reads the shard map keeps it up to date. */
  shards: readonly ShardLocation[] = [];
  /** The groups whose leaders faults target, the most important first. */
  groups: readonly string[] = [DEFAULT_GROUP];

  private constructor({ runtimes = OWN_RUNTIME, network = loopbackNetwork(), heapMib }: ChaosClusterOptions) {
    this.#network = network;
    this.links = network.links;
    this.transport = network.transport;
    this.#engineArgs = heapMib === undefined ? [] : [`--max-old-space-size=${String(heapMib)}`];
    this.#runtimes = runtimes;
  }

  static async start(options: ChaosClusterOptions): Promise<ChaosCluster> {
    const { nodes, serve, serveAt } = options;
    const cluster = new ChaosCluster(options);
    try {
      const ids = Array.from({ length: nodes }, (_, i) => `n${String(i + 1)}`);
      const endpoints: (readonly [string, Endpoint])[] = [];
      for (const id of ids) endpoints.push([id, await cluster.#network.attach(id)]);
      const members = endpoints.map(([id, { address }]) => `${id}=${address}`).join(',');
      for (const [position, [id, endpoint]] of endpoints.entries()) {
        cluster.#nodes.set(id, {
          ...endpoint,
          id,
          args: [
            ...['serve', '--id', id, '--members', members, ...endpoint.flags],
            ...['--data-dir', cluster.directoryOf(id), ...serve, ...(serveAt?.(position) ?? [])],
          ],
          log: path.join(cluster.#folder.path, `${id}.log`),
          server: undefined,
          paused: false,
          starts: 0,
        });
      }
      cluster.shards = [{ group: DEFAULT_GROUP, from: '', nodes: ids }];
      await Promise.all(ids.map((id) => cluster.launch(id)));
      return cluster;
    } catch (error) {
      await cluster[Symbol.asyncDispose]();
      throw error;
    }
  }

  get ids(): string[] {
    return [...this.#nodes.keys()];
  }

  get addresses(): string[] {
    return [...this.#nodes.values()].map(({ address }) => address);
  }

  /** Comparisons that were found so far. A log is read only at a restart and at the end, so there may be more. */
  get comparisons(): number {
    return this.#reports.size;
  }

  /** Whether a majority had the same state in one of them. */
  get hasComparedState(): boolean {
    return [...this.#reports.values()].some(({ state }) => state === 'majority');
  }

  get hasReleased(): boolean {
    return this.#runtimes.released !== undefined;
  }

  get isMixed(): boolean {
    return this.hasReleased || this.#runtimes.engines.length > 1;
  }

  /** The builds and versions of Node.js with which nodes were started. */
  get ran(): string[] {
    return [...this.#ran].sort();
  }

  directoryOf(id: string): string {
    return path.join(this.#folder.path, id);
  }

  addressOf(id: string): string {
    return this.#node(id).address;
  }

  #node(id: string): ChaosNode {
    const node = this.#nodes.get(id);
    if (node === undefined) throw new Error(`there is no node ${id}`);
    return node;
  }

  /** Starts a node on its existing data, unless it is running. */
  async launch(id: string): Promise<void> {
    const node = this.#node(id);
    if (node.server?.isRunning === true) return;
    node.paused = false;
    const start = { position: this.ids.indexOf(id), nodes: this.#nodes.size, restarts: node.starts++ };
    if (start.restarts > 0) await this.readReports(id);
    const engine = engineFor(this.#runtimes, start);
    const build = this.#isUpgraded && start.position > 0 ? this.#runtimes.current : buildFor(this.#runtimes, start);
    this.#ran.add(engine.name).add(build.name);
    const name = `${id} (${build.name}, ${engine.name})`;
    const command: Command = [engine.file, ...this.#engineArgs, build.file, ...node.args];
    const [program, ...args]: Command = node.launcher === undefined ? command : [...node.launcher, ...command];
    node.server = await ServerProcess.start(name, program, args, node.log);
  }

  /** Kills all nodes, and starts them again. Only the first one may still run the released build. */
  async restartAll(): Promise<void> {
    this.check();
    await Promise.all(this.ids.map((id) => this.kill(id)));
    this.#isUpgraded = true;
    await Promise.all(this.ids.map((id) => this.launch(id)));
  }

  /** From its next start on, the first node runs this build too. */
  dropReleased(): void {
    this.#runtimes = { ...this.#runtimes, released: undefined };
  }

  /** The reports of the comparison in the log of a node. */
  async readReports(id: string): Promise<StoredReport[]> {
    const reports = await storedReports(this.directoryOf(id));
    for (const report of reports) this.#reports.set(`${report.group} ${report.mark}`, report);
    return reports;
  }

  async kill(id: string): Promise<void> {
    await this.#stop(id, 'SIGKILL');
  }

  async terminate(id: string): Promise<void> {
    await this.#stop(id, 'SIGTERM');
  }

  /** Checks the node first, so that an injected kill does not hide a crash. */
  async #stop(id: string, signal: 'SIGKILL' | 'SIGTERM'): Promise<void> {
    const { server } = this.#node(id);
    server?.check();
    await server?.stop(signal);
  }

  pause(id: string): void {
    const node = this.#node(id);
    node.paused = true;
    node.server?.pause();
  }

  resume(id: string): void {
    const node = this.#node(id);
    node.paused = false;
    node.server?.resume();
  }

  /** @throws if a node has exited by itself. */
  check(): void {
    for (const { server } of this.#nodes.values()) server?.check();
  }

  /** @throws if any node has ever reported that replicas differ, even if it was repaired. */
  checkNoDivergence(): void {
    for (const { log } of this.#nodes.values()) {
      const alarm = /^.*"msg":"replicas differ".*$/m.exec(readFileSync(log, 'utf8'));
      if (alarm !== null) throw new Error(`a node has reported that replicas differ: ${alarm[0]}`);
    }
  }

  /** Opens all links, and resumes or starts all nodes. */
  async heal(): Promise<void> {
    this.links.healAll();
    for (const { id, paused } of this.#nodes.values()) if (paused) this.resume(id);
    await Promise.all(this.ids.map((id) => this.launch(id)));
  }

  /** A node's status in a group. Undefined if it does not respond or is not a member. */
  async status(id: string, group: string): Promise<NodeStatus | undefined> {
    try {
      const connection = await this.transport.connect(this.addressOf(id), {
        signal: AbortSignal.timeout(STATUS_TIMEOUT),
      });
      try {
        const response = await connection.call({ type: 'status', group: groupId(group) }, { timeout: STATUS_TIMEOUT });
        return response.type === 'status' ? response.status : undefined;
      } finally {
        await connection.close();
      }
    } catch (error) {
      if (error instanceof RaftError) return undefined;
      throw error;
    }
  }

  /** The node that reports itself as the group's leader in the highest term, if any. */
  async leader(group: string): Promise<string | undefined> {
    const statuses = await Promise.all(this.ids.map((id) => this.status(id, group)));
    const leaders = statuses.filter((status) => status?.role === 'leader');
    leaders.sort((a, b) => (b?.term ?? 0) - (a?.term ?? 0));
    return leaders[0]?.id;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    try {
      await Promise.all([...this.#nodes.values()].map(async ({ server }) => server?.stop()));
      await this.#network.close();
    } finally {
      this.#folder.remove();
    }
  }
}
