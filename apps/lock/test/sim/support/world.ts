import type { Lock } from '@lolraft/lock-client';
import {
  type AppliedCommand,
  type CallContext,
  type Clock,
  type MountedService,
  type RaftApp,
  RaftError,
  type RaftGroup,
  type RaftHost,
  type WriteOptions,
} from '@lolraft/raft-core';
import { SimCluster, type SimNode, SimRandom } from '@lolraft/raft-testkit';
import {
  decodeCommand,
  decodeResult,
  LockApp,
  type LockEvent,
  LockFeed,
  type LockGroup,
  LockService,
  type SessionId,
} from '../../../src/index.js';
import { CHECKPOINTS_SINCE } from '../../../src/machine/model/commands-since.js';
import { FencedRegister } from './fenced-register.js';
import { KeepAliveInjector } from './keep-alive-injector.js';
import { FaultInjector, type FaultTarget } from './fault-injector.js';
import { LockHistory } from './lock-history.js';
import { LockLog } from './lock-log.js';
import { drawClock, drawScenario, type LockScenario } from './scenario.js';
import { User } from './user.js';

/** Statistics of a run, so that a test can check its coverage. */
export interface Seen {
  grants: number;
  expired: number;
  /** Expiries that came too late in the log to take effect. */
  spared: number;
  /** Acknowledged keep-alives and opened sessions. */
  promises: number;
  /** Client checks that found the lock still held. */
  looks: number;
  terms: number;
  checkpoints: number;
  installs: number;
  refused: number;
  operations: number;
  undecided: number;
}

/** A node's app between two restarts. */
interface Incarnation {
  readonly app: LockApp;
  readonly feed: LockFeed;
}

/**
 * The lock service on simulated nodes, with real clients on simulated processes, drifting clocks, faults and invariant
 * checks. A seed determines the entire run.
 */
export class LockWorld implements FaultTarget {
  readonly scenario: LockScenario;
  readonly cluster: SimCluster;
  readonly log: LockLog;
  readonly history: LockHistory;
  readonly users: User[] = [];
  readonly ghost: KeepAliveInjector;
  readonly #incarnations = new Map<SimNode, Incarnation>();
  readonly #registers = new Map<string, FencedRegister>();
  readonly #faults: FaultInjector;
  readonly #random: SimRandom;
  #replaced = 0;
  #promises = 0;
  #holdChecks = 0;
  #installs = 0;
  isOver = false;

  constructor(seed: number, change: Partial<LockScenario> = {}) {
    const random = new SimRandom(seed);
    this.#random = random;
    const scenario = { ...drawScenario(random), hasCheckpoints: seed % 2 === 0, ...change };
    this.scenario = scenario;
    this.cluster = new SimCluster({
      seed: random.bits(),
      nodes: scenario.nodes,
      consensus: scenario.consensus,
      network: scenario.network,
      process: { turnMin: 0, turnMax: scenario.turnMax },
      ...(scenario.compaction === undefined ? undefined : { compaction: scenario.compaction }),
      app: (node) => this.#makeApp(node),
      services: (node, host) => this.#makeServices(node, host),
    });
    const { kernel } = this.cluster;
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
    for (const node of this.cluster.nodes)
      node.settings = { ...node.settings, clock: drawClock(random, scenario, 'node') };
    this.cluster.startAll();
    for (let i = 0; i < scenario.users; i++) this.#addUser(i);
    this.ghost = new KeepAliveInjector(this);
    this.#faults = new FaultInjector(this);
  }

