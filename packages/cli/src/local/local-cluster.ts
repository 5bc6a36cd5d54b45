import { existsSync, mkdirSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeStatus } from '@lolraft/raft-core';
import { WsClientTransport } from '@lolraft/transport-ws';
import { addressOf, type ClusterPlan, planCluster, type PlannedNode } from './cluster-plan.js';
import { FolderLock } from './folder-lock.js';
import type { LocalApp } from './local-app.js';
import { LocalFailure } from './local-failure.js';
import { describeExit, type Exit, NodeProcess } from './node-process.js';
import { NodeWatch } from './node-watch.js';
import type { LocalOptions } from './options.js';
import { findHttpPorts, isFree, LOOPBACK } from './ports.js';

const STOP_GRACE = 5_000;
/** A slow or busy machine takes over 30 seconds. A node that exits is reported at once. */
const START_TIMEOUT_MS = 120_000;
const PORT_TIMEOUT_MS = 5_000;
const POLL_MS = 10;

/** One node of the cluster, whether it runs or not. */
export interface LocalNode {
  readonly id: string;
  readonly address: string;
  readonly logFile: string;
  readonly process: NodeProcess | undefined;
  /** The last reported status; undefined while the node is unreachable. */
  readonly status: NodeStatus | undefined;
}

export interface LocalEvents {
  /** A node's role, term or leader has changed, or the node is reachable again. */
  onStatus(node: LocalNode, before: NodeStatus | undefined): void;
  /** A node's process has exited while the cluster was not stopping. */
  onExit(node: LocalNode, pid: number, exit: Exit): void;
}

class Node implements LocalNode {
  readonly id: string;
  readonly port: number;
  readonly address: string;
  readonly logFile: string;
  starting: Promise<void> | undefined;
  process: NodeProcess | undefined;
  watch: NodeWatch | undefined;
  status: NodeStatus | undefined;

  constructor(planned: PlannedNode, folder: string) {
    this.id = planned.id;
    this.port = planned.port;
    this.address = addressOf(planned);
    this.logFile = path.join(folder, `${planned.id}.log`);
  }
}

/** The processes of a local cluster, and their statuses. */
export class LocalCluster {
  readonly app: LocalApp;
  readonly folder: string;
  readonly plan: ClusterPlan;
  readonly transport = new WsClientTransport();
  readonly #lock: FolderLock;
  readonly #events: LocalEvents;
  readonly #nodes: Node[];
  /** The HTTP address of each node. Empty without status pages. */
  #http: readonly string[] = [];
  #stopping: Promise<void> | undefined;

  private constructor(app: LocalApp, folder: string, plan: ClusterPlan, lock: FolderLock, events: LocalEvents) {
    this.app = app;
    this.folder = folder;
    this.plan = plan;
    this.#lock = lock;
    this.#events = events;
    this.#nodes = plan.nodes.map((node) => new Node(node, folder));
  }

  /**
   * Locks the folder and chooses the addresses, without starting any node. The caller must call `stop`.
   * @throws {LocalFailure}
   */
  static async open(app: LocalApp, folder: string, options: LocalOptions, events: LocalEvents): Promise<LocalCluster> {
    try {
      mkdirSync(folder, { recursive: true });
    } catch (error) {
      throw new LocalFailure(`the folder ${folder} cannot be made: ${(error as Error).message}`, { cause: error });
    }
    const lock = FolderLock.take(folder);
    try {
      const plan = await planCluster(folder, options);
      const cluster = new LocalCluster(app, folder, plan, lock, events);
      if (options.statusPage === true) {
        const base = await findHttpPorts(plan.nodes, options.usualPorts === true);
        cluster.#http = plan.nodes.map((_, i) => `${LOOPBACK}:${base + i}`);
      }
      return cluster;
    } catch (error) {
      lock.release();
      throw error;
    }
  }

  get nodes(): readonly LocalNode[] {
    return this.#nodes;
  }

  get endpoints(): string[] {
    return this.#nodes.map(({ address }) => address);
  }

  /** The URL of each node's status page. Empty without the option `statusPage`. */
  get statusPages(): string[] {
    return this.#http.map((address) => `http://${address}/status`);
  }

  node(id: string): LocalNode {
    return this.#find(id);
  }

