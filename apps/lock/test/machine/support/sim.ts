import type { AppliedCommand, RaftApp } from '@lolraft/raft-core';
import { type Kernel, SimCluster, type SimNode, SimRandom } from '@lolraft/raft-testkit';
import { type Command, LockApp, type Result, type SessionId } from '../../../src/index.js';
import {
  decodeQueryResponse,
  decodeCommand,
  decodeResult,
  encodeCommand,
  encodeQuery,
  type Query,
} from '../../../src/machine/index.js';
import { Naive } from './naive.js';
import { World } from './world.js';

/** How long a session lives without a keep-alive, in milliseconds. */
export const TTL = 3_000;
/** The interval of the leader's expiry checks and of client keep-alives. */
const WATCH = 200;

export type Variant =
  | 'right'
  /** A faulty machine that applies stale expiries. */
  | 'expires unconditionally';

/** Implements the correct machine or a deliberately faulty variant. */
function variantOf(app: LockApp, command: Command, { term }: AppliedCommand, variant: Variant): Command {
  if (variant !== 'expires unconditionally' || command.type !== 'expireSessions') return command;
  const sessions = command.sessions.map((each) => ({ ...each, epoch: app.session(each.session)?.epoch ?? each.epoch }));
  return { ...command, term, sessions };
}

/** Records each entry's outcome on the first node that applies it, and compares the other nodes with that. */
export class LockLedger {
  readonly naive = new Naive();
  readonly #results = new Map<number, string>();
  readonly #kernel: Kernel;
  /** Command counts by result, so that the test can check its coverage. */
  readonly seen = new Map<string, number>();

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  applied(node: SimNode, { index, term }: AppliedCommand, command: Command, result: Result, isRight: boolean): void {
    const actual = JSON.stringify(result);
    const before = this.#results.get(index);
    if (before !== undefined) {
      if (before !== actual)
        this.#kernel.violate(
          'determinism',
          `${node.id} applies entry ${index} with result ${actual}, another with ${before}`,
        );
      return;
    }
    this.#results.set(index, actual);
    const key = `${command.type} ${result.type}`;
    this.seen.set(key, (this.seen.get(key) ?? 0) + 1);
    if (!isRight) return;
    const expected = JSON.stringify(this.naive.apply(command, index, term));
    if (expected !== actual)
      this.#kernel.violate('naive model', `entry ${index}, ${command.type}: ${actual}, expected ${expected}`);
  }
}

/** Tracks the locks that clients believe they hold, and checks that conflicting holds never overlap. */
class ClientViews {
  readonly #kernel: Kernel;
  readonly #held = new Map<string, { holder: Client; session: SessionId; isShared: boolean; token: number }[]>();
  readonly #newest = new Map<string, number>();

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  begin(name: string, holder: Client, session: SessionId, isShared: boolean, token: number): void {
    const live = (this.#held.get(name) ?? []).filter((one) => one.holder.isSureOf(one.session));
    const other = live.find((one) => !(one.isShared && isShared));
    if (other !== undefined)
      this.#kernel.violate(
        'mutual exclusion',
        `${name} is granted to ${holder.id} (token ${token}), and ${other.holder.id} holds it (token ${other.token})`,
      );
    if (!isShared) {
      if (token <= (this.#newest.get(name) ?? 0))
        this.#kernel.violate('fencing', `${name} is granted with token ${token} after ${this.#newest.get(name)}`);
      this.#newest.set(name, token);
    }
    this.#held.set(name, [...live, { holder, session, isShared, token }]);
  }

  end(name: string, holder: Client): void {
    const left = (this.#held.get(name) ?? []).filter((one) => one.holder !== holder);
    this.#held.set(name, left);
  }
}

/** The leader's session deadlines. As in the real service, they are in memory and reset in each leader term. */
class SessionWatch {
  readonly #simulation: LockSimulation;
  readonly #node: SimNode;
  readonly #lastKeepAlive = new Map<SessionId, number>();
  #term = 0;

  constructor(simulation: LockSimulation, node: SimNode) {
    this.#simulation = simulation;
    this.#node = node;
    this.#tick();
  }

  /** Records a keep-alive. */
  onKeepAlive(session: SessionId): void {
    this.#lastKeepAlive.set(session, this.#node.clock?.now() ?? 0);
  }

  #tick(): void {
    this.#simulation.cluster.kernel.after(WATCH, () => {
      this.#node.process?.input(() => {
        this.#check();
      });
      this.#tick();
    });
  }

  #check(): void {
    const { clock } = this.#node;
    const state = this.#node.group(0)?.consensusState;
    const app = this.#simulation.appOf(this.#node);
    if (clock === undefined || state === undefined || app === undefined) return;
    if (state.role !== 'leader') {
      this.#term = 0;
      return;
    }
    if (this.#term !== state.term) this.#lastKeepAlive.clear();
    this.#term = state.term;
    const now = clock.now();
    const dead: { session: SessionId; epoch: number }[] = [];
    for (const { session, ttlMs, epoch } of app.sessions()) {
      const heard = this.#lastKeepAlive.get(session);
      if (heard === undefined) this.#lastKeepAlive.set(session, now);
      else if (now - heard > ttlMs + WATCH) dead.push({ session, epoch });
    }
    if (dead.length === 0) return;
    const command: Command = { type: 'expireSessions', term: state.term, sessions: dead };
    // Anything may happen between the decision and the append, including a leader change.
    const { random, cluster } = this.#simulation;
    const delay = random.chance(0.5) ? 0 : random.between(0, 2 * TTL);
    cluster.kernel.after(delay, () => {
      this.#simulation.call(this.#node, command, () => undefined);
    });
  }
}

