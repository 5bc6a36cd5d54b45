import {
  type Clock,
  type CompactionOptions,
  type ConsensusOptions,
  type GroupOptions,
  type GroupSettings,
  type HostLimits,
  type Mounting,
  type NodeStatus,
  type RaftApp,
  type RaftGroup,
  RaftHost,
  type RestoreSource,
  type SnapshotStore,
  systemClock,
} from '@lolraft/raft-core';
import { FaultyStorage } from '@lolraft/raft-testkit';
import { MemoryCluster, type NodeDefaults, nodeIds, type World } from '@lolraft/tool-cluster-kit';
import { Journal } from './journal.js';
import type { Surroundings } from './surroundings.js';

/** Half of the defaults, so that tests are quick and a busy machine still keeps up. */
export const QUICK: Partial<ConsensusOptions> = {
  heartbeatInterval: 50,
  electionTimeoutMin: 500,
  electionTimeoutMax: 2000,
};

export interface ClusterOptions {
  readonly nodes?: readonly string[];
  readonly groups?: readonly string[];
  readonly consensus?: Partial<ConsensusOptions>;
  readonly limits?: Partial<HostLimits>;
  readonly token?: string;
  /** Where each node keeps its snapshots; none by default. Made anew at each start of the node. */
  readonly snapshots?: (node: string) => SnapshotStore;
  readonly compaction?: Partial<CompactionOptions>;
  readonly restore?: RestoreSource;
  readonly settings?: Partial<GroupSettings>;
  /** Whether followers forward requests to the leader. */
  readonly forward?: boolean;
  /** Default: the system clock. */
  readonly clock?: Clock;
  /** Additional services to mount. */
  readonly services?: (node: string) => Mounting<RaftHost>;
  /** In place of a `Journal`. */
  readonly app?: (node: string, group: string) => RaftApp;
}

/** One node while it runs. */
export interface Running {
  readonly id: string;
  readonly host: RaftHost;
  /** The node's disk, faults included. */
  readonly disk: FaultyStorage;
  group(id?: string): RaftGroup;
  status(id?: string): NodeStatus;
  journal(id?: string): Journal;
}

/** An in-process cluster on any transport and storage. */
export class Cluster extends MemoryCluster<Running> {
  readonly #options: ClusterOptions;
  readonly #groups: readonly string[];

  private constructor(ids: readonly string[], world: World, options: ClusterOptions) {
    super({ name: 'scenario', ids, world, clock: options.clock ?? systemClock() });
    this.#options = options;
    this.#groups = options.groups ?? ['main'];
  }

  /** Starts all nodes; a leader may not be known yet. */
  static async start(surroundings: Surroundings, options: ClusterOptions = {}): Promise<Cluster> {
    const { nodes = nodeIds(3) } = options;
    return new Cluster(nodes, await surroundings.create(nodes), options).start();
  }

  protected async createNode(defaults: NodeDefaults): Promise<Running> {
    const { id } = defaults;
    const { app, consensus, limits, token, snapshots, compaction, restore, settings, forward, services } =
      this.#options;
    const disk = new FaultyStorage(defaults.storage);
    const journals = new Map<string, Journal>();
    const groups: Record<string, GroupOptions> = {};
    for (const group of this.#groups) {
      const journal = new Journal();
      journals.set(group, journal);
      groups[group] = { app: app?.(id, group) ?? journal, ...(restore === undefined ? undefined : { restore }) };
    }
    const host = await RaftHost.start({
      ...defaults,
      cluster: { name: 'scenario', token: token ?? 'blue' },
      groups,
      storage: disk,
      consensus: { ...QUICK, ...consensus },
      ...(settings === undefined ? undefined : { settings }),
      ...(forward === true ? { forward: { transport: this.world.client() } } : undefined),
      ...(services === undefined ? undefined : { services: services(id) }),
      ...(limits === undefined ? undefined : { limits }),
      ...(snapshots === undefined ? undefined : { snapshots: snapshots(id) }),
      ...(compaction === undefined ? undefined : { compaction }),
    });
    const first = this.#groups[0] as string;
    return {
      id,
      host,
      disk,
      group: (group = first) => host.group(group),
      status: (group = first) => host.group(group).status(),
      journal: (group = first) => journals.get(group) as Journal,
    };
  }

  /** A majority of the initial members must follow the leader. */
  protected override leads(node: Running, group: string): boolean {
    const { role, term, id } = node.status(group);
    if (role !== 'leader') return false;
    const statuses = this.running.map((other) => other.status(group));
    return statuses.filter((other) => other.term === term && other.leader === id).length * 2 > this.ids.length;
  }

  override findLeader(group = this.#groups[0]): Running | undefined {
    return super.findLeader(group);
  }

  /** Every running node has applied all that the leader has committed, and their journals are equal. */
  async agree(group?: string): Promise<readonly string[]> {
    const leader = await this.leader(group);
    const index = leader.status(group).commitIndex;
    await this.until(
      () =>
        this.running.every(
          (node) => node.status(group).failure !== undefined || node.status(group).appliedIndex >= index,
        ),
      `all nodes apply ${index}`,
    );
    const healthy = this.running.filter((node) => node.status(group).failure === undefined);
    const [first] = healthy;
    for (const node of healthy) {
      if (node.journal(group).digest !== first?.journal(group).digest) {
        throw new Error(
          `${node.id} and ${String(first?.id)} differ: ${JSON.stringify([node, first].map((n) => n?.journal(group).entries))}`,
        );
      }
    }
    return first?.journal(group).entries ?? [];
  }

  override close(): Promise<void> {
    for (const node of this.running) node.disk.resume();
    return super.close();
  }
}
