import { type DeclaredApp, DeclaredClient } from '@lolraft/app';
import { decodeResult } from '@lolraft/app/internal';
import { RaftClient } from '@lolraft/raft-client';
import { type Clock, nodeId, RaftError, waitFor } from '@lolraft/raft-core';
import { nodeIds, SkippingClock } from '@lolraft/tool-cluster-kit';
import { Random } from '@lolraft/tool-process-kit';
import { appOf, type Build, type Row } from './app.js';
import { Clocks } from './clocks.js';
import {
  Cluster,
  ELECTION_TIMEOUT,
  hasStopped,
  type Node,
  ROWS,
  request,
  rowsOf,
  type Surroundings,
} from './cluster.js';
import { Handlers } from './handlers.js';
import { Violation } from './ledger.js';
import { Watches } from './watches.js';

export const FAULTS = ['none', 'price', 'fails', 'random', 'bit flips'] as const;

export interface RunOptions {
  readonly seed: number;
  readonly inSqlite: boolean;
  /** By default, the seed chooses. */
  readonly fault?: (typeof FAULTS)[number] | undefined;
  /** The names of the actions to choose from; by default all. */
  readonly actions?: readonly string[] | undefined;
}

export const CALL = { timeout: 2 * ELECTION_TIMEOUT };

/** Calls may fail during faults. Undefined if this one has. */
export function attempt<T>(call: Promise<T> | undefined): Promise<T | undefined> {
  return Promise.resolve(call).catch((error: unknown) => {
    if (error instanceof RaftError && error.code !== 'INTERNAL') return undefined;
    throw error;
  });
}

/** One seed: its cluster, its clients, and the checks that hold at all times. */
export class Run implements Surroundings {
  readonly clock: Clock;
  readonly random: Random;
  readonly inSqlite: boolean;
  readonly fault: (typeof FAULTS)[number];
  /** Only odd seeds have watches and a cron job, because these keep a group from becoming quiescent. */
  readonly isBusy: boolean;
  /** Whether clients retry with an idempotency key in a new session, instead of in their first one. */
  readonly hasKeys: boolean;
  readonly clocks: Clocks = new Clocks(this);
  readonly handlers: Handlers = new Handlers(this);
  readonly trace: string[] = [];
  /** The bookings that set a timer. */
  readonly timed = new Set<number>();
  /** The nodes that are cut off from the others. */
  readonly cutOff = new Set<string>();
  cluster: Cluster;
  /** The code that the operator means to run. */
  release: Build;
  backup: Uint8Array[] | undefined;
  bookings = 0;
  /** Whether an operator has run `keep`, which stops even correct replicas. */
  hasKept = false;
  readonly #watches = new WeakMap<Node, Watches>();
  #failure: Error | undefined;
  #calls: Promise<unknown>[] = [];

  constructor({ seed, inSqlite, fault }: RunOptions) {
    this.clock = new SkippingClock(seed);
    this.random = new Random(Math.floor(this.clock.random() * 2 ** 31));
    this.inSqlite = inSqlite;
    this.isBusy = seed % 2 === 1;
    this.hasKeys = seed % 5 === 3;
    this.fault = fault ?? this.random.pick(inSqlite ? FAULTS.slice(0, -1) : FAULTS);
    this.release = { version: 1, mistake: this.fault === 'random' ? 'random' : undefined };
    this.cluster = new Cluster(this, nodeIds(this.random.pick([1, 2, 3, 3, 3, 3, 3, 5])));
    this.log(`fault: ${this.fault}; ${this.cluster.ids.length} nodes`);
  }

  log(line: string): void {
    this.trace.push(`${this.clock.now().toFixed(0)} ${line.slice(0, 150)}`);
  }

  /** After a dispute, two nodes often agree by chance. */
  noise(): number {
    return this.random.below(this.cluster.ledger.disputedAt === undefined ? 1e9 : 2);
  }

  started(node: Node): void {
    this.#watches.set(node, new Watches(node, (violation) => (this.#failure ??= violation)));
  }

