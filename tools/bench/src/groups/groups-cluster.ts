import { fork, type ChildProcess } from 'node:child_process';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePorts, makeDataFolder } from '@lolraft/tool-process-kit';
import { processUsage } from '../cluster/usage.js';
import type { NodeResponse, LoadJob, NodeStatus, NodeRequest, Written } from './messages.js';

const NODE = fileURLToPath(new URL('node.js', import.meta.url));
const IDS = ['n1', 'n2', 'n3'];
/** Milliseconds between status polls: a minimum, and per group, because a poll visits every group. */
const POLL_INTERVAL = { least: 100, group: 0.025 };
/** Milliseconds to wait until all groups serve: a minimum, and per group. */
const SERVE_TIMEOUT = { least: 300_000, group: 10 };

class GroupsNode {
  readonly id: string;
  readonly #child: ChildProcess;
  /** Responses arrive in request order. */
  readonly #pending: { resolve: (response: NodeResponse) => void; reject: (error: Error) => void }[] = [];
  readonly ended: Promise<void>;

  constructor(id: string, execArgv: readonly string[]) {
    this.id = id;
    const child = fork(NODE, { stdio: ['ignore', 'inherit', 'inherit', 'ipc'], execArgv: [...execArgv] });
    this.#child = child;
    const kill = (): boolean => child.kill('SIGKILL');
    process.prependOnceListener('exit', kill);
    child.on('message', (response: NodeResponse) => this.#pending.shift()?.resolve(response));
    this.ended = new Promise((resolve) => {
      child.once('exit', (code, signal) => {
        process.removeListener('exit', kill);
        for (const { reject } of this.#pending.splice(0)) reject(new Error(`${id} ended (${signal ?? String(code)})`));
        resolve();
      });
    });
  }

  async request(request: NodeRequest): Promise<Extract<NodeResponse, { type: 'done' }>> {
    const response = await new Promise<NodeResponse>((resolve, reject) => {
      this.#pending.push({ resolve, reject });
      this.#child.send(request);
    });
    if (response.type === 'failed') throw new Error(`${this.id} failed: ${response.message}`);
    return response;
  }

  async status(collect = false): Promise<NodeStatus> {
    const { look: status } = await this.request({ type: 'look', collect });
    if (status === undefined) throw new Error(`${this.id} returned no status`);
    return status;
  }

  /** CPU seconds so far, or 0 if unavailable. */
  get cpu(): number {
    return processUsage(this.#child.pid ?? 0)?.cpu ?? 0;
  }

  async end(signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
    this.#child.kill(signal);
    await this.ended;
  }
}

/** Three nodes in processes of their own, with any number of groups on all of them. */
export class GroupsCluster {
  readonly groups: number;
  nodes: readonly GroupsNode[];
  readonly #remove: () => void;

  private constructor(groups: number, nodes: readonly GroupsNode[], remove: () => void) {
    this.groups = groups;
    this.nodes = nodes;
    this.#remove = remove;
  }

  /** Resolves when every group takes writes. */
  static async start(
    groups: number,
    data: string | undefined,
    execArgv: readonly string[] = [],
  ): Promise<GroupsCluster> {
    const folder = makeDataFolder(data, 'groups');
    const ports = await freePorts(IDS.length);
    const members = IDS.map((id, i) => ({ id, address: `ws://127.0.0.1:${ports[i]}` }));
    const nodes = IDS.map((id) => new GroupsNode(id, execArgv));
    const cluster = new GroupsCluster(groups, nodes, folder.remove);
    try {
      await Promise.all(
        nodes.map((node) => {
          const { id } = node;
          return node.request({ type: 'start', job: { id, members, groups, folder: path.join(folder.path, id) } });
        }),
      );
      await cluster.served();
      return cluster;
    } catch (error) {
      await cluster.stop();
      throw error;
    }
  }

  /** Resolves when every group takes writes again. */
  async served(): Promise<void> {
    const timeout = Math.max(SERVE_TIMEOUT.least, SERVE_TIMEOUT.group * this.groups);
    const pause = Math.max(POLL_INTERVAL.least, POLL_INTERVAL.group * this.groups);
    const end = performance.now() + timeout;
    for (;;) {
      const statuses = await Promise.all(this.nodes.map((node) => node.status()));
      const serving = statuses.reduce((sum, status) => sum + status.serving, 0);
      if (serving >= this.groups) return;
      if (performance.now() >= end)
        throw new Error(`after ${timeout} ms, ${serving} of ${this.groups} groups take writes`);
      await new Promise((resolve) => setTimeout(resolve, pause));
    }
  }

  async load(job: LoadJob): Promise<Written> {
    const written = await Promise.all(
      this.nodes.map(async (node) => (await node.request({ type: 'load', job })).written),
    );
    return {
      writes: written.reduce((sum, each) => sum + (each?.writes ?? 0), 0),
      p99: Math.max(...written.map((each) => each?.p99 ?? 0)),
      errors: written.reduce<Record<string, number>>((all, each) => {
        for (const [code, count] of Object.entries(each?.errors ?? {})) all[code] = (all[code] ?? 0) + count;
        return all;
      }, {}),
    };
  }

  /** Crashes the node. */
  async kill(node: GroupsNode): Promise<void> {
    this.nodes = this.nodes.filter((each) => each !== node);
    await node.end('SIGKILL');
  }

  async stop(): Promise<void> {
    await Promise.all(this.nodes.map((node) => node.end('SIGKILL')));
    this.#remove();
  }
}
