import { RaftClient } from '@lolraft/raft-client';
import { DEFAULT_GROUP, nodeId, type RaftGroup, RaftHost, type RestoreSource } from '@lolraft/raft-core';
import { waitFor } from '@lolraft/raft-core/internal';
import { MemorySnapshotBucket, MemorySnapshots } from '@lolraft/memory-kit';
import { MemoryCluster, type NodeDefaults, nodeIds } from '@lolraft/tool-cluster-kit';
import { Replica, type ReplicaOptions } from '../../src/host/replica.js';
import { Workers } from '../../src/host/workers.js';
import { type Background, type DeclaredApp, DeclaredClient } from '../../src/index.js';
import { START } from './log.js';
import { decodeMessage, encodeMessage, type Entry } from '../../src/machine/messages.js';

export const MINUTE = 60_000;
export const HOUR = 60 * MINUTE;
/**
 * Options for a call that may get `VERSION_PENDING`. The timeout is too short for a retry, which would wait on the
 * system clock while the virtual clock skips ahead by any amount.
 */
export const ONCE = { timeout: 700 };

interface Node {
  readonly id: string;
  readonly host: RaftHost;
  readonly group: RaftGroup;
  readonly replica: Replica;
}

type Register<A extends DeclaredApp> = (node: Background<A>, cluster: AppCluster<A>, id: string) => void;

/** Hosts of a declared app on a virtual clock. Each has a date of its own. */
export class AppCluster<A extends DeclaredApp> extends MemoryCluster<Node> {
  /** By node: the milliseconds by which its date is ahead. */
  readonly skews = new Map<string, number>();
  /** By node: its code, if that is not the cluster's first. */
  readonly code = new Map<string, DeclaredApp>();
  /** By node: the bytes of its heap, from its next start. */
  readonly heaps = new Map<string, number>();
  restore: RestoreSource | undefined;
  replicaOptions: Partial<ReplicaOptions> = {};
  readonly lines: string[] = [];
  readonly client: DeclaredClient<A>;
  readonly #snapshots = new MemorySnapshotBucket();
  readonly #app: A;
  readonly #register: Register<A> | undefined;

  constructor(app: A, count: number, register?: Register<A>) {
    super({ name: app.name, ids: nodeIds(count) });
    this.#app = app;
    this.#register = register;
    this.client = this.use(new DeclaredClient(app, new RaftClient(this.connection())));
  }

  /** The true date. */
  get date(): number {
    return START + Math.floor(this.clock.now());
  }

  pass(milliseconds: number): Promise<void> {
    return waitFor(this.clock, milliseconds);
  }

  async makeLeader(id: string): Promise<void> {
    await this.until(async () => {
      const leader = await this.leader();
      if (leader.id !== id) await Promise.allSettled([leader.group.transferLeadership(nodeId(id))]);
      return this.findLeader()?.id === id;
    }, `${id} leads`);
  }

  /** Drops these fields from entries, as if an older build had written them. Call it right after `start`. */
  beginWithout(...fields: (keyof Extract<Entry, { type: 'fire' }>)[]): void {
    for (const { machine } of this.running.map(({ replica }) => replica)) {
      const apply = machine.apply.bind(machine);
      machine.apply = (command) => {
        const { header, input } = decodeMessage<Entry>(command.payload);
        const older = Object.entries(header).filter(([name]) => !fields.some((field) => field === name));
        return apply({ ...command, payload: encodeMessage(Object.fromEntries(older), input) });
      };
    }
  }

  /** Returns a backup of the leader's state. */
  async save(): Promise<RestoreSource> {
    const { client } = this.client;
    const node = await client.upToDateNode();
    await client.takeSnapshot(node);
    const pieces: Uint8Array[] = [];
    for await (const { bytes } of client.readSnapshot(node)) pieces.push(Buffer.from(bytes));
    return async function* () {
      yield* pieces;
    };
  }

  clientOf<B extends DeclaredApp>(app: B): DeclaredClient<B> {
    return this.use(new DeclaredClient(app, new RaftClient(this.connection())));
  }

  /** Restarts one node with other code. */
  async replace(id: string, app: DeclaredApp): Promise<void> {
    await this.shutDown(id);
    this.code.set(id, app);
    await this.startNode(id);
  }

  /** An orderly stop. */
  async shutDown(id: string): Promise<void> {
    await this.node(id).host.shutdown();
    await this.stop(id);
  }

  protected override async createNode(defaults: NodeDefaults): Promise<Node> {
    const { id, clock } = { ...defaults, clock: this.clock };
    const app = (this.code.get(id) ?? this.#app) as A;
    const workers = new Workers(app);
    this.#register?.(workers, this, id);
    const replica = new Replica(app, {
      ...this.replicaOptions,
      workers,
      heapBytes: this.heaps.get(id),
      log: (line) => this.lines.push(`${id}: ${line}`),
      clock: {
        now: () => clock.now(),
        random: () => clock.random(),
        setTimer: (delay, callback) => clock.setTimer(delay, callback),
        defer: (callback) => clock.defer(callback),
        date: () => this.date + (this.skews.get(id) ?? 0),
      },
    });
    const host = await RaftHost.start({
      ...defaults,
      snapshots: new MemorySnapshots({ place: this.#snapshots }),
      groups: { [DEFAULT_GROUP]: { app: replica.app, ...(this.restore && { restore: this.restore }) } },
    });
    return { id, host, group: host.group(DEFAULT_GROUP), replica };
  }
}
