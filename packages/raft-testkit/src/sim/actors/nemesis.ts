import type { SimRandom } from '../kernel/random.js';
import { driftOf, type FaultWeights, type Scenario } from '../scenarios/scenario.js';
import type { CrashPoint } from '../storage/sim-disk.js';
import type { SimCluster } from '../sim-cluster.js';
import type { SimNode } from '../sim-node.js';
import { TraceEvent } from '../kernel/trace.js';

/**
 * Injects faults at random times and at critical moments: when a node campaigns, wins an election or appends a
 * configuration. Each fault ends by itself after a while. `stop` ends them all.
 */
export class Nemesis {
  readonly #cluster: SimCluster;
  readonly #scenario: Scenario;
  readonly #random: SimRandom;
  readonly #usable: readonly (readonly [weight: number, fault: keyof FaultWeights])[];
  #stopped = false;

  constructor(cluster: SimCluster, scenario: Scenario) {
    this.#cluster = cluster;
    this.#scenario = scenario;
    this.#random = cluster.kernel.random.fork();
    const faults = Object.entries(scenario.faults) as [keyof FaultWeights, number][];
    this.#usable = faults.filter(([, weight]) => weight > 0).map(([name, weight]) => [weight, name]);
    if (scenario.faultEvery !== Infinity) this.#next();
    cluster.onRole = (node, _group, role) => {
      if (this.#stopped || role === 'follower' || role === 'preCandidate') return;
      if (this.#random.chance(scenario.electionFaults)) this.#injectAt(node);
    };
    const { membership } = scenario;
    cluster.onConfiguration = (node) => {
      if (!this.#stopped && this.#random.chance(membership?.faults ?? 0)) this.#injectAt(node);
    };
  }

  /** Ends all faults: heals links and disks, resets clock rates, and restarts nodes that are down or have failed. */
  stop(): void {
    this.#stopped = true;
    const { nodes, network } = this.#cluster;
    network.healAll();
    for (const node of nodes) {
      const failed = node.disk.poisoned || (node.host !== undefined && !node.healthy);
      node.disk.heal();
      node.snapshots.heal();
      if (failed) node.crash();
      node.clock?.setRate(1);
      node.process?.resume();
      node.start();
    }
  }

  #next(): void {
    this.#cluster.kernel.after(this.#random.between(0, 2 * this.#scenario.faultEvery), () => {
      if (this.#stopped) return;
      this.#injectRandom();
      this.#next();
    });
  }

  /** Draws a fault duration, from well below to well above an election timeout. */
  #drawDuration(): number {
    return this.#cluster.consensus.electionTimeoutMax * this.#random.pick([0.1, 0.5, 1.5, 4]);
  }

