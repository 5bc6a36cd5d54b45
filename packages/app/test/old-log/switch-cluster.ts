import { MemorySnapshotBucket, MemorySnapshots } from '@lolraft/memory-kit';
import { RaftClient } from '@lolraft/raft-client';
import {
  DEFAULT_GROUP,
  type HostOptions,
  type RaftGroup,
  RaftHost,
  type SnapshotStore,
  StorageFullError,
} from '@lolraft/raft-core';
import { waitFor } from '@lolraft/raft-core/internal';
import { MemoryCluster, type NodeDefaults, nodeIds } from '@lolraft/tool-cluster-kit';
import { asReleased } from '../../src/define-app.js';
import { Replica, type ReplicaOptions } from '../../src/host/replica.js';
import { Workers } from '../../src/host/workers.js';
import { type DeclaredApp, DeclaredClient } from '../../src/index.js';

export interface Node {
  readonly id: string;
  readonly host: RaftHost;
  readonly group: RaftGroup;
  readonly replica: Replica;
  readonly snapshots: SnapshotStore;
}

/** The stores under which a node saves a state apart from its snapshots. */
const SAVED = { diverged: '0'.repeat(32), backup: `${'0'.repeat(31)}1` };
const START = Date.UTC(2030, 0);

/** A cluster that has begun as one of 0.4.0, on a virtual clock. */
export class SwitchCluster<A extends DeclaredApp> extends MemoryCluster<Node> {
  /** By node: its code, from its next start. */
  readonly code = new Map<string, DeclaredApp>();
  /** The nodes whose snapshot stores refuse to write. */
  readonly full = new Set<string>();
  readonly lines: string[] = [];
  /** A client with the code from before the upgrade. */
  readonly client: DeclaredClient<A>;
  hostOptions: Partial<HostOptions> = {};
  replicaOptions = (_id: string): Partial<ReplicaOptions> => ({});
  readonly #bucket = new MemorySnapshotBucket();
  readonly #app: A;

  constructor(app: A, count = 3) {
    super({ name: app.name, ids: nodeIds(count) });
    this.#app = app;
    this.client = this.use(new DeclaredClient(asReleased(app), new RaftClient(this.connection())));
  }

  pass(milliseconds: number): Promise<void> {
    return waitFor(this.clock, milliseconds);
  }

  /** A rolling restart. */
  async deploy(app: DeclaredApp = this.#app, ids = this.ids): Promise<void> {
    for (const id of ids) {
      await this.nodes.get(id)?.host.shutdown();
      this.code.set(id, app);
      await this.restart(id);
      await this.leader();
    }
  }

  /** Stops all nodes without a snapshot, and starts them with this code. */
  async crashInto(app: DeclaredApp = this.#app): Promise<void> {
    await this.stopAll();
    for (const id of this.ids) this.code.set(id, app);
    await this.start();
  }

  async switched(): Promise<void> {
    const serves = ({ replica, group }: Node): boolean =>
      replica.machine.meta.callsEndedAt !== undefined && replica.mode.mayRun && group.status().divergence === undefined;
    await this.until(() => this.running.every(serves), 'all nodes log changes');
  }

  /** Waits until the status has this text, and then long enough for a switch that ignores it. */
  async waitsFor(text: string): Promise<void> {
    const has = async (): Promise<boolean> => String((await this.client.status()).switchWaitsFor).includes(text);
    await this.until(has, `the switch waits for ${text}`);
    await this.pass(10_000);
    for (const { id, replica, group } of this.running)
      if (replica.machine.mode !== 'calls' || group.configuration.clusterVersion !== 10)
        throw new Error(`${id} has not waited for ${text}`);
  }

  /** The bytes of each state of that kind that a node has saved. */
  async saved(id: string, kind: keyof typeof SAVED): Promise<Buffer[]> {
    const { host, snapshots } = this.node(id);
    const owner = { cluster: host.clusterId, group: DEFAULT_GROUP, node: id, store: SAVED[kind] };
    const states: Buffer[] = [];
    for await (const { tag } of snapshots.list(owner as Parameters<SnapshotStore['list']>[0])) {
      const pieces: Uint8Array[] = [];
      for await (const piece of snapshots.open(tag)) pieces.push(piece);
      states.push(Buffer.concat(pieces));
    }
    return states;
  }

  protected override async createNode(defaults: NodeDefaults): Promise<Node> {
    const { id } = defaults;
    const { clock } = this;
    const app = this.code.get(id) ?? asReleased(this.#app);
    const replica = new Replica(app, {
      ...this.replicaOptions(id),
      workers: new Workers(app),
      log: (line) => this.lines.push(`${id}: ${line}`),
      clock: {
        now: () => clock.now(),
        random: () => clock.random(),
        setTimer: (delay, callback) => clock.setTimer(delay, callback),
        defer: (callback) => clock.defer(callback),
        date: () => START + Math.floor(clock.now()),
      },
    });
    const snapshots = new MemorySnapshots({ place: this.#bucket });
    const create = snapshots.create.bind(snapshots);
    snapshots.create = (...call) =>
      this.full.has(id) ? Promise.reject(new StorageFullError('the disk is full')) : create(...call);
    const host = await RaftHost.start({
      ...defaults,
      ...this.hostOptions,
      cluster: { name: app.name, token: '', initialVersion: 10 },
      snapshots,
      groups: { [DEFAULT_GROUP]: { app: replica.app } },
    });
    return { id, host, group: host.group(DEFAULT_GROUP), replica, snapshots };
  }
}