/** A client that opens a session, acquires locks, holds them for a while and releases them, with retries. */
class Client {
  readonly id: string;
  readonly #simulation: LockSimulation;
  readonly #random: SimRandom;
  #session: SessionId | undefined;
  #request = 0;
  /** The session cannot expire before this time: its last confirmed keep-alive plus its TTL. */
  #validUntil = 0;
  #stopped = false;
  #lives = 0;

  constructor(simulation: LockSimulation, number: number) {
    this.id = `c${number}`;
    this.#simulation = simulation;
    this.#random = simulation.cluster.kernel.random.fork();
    this.#begin();
    this.#keepAlive();
  }

  isSureOf(session: SessionId): boolean {
    return this.#session === session && this.#simulation.cluster.now < this.#validUntil;
  }

  get isDone(): boolean {
    return this.#stopped && this.#session === undefined;
  }

  stop(): void {
    this.#stopped = true;
  }

  #after(most: number, run: () => void): void {
    this.#simulation.cluster.kernel.after(this.#random.between(1, most), run);
  }

  /** Sends a command to the presumed leader until it gets a response, sometimes with a duplicate. */
  #persist(command: Command, done: (result: Result) => void): void {
    let isDone = false;
    const attempt = (): void => {
      if (isDone) return;
      const node = this.#simulation.guess(this.#random);
      this.#simulation.call(node, command, (result) => {
        if (isDone || result === undefined) return;
        isDone = true;
        done(result);
      });
      this.#after(1_500, attempt);
    };
    attempt();
    if (this.#random.chance(0.2)) attempt();
  }

  #begin(): void {
    if (this.#stopped) return;
    const session =
      `${this.id.charCodeAt(1).toString(16)}${(++this.#lives).toString(16).padStart(30, '0')}` as SessionId;
    const sent = this.#simulation.cluster.now;
    const owner = this.id;
    this.#request = 0;
    this.#persist({ type: 'openSession', session, namespace: 'sim', owner, ttlMs: TTL }, (result) => {
      if (result.type !== 'opened') {
        this.#after(500, () => this.#begin());
        return;
      }
      this.#session = session;
      this.#validUntil = sent + TTL;
      this.#next();
    });
  }

  /** A keep-alive counts from when it was sent, once leadership has been confirmed after it. */
  #keepAlive(): void {
    this.#after(2 * WATCH, () => {
      const session = this.#session;
      const node = this.#simulation.guess(this.#random);
      const sent = this.#simulation.cluster.now;
      if (session !== undefined && this.#random.chance(0.98))
        this.#simulation.query(node, { type: 'session', session }, (response) => {
          const { role } = node.group(0)?.consensusState ?? {};
          if (response?.type !== 'session' || response.session === undefined || role !== 'leader') return;
          this.#simulation.watches.get(node)?.onKeepAlive(session);
          if (this.#session === session) this.#validUntil = Math.max(this.#validUntil, sent + TTL);
        });
      this.#keepAlive();
    });
  }

  #next(): void {
    this.#after(800, () => {
      const session = this.#session;
      if (session === undefined) return;
      if (this.#stopped) {
        this.#persist({ type: 'closeSession', session }, () => {
          this.#session = undefined;
        });
        return;
      }
      // Some clients abandon their session without closing it.
      if (this.#random.chance(0.03)) {
        this.#gone();
        return;
      }
      this.#take(session);
    });
  }

  /** Opens a new session after the old one has ended or was abandoned. */
  #gone(): void {
    this.#session = undefined;
    this.#after(500, () => this.#begin());
  }

  #take(session: SessionId): void {
    const isShared = this.#random.chance(0.3);
    const [name, want] = this.#random.chance(0.6)
      ? (['mutex', { kind: 'mutex' }] as const)
      : (['rw', { kind: 'rwlock', mode: isShared ? 'read' : 'write' }] as const);
    const request = ++this.#request as Extract<Command, { type: 'acquire' }>['request'];
    const shared = name === 'rw' && isShared;
    const type = this.#simulation.isUpgraded && this.#random.chance(0.7) ? 'acquireSeparately' : 'acquire';
    const command: Command = { type, session, request, floor: request, name, want, wait: true };
    const granted = (token: number): void => {
      // A client whose session may have expired does nothing under the lock.
      if (!this.isSureOf(session)) {
        release();
        return;
      }
      this.#simulation.beliefs.begin(name, this, session, shared, token);
      this.#simulation.grants++;
      this.#after(1_000, () => {
        release();
      });
    };
    const release = (): void => {
      this.#simulation.beliefs.end(name, this);
      if (this.#session !== session) return;
      this.#persist({ type: 'release', session, request, floor: request }, (result) => {
        if (result.type === 'sessionGone') this.#gone();
        else this.#next();
      });
    };
    const decided = (result: { readonly type: string; readonly token?: number }): void => {
      if (this.#session !== session) return;
      if (result.type === 'granted') {
        granted(result.token ?? 0);
        return;
      }
      if (result.type === 'sessionGone') {
        this.#gone();
        return;
      }
      if (result.type !== 'queued') {
        this.#next();
        return;
      }
      // A queued client keeps waiting, and sometimes cancels its request.
      if (this.#random.chance(0.05)) {
        this.#persist({ type: 'cancel', session, request, floor: request }, decided);
        return;
      }
      this.#after(400, () => {
        const node = this.#simulation.guess(this.#random);
        let hasResponse = false;
        this.#simulation.query(node, { type: 'request', session, request }, (response) => {
          if (hasResponse) return;
          hasResponse = true;
          decided(
            response?.type === 'request' && response.state.type !== 'unknown' ? response.state : { type: 'queued' },
          );
        });
        this.#simulation.cluster.kernel.after(2_000, () => {
          if (hasResponse) return;
          hasResponse = true;
          decided({ type: 'queued' });
        });
      });
    };
    this.#persist(command, decided);
  }
}