  /** Calls `run` after `delay`, unless the nemesis has stopped by then. */
  #later(delay: number, run: () => void): void {
    this.#cluster.kernel.after(delay, () => {
      if (!this.#stopped) run();
    });
  }

  /** Picks a node, with a bias towards leaders. */
  #victim(): SimNode {
    const group = this.#random.int(this.#cluster.ledgers.length);
    const leader = this.#random.chance(0.5) ? this.#cluster.leader(group) : undefined;
    return leader ?? this.#random.pick(this.#cluster.nodes);
  }

  #injectRandom(): void {
    if (this.#usable.length === 0 || this.#cluster.spared) return;
    if (this.#cluster.now < (this.#scenario.faultsFrom ?? 0)) return;
    this.#cluster.troubled = true;
    const fault = this.#random.weighted(this.#usable);
    const node = this.#victim();
    this.#cluster.kernel.trace.add(this.#cluster.now, TraceEvent.Fault, node.index, fault.length);
    this[fault](node);
  }

  #injectAt(node: SimNode): void {
    if (this.#cluster.spared) return;
    this.#cluster.troubled = true;
    this.#random.pick([
      () => {
        this.crash(node);
      },
      () => {
        this.crashAtWrite(node);
      },
      () => {
        this.cutNode(node);
      },
      () => {
        this.cutOneWay(node);
      },
      () => {
        this.pause(node);
      },
      () => {
        this.hang(node);
      },
    ])();
  }

  #trace(node: SimNode, line: string): void {
    this.#cluster.kernel.trace.tell(this.#cluster.now, node.id, `** ${line}`);
  }

  // ---- the faults ----

  crash(node: SimNode): void {
    node.crash();
    this.#later(this.#drawDuration(), () => {
      node.start();
    });
  }

  /** Restarts one group while the other groups of its host keep running. */
  restartGroup(node: SimNode): void {
    node.restartGroup(this.#random.int(this.#cluster.ledgers.length));
  }

  corrupt(node: SimNode): void {
    const group = this.#random.int(this.#cluster.ledgers.length);
    if (this.#cluster.ledger(group).corrupted.size === 0) node.corrupt(group);
  }

  /** Crashes the node before, during or after one of its next writes. */
  crashAtWrite(node: SimNode): void {
    const point = this.#random.pick<CrashPoint>(['before', 'hardState', 'after']);
    this.#trace(node, `will crash ${point} one of its next writes`);
    node.disk.crashAtWrite(1 + this.#random.int(3), point, () => {
      this.crash(node);
    });
  }

  crashAll(): void {
    for (const node of this.#cluster.nodes) if (this.#random.chance(0.9)) this.crash(node);
  }

  pause(node: SimNode): void {
    const time = this.#drawDuration();
    this.#trace(node, `is paused for ${time.toFixed(0)} ms`);
    node.process?.block(time);
  }

  /** Pauses all hosts, as if they shared a frozen machine. Connections stay open. */
  pauseAll(): void {
    const time = this.#drawDuration();
    for (const node of this.#cluster.nodes) {
      this.#trace(node, `is paused for ${time.toFixed(0)} ms`);
      node.process?.block(time);
    }
  }

  #others(node: SimNode): number[] {
    return this.#cluster.nodes.filter((other) => other !== node).map(({ index }) => index);
  }

  #healLater(links: readonly (readonly [number, number])[]): void {
    this.#later(this.#drawDuration(), () => {
      for (const [from, to] of links) this.#cluster.network.heal(from, to);
    });
  }

  #cut(links: readonly (readonly [number, number])[]): void {
    for (const [from, to] of links) this.#cluster.network.cut(from, to);
    this.#healLater(links);
  }

  /**
   * Isolates the node. Sometimes its connections reset at once, so that the others hold an election while it still
   * acts as leader.
   */
  cutNode(node: SimNode): void {
    this.#trace(node, 'is cut off');
    this.#cut(this.#others(node).flatMap((other) => [[node.index, other] as const, [other, node.index] as const]));
    if (this.#random.chance(0.5))
      for (const other of this.#others(node)) this.#cluster.network.reset(node.index, other);
  }

  /** Cuts the node from one other node. Both still reach the rest. */
  cutLink(node: SimNode): void {
    const [other] = this.#random.shuffled(this.#others(node));
    if (other === undefined) return;
    this.#trace(node, `is cut from n${other + 1}`);
    this.#cut([
      [node.index, other],
      [other, node.index],
    ]);
  }

  cutOneWay(node: SimNode): void {
    const out = this.#random.chance(0.5);
    const some = this.#others(node).filter(() => this.#random.chance(0.7));
    this.#trace(node, out ? 'is not heard by some' : 'does not hear some');
    this.#cut(some.map((other) => (out ? ([node.index, other] as const) : ([other, node.index] as const))));
  }

  /** Splits the cluster in two, sometimes with one bridge node that reaches both sides. */
  split(node: SimNode): void {
    const others = this.#random.shuffled(this.#others(node));
    const size = this.#random.int(others.length + 1);
    const left = [node.index, ...others.slice(0, size)];
    const right = others.slice(size + (this.#random.chance(0.3) ? 1 : 0));
    this.#trace(node, `splits from n${right.map((i) => i + 1).join(', n')}`);
    this.#cut(left.flatMap((a) => right.flatMap((b) => [[a, b] as const, [b, a] as const])));
  }

  reset(node: SimNode): void {
    for (const other of this.#others(node))
      if (this.#random.chance(0.5)) this.#cluster.network.reset(node.index, other);
  }

  hang(node: SimNode): void {
    this.#trace(node, 'has a disk that hangs');
    node.disk.hang();
    this.#later(this.#drawDuration(), () => {
      node.disk.resume();
    });
  }

  full(node: SimNode): void {
    this.#trace(node, 'has a full disk');
    node.disk.full = true;
    this.#later(this.#drawDuration(), () => {
      node.disk.full = false;
      node.start();
    });
  }

  /** Fails a write, which stops every group on the node. The node is restarted later. */
  fail(node: SimNode): void {
    this.#trace(node, 'has a disk that fails');
    node.disk.failWrite(1 + this.#random.int(3), this.#random.pick(['before', 'after']));
    this.#later(this.#drawDuration(), () => {
      if (node.disk.poisoned) this.crash(node);
    });
  }

  /** Makes the node's snapshot store unavailable for a while. */
  place(node: SimNode): void {
    this.#trace(node, 'cannot reach its snapshots');
    node.snapshots.away = true;
    this.#later(this.#drawDuration(), () => {
      node.snapshots.away = false;
    });
  }

  clock(node: SimNode): void {
    const { clock } = node;
    if (clock === undefined) return;
    const { settings } = this.#scenario;
    if (settings !== undefined) {
      const drift = driftOf(settings);
      clock.setRate(this.#random.pick([1 - drift, 1 + drift]));
    } else if (this.#random.chance(0.5)) clock.jump(this.#drawDuration());
    else clock.setRate(this.#random.between(0.8, 1.25));
  }
}
