import type { Composition } from '@lolraft/cli/serve';
import type { Lock } from '@lolraft/lock-client';
import {
  type AppliedCommand,
  type CallContext,
  DEFAULT_GROUP,
  type MountedService,
  type RaftApp,
  type RaftHost,
  systemClock,
  type WriteOptions,
} from '@lolraft/raft-core';
import type { SimRandom } from '@lolraft/raft-testkit';
import { lockCallProblems } from '@lolraft/raft-testkit/internal';
import { LOCK, LockApp, type LockEvent, LockFeed, type LockGroup, LockService, type SessionId } from '@lolraft/lock';
import { decodeCommand, decodeResult, encodeQuery } from '@lolraft/lock/internal';
import { Cluster, type NodeSettings, type RunningNode } from '../world/cluster.js';
import { serveApp } from '../world/launch.js';
import type { Machine } from '../world/machine.js';
import { beginAtReleasedVersion } from '../world/released.js';
import { attempt, Violation, type World } from '../world/world.js';
import { BusyClient } from './busy-client.js';
import { FencedRegister } from './fenced-register.js';
import { KeepAliveInjector } from './keep-alive-injector.js';
import { FaultInjector, type FaultTarget } from './fault-injector.js';
import { LockHistory } from './lock-history.js';
import { LockLog } from './lock-log.js';
import { newClient } from './new-client.js';
import { drawClock, drawScenario, type LockScenario } from './scenario.js';
import { User } from './user.js';

const BARRIER = encodeQuery({ type: 'object', namespace: 'default', name: 'nothing', limit: 1 });
/** Holders often pause for longer than their TTL. */
const PAUSING = { stops: 0.2, holdMax: 3, ttls: [300], users: 5, names: ['a'], duration: 6_000 };
const CLIENTS = {
  simple: {},
  busy: { busy: { clients: 2, tasks: 8, names: 1, calls: 0 } },
  // Far more calls pass a standby campaign than a session may have requests below cluster version 11.
  long: { busy: { clients: 1, tasks: 1_200, names: 40, calls: 3_000 }, version: 'new', clientDelayMax: 5 },
} satisfies Record<string, Partial<LockScenario>>;

/**
 * The lock service on simulated nodes, with real clients on simulated processes, drifting clocks, faults and invariant
 * checks. A seed determines the entire run.
 */
class LockRun implements FaultTarget {
  readonly scenario: LockScenario;
  readonly cluster: Cluster;
  readonly log: LockLog;
  readonly history: LockHistory;
  readonly users: User[] = [];
  readonly busy: readonly BusyClient[];
  readonly ghost: KeepAliveInjector;
  /** By node: the app of its latest process. */
  readonly #apps = new Map<string, LockApp>();
  /** An app that gets no command but the upgrade. Its state is all that may be left at the end. */
  readonly #empty = new LockApp();
  readonly #registers = new Map<string, FencedRegister>();
  readonly #faults: FaultInjector;
  readonly #random: SimRandom;
  #replaced = 0;
  isOver = false;

  constructor(world: World, change: Partial<LockScenario>) {
    const { random, kernel } = world;
    this.#random = random;
    const scenario = { ...drawScenario(random), ...change };
    const { nodes: size, network, turnMax } = scenario;
    this.scenario = scenario;
    // A busy client is only served if its session can live for as long as its calls wait.
    world.latency = Math.min(
      scenario.clientDelayMax,
      scenario.busy.clients > 0 ? Math.min(...scenario.ttls) / 15 : Infinity,
    );
    world.log(`the scenario is ${JSON.stringify(scenario)}`);
    this.cluster = new Cluster(world, { name: 'locks', size, bootstrap: 'auto', network }, (settings) =>
      this.#launch(settings),
    );
    this.log = new LockLog(kernel);
    this.history = new LockHistory(kernel);
    this.log.watcher = {
      granted: (name) => {
        for (const user of this.users) user.recheck(name);
      },
      expired: (session) => {
        for (const user of this.users) user.doubts(session);
      },
    };
    for (const machine of this.cluster.machines) machine.timing = { ...drawClock(random, scenario, 'node'), turnMax };
    this.cluster.boot();
    for (let i = 0; i < scenario.users; i++) this.#addUser(i);
    this.busy = Array.from({ length: scenario.busy.clients }, (_, i) => new BusyClient(this, `b${i + 1}`));
    this.ghost = new KeepAliveInjector(this);
    this.#faults = new FaultInjector(this);
  }

