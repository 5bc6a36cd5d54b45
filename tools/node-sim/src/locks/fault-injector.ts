import { DEFAULT_GROUP, nodeId, type RaftGroup } from '@lolraft/raft-core';
import type { SimRandom } from '@lolraft/raft-testkit';
import type { SessionId } from '@lolraft/lock';
import { processAs } from '../runtime/current.js';
import { Process } from '../runtime/process.js';
import type { Machine } from '../world/machine.js';
import { attempt } from '../world/world.js';
import type { BusyClient } from './busy-client.js';
import type { KeepAliveInjector } from './keep-alive-injector.js';
import type { FaultWeights } from './scenario.js';
import type { SimContext } from './context.js';
import type { User } from './user.js';

/** The parts of the simulation that faults act on. */
export interface FaultTarget extends SimContext {
  readonly users: readonly User[];
  readonly busy: readonly BusyClient[];
  readonly ghost: KeepAliveInjector;
  /** Kills a client and starts a replacement. */
  replaceUser(slot: number): void;
}

/** Injects faults at random times, and when a leader is about to do something irreversible. `stop` ends all faults. */
export class FaultInjector {
  readonly #world: FaultTarget;
  readonly #random: SimRandom;
  /** Nodes that will be made leader once they have installed a snapshot. */
  readonly #nextLeaders = new Set<Machine>();
  /** The scenario's process, in which all faults begin. */
  readonly #process = processAs(Process);
  #isOver = false;

  constructor(world: FaultTarget) {
    this.#world = world;
    this.#random = world.cluster.world.kernel.random.fork();
    this.#next();
    for (const client of world.busy) this.#disturb(client);
  }

  stop(): void {
    this.#isOver = true;
    const { cluster, users, busy } = this.#world;
    cluster.heal();
    cluster.boot();
    for (const { process } of [...this.#nodes, ...users, ...busy]) {
      process?.clock.setRate(1);
      process?.resume();
      process?.cuts.clear();
    }
  }

  get #nodes(): Machine[] {
    const { cluster } = this.#world;
    return cluster.ids.map((id) => cluster.machine(id));
  }

