import { DEFAULT_GROUP, nodeId, type RaftHost } from '@lolraft/raft-core';
import { type NetworkSettings, QUIET_NETWORK, SimNetwork } from '@lolraft/raft-testkit';
import { KilledError } from '../runtime/process.js';
import { Machine, NodeProcess } from './machine.js';
import { Staging } from './staging.js';
import type { World } from './world.js';

/** The number of machines of a cluster, unless it lists more members. */
export const MAX_NODES = 5;

/** The options that all members share. Times are in milliseconds. */
export interface ClusterSettings {
  readonly name: string;
  /** The number of listed members. */
  readonly size: number;
  /** Undefined leaves the option out. That means `manual`, because no simulated address is on loopback. */
  readonly bootstrap: 'auto' | 'manual' | undefined;
  /**
   * A part of the addresses. With the same domain, the automatic bootstrap derives the same id. Default: a new one.
   */
  readonly domain?: string | undefined;
  readonly network?: Partial<NetworkSettings> | undefined;
  readonly clusterId?: string | undefined;
  readonly drill?: boolean | undefined;
  readonly backup?:
    | {
        readonly every: number;
        readonly keep?: number;
        readonly logInterval?: number;
        readonly retention?: string;
        readonly prune?: boolean;
        readonly restoreIfEmpty?: boolean;
      }
    | undefined;
  /** What to restore: a file, or a point in the archive. */
  readonly restore?: string | RestorePoint | undefined;
}

export interface RestorePoint {
  readonly cluster?: string;
  readonly at?: string;
  readonly before?: number;
  readonly acceptDifferences?: boolean;
  readonly migrate?: boolean;
}

export interface NodeSettings extends ClusterSettings {
  readonly process: NodeProcess;
  readonly members: Readonly<Record<string, string>>;
  readonly join: boolean;
  readonly log: (line: string) => void;
  readonly staging: Staging;
}

export interface RunningNode {
  readonly host: RaftHost;
  close(): Promise<void>;
}

/** Starts the product in the process of a node. */
export type Launch<N extends RunningNode = RunningNode> = (settings: NodeSettings) => Promise<N>;

/** The machines of one cluster, and their network. A restore makes a new one. */
export class Cluster<N extends RunningNode = RunningNode> {
  readonly world: World;
  /** Identifies the cluster. Unlike the name, the label is unique in the seed. */
  readonly label: string;
  readonly network: SimNetwork;
  readonly machines: readonly Machine[];
  /** The nodes whose start has ended. */
  readonly nodes = new Map<string, N>();
  /** The nodes that start with the option `join`. */
  readonly joining = new Set<string>();
  /** What the cluster's nodes have logged, and what `raftctl init` has noted. */
  readonly lines: string[] = [];
  readonly staging: Staging;
  /** The settings with which nodes start from now on. */
  settings: ClusterSettings;
  readonly #launch: Launch<N>;

  constructor(world: World, settings: ClusterSettings, launch: Launch<N>) {
    const ids = Array.from({ length: Math.max(MAX_NODES, settings.size) }, (_, index) => nodeId(`n${index + 1}`));
    const owner = `c${++world.clusters}`;
    const { domain = owner } = settings;
    this.world = world;
    this.label = owner;
    this.settings = settings;
    this.#launch = launch;
    this.staging = new Staging(world);
    this.network = new SimNetwork(world.kernel, ids, { ...QUIET_NETWORK, ...settings.network });
    this.machines = ids.map((_, index) => new Machine(world, this.network, index, { owner, domain }));
    world.log(`${owner} is ${JSON.stringify(settings)}`);
  }

  /** The listed members. */
  get ids(): readonly string[] {
    return this.machines.slice(0, this.settings.size).map(({ id }) => id);
  }

  get endpoints(): string[] {
    return this.ids.map((id) => this.machine(id).address);
  }

  get running(): N[] {
    return [...this.nodes.values()];
  }

  machine(id: string): Machine {
    return this.machines.find((each) => each.id === id) as Machine;
  }

  /** The node that leads the highest term of a group. */
  findLeader(id = DEFAULT_GROUP): N | undefined {
    const termOf = ({ host }: N): number => {
      const group = host.groups.get(id);
      return group?.consensusState.role === 'leader' && group.failure === undefined ? group.consensusState.term : 0;
    };
    return this.running.filter((node) => termOf(node) > 0).sort((a, b) => termOf(b) - termOf(a))[0];
  }

  /** Resolves once the node runs, or was killed. @throws what its start throws. */
  async start(id: string): Promise<void> {
    const machine = this.machine(id);
    if (machine.process !== undefined) return;
    const process = new NodeProcess(machine);
    const { staging } = this;
    staging.watch(process);
    const members = Object.fromEntries(this.ids.map((each) => [each, this.machine(each).address]));
    const log = (line: string): void => {
      this.lines.push(line);
      process.lines.push(line);
      this.world.log(`${this.label}.${id}: ${line}`);
    };
    process.cleanups.add(() => {
      this.nodes.delete(id);
      log('the process ends');
    });
    try {
      await process.run(async () => {
        log('the process starts');
        const join = this.joining.has(id);
        this.nodes.set(id, await this.#launch({ ...this.settings, process, members, join, log, staging }));
      });
    } catch (error) {
      process.kill();
      if (!(error instanceof KilledError)) throw error;
    }
  }

  /** Starts the nodes that do not run. It does not wait, because they may wait for a cluster. */
  boot(ids = this.ids): void {
    for (const id of ids) this.world.spawn(this.start(id));
  }

  /** A graceful stop. */
  async stop(id: string): Promise<void> {
    await this.machine(id).process?.run(() => this.nodes.get(id)?.close());
    this.crash(id);
  }

  crash(id: string): void {
    this.machine(id).process?.kill();
  }

  /** Loses all machines with their disks. */
  destroy(): void {
    for (const machine of this.machines) machine.wipe();
  }

  /** Cuts a node off from the others. Clients and the archive still reach it. */
  isolate(id: string): void {
    const own = this.machine(id);
    for (const other of this.machines.filter((each) => each !== own))
      for (const [from, to] of [
        [own, other],
        [other, own],
      ] as const) {
        this.network.cut(from.index, to.index);
        from.cuts.add(to.address);
      }
  }

  heal(): void {
    this.network.healAll();
    for (const { cuts } of this.machines) cuts.clear();
  }
}