  get #kernel() {
    return this.cluster.world.kernel;
  }

  // ---- nodes ----

  /** As `lock serve`, but with the scenario's intervals, and with the writes of expiries under its control. */
  #launch(settings: NodeSettings): Promise<RunningNode> {
    const { machine } = settings.process;
    const { consensus, compaction } = this.scenario;
    if (this.scenario.version !== 'new') beginAtReleasedVersion();
    const feed = new LockFeed();
    const app = this.#makeApp(machine, feed);
    const composition: Composition = {
      group: () => ({ app, ...(compaction && { compaction }) }),
      barrier: (group, options) => group.read(BARRIER, options),
      services: (host) => this.#makeServices(machine, host, feed),
    };
    return serveApp({ ...LOCK, compose: async () => composition }, settings, consensus);
  }

  #makeApp(node: Machine, feed: LockFeed): RaftApp {
    let events: readonly LockEvent[] = [];
    const app = new LockApp({
      onEvents: (index, emitted) => {
        events = emitted;
        feed.listener(index, emitted);
      },
      slices: () => ({ areDue: () => false, pause: () => Promise.resolve() }),
    });
    this.#apps.set(node.id, app);
    const apply = (at: AppliedCommand): Uint8Array => {
      events = [];
      const [response = new Uint8Array()] = app.apply([at]);
      const command = decodeCommand(at.payload);
      if (command.type === 'upgrade') this.#empty.apply([at]);
      if (command.type === 'acquireSeparately' && this.scenario.version === 'old')
        this.#kernel.violate('cluster version', `entry ${at.index} is a separate request`);
      this.log.applied(node.id, at, command, decodeResult(response), events);
      return response;
    };
    return {
      apply: (commands) => commands.map(apply),
      query: (request) => app.query(request),
      install: (snapshot) => app.install(snapshot),
      snapshot: () => app.snapshot(),
      validate: (payload, info) => app.validate(payload, info),
      prepareHandover: () => app.prepareHandover(),
    };
  }

  #makeServices(node: Machine, host: RaftHost, feed: LockFeed): readonly MountedService[] {
    const app = this.#apps.get(node.id) as LockApp;
    const clock = systemClock();
    host.events.on('snapshotInstalled', () => {
      this.cluster.world.count('installs');
      this.#faults.installed(node);
    });
    const group = this.#watched(node, host.group(DEFAULT_GROUP));
    const options = { sessions: this.scenario.keeper };
    return [new LockService({ app, feed, group, events: host.events, clock }, options).mounted];
  }

  /** Notifies the fault injector of expiries before they are written. */
  #watched(node: Machine, group: LockGroup): LockGroup {
    const write = (payload: Uint8Array, options?: WriteOptions, origin?: CallContext) => {
      const command = decodeCommand(payload);
      if (command.type !== 'expireSessions') return group.write(payload, options, origin);
      const sessions = command.sessions.map(({ session }) => session);
      this.#faults.expires(node, sessions);
      return this.#later(() => group.write(payload, options, origin));
    };
    return {
      id: group.id,
      get consensusState() {
        return group.consensusState;
      },
      get failure() {
        return group.failure;
      },
      read: (payload, options) => group.read(payload, options),
      write: write as LockGroup['write'],
    };
  }

  /** Anything may happen between a decision and its append, including a leader change. */
  async #later<T>(run: () => Promise<T>): Promise<T> {
    const delay = this.scenario.lateExpiry * this.#random.between(0.3, 1);
    if (delay > 0) await this.cluster.world.sleep(delay);
    return run();
  }

  // ---- clients ----

  #addUser(slot: number): void {
    const user = new User(this, `u${slot + 1}.${this.#replaced}`);
    this.users[slot] = user;
    user.begin();
  }

  replaceUser(slot: number): void {
    this.users[slot]?.kill();
    this.#replaced++;
    this.#addUser(slot);
  }

  register(name: string): FencedRegister {
    let register = this.#registers.get(name);
    if (register === undefined) {
      register = new FencedRegister(name, this.#kernel, this.scenario.isFenced);
      this.#registers.set(name, register);
    }
    return register;
  }

  // ---- checks ----

  /** The promised lifetime is measured by the fastest possible clock. */
  promised(session: SessionId, sentAt: number, reportedTtl: number | undefined): void {
    this.cluster.world.count('promises');
    const ttl = reportedTtl ?? this.log.session(session)?.terms.ttlMs ?? 0;
    if (!this.scenario.isWild) this.log.promises(session, sentAt + ttl / (1 + this.scenario.drift));
    this.#faults.promised(session, ttl);
  }

  checkHeld(name: string, lock: Lock, user: string): boolean {
    if (!lock.isHeld) return false;
    const { token } = lock;
    this.cluster.world.count('looks');
    const { holders } = this.log.queue(name);
    const [holder] = holders;
    if (!this.scenario.isWild && !holders.some((each) => each.token === token))
      this.#kernel.violate(
        'mutual exclusion',
        `${user} considers ${name} held (token ${token}), and ${holder === undefined ? 'nobody holds it' : `${holder.session} has it (token ${holder.token})`}`,
      );
    return true;
  }

  outlived(user: string, session: SessionId): void {
    if (!this.scenario.isWild)
      this.#kernel.violate('never early', `${user} considers ${session} alive, but it has expired`);
  }

  // ---- running ----

  /**
   * Runs load and faults, then checks that the cluster recovers, serves every client and ends up empty.
   * @throws if an invariant fails.
   */
  async run(): Promise<void> {
    const { cluster, scenario } = this;
    const { world } = cluster;
    if (scenario.version === 'raise') world.spawn(this.#raise());
    await world.sleep(scenario.duration);
    this.#faults.stop();
    this.isOver = true;
    const allServed = (): boolean => this.users.every(({ isDone }) => isDone);
    await world.until('all waiters are served', allServed, 20_000);
    await this.#checkBusyClients();
    for (const user of this.users) user.takeEach();
    await world.until('everybody is served once more', allServed, 20_000);
    for (const user of this.users) user.close();
    await world.until('all clients are closed', allServed, 20_000);
    const empty = this.#empty.digest();
    await world.until(
      'nothing is left on any node',
      () => cluster.ids.every((id) => this.#apps.get(id)?.digest() === empty),
      5_000 + 5 * Math.max(...scenario.ttls),
    );
    if (!scenario.isWild) this.history.check();
    this.#count();
  }

  /** Raises the cluster version while calls hold and wait. The faults may prevent that. */
  async #raise(): Promise<void> {
    const { world } = this.cluster;
    const { process, client } = newClient(this, this.#random, {});
    await world.sleep(this.scenario.duration * this.#random.between(0.2, 0.7));
    while (!this.isOver) {
      if ((await attempt(process.run(() => client.raft.raiseClusterVersion(11)))) !== undefined) {
        world.count('raises');
        break;
      }
      await world.sleep(100);
    }
    await process.run(() => client.close());
  }

  async #checkBusyClients(): Promise<void> {
    const { world } = this.cluster;
    await world.until('all calls of busy clients end', () => this.busy.every(({ isDone }) => isDone), 60_000);
    const calls = this.busy.flatMap((client) => client.calls);
    const [problem] = lockCallProblems(calls);
    if (problem !== undefined) throw new Violation(problem);
    // The sessions still live, so their end hides no request that was left behind.
    const queues = [...new Set(calls.map(({ name }) => this.log.queue(name)))];
    const areFree = (): boolean => queues.every(({ holders, waiters }) => holders.length + waiters.length === 0);
    await world.until('busy clients leave no hold or waiter', areFree, 20_000);
    await Promise.all(this.busy.map((client) => client.close()));
  }

  #count(): void {
    const { grants, expired, spared, checkpoints } = this.log;
    const { size: operations, undecided } = this.history;
    const terms = this.cluster.findLeader()?.host.group(DEFAULT_GROUP).consensusState.term ?? 0;
    const refused = [...this.#registers.values()].reduce((sum, register) => sum + register.refused, 0);
    for (const [what, times] of Object.entries({
      grants,
      expired,
      spared,
      checkpoints,
      operations,
      undecided,
      terms,
      refused,
    }))
      this.cluster.world.count(what, times);
  }
}

/** With `--fault unfenced`, the protected resource accepts old tokens, so a seed is expected to fail. */
export function simulateLocks(world: World): Promise<void> {
  if (world.options.choices['fault'] === 'unfenced') return new LockRun(world, { ...PAUSING, isFenced: false }).run();
  const faults = world.choose('fault', ['any', 'any', 'any', 'any', 'pauses']) === 'any' ? {} : PAUSING;
  const version = world.choose('plot', ['new', 'new', 'old', 'raise']);
  const drawn = world.random.weighted<keyof typeof CLIENTS>([
    [65, 'simple'],
    [33, 'busy'],
    [2, 'long'],
  ]);
  const clients = CLIENTS[world.override('clients', drawn, ['simple', 'busy', 'long'])];
  return new LockRun(world, { ...faults, version, ...clients }).run();
}
