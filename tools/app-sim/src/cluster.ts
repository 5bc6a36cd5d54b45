import { decodeResult, encode, encodeMessage, Replica, Workers } from '@lolraft/app/internal';
import { type Clock, DEFAULT_GROUP, type RaftGroup, RaftHost, type RestoreSource } from '@lolraft/raft-core';
import { MemorySnapshotBucket, MemorySnapshots } from '@lolraft/raft-testkit';
import { MemoryCluster, type NodeDefaults } from '@lolraft/tool-cluster-kit';
import { type Random, SQLITE_BINDING } from '@lolraft/tool-process-kit';
import { appOf, type Build, type Probes, type Row } from './app.js';
import { Ledger } from './ledger.js';

export const ELECTION_TIMEOUT = 400;

export interface Node {
  readonly id: string;
  readonly host: RaftHost;
  readonly group: RaftGroup;
  readonly replica: Replica;
  readonly build: Build;
}

/** What outlasts a restore. */
export interface Surroundings extends Probes {
  readonly clock: Clock;
  readonly random: Random;
  readonly inSqlite: boolean;
  readonly clocks: {
    dateOf(id: string): number;
    dated(id: string, entry: Uint8Array): void;
    observe(): void;
  };
  readonly handlers: { register(workers: Workers, node: () => Node): void };
  started(node: Node): void;
  alarmed(message: string, hasStopped: boolean, index: number): void;
  log(line: string): void;
}

export function request(type: string, name: string, input?: unknown, idempotencyKey?: string): Uint8Array {
  return encodeMessage(
    { type, app: 'bookings', cluster: 'bookings', version: 1, name, idempotencyKey },
    encode(input, () => name),
  );
}

export const ROWS = request('query', 'rows');
export const hasStopped = ({ group }: Node): boolean => group.consensusState.divergence !== undefined;

/** The rows of a node, even if it would not serve them. */
export const rowsOf = ({ replica }: Node): Row[] => decodeResult(replica.app.query(ROWS) as Uint8Array) as Row[];

/** Real hosts of the app, with their network, logs, snapshots and databases in memory. */
export class Cluster extends MemoryCluster<Node, Build> {
  readonly ledger = new Ledger();
  /** The last build of each node. */
  readonly builds = new Map<string, Build>();
  readonly #around: Surroundings;
  readonly #restore: RestoreSource | undefined;
  readonly #buckets = new Map<string, MemorySnapshotBucket>();
  #clusterId = '';

  constructor(around: Surroundings, ids: readonly string[], restore?: RestoreSource) {
    super({ name: 'bookings', ids, clock: around.clock });
    this.#around = around;
    this.#restore = restore;
  }

  protected override async createNode(
    defaults: NodeDefaults,
    build = this.builds.get(defaults.id) as Build,
  ): Promise<Node> {
    const { id, storage, initial } = defaults;
    const around = this.#around;
    const { random } = around;
    const replica = this.#replica(id, build, (): Node => node);
    const prepareEntry = (payload: Uint8Array): Uint8Array => {
      const entry = replica.requests.prepare(payload);
      around.clocks.dated(id, entry);
      return entry;
    };
    const place = this.#buckets.get(id) ?? new MemorySnapshotBucket();
    this.#buckets.set(id, place);
    this.builds.set(id, build);
    const write = storage.write.bind(storage);
    storage.write = (writes) => {
      for (const { entries } of writes) for (const batch of [entries ?? []].flat()) this.ledger.stored(batch);
      return write(writes);
    };
    const restore = initial === 'new' ? this.#restore : undefined;
    const host = await RaftHost.start({
      ...defaults,
      // The id of a restored cluster depends on its backup.
      ...(initial !== 'new' && { cluster: { id: this.#clusterId } }),
      snapshots: new MemorySnapshots({ place }),
      consensus: {
        heartbeatInterval: ELECTION_TIMEOUT / 4,
        electionTimeoutMin: ELECTION_TIMEOUT,
        electionTimeoutMax: 2 * ELECTION_TIMEOUT,
        checkInterval: random.pick([10, 100, 400]),
      },
      compaction: {
        entries: random.pick([15, 1000, 1000]),
        trailingEntries: random.pick([0, 1000]),
        retryMin: 50,
        retryMax: 400,
      },
      groups: { [DEFAULT_GROUP]: { app: { ...replica.app, prepareEntry }, ...(restore && { restore }) } },
    });
    this.#clusterId = host.clusterId;
    const node = { id, host, group: host.group(DEFAULT_GROUP), replica, build };
    host.events.on('batchApplied', () => this.observe(node));
    host.events.on('diverged', ({ message, repairing }) =>
      around.alarmed(message, repairing, node.group.status().appliedIndex),
    );
    host.events.on('repaired', ({ message }) => around.log(message));
    host.events.on('state', ({ role, term }) => role === 'leader' && around.log(`${id} leads term ${term}`));
    around.started(node);
    return node;
  }

  /** Passes a node's committed entries to the ledger. */
  observe({ group }: Node): void {
    const { log, commitIndex } = group.consensusState;
    this.ledger.committed(log.baseIndex, commitIndex, (index) => log.termAt(index));
  }

  #replica(id: string, build: Build, node: () => Node): Replica {
    const around = this.#around;
    const { clock, random, clocks, inSqlite } = around;
    const app = appOf(build, inSqlite, around);
    const workers = new Workers(app);
    around.handlers.register(workers, node);
    return new Replica(app, {
      workers,
      sqlite: SQLITE_BINDING,
      seed: String(random.below(1e9)),
      log: (line) => around.log(`${id}: ${line}`),
      clock: {
        now: () => clock.now(),
        random: () => clock.random(),
        setTimer: (delay, callback) => clock.setTimer(delay, callback),
        defer: (callback) => clock.defer(callback),
        date: () => clocks.dateOf(id),
        maxSleep: ELECTION_TIMEOUT,
      },
    });
  }

  protected override async closeNode({ host, replica }: Node): Promise<void> {
    this.#around.clocks.observe();
    await host.close();
    await replica.machine.engine?.close();
  }

  protected override leads({ group }: Node): boolean {
    return group.consensusState.role === 'leader' && group.failure === undefined;
  }
}