  #find(id: string): Node {
    const node = this.#nodes.find((one) => one.id === id);
    if (node === undefined) throw new LocalFailure(`there is no node ${id}`);
    return node;
  }

  /** The node that reports itself as leader in the highest term. */
  get leader(): LocalNode | undefined {
    const leaders = this.#nodes.filter(({ status }) => status?.role === 'leader');
    return leaders.sort((a, b) => (b.status?.term ?? 0) - (a.status?.term ?? 0))[0];
  }

  get dead(): LocalNode[] {
    return this.#nodes.filter(({ process }) => process === undefined);
  }

  /** Starts all nodes, and waits until they agree on a leader. @throws {LocalFailure} */
  async start(): Promise<void> {
    for (const { id, port } of this.#nodes) await this.#checkPort(id, port);
    await Promise.all(this.#nodes.map((node) => this.startNode(node.id)));
    await this.whenLed();
  }

  async #checkPort(id: string, port: number): Promise<void> {
    // If the previous parent process was killed, its nodes take a moment to exit.
    const end = performance.now() + (this.#lock.tookOver ? PORT_TIMEOUT_MS : 0);
    while (!(await isFree(port))) {
      if (performance.now() >= end) {
        throw new LocalFailure(
          `port ${port} of node ${id} is taken by another program: end that one, ` +
            'or make another cluster with --data and --base-port',
        );
      }
      await sleep(POLL_MS);
    }
  }

  /** Starts a node unless it is running. Concurrent calls start it only once. */
  async startNode(id: string): Promise<void> {
    const node = this.#find(id);
    if (node.process !== undefined) return;
    node.starting ??= this.#launch(node).finally(() => {
      node.starting = undefined;
    });
    await node.starting;
  }

  async #launch(node: Node): Promise<void> {
    const { plan, folder } = this;
    const { id } = node;
    const members = plan.nodes.map((one) => `${one.id}=${addressOf(one)}`).join(',');
    const dataDir = path.join(folder, id);
    // A directory may have been converted since it was made.
    const storage = plan.storage === 'memory' || !existsSync(dataDir) ? ['--storage', plan.storage] : [];
    const http = this.#http[this.#nodes.indexOf(node)];
    const httpMembers = this.#http.map((address, i) => `${plan.nodes[i]?.id}=http://${address}`).join(',');
    const args = [
      ...['--id', id, '--members', members, ...storage],
      ...['--data-dir', dataDir, '--cluster-name', 'local', '--cluster-token', plan.token],
      ...(http === undefined ? [] : ['--http-listen', http, '--http-members', httpMembers, '--status-page', 'true']),
      ...(this.app.flags?.(this.#nodes.indexOf(node)) ?? []),
    ];
    const process = await NodeProcess.start(this.app.program, args, node.logFile);
    if (this.#stopping !== undefined) {
      // `stop` was called during the spawn, and has missed this process.
      process.kill('SIGKILL');
      return;
    }
    node.process = process;
    // One watch per process, so that a late status of the previous process is not attributed to this one.
    const watch = new NodeWatch(this.transport, node.address, (status) => {
      this.#onStatus(node, status);
    });
    node.watch = watch;
    void process.exited.then((exit) => {
      void watch.close();
      node.process = undefined;
      node.status = undefined;
      if (this.#stopping === undefined) this.#events.onExit(node, process.pid, exit);
    });
  }

  #onStatus(node: Node, status: NodeStatus | undefined): void {
    const before = node.status;
    node.status = status;
    if (status === undefined) return;
    if (before?.role !== status.role || before.term !== status.term || before.leader !== status.leader) {
      this.#events.onStatus(node, before);
    }
  }

  /**
   * Resolves once all running nodes agree on a leader.
   * @throws {LocalFailure} on timeout, or with the end of a node's log if that node exits first.
   */
  async whenLed(): Promise<void> {
    const running = this.#nodes.filter(({ process }) => process !== undefined);
    const started = running.map((node) => ({ node, process: node.process }));
    const end = performance.now() + START_TIMEOUT_MS;
    for (;;) {
      const leader = this.leader;
      const agree = running.every(
        ({ status }) => status?.term === leader?.status?.term && status?.leader === leader?.status?.id,
      );
      if (leader !== undefined && agree) return;
      if (this.#stopping !== undefined) throw new LocalFailure('the cluster was stopped before it had a leader');
      for (const { node, process } of started) {
        if (process?.exit !== undefined) throw nodeFailure(node, process, `has ended (${describeExit(process.exit)})`);
      }
      if (performance.now() >= end) {
        throw new LocalFailure(`after ${START_TIMEOUT_MS / 1000} s still no leader; the logs are in ${this.folder}`);
      }
      await sleep(POLL_MS);
    }
  }

  /** Kills a node's process, and waits until it is gone. */
  async kill(id: string): Promise<void> {
    const { process } = this.#find(id);
    process?.kill('SIGKILL');
    await process?.exited;
  }

  /** Kills all remaining processes, without waiting. */
  killAll(): void {
    for (const { process } of this.#nodes) process?.kill('SIGKILL');
  }

  /** Stops all nodes, killing them after a grace period, and unlocks the folder. Idempotent. */
  stop(): Promise<void> {
    this.#stopping ??= this.#stop();
    return this.#stopping;
  }

  async #stop(): Promise<void> {
    await Promise.all(this.#nodes.map(async ({ watch }) => watch?.close()));
    await Promise.all(this.#nodes.map(async ({ process }) => process?.stop(STOP_GRACE)));
    this.#lock.release();
  }
}

function nodeFailure({ id, logFile }: LocalNode, process: NodeProcess, what: string): LocalFailure {
  const lines = process.logTail(5).map((line) => `    ${line}`);
  return new LocalFailure([`node ${id} ${what}. The end of ${logFile}:`, ...lines].join('\n'));
}
