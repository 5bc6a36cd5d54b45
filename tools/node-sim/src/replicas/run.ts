import { type DeclaredApp, DeclaredClient } from '@lolraft/app';
import { decodeResult } from '@lolraft/app/internal';
import { RaftClient } from '@lolraft/raft-client';
import { type Clock, nodeId } from '@lolraft/raft-core';
import { waitFor } from '@lolraft/raft-core/internal';
import type { SimRandom } from '@lolraft/raft-testkit';
import { WsClientTransport } from '../world/adapters.js';
import { attempt, Violation, type World } from '../world/world.js';
import { bookingOf, type Input, appOf, type Build, type Row } from './app.js';
import { Clocks } from './clocks.js';
import {
  Replicas,
  ELECTION_TIMEOUT,
  hasStopped,
  type Node,
  ROWS,
  request,
  rowsOf,
  type Surroundings,
} from './cluster.js';
import { Handlers } from './handlers.js';
import { Watches } from './watches.js';

const FAULTS = ['none', 'price', 'fails', 'random', 'bit flips'] as const;

export const CALL = { timeout: 2 * ELECTION_TIMEOUT };

/** One seed: its cluster, its clients, and the checks that hold at all times. */
export class Run implements Surroundings {
  readonly clock: Clock;
  readonly world: World;
  readonly random: SimRandom;
  readonly inSqlite: boolean;
  readonly fault: (typeof FAULTS)[number];
  /** Only some seeds have watches and a cron job, because these keep a group from becoming quiescent. */
  readonly isBusy: boolean;
  /** Whether clients retry with an idempotency key in a new session, instead of in their first one. */
  readonly hasKeys: boolean;
  readonly clocks: Clocks = new Clocks(this);
  readonly handlers: Handlers = new Handlers(this);
  /** The random prices that any replica has drawn. */
  readonly prices = new Set<number>();
  /** The bookings that set a timer. */
  readonly timed = new Set<number>();
  /** The nodes that are cut off from the others. */
  readonly cutOff = new Set<string>();
  cluster: Replicas;
  /** The code that the operator means to run. */
  release: Build;
  backup: Uint8Array[] | undefined;
  hasRestored = false;
  bookings = 0;
  /** Whether an operator has run `keep`, which stops even correct replicas. */
  hasKept = false;
  readonly #watches = new WeakMap<Node, Watches>();
  #calls: Promise<unknown>[] = [];

  constructor(world: World) {
    this.world = world;
    this.clock = world.clock;
    this.random = world.random;
    this.inSqlite = world.choose('service', ['memory', 'memory', 'memory', 'sqlite']) === 'sqlite';
    this.isBusy = this.random.chance(0.5);
    this.hasKeys = this.random.chance(0.2);
    this.fault = world.choose('fault', this.inSqlite ? FAULTS.slice(0, -1) : FAULTS);
    this.release = { version: 1, mistake: this.fault === 'random' ? 'random' : undefined };
    this.cluster = new Replicas(this, this.random.pick([1, 2, 3, 3, 3, 3, 3, 5]));
  }

  log(line: string): void {
    this.world.log(line);
  }

  /** Draws a random price. After a dispute there are only two prices, so that two nodes often agree by chance. */
  noise(): number {
    const price = this.random.int(this.cluster.ledger.disputedAt === undefined ? 1e9 : 2);
    this.prices.add(price);
    return price;
  }

  started(node: Node): void {
    this.#watches.set(node, new Watches(node, (violation) => this.fail(violation.message)));
  }

  get areWatchesCurrent(): boolean {
    return !this.isBusy || this.members.every((node) => this.#watches.get(node)?.areCurrent === true);
  }

  fired(input: Input): void {
    this.clocks.fired(bookingOf(input));
    this.handlers.emitted(input);
  }

  fail(message: string): void {
    this.world.fail(message);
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
  book(delay = [50, 1500, 4000][this.random.int(5)]): void {
    const id = ++this.bookings;
    if (delay !== undefined) this.timed.add(id);
    if (delay !== undefined) this.clocks.timed(id, delay);
    const booking = this.#book(
      this.cluster,
      id,
      request('call', 'book', { id, delay }, this.hasKeys ? `${id}` : undefined),
    );
    this.world.spawn(booking);
    this.#calls.push(booking);
  }

  async #book(cluster: Replicas, id: number, command: Uint8Array): Promise<void> {
    let session: number | undefined;
    for (let attempts = 0; attempts < 4; attempts++) {
      if (attempts > 0) await waitFor(this.clock, ELECTION_TIMEOUT / 2);
      const leader = cluster.findLeader();
      if (this.hasKeys) session = undefined;
      session ??= (await attempt(leader?.process.run(() => leader.group.session('open', 0, CALL))))?.session;
      if (leader === undefined || session === undefined) continue;
      const options = { session, sequence: 1, window: 1, ...CALL };
      const write = async (): Promise<boolean> => {
        const { group } = leader;
        const { term, role } = group.consensusState;
        if (role !== 'leader') return false;
        const { index } = await group.write(command, options);
        // Some responses are lost. The response to a forwarded command is not from this node.
        if (this.random.int(8) === 0 || group.failure !== undefined || group.consensusState.term !== term) return false;
        const price = rowsOf(leader).find(([each]) => each === id)?.[1];
        cluster.ledger.results.push({ id, price, index, term });
        this.log(`${leader.id} books ${id} at ${index} for ${String(price)}`);
        return true;
      };
      if (await attempt(leader.process.run(write))) return;
    }
  }

  async endCalls(): Promise<void> {
    await Promise.all(this.#calls.splice(0));
  }

  /** The rows that a node serves to a client now, checked against the ledger. */
  async read(node: Node): Promise<Row[] | undefined> {
    const read = await attempt(node.process.run(() => node.group.read(ROWS, { level: 'local', timeout: 20 })));
    if (read === undefined) return undefined;
    const rows = decodeResult(read.value) as Row[];
    this.cluster.observe(node);
    this.cluster.ledger.check(node.id, read.index, rows, this.fault === 'none');
    return rows;
  }

  async check(): Promise<void> {
    for (const { id, group, build } of this.cluster.running) {
      if (group.failure === undefined || group.failure.code === 'REMOVED') continue;
      // A node with an older build may fail, because a rollback may come too late.
      if (build.version >= this.release.version) throw new Violation(`failed node: ${id}: ${group.failure.message}`);
      await this.cluster.restart(id, this.release);
    }
    this.clocks.observe();
    await Promise.all(this.cluster.running.map((node) => this.read(node)));
    if (this.isBusy) for (const node of this.cluster.running) node.process.input(() => this.#watches.get(node)?.open());
    if (this.cluster.ledger.disputedAt !== undefined && (this.fault === 'price' || this.fault === 'fails'))
      throw new Violation('false dispute: two builds count as an app that is not deterministic');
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

  #connect(): RaftClient {
    const endpoints = [...this.cluster.builds.keys()].map((id) => this.cluster.machine(id).address);
    return new RaftClient({ transport: new WsClientTransport(), endpoints });
  }

  client(): DeclaredClient<DeclaredApp> {
    return new DeclaredClient(appOf(this.release, this.inSqlite, this), this.#connect());
  }

  async keep({ id }: Node): Promise<void> {
    this.log(`keep ${id}`);
    this.hasKept = true;
    await using client = this.#connect();
    await attempt(client.keepState(nodeId(id), CALL));
  }
}
