import { setTimeout } from 'node:timers/promises';
import { freePort, until } from '@lolraft/tool-process-kit';
import { connect } from 'lolraft';
import { startApp } from '../app/app-cluster.js';
import { agreedLeader, type Cluster, type ClusterNode } from '../cluster/cluster.js';
import { processUsage } from '../cluster/usage.js';
import { type Build, inMemory, onSqlite, type Range } from './apps.js';
import { type Pause, pauseOf, Probe } from './probe.js';

const ROWS_PER_COMMAND = 2_000;
const TIMEOUT_MS = 600_000;
/** The nodes are idle if they use less than this share of a core for that long. */
const IDLE = { share: 0.2, milliseconds: 200 };

interface BlogClient extends AsyncDisposable {
  readonly commands: { fill(range: Range): Promise<unknown>; visit(): Promise<unknown> };
  readonly queries: { visits(): Promise<unknown> };
}

/** What each start of a node reads. */
interface NextStart {
  build: Build;
  http?: number;
}

/** Three processes of an app, and a client that keeps the first build, as the old nodes of a deploy do. */
export class Deployment implements AsyncDisposable {
  readonly #cluster: Cluster;
  readonly #next: NextStart;
  readonly #client: BlogClient;

  private constructor(cluster: Cluster, next: NextStart) {
    this.#cluster = cluster;
    this.#next = next;
    const addresses = cluster.nodes.map(({ address }) => address);
    const { build } = next;
    this.#client =
      typeof build === 'number'
        ? connect(inMemory(build), addresses, { timeout: TIMEOUT_MS })
        : connect(onSqlite(build), addresses, { timeout: TIMEOUT_MS });
  }

  static async start(data: string | undefined, build: Build): Promise<Deployment> {
    const startOptions = { build };
    const program = new URL('node.js', import.meta.url);
    return new Deployment(await startApp({ data, profile: undefined, program, startOptions }, 'sqlite'), startOptions);
  }

  async fill(rows: number): Promise<void> {
    await agreedLeader(this.#cluster);
    for (let first = 1; first <= rows; first += ROWS_PER_COMMAND)
      await this.#client.commands.fill({ first, last: Math.min(rows, first + ROWS_PER_COMMAND - 1) });
  }

  /**
   * The first step of a rolling deploy: restarts a follower with this build, which takes over and migrates. The later
   * steps would pause nothing. It ends when all nodes are idle, so that they do not slow the next measurement.
   */
  async deploy(build: Build): Promise<Pause> {
    const cluster = this.#cluster;
    const leader = cluster.nodes.indexOf(await agreedLeader(cluster));
    const { id } = cluster.nodes[(leader + 1) % cluster.nodes.length] as ClusterNode;
    await cluster.end(id, 'SIGTERM');
    const http = await freePort();
    Object.assign(this.#next, { build, http });
    const { commands, queries } = this.#client;
    await Promise.all([commands.visit(), queries.visits()]);
    const probes = [new Probe(() => commands.visit()), new Probe(() => queries.visits())] as const;
    try {
      await cluster.restart(id);
      const isDone = async (): Promise<boolean> => {
        // This throws if a node has exited.
        await cluster.views();
        return isReady(http);
      };
      await until(isDone, () => `${id} is ready:\n${cluster.logTail?.(id) ?? ''}`, TIMEOUT_MS);
    } finally {
      await Promise.all(probes.map((probe) => probe.stop()));
    }
    await this.untilIdle();
    return pauseOf(probes[0].calls, probes[1].calls);
  }

  /** After a start and a migration, each node scans its state for the comparison. Without /proc, it does not wait. */
  async untilIdle(): Promise<void> {
    const cpu = (): number => this.#cluster.nodes.reduce((sum, { pid }) => sum + (processUsage(pid)?.cpu ?? 0), 0);
    const isIdle = async (): Promise<boolean> => {
      const before = cpu();
      await setTimeout(IDLE.milliseconds);
      return 1_000 * (cpu() - before) < IDLE.share * IDLE.milliseconds;
    };
    await until(isIdle, 'the nodes are idle', TIMEOUT_MS);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#client[Symbol.asyncDispose]();
    await this.#cluster.stop();
  }
}

async function isReady(port: number): Promise<boolean> {
  try {
    const response = await fetch(`http://127.0.0.1:${port}/readyz`);
    await response.arrayBuffer();
    return response.ok;
  } catch (error) {
    // The node does not listen yet.
    if (error instanceof TypeError) return false;
    throw error;
  }
}