  get #kernel() {
    return this.cluster.kernel;
  }

  // ---- nodes ----

  #makeApp(node: SimNode): RaftApp {
    const feed = new LockFeed();
    let events: readonly LockEvent[] = [];
    const app = new LockApp({
      onEvents: (index, emitted) => {
        events = emitted;
        feed.listener(index, emitted);
      },
      slices: () => ({ areDue: () => false, pause: () => Promise.resolve() }),
    });
    this.#incarnations.set(node, { app, feed });
    const apply = (at: AppliedCommand): Uint8Array => {
      events = [];
      const [response = new Uint8Array()] = app.apply([at]);
      this.log.applied(node.id, at, decodeCommand(at.payload), decodeResult(response), events);
      return response;
    };
    return {
      apply: (commands) => commands.map(apply),
      query: (request) => app.query(request),
      install: (snapshot) => app.install(snapshot),
      snapshot: () => app.snapshot(),
      validate: (payload, terms) => app.validate(payload, terms),
      prepareHandover: () => app.prepareHandover(),
    };
  }

  #makeServices(node: SimNode, host: RaftHost): readonly MountedService[] {
    const life = this.#incarnations.get(node);
    const { clock } = node;
    if (life === undefined || clock === undefined) throw new Error('a host without its app');
    host.events.on('snapshotInstalled', () => {
      this.#installs++;
      this.#faults.installed(node);
    });
    if (this.scenario.hasCheckpoints) raiseVersion(host.group('g1'), clock);
    const group = this.#watched(node, host.group('g1'));
    const options = { sessions: this.scenario.keeper };
    return [new LockService({ ...life, group, events: host.events, clock }, options).mounted];
  }

  /** Notifies the fault injector of expiries before they are written. */
  #watched(node: SimNode, group: LockGroup): LockGroup {
    const write = (payload: Uint8Array, options?: WriteOptions, origin?: CallContext) => {
      const command = decodeCommand(payload);
      if (command.type !== 'expireSessions') return group.write(payload, options, origin);
      const sessions = command.sessions.map(({ session }) => session);
      this.#faults.expires(node, sessions);
      return this.#later(node, () => group.write(payload, options, origin));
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
  async #later<T>(node: SimNode, run: () => Promise<T>): Promise<T> {
    const delay = this.scenario.lateExpiry * this.#random.between(0.3, 1);
    if (delay > 0)
      await new Promise<void>((resolve) => {
        node.clock?.setTimer(delay, resolve);
      });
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
    this.#promises++;
    const ttl = reportedTtl ?? this.log.session(session)?.terms.ttlMs ?? 0;
    if (!this.scenario.isWild) this.log.promises(session, sentAt + ttl / (1 + this.scenario.drift));
    this.#faults.promised(session, ttl);
  }

  checkHeld(name: string, lock: Lock, user: string): boolean {
    if (!lock.isHeld) return false;
    const { token } = lock;
    this.#holdChecks++;
    const { holder } = this.log.mutex(name);
    if (!this.scenario.isWild && holder?.token !== token)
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
  async run(): Promise<Seen> {
    const { cluster, scenario } = this;
    await cluster.pass(scenario.duration);
    this.#faults.stop();
    this.isOver = true;
    const allServed = (): boolean => this.users.every(({ isDone }) => isDone);
    await cluster.until('all waiters are served', allServed, 20_000);
    for (const user of this.users) user.takeEach();
    await cluster.until('everybody is served once more', allServed, 20_000);
    for (const user of this.users) user.close();
    await cluster.until('all clients are closed', allServed, 20_000);
    const empty = new LockApp().digest();
    await cluster.until(
      'nothing is left on any node',
      () => cluster.nodes.every((node) => this.#incarnations.get(node)?.app.digest() === empty),
      5_000 + 5 * Math.max(...scenario.ttls),
    );
    if (!scenario.isWild) this.history.check();
    cluster.check();
    return this.#seen();
  }

  #seen(): Seen {
    const { log, history, cluster } = this;
    return {
      grants: log.grants,
      expired: log.expired,
      spared: log.spared,
      checkpoints: log.checkpoints,
      promises: this.#promises,
      looks: this.#holdChecks,
      terms: cluster.leader()?.group(0)?.consensusState.term ?? 0,
      installs: this.#installs,
      refused: [...this.#registers.values()].reduce((sum, { refused }) => sum + refused, 0),
      operations: history.size,
      undecided: history.undecided,
    };
  }
}

/** Tries until the version is raised: only a leader that all members are connected with can do it. */
function raiseVersion(group: RaftGroup, clock: Clock): void {
  clock.setTimer(100, () => {
    const { role, configuration } = group.consensusState;
    if (configuration.clusterVersion >= CHECKPOINTS_SINCE || group.failure !== undefined) return;
    if (role === 'leader')
      group.raiseClusterVersion(CHECKPOINTS_SINCE).catch((error: unknown) => {
        if (!(error instanceof RaftError)) throw error;
      });
    raiseVersion(group, clock);
  });
}