/** A cluster of lock machines with clients, session expiry and faults, all determined by a seed. */
export class LockSimulation {
  readonly cluster: SimCluster;
  readonly random: SimRandom;
  readonly ledger: LockLedger;
  readonly beliefs: ClientViews;
  readonly watches = new Map<SimNode, SessionWatch>();
  readonly clients: Client[] = [];
  grants = 0;
  /** Whether a node has confirmed the command `upgrade`. */
  isUpgraded = false;
  readonly #apps = new Map<SimNode, LockApp>();
  #faulty = true;

  constructor(seed: number, variant: Variant = 'right') {
    // Check entries would change the run of the seed that is known to find the faulty machine.
    const checkInterval = variant === 'right' ? 1_000 : Infinity;
    this.cluster = new SimCluster({
      seed,
      consensus: { heartbeatInterval: 100, electionTimeoutMin: 500, electionTimeoutMax: 1_500, checkInterval },
      network: { delayMin: 1, delayMax: 30 },
      compaction: { entries: 60, growth: 0, trailingEntries: 10 },
      app: (node) => this.#makeApp(node, variant),
    });
    this.random = new SimRandom(seed);
    this.ledger = new LockLedger(this.cluster.kernel);
    this.beliefs = new ClientViews(this.cluster.kernel);
    for (const node of this.cluster.nodes) this.watches.set(node, new SessionWatch(this, node));
    this.cluster.startAll();
    for (let i = 1; i <= 5; i++) this.clients.push(new Client(this, i));
    this.#injectFault();
    if (variant === 'right') this.#upgradeAfter(this.random.between(5_000, 20_000));
  }

