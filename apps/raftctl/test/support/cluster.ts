import { existsSync } from 'node:fs';
import path from 'node:path';
import type { Terminal } from '@lolraft/cli';
import { openStorage, type StorageName } from '@lolraft/data-directory';
import {
  CLUSTER_VERSION,
  type MountingHostOptions,
  type NodeStatus,
  type RaftApp,
  RaftHost,
  type RaftStorage,
  systemClock,
  type VersionRange,
} from '@lolraft/raft-core';
import { RaftClient } from '@lolraft/raft-client';
import { groupRecoveryService } from '@lolraft/raft-client/internal';
import { MetricsService } from '@lolraft/raft-metrics/service';
import { MemorySnapshots } from '@lolraft/raft-testkit';
import { FsSnapshots } from '@lolraft/snapshot-fs';
import { MemoryCluster, type NodeDefaults, nodeIds } from '@lolraft/tool-cluster-kit';
import { until } from '@lolraft/tool-process-kit';
import { run } from '../../src/index.js';
import { listApp } from './list-app.js';

/** The versions of the release before. */
export const FORMER_BUILD: VersionRange = { min: 1, max: CLUSTER_VERSION };

/** The output and exit code of a command line. */
export interface CommandResult {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

export interface TestTerminal extends Terminal {
  readonly out: string[];
  readonly err: string[];
  readonly progressed: string[];
  readonly asked: string[];
}

/** @param answers The user's replies to prompts. Undefined for a non-interactive terminal. */
export function testTerminal(answers?: readonly string[]): TestTerminal {
  const left = [...(answers ?? [])];
  const terminal = { out: [] as string[], err: [] as string[], progressed: [] as string[], asked: [] as string[] };
  return {
    ...terminal,
    isWatched: answers !== undefined,
    canAsk: answers !== undefined,
    isAttended: answers !== undefined,
    drained: () => Promise.resolve(),
    print: (line) => void terminal.out.push(line),
    note: (line) => void terminal.err.push(line),
    progress(line) {
      if (line !== undefined) terminal.progressed.push(line);
    },
    async ask(question) {
      terminal.asked.push(question);
      const answer = left.shift();
      if (answer === undefined) throw new Error(`unexpected prompt: ${question}`);
      return answer;
    },
  };
}

/** The election timeout: shorter than usual, so that a leader is elected soon. */
export const ELECTION_MS = 500;

interface Joining {
  /** The id of the cluster that the node joins or belongs to. */
  readonly cluster?: string;
  readonly directory?: string;
}

/** Nodes of one process, and a raftctl that reaches them. They run in real time, because raftctl pauses in it. */
export class TestCluster extends MemoryCluster<RaftHost, Joining> {
  #folder: string | undefined;
  /** The cluster versions of nodes that are started from now on. */
  build: VersionRange = FORMER_BUILD;
  /** The version with which a new cluster begins. Default: the highest of `build`. */
  initialVersion: number | undefined;
  /** The storage of directories that are created from now on. */
  storage: StorageName | undefined;
  /** Makes the app of a node from its data directory. */
  app: (directory: string) => RaftApp = listApp;
  /** The groups of nodes that are started from now on. */
  groups: readonly string[] = ['main'];
  #endpoints: string[] = [];

  /** @param folder Where the nodes keep their data, each in a directory of its name; undefined: in memory. */
  static async start(
    name: string,
    size = 3,
    folder?: string,
    {
      build = FORMER_BUILD,
      initialVersion,
      storage,
      app = listApp,
      groups = ['main'],
    }: Partial<Pick<TestCluster, 'build' | 'initialVersion' | 'storage' | 'app' | 'groups'>> = {},
  ): Promise<TestCluster> {
    const cluster = new TestCluster({ name, ids: nodeIds(size), clock: systemClock() });
    cluster.#folder = folder;
    cluster.build = build;
    cluster.initialVersion = initialVersion;
    cluster.storage = storage;
    cluster.app = app;
    cluster.groups = groups;
    await cluster.start();
    cluster.pointTo(...cluster.ids);
    await until(() => cluster.running.every(isSettled), 'all know each other’s directories');
    return cluster;
  }

  /** Starts a node that waits to be added. */
  async join(id: string): Promise<RaftHost> {
    await this.world.wipe(id);
    const [any] = this.nodes.values();
    if (any === undefined) throw new Error('there is no cluster');
    return this.startNode(id, { cluster: any.clusterId });
  }

  /** Starts the node of a directory that belongs to the cluster `id` already. */
  async resume(id: string, cluster: string, directory = this.directory(id)): Promise<RaftHost> {
    return this.startNode(id, { cluster, directory });
  }

  directory(id: string): string {
    return path.join(this.#folder ?? '', id);
  }

  protected async createNode(defaults: NodeDefaults, joining: Joining = {}): Promise<RaftHost> {
    const { cluster, directory = this.#folder === undefined ? undefined : this.directory(defaults.id) } = joining;
    const options: MountingHostOptions = {
      ...defaults,
      cluster: { ...defaults.cluster, initialVersion: this.initialVersion },
      ...(cluster !== undefined && { cluster: { id: cluster }, initial: 'existing', members: [] }),
      groups: Object.fromEntries(this.groups.map((group) => [group, { app: this.app(directory ?? '') }])),
      consensus: {
        electionTimeoutMin: ELECTION_MS,
        electionTimeoutMax: ELECTION_MS + 200,
        heartbeatInterval: 100,
        // Without a delay, a leader that stops at a command has already sent it to all followers.
        appendDelay: 0,
      },
      storage: directory === undefined ? defaults.storage : await this.#open(directory),
      services: (host) => [new MetricsService(host).mounted, groupRecoveryService(host)],
      snapshots: directory === undefined ? new MemorySnapshots() : new FsSnapshots(path.join(directory, 'snapshots')),
    };
    return RaftHost.start(options, this.build);
  }

  #open(directory: string): Promise<RaftStorage> {
    return openStorage(directory, existsSync(directory) ? {} : { storage: this.storage });
  }

  client(): RaftClient {
    return new RaftClient({ transport: this.network.client(), endpoints: this.#endpoints });
  }

  async leaderStatus(): Promise<NodeStatus> {
    await using client = this.client();
    return await client.status();
  }

  /** Uses only these nodes as endpoints from now on. */
  pointTo(...ids: string[]): void {
    this.#endpoints = ids.map((id) => `mem:${id}`);
  }

  /** Runs a command line against the cluster. */
  async ctl(args: readonly string[], terminal = testTerminal()): Promise<CommandResult> {
    const code = await run(['--endpoints', this.#endpoints.join(','), ...args], {
      terminal,
      connect: ({ endpoints, group, timeout }) => ({
        transport: this.network.client(),
        endpoints: endpoints.split(','),
        group,
        timeout: Number(timeout),
      }),
    });
    return { code, out: terminal.out.join('\n'), err: terminal.err.join('\n') };
  }

  /** What a command prints as JSON. */
  async json<T>(args: readonly string[]): Promise<T> {
    const { code, out, err } = await this.ctl([...args, '--json']);
    if (code !== 0) throw new Error(`${args.join(' ')} ended with ${code}: ${err}`);
    return JSON.parse(out) as T;
  }
}

/** Whether the store ids of all members are committed. Until then the membership changes by itself. */
function isSettled(node: RaftHost): boolean {
  const { leader, membership } = node.group('main').status();
  const { members, committed, joint } = membership;
  return leader !== undefined && committed && !joint && members.every(({ store }) => store !== undefined);
}