  get areWatchesCurrent(): boolean {
    return !this.isBusy || this.members.every((node) => this.#watches.get(node)?.areCurrent === true);
  }

  fired(booking: number): void {
    this.clocks.fired(booking);
  }

  /** For callbacks, in which the product would catch an error. The next `check` throws it. */
  fail(message: string): void {
    if (this.#failure === undefined) this.log(message);
    this.#failure ??= new Violation(message);
  }

  alarmed(message: string, hasStopped: boolean, index: number): void {
    this.log(`${hasStopped ? 'stops' : 'warns'} at ${index}: ${message}`);
    this.clocks.observe();
    if (this.fault === 'none') this.fail(`false alarm: ${message}`);
    const { disputedAt = Infinity } = this.cluster.ledger;
    if (hasStopped && index > disputedAt && this.release.version === 1 && !this.hasKept)
      this.fail(`stopped in a dispute: ${message}`);
  }

  /** Starts a client that books once, and retries. */
  book(delay = [50, 1500, 4000][this.random.below(5)]): void {
    const id = ++this.bookings;
    if (delay !== undefined) this.timed.add(id);
    if (delay !== undefined) this.clocks.timed(id, delay);
    const booking = this.#book(
      this.cluster,
      id,
      request('call', 'book', { id, delay }, this.hasKeys ? `${id}` : undefined),
    );
    this.#calls.push(booking.catch((error: unknown) => (this.#failure ??= error as Error)));
  }

  async #book(cluster: Cluster, id: number, command: Uint8Array): Promise<void> {
    let session: number | undefined;
    for (let attempts = 0; attempts < 4; attempts++) {
      if (attempts > 0) await waitFor(this.clock, ELECTION_TIMEOUT / 2);
      const leader = cluster.findLeader();
      if (this.hasKeys) session = undefined;
      session ??= (await attempt(leader?.group.session('open', 0, CALL)))?.session;
      if (leader === undefined || session === undefined) continue;
      const { term } = leader.group.consensusState;
      const written = await attempt(leader.group.write(command, { session, sequence: 1, window: 1, ...CALL }));
      // Some responses are lost.
      if (written === undefined || this.random.below(8) === 0 || leader.group.failure !== undefined) continue;
      const price = rowsOf(leader).find(([each]) => each === id)?.[1];
      cluster.ledger.results.push({ id, price, index: written.index, term });
      this.log(`${leader.id} books ${id} at ${written.index} for ${String(price)}`);
      return;
    }
  }

  async endCalls(): Promise<void> {
    await Promise.all(this.#calls.splice(0));
  }

  /** The rows that a node serves to a client now, checked against the ledger. */
  async read(node: Node): Promise<Row[] | undefined> {
    const read = await attempt(node.group.read(ROWS, { level: 'local', timeout: 20 }));
    if (read === undefined) return undefined;
    const rows = decodeResult(read.value) as Row[];
    this.cluster.observe(node);
    this.cluster.ledger.check(node.id, read.index, rows, this.fault === 'none');
    return rows;
  }

  async check(): Promise<void> {
    for (const { id, group, build } of this.cluster.running) {
      if (group.failure === undefined || group.failure.code === 'REMOVED') continue;
      // A rollback may come too late.
      if (build.version >= this.release.version) throw new Violation(`failed node: ${id}: ${group.failure.message}`);
      await this.cluster.restart(id, this.release);
    }
    this.clocks.observe();
    await Promise.all(this.cluster.running.map((node) => this.read(node)));
    if (this.isBusy) for (const node of this.cluster.running) this.#watches.get(node)?.open();
    if (this.cluster.ledger.disputedAt !== undefined && (this.fault === 'price' || this.fault === 'fails'))
      throw new Violation('false dispute: two builds count as an app that is not deterministic');
    if (this.#failure !== undefined) throw this.#failure;
  }

  /** Checks the nodes until the condition holds. */
  async until(what: string, condition: () => boolean | Promise<boolean>, elections = 300): Promise<void> {
    const deadline = this.clock.now() + elections * ELECTION_TIMEOUT;
    while (!(await condition())) {
      if (this.clock.now() > deadline) throw new Violation(`no progress: ${what}`);
      await waitFor(this.clock, ELECTION_TIMEOUT / 2);
      await this.check();
    }
  }

  /** The members that run and can catch up. A leader that has stopped sends no snapshot. */
  get members(): Node[] {
    const leader = this.cluster.findLeader();
    if (leader === undefined) return [];
    const { configuration, log } = leader.group.consensusState;
    return [...configuration.voters, ...configuration.learners]
      .flatMap(({ id }) => this.cluster.nodes.get(id) ?? [])
      .filter(({ group }) => !hasStopped(leader) || group.consensusState.commitIndex >= log.baseIndex);
  }

  get isHealthy(): boolean {
    const { running, builds } = this.cluster;
    return this.cutOff.size === 0 && running.length === builds.size && !running.some(hasStopped);
  }

  client(): DeclaredClient<DeclaredApp> {
    return new DeclaredClient(appOf(this.release, this.inSqlite, this), new RaftClient(this.cluster.connection()));
  }

  async keep({ id }: Node): Promise<void> {
    this.log(`keep ${id}`);
    this.hasKept = true;
    await using client = new RaftClient(this.cluster.connection(this.cluster.findLeader()?.id ?? id));
    await attempt(client.keepState(nodeId(id), CALL));
  }
}