  #upgradeAfter(delay: number): void {
    this.cluster.kernel.after(delay, () => {
      if (this.isUpgraded) return;
      this.call(this.guess(this.random), { type: 'upgrade' }, (result) => {
        if (result !== undefined) this.isUpgraded = true;
      });
      this.#upgradeAfter(1_000);
    });
  }

  #makeApp(node: SimNode, variant: Variant): RaftApp {
    const app = new LockApp({ slices: () => ({ areDue: () => false, pause: () => Promise.resolve() }) });
    this.#apps.set(node, app);
    const apply = (at: AppliedCommand): Uint8Array => {
      const command = variantOf(app, decodeCommand(at.payload), at, variant);
      const [response = new Uint8Array()] = app.apply([{ ...at, payload: encodeCommand(command) }]);
      this.ledger.applied(node, at, command, decodeResult(response), variant === 'right');
      return response;
    };
    return {
      apply: (commands) => commands.map(apply),
      query: (request) => app.query(request),
      install: (snapshot) => app.install(snapshot),
      snapshot: () => app.snapshot(),
      validate: (payload, info) => app.validate(payload, info),
    };
  }

  /** The node's app since its last restart. */
  appOf(node: SimNode): LockApp | undefined {
    return node.host === undefined ? undefined : this.#apps.get(node);
  }

  /** Picks a node, usually the leader. */
  guess(random: SimRandom): SimNode {
    return (random.chance(0.8) ? this.cluster.leader() : undefined) ?? random.pick(this.cluster.nodes);
  }

  /** `done` receives undefined if the call fails, and is not called if the process crashes. */
  call(node: SimNode, command: Command, done: (result: Result | undefined) => void): void {
    const { process } = node;
    const group = node.group(0);
    if (process === undefined || group === undefined) {
      done(undefined);
      return;
    }
    process.input(() => {
      group.write(encodeCommand(command), { timeout: 3_000 }).then(
        ({ value }) => {
          if (process.alive) done(value === undefined ? undefined : decodeResult(value));
        },
        () => {
          if (process.alive) done(undefined);
        },
      );
    });
  }

  query(
    node: SimNode,
    query: Query,
    done: (response: ReturnType<typeof decodeQueryResponse> | undefined) => void,
  ): void {
    const { process } = node;
    const group = node.group(0);
    if (process === undefined || group === undefined) {
      done(undefined);
      return;
    }
    process.input(() => {
      group.read(encodeQuery(query), { timeout: 2_000 }).then(
        ({ value }) => {
          if (process.alive) done(decodeQueryResponse(value));
        },
        () => {
          if (process.alive) done(undefined);
        },
      );
    });
  }

  // ---- faults ----

  #injectFault(): void {
    this.cluster.kernel.after(this.random.between(200, 3_000), () => {
      if (!this.#faulty) return;
      const node =
        (this.random.chance(0.6) ? this.cluster.leader() : undefined) ?? this.random.pick(this.cluster.nodes);
      const time = this.random.between(200, 4_000);
      this.random.pick([
        () => {
          node.crash();
          this.cluster.kernel.after(time, () => node.start());
        },
        () => node.process?.block(time),
        () => {
          this.#cut(node, time);
        },
      ])();
      this.#injectFault();
    });
  }

  #cut(node: SimNode, time: number): void {
    const { network, nodes, kernel } = this.cluster;
    const others = nodes.filter((other) => other !== node);
    for (const { index } of others) {
      network.cut(node.index, index);
      network.cut(index, node.index);
      network.reset(node.index, index);
    }
    kernel.after(time, () => {
      for (const { index } of others) {
        network.heal(node.index, index);
        network.heal(index, node.index);
      }
    });
  }

  heal(): void {
    this.#faulty = false;
    this.cluster.network.healAll();
    for (const node of this.cluster.nodes) {
      node.process?.resume();
      node.start();
    }
  }

  /**
   * Runs load and faults for this much simulated time, then checks that all work ends.
   * @throws if an invariant fails.
   */
  async run(milliseconds: number): Promise<void> {
    await this.cluster.pass(milliseconds);
    this.heal();
    for (const client of this.clients) client.stop();
    await this.cluster.until(
      'every client has had its lock, and is gone',
      () => this.clients.every((one) => one.isDone),
      60_000,
    );
    const world = new World();
    if (this.ledger.naive.isUpgraded) world.run({ type: 'upgrade' });
    const empty = world.app.digest();
    await this.cluster.until(
      'nothing is left on any node',
      () => this.cluster.nodes.every((node) => this.appOf(node)?.digest() === empty),
      60_000,
    );
  }
}