  get #leader(): Machine | undefined {
    const id = this.#world.cluster.findLeader()?.host.id;
    return this.#nodes.find((node) => node.id === id);
  }

  #groupOf({ id }: Machine): RaftGroup | undefined {
    return this.#world.cluster.nodes.get(id)?.host.group(DEFAULT_GROUP);
  }

  #later(delay: number, run: () => void): void {
    this.#process.clock.setTimer(delay, () => {
      if (!this.#isOver) run();
    });
  }

  #next(): void {
    const { scenario } = this.#world;
    this.#later(this.#random.between(0, 2 * scenario.faultEvery), () => {
      const usable = (Object.entries(scenario.faultWeights) as [keyof FaultWeights, number][])
        .filter(([, weight]) => weight > 0)
        .map(([name, weight]) => [weight, name] as const);
      if (usable.length > 0) this[this.#random.weighted(usable)]();
      this.#next();
    });
  }

  #victim(): Machine {
    const leader = this.#random.chance(0.7) ? this.#leader : undefined;
    return leader ?? this.#random.pick(this.#nodes);
  }

  /** A random duration on the scale of a session TTL or an election timeout. */
  #randomDuration(): number {
    const { ttls, consensus } = this.#world.scenario;
    return this.#random.pick([...ttls, consensus.electionTimeoutMax]) * this.#random.between(0.3, 2.5);
  }

  // ---- at the worst moments ----

  /** Called when a node is about to write the expiry of these sessions. */
  expires(node: Machine, sessions: readonly SessionId[]): void {
    const { atExpiry, lateExpiry } = this.#world.scenario;
    if (this.#isOver || !this.#random.chance(atExpiry)) return;
    const within = Math.max(500, lateExpiry);
    // A delayed expiry races with earlier log entries, or with a later term of the same node.
    switch (lateExpiry > 0 ? this.#random.pick(['commands', 'pingPong', 'any'] as const) : 'any') {
      case 'commands':
        this.#renewLate(sessions, within, true);
        return;
      case 'pingPong':
        this.#renewLate(sessions, within, false);
        this.pingPong();
        return;
      case 'any':
        if (this.#random.chance(0.7)) this.#renewLate(sessions, within, this.#random.chance(0.4));
        if (this.#random.chance(0.6)) this.#injectFault(node);
    }
  }

  /** Renews the sessions before their expiry is decided, at this leader or its successor. */
  #renewLate(sessions: readonly SessionId[], within: number, byCommands: boolean): void {
    const { ghost, log } = this.#world;
    const open = (node: string, session: SessionId): void => {
      const terms = log.session(session)?.terms;
      if (terms !== undefined) ghost.open(node, terms);
    };
    for (const { id } of this.#nodes)
      for (const delay of [0, this.#random.between(0, within), this.#random.between(0, within)])
        this.#later(delay, () => {
          if (!byCommands) ghost.keep(id, sessions);
          else for (const session of sessions) open(id, session);
        });
  }

  /** Called when a session's renewal was acknowledged. */
  promised(session: SessionId, ttl: number): void {
    const { scenario, users } = this.#world;
    if (this.#isOver || !this.#random.chance(scenario.atResponse)) return;
    const user = users.find((one) => one.has(session));
    const leader = this.#leader;
    switch (this.#random.pick(scenario.afterResponse)) {
      case 'fault':
        if (leader !== undefined) this.#injectFault(leader);
        return;
      // No further keep-alive arrives.
      case 'block':
        user?.process.block(this.#randomDuration());
        return;
      case 'cut':
        if (user !== undefined) this.#cutClient(user, ttl * this.#random.between(1.2, 2), true);
    }
  }

  /** Called when a node has installed a snapshot. */
  installed(node: Machine): void {
    if (this.#isOver || !this.#nextLeaders.delete(node)) return;
    this.#handOver(node);
  }

  #injectFault(node: Machine): void {
    this.#later(this.#random.pick([0, 0, this.#random.between(0, 40)]), () => {
      this.#random.pick([
        () => this.#crash(node),
        () => node.process?.block(this.#randomDuration()),
        () => this.#cutOff(node),
        () => this.#handOver(undefined),
        () => this.pingPong(),
      ])();
    });
  }

  // ---- fault types ----

  crash(): void {
    this.#crash(this.#victim());
  }

  #crash(node: Machine): void {
    node.process?.kill();
    this.#later(this.#randomDuration(), () => this.#world.cluster.boot([node.id]));
  }

  pause(): void {
    this.#victim().process?.block(this.#randomDuration());
  }

  #cutOff(node: Machine, time = this.#randomDuration(), isNoticed = this.#random.chance(0.7)): void {
    const { network } = this.#world.cluster;
    const others = this.#nodes.filter((other) => other !== node).map(({ index }) => index);
    const links = others.flatMap((other) => [[node.index, other] as const, [other, node.index] as const]);
    for (const [from, to] of links) network.cut(from, to);
    // The other nodes notice immediately, and hold an election while this node still believes that it leads.
    if (isNoticed) for (const other of others) network.reset(node.index, other);
    this.#later(time, () => {
      for (const [from, to] of links) network.heal(from, to);
    });
  }

  cut(): void {
    this.#cutOff(this.#victim());
  }

  cutOneWay(): void {
    const node = this.#victim();
    const { network } = this.#world.cluster;
    const isOut = this.#random.chance(0.5);
    for (const { index } of this.#nodes) {
      if (index === node.index || this.#random.chance(0.3)) continue;
      const [from, to] = isOut ? [node.index, index] : [index, node.index];
      network.cut(from, to);
      this.#later(this.#randomDuration(), () => network.heal(from, to));
    }
  }

  transfer(): void {
    this.#handOver(undefined);
  }

  #handOver(target: Machine | undefined): void {
    const { cluster } = this.#world;
    const leader = this.#leader;
    const group = leader && this.#groupOf(leader);
    if (leader === undefined || group === undefined || leader === target) return;
    leader.process?.input(() => {
      cluster.world.spawn(attempt(group.transferLeadership(target && nodeId(target.id))));
    });
  }

  pingPong(): void {
    const leader = this.#leader;
    this.#handOver(undefined);
    this.#later(this.#random.between(20, 300), () => this.#handOver(leader));
  }

  deposed(): void {
    const { users, log, ghost, scenario } = this.#world;
    const leader = this.#leader;
    const { live } = log;
    if (leader === undefined || live.length === 0) return;
    const session = this.#random.pick(live);
    const ttl = log.session(session)?.terms.ttlMs ?? 0;
    const time = 1.5 * scenario.consensus.electionTimeoutMax + ttl * this.#random.between(0.9, 2);
    leader.process?.block(time);
    // The old leader receives client requests before it learns of its successor.
    if (this.#random.chance(0.7)) this.#cutOff(leader, time + 100, false);
    for (const user of users) if (user.has(session)) user.process.block(time);
    for (let at = 0; at < time + ttl / 2; at += ttl / 6) this.#later(at, () => ghost.keep(leader.id, [session]));
  }

  lag(): void {
    const node = this.#random.pick(this.#nodes);
    if (node === this.#leader) return;
    this.#nextLeaders.add(node);
    this.#cutOff(node);
  }

  clock(): void {
    const { users, scenario } = this.#world;
    const node = this.#random.pick(this.#nodes);
    const user = this.#random.pick(users);
    const { drift } = scenario;
    const rate = this.#random.pick([1 - drift, 1, 1 + drift]);
    // A clock jump on a leader would exceed any drift bound.
    const isFree = scenario.isWild || this.#groupOf(node)?.consensusState.role !== 'leader';
    this.#random.pick([
      () => node.process?.clock.setRate(rate),
      () => user.process.clock.setRate(rate),
      () => user.process.clock.jump(this.#randomDuration()),
      () => {
        if (isFree) node.process?.clock.jump(this.#randomDuration());
      },
    ])();
  }

  clientPause(): void {
    this.#random.pick(this.#world.users).process.block(this.#randomDuration());
  }

  clientKill(): void {
    this.#world.replaceUser(this.#random.int(this.#world.users.length));
  }

  clientCut(): void {
    this.#cutClient(this.#random.pick(this.#world.users), this.#randomDuration(), this.#random.chance(0.5));
  }

  /** Cuts off or pauses a busy client from time to time, often for longer than its session lives. */
  #disturb(client: BusyClient): void {
    this.#later(this.#random.between(0, this.#world.scenario.duration), () => {
      const time = client.ttl * this.#random.between(0.5, 3);
      if (this.#random.chance(0.2)) client.pause(time);
      else this.#cutClient(client, time, true);
      this.#later(time, () => this.#disturb(client));
    });
  }

  /** Disconnects a client from all nodes, or from most. */
  #cutClient({ process: { cuts } }: User | BusyClient, time: number, fromAll: boolean): void {
    for (const { address } of this.#nodes) {
      if (!fromAll && this.#random.chance(0.4)) continue;
      cuts.add(address);
      this.#later(time, () => cuts.delete(address));
    }
  }

  ghost(): void {
    const { ghost, log } = this.#world;
    const { live } = log;
    if (live.length > 0) ghost.keep(this.#random.pick(this.#nodes).id, [this.#random.pick(live)]);
  }
}
