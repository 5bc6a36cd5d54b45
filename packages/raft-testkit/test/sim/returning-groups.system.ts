import type { ConfigurationChange, NodeId } from '@lolraft/raft-core';
import { replicaId, isJoint, membersOf } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { type SimCluster, type SimNode, SimRandom } from '../../src/sim/index.js';
import { Nemesis } from '../../src/sim/actors/nemesis.js';
import { bootstrapRecordOf } from '../../src/sim/actors/new-groups.js';
import { drawBasicScenario, type FaultWeights } from '../../src/sim/scenarios/scenario.js';
import { settled } from './support.js';

const SEEDS = Number(process.env['RETURNING_SEEDS'] ?? 3);
const RETURNS = 6;
const FAULTS = new Set(['crash', 'crashAtWrite', 'cutNode', 'cutOneWay', 'pause']);

/** A group that leaves its hosts and returns to them, while it serves writes and reads. */
class Returning {
  readonly index: number;
  readonly #cluster: SimCluster;
  readonly #random: SimRandom;
  readonly #numbers = new Map<SimNode, number>();
  /** If false, the group may rest. */
  #isBusy = true;

  constructor(cluster: SimCluster, random: SimRandom) {
    this.#cluster = cluster;
    this.#random = random;
    this.index = cluster.addLedger();
  }

  idOn(node: SimNode): NodeId {
    return replicaId(node.id, this.#numbers.get(node) ?? 0);
  }

  async until(what: string, done: () => boolean, attempt: () => void = () => undefined): Promise<void> {
    const cluster = this.#cluster;
    for (let tries = 0; !done(); tries++) {
      if (tries > 2_000) throw new Error(`never: ${what}`);
      attempt();
      const leader = cluster.leader(this.index);
      if (leader !== undefined && this.#isBusy) cluster.write(leader, cluster.put(0, tries, this.index));
      if (this.#isBusy) cluster.read(this.#random.pick(cluster.nodes), this.index, 0);
      await cluster.pass(this.#random.between(1, 300));
    }
  }

  /** The committed configuration of the leader, unless a change is under way. */
  get #configuration() {
    const state = this.#cluster.leader(this.index)?.group(this.index)?.consensusState;
    const isSettled = state !== undefined && state.configurations.current.index <= state.commitIndex;
    return isSettled && !isJoint(state.configuration) ? state.configuration : undefined;
  }

  #has(id: NodeId): boolean | undefined {
    return this.#configuration && membersOf(this.#configuration).some((member) => member.id === id);
  }

  #change(change: ConfigurationChange, done: () => boolean): Promise<void> {
    return this.until(JSON.stringify(change), done, () => {
      const leader = this.#cluster.leader(this.index);
      if (leader !== undefined) this.#cluster.change(leader, this.index, [change], { timeout: 3_000 });
    });
  }

  async bootstrap(): Promise<void> {
    const { nodes } = this.#cluster;
    for (const node of nodes) node.createGroup(this.index, { initial: 'new', members: bootstrapRecordOf(nodes) });
    await this.until('the group has a leader', () => this.#configuration !== undefined);
  }

  async leaveAndReturn(node: SimNode): Promise<void> {
    const { index } = this;
    const former = this.idOn(node);
    // A host may also drop its replica while that is a member: then two ids of the host are members for a while.
    const isReplaced = this.#random.chance(0.4);
    this.#isBusy = this.#random.chance(0.7);
    if (!isReplaced) await this.#change({ type: 'remove', id: former }, () => this.#has(former) === false);
    const replica = (this.#numbers.get(node) ?? 0) + 1 + this.#random.int(20);
    this.#numbers.set(node, replica);
    await this.until(
      `${node.id} has replica ${replica}`,
      () => node.stateOf(index, replica) !== undefined,
      () => {
        if (node.group(index) === undefined) node.createGroup(index, { initial: 'existing', replica });
        else node.removeGroup(index);
      },
    );
    const by = { id: this.idOn(node), address: `sim:${node.id}` };
    await this.#change(
      isReplaced ? { type: 'replace', id: former, by } : { type: 'add', ...by, role: 'voter' },
      () => this.#configuration?.voters.some(({ id }) => id === by.id) === true,
    );
    const end = this.#cluster.now + this.#random.between(0, 4_000);
    await this.until('time has passed', () => this.#cluster.now >= end);
  }

  /** Every replica applies a new write, and then the group rests. */
  async converge(): Promise<void> {
    const cluster = this.#cluster;
    const states = () => cluster.nodes.map((node) => node.group(this.index)?.consensusState);
    const { committed } = cluster.ledger(this.index);
    this.#isBusy = true;
    await this.until('all apply', () => states().every((state) => (state?.appliedIndex ?? 0) > committed));
    this.#isBusy = false;
    await this.until('all rest', () => states().filter((state) => state?.atRest === true).length === 2);
    expect(this.#configuration?.voters.map(({ id }) => id)).to.have.members(cluster.nodes.map((n) => this.idOn(n)));
  }
}

describe('a group that leaves its hosts and returns, under delay, loss and crashes', () => {
  for (let seed = 1; seed <= SEEDS; seed++)
    it(`breaks no rule: seed ${seed}`, async () => {
      const random = new SimRandom(seed);
      const cluster = await settled({
        seed,
        consensus: { rest: true },
        network: { tailChance: 0.03, tailMax: 1_500, loss: 0.02, disorder: 0.05, duplication: 0.05 },
        compaction: { entries: 20, growth: 0, trailingEntries: 3 },
        snapshots: { shared: seed % 2 === 0 },
      });
      const group = new Returning(cluster, random);
      await group.bootstrap();
      const drawn = drawBasicScenario(random);
      const weights = Object.keys(drawn.faults).map((fault) => [fault, FAULTS.has(fault) ? 1 : 0]);
      const faults = Object.fromEntries(weights) as FaultWeights;
      const nemesis = new Nemesis(cluster, { ...drawn, faults, faultEvery: 4_000, electionFaults: 0.05 });
      for (let i = 0; i < RETURNS; i++) await group.leaveAndReturn(random.pick(cluster.nodes));
      nemesis.stop();
      await group.converge();
    }).timeout(120_000);
});
