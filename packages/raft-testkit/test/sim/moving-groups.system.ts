import { expect } from 'chai';
import { describe, it } from 'mocha';
import { type Hold, type SimCluster, SimRandom } from '../../src/sim/index.js';
import { Nemesis } from '../../src/sim/actors/nemesis.js';
import { checkHistories } from '../../src/sim/checks/check-histories.js';
import { drawBasicScenario, type FaultWeights } from '../../src/sim/scenarios/scenario.js';
import { MovingGroup } from './moving-group.js';
import { emptyHosts } from './support.js';

/** `MOVING_SEEDS=1..500` runs more. */
const [FIRST = 1, LAST = FIRST] = (process.env['MOVING_SEEDS'] ?? '1..4').split('..').map(Number);
const ROUNDS = 5;
const KEYS = 4;
const FAULTS = new Set(['crash', 'crashAtWrite', 'cutNode', 'cutOneWay', 'split', 'reset', 'pause']);

/** Two groups that move among four hosts, and so keep returning to each, while clients write and read. */
class Moves {
  readonly groups: readonly MovingGroup[];
  readonly #cluster: SimCluster;
  readonly #random: SimRandom;
  /** Each keeps back some messages of one round. */
  readonly #holds: Hold[] = [];
  #value = 0;

  constructor(cluster: SimCluster, random: SimRandom) {
    this.#cluster = cluster;
    this.#random = random;
    this.groups = [new MovingGroup(cluster, random), new MovingGroup(cluster, random)];
  }

  async #step(): Promise<void> {
    const [cluster, random] = [this.#cluster, this.#random];
    for (const group of this.groups) {
      const { index } = group;
      group.reconcile();
      if (random.chance(0.2)) group.makeMistake();
      const leader = cluster.leader(index);
      if (leader !== undefined) cluster.write(leader, cluster.put(random.int(KEYS), ++this.#value, index));
      cluster.read(random.pick(cluster.nodes), index, random.int(KEYS));
    }
    await cluster.pass(random.between(1, 400));
  }

  async until(what: string, done: () => boolean, within: number): Promise<void> {
    const deadline = this.#cluster.now + within;
    do {
      if (this.#cluster.now > deadline) throw new Error(`never: ${what}`);
      await this.#step();
    } while (!done());
  }

  untilInPlace(within: number): Promise<void> {
    return this.until('the groups are in place', () => this.groups.every((group) => group.isInPlace), within);
  }

  /** Moves the groups. On the way, one host may lose its disk, or a replica that is still a member. */
  async round(): Promise<void> {
    const random = this.#random;
    let count = 0;
    const hold = this.#cluster.network.hold(() => count < 100 && random.chance(0.05) && ++count > 0);
    const loss = random.pick(['disk', 'disk', 'replica', 'none']);
    for (const group of this.groups)
      if (loss === 'replica') group.dropReplica();
      else group.move();
    for (let steps = random.int(12); steps >= 0; steps--) await this.#step();
    if (loss === 'disk') {
      const node = random.pick(this.#cluster.nodes);
      node.loseDisk();
      node.start();
    }
    await this.untilInPlace(600_000);
    count = Infinity;
    for (const node of this.#cluster.nodes) node.lost = false;
    // The messages arrive twice, when their senders or receivers may have been replaced.
    if (this.#holds.push(hold) > 2) this.#holds.shift()?.release(2);
  }

  releaseAll(): void {
    for (const hold of this.#holds.splice(0)) hold.release(2);
  }
}

describe('groups that move by addReplica, under late messages, crashes, lost disks and mistakes', () => {
  const seen = new Set<string>();

  for (let seed = FIRST; seed <= LAST; seed++)
    it(`break no rule, and make progress: seed ${seed}`, async () => {
      const random = new SimRandom(seed);
      const cluster = await emptyHosts(seed % 2 === 0, {
        seed,
        nodes: 4,
        consensus: { rest: true, heartbeatInterval: 200, electionTimeoutMin: 800 },
        network: { tailChance: 0.03, tailMax: 1_500, loss: 0.02, disorder: 0.05, duplication: 0.05 },
        compaction: { entries: 20, growth: 0, trailingEntries: 3 },
        snapshots: { shared: random.chance(0.5) },
      });
      const moves = new Moves(cluster, random);
      await moves.untilInPlace(60_000);
      const drawn = drawBasicScenario(random);
      const weights = Object.keys(drawn.faults).map((fault) => [fault, FAULTS.has(fault) ? 1 : 0]);
      const faults = Object.fromEntries(weights) as FaultWeights;
      const nemesis = new Nemesis(cluster, { ...drawn, faults, faultEvery: 5_000, electionFaults: 0.05 });
      for (let i = 0; i < ROUNDS; i++) await moves.round();
      nemesis.stop();
      moves.releaseAll();
      await moves.untilInPlace(60_000);
      for (const group of moves.groups) {
        const next = cluster.ledger(group.index).committed + 1;
        await moves.until('all replicas apply a new entry', () => group.hasApplied(next), 60_000);
        for (const each of group.seen) seen.add(each);
      }
      expect(checkHistories(cluster), 'undecided keys').to.equal(0);
      cluster.check();
    }).timeout(120_000);

  it('have met each case in these seeds', () => {
    expect([...seen]).to.have.members(['return', 'after', 'refused bootstrap', 'refused number']);
  });
});
