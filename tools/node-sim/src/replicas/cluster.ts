import { decodeResult, encode, encodeMessage, type Replica } from '@lolraft/app/internal';
import type { Background, DeclaredApp } from '@lolraft/app';
import { DEFAULT_GROUP, type RaftGroup } from '@lolraft/raft-core';
import { SQLITE_BINDING } from '@lolraft/tool-process-kit';
import { start } from 'lolraft';
import { Cluster, type NodeSettings, type RunningNode } from '../world/cluster.js';
import { startOptions } from '../world/launch.js';
import type { NodeProcess } from '../world/machine.js';
import { probes } from '../world/probes.js';
import { DAY, type World } from '../world/world.js';
import { appOf, type Build, type Probes, type Row } from './app.js';
import { Ledger } from './ledger.js';

export const ELECTION_TIMEOUT = 400;

export interface Node extends RunningNode {
  readonly id: string;
  readonly process: NodeProcess;
  readonly group: RaftGroup;
  readonly replica: Replica;
  readonly build: Build;
}

/** What outlasts a restore. */
export interface Surroundings extends Probes {
  readonly world: World;
  readonly inSqlite: boolean;
  /** The code that the operator means to run. */
  readonly release: Build;
  readonly clocks: {
    skewOf(id: string): number;
    dated(id: string, entry: Uint8Array): void;
    observe(): void;
  };
  readonly handlers: { register(workers: Background<DeclaredApp>, node: Node): void };
  started(node: Node): void;
  alarmed(message: string, hasStopped: boolean, index: number): void;
}

export function request(type: string, name: string, input?: unknown, idempotencyKey?: string): Uint8Array {
  return encodeMessage(
    { type, app: 'bookings', cluster: 'bookings', version: 1, name, idempotencyKey },
    encode(input, () => name),
  );
}

export const ROWS = request('query', 'rows');
export const hasStopped = ({ group }: Node): boolean => group.consensusState.divergence !== undefined;
export const statusOf = ({ process, group }: Node): ReturnType<RaftGroup['status']> =>
  process.peek(() => group.status());

/** The rows of a node, even if it would not serve them. */
export const rowsOf = ({ process, replica }: Node): Row[] =>
  decodeResult(process.peek(() => replica.app.query(ROWS)) as Uint8Array) as Row[];

/** Nodes of the app, each with its own build, whose insides the checks see. */
export class Replicas extends Cluster<Node> {
  readonly ledger = new Ledger();
  /** The last build of each node. */
  readonly builds = new Map<string, Build>();
  readonly #around: Surroundings;
  #clusterId = '';

  /** @param restore the file of a backup. */
  constructor(around: Surroundings, size: number, restore?: string) {
    // The checks of clocks and handovers assume that a node notices a change of its links at once.
    const network = { delayMin: 0.1, delayMax: 0.5, dialMin: 5, silence: 1 };
    super(
      around.world,
      { name: 'bookings', size, bootstrap: 'auto', network, restore, backup: { every: DAY } },
      (settings) => this.#launch(settings),
    );
    this.#around = around;
  }

  node(id: string): Node {
    return this.nodes.get(id) as Node;
  }

  async startAll(): Promise<void> {
    await Promise.all(this.ids.map((id) => this.restart(id, this.#around.release)));
  }

  override crash(id: string): void {
    super.crash(id);
    this.#around.clocks.observe();
  }

  /** Kills the node if it runs. */
  async restart(id: string, build = this.builds.get(id) as Build): Promise<void> {
    const { release, clocks } = this.#around;
    this.crash(id);
    this.builds.set(id, build);
    this.machine(id).skew = clocks.skewOf(id);
    try {
      await this.start(id);
    } catch (error) {
      // A rollback may come too late.
      if (build.version >= release.version) throw error;
      await this.restart(id, release);
    }
  }

  /** Passes a node's committed entries to the ledger. */
  observe({ group }: Pick<Node, 'group'>): void {
    const { log, commitIndex } = group.consensusState;
    this.ledger.committed(log.baseIndex, commitIndex, (index) => log.termAt(index));
  }

  async #launch(settings: NodeSettings): Promise<Node> {
    const around = this.#around;
    const { random } = this.world;
    const { process, log } = settings;
    const { id, stores } = process.machine;
    const build = this.builds.get(id) as Build;
    const replicas: Replica[] = [];
    probes.set(process, { replica: (replica) => replicas.push(this.#dating(id, replica)) });
    stores.disk.onApply = (_, { entries }) => {
      for (const batch of entries ?? []) this.ledger.stored(batch);
    };
    const started = await start({
      // The id of a restored cluster depends on its backup.
      ...startOptions(this.ids.includes(id) ? settings : { ...settings, join: true, clusterId: this.#clusterId }),
      app: appOf(build, around.inSqlite, around),
      sqlite: around.inSqlite ? SQLITE_BINDING : undefined,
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
      // Unlike the result of `start`, this sees the replay of the log.
      services: ({ host }) => {
        const group = host.group(DEFAULT_GROUP);
        host.events.on('batchApplied', () => this.observe({ group }));
        host.events.on('diverged', ({ message, repairing }) =>
          around.alarmed(message, repairing, group.status().appliedIndex),
        );
        host.events.on('state', ({ role, term }) => role === 'leader' && log(`leads term ${term}`));
        return [];
      },
    });
    const { host } = started.raft;
    const node = {
      id,
      process,
      host,
      group: host.group(DEFAULT_GROUP),
      replica: replicas[0] as Replica,
      build,
      close: () => started.close(),
    };
    this.#clusterId = host.clusterId;
    around.handlers.register(started, node);
    around.started(node);
    return node;
  }

  /** Reports each entry that the replica dates. */
  #dating(id: string, replica: Replica): Replica {
    replica.app.prepareEntry = (payload): Uint8Array => {
      const entry = replica.requests.prepare(payload);
      this.#around.clocks.dated(id, entry);
      return entry;
    };
    return replica;
  }
}
