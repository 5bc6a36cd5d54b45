import { expect } from 'chai';
import { describe, it } from 'mocha';
import { type SimCluster, SimulationError } from '../../src/sim/index.js';
import { agreed, hold, leaderOf, othersOf, read, settled as settledAs, stateOf, untilLeads, write } from './support.js';

type Settings = NonNullable<Parameters<typeof settledAs>[0]>;

/** Groups that may rest. */
const settled = (settings: Settings = {}): Promise<SimCluster> =>
  settledAs({ ...settings, consensus: { rest: true, ...settings.consensus } });

/** Until no node has a timer for the group. */
async function atRest(cluster: SimCluster): Promise<void> {
  await agreed(cluster);
  await cluster.until('all rest', () => cluster.nodes.every((node) => node.group(0)?.deadline === Infinity));
}

const groupMessages = (cluster: SimCluster): (() => number) => {
  let sent = 0;
  const before = cluster.network.onSend;
  cluster.network.onSend = (from, to, envelope) => {
    if (envelope.message.type !== 'hostBeat') sent++;
    before(from, to, envelope);
  };
  return () => sent;
};

describe('rest scenarios', () => {
  it('a quiet group sends nothing, whatever time passes, and serves at once', async () => {
    const cluster = await settled();
    await write(cluster, 1, 5);
    await atRest(cluster);
    const sent = groupMessages(cluster);
    const { term } = stateOf(leaderOf(cluster));
    await cluster.pass(60_000);
    expect(sent()).to.equal(0);
    await write(cluster, 1, 6);
    expect(stateOf(leaderOf(cluster)).term).to.equal(term);
    for (const node of cluster.nodes) expect(await read(cluster, node, 1)).to.include({ type: 'ok', value: 6 });
  });

  it('followers detect the death of the leader’s host, and nothing is lost', async () => {
    const cluster = await settled({ seed: 3 });
    await write(cluster, 1, 5);
    await atRest(cluster);
    const old = leaderOf(cluster);
    old.crash();
    await cluster.until('another leads', () => cluster.leader() !== undefined && cluster.leader() !== old, 2_000);
    expect(await read(cluster, leaderOf(cluster), 1)).to.include({ type: 'ok', value: 5 });
  });

  it('a leader whose host was paused at rest serves no stale read', async () => {
    for (const leases of [false, true]) {
      const cluster = await settled({ seed: 4, settings: { leases, maxClockDrift: 100 } });
      await write(cluster, 1, 5);
      await atRest(cluster);
      const old = leaderOf(cluster);
      const others = othersOf(cluster, old);
      old.process?.block(10 * cluster.consensus.electionTimeoutMax);
      await cluster.until('a new leader', () => others.some((node) => stateOf(node).role === 'leader'));
      await write(cluster, 1, 6);
      await cluster.pass(1_000);
      // The read arrives as the node resumes, while it still considers itself the leader.
      const ends: unknown[] = [];
      const level = leases ? 'lease' : 'linearizable';
      cluster.read(old, 0, 1, { level }, (end) => ends.push(end.type === 'ok' ? end.value : 'failed'));
      old.process?.resume();
      await cluster.until('a response', () => ends.length > 0);
      expect(ends[0], level).to.be.oneOf([6, 'failed']);
      await atRest(cluster);
    }
  });

  it('a leader that steps down while others rest is replaced, though its host lives', async () => {
    const cluster = await settled({ nodes: 3, seed: 5 });
    await atRest(cluster);
    const old = leaderOf(cluster);
    // Only a host beat can wake the resting followers, and it is lost once.
    const lost = hold(cluster, ['hostBeat'], (from) => from === old.id);
    await cluster.pass(50);
    old.restartGroup(0);
    await cluster.pass(150);
    lost.drop();
    await cluster.until('a leader is elected', () => cluster.leader() !== undefined, 5_000);
    await write(cluster, 1, 7);
    await atRest(cluster);
  });

  it('a member of an older build gets its heartbeats, and may lead', async () => {
    const cluster = await settled({ seed: 6 });
    const older = othersOf(cluster, leaderOf(cluster))[0]!;
    older.crash();
    older.knowsRest = false;
    older.start();
    await agreed(cluster);
    const { term } = stateOf(leaderOf(cluster));
    await cluster.pass(20_000);
    expect(stateOf(leaderOf(cluster)).term).to.equal(term);
    cluster.transfer(leaderOf(cluster), 0, older.id);
    await untilLeads(cluster, older);
    await cluster.pass(20_000);
    expect(leaderOf(cluster)).to.equal(older);
    await write(cluster, 1, 8);
  });

  it('the checker detects a replica that rests without a reason', async () => {
    const cluster = await settled({ seed: 7 });
    await atRest(cluster);
    const [left, ...gone] = cluster.nodes;
    if (left === undefined) throw new Error('three nodes');
    for (const node of gone) node.crash();
    await cluster.pass(3_000);
    expect(stateOf(left).atRest).to.equal(false);
    Object.assign(stateOf(left), { atRest: true, leader: gone[0]?.id, electionAt: Infinity });
    let found: unknown;
    await cluster.pass(30_000).catch((error: unknown) => (found = error));
    expect(found).to.be.instanceOf(SimulationError);
    expect((found as SimulationError).violation.rule).to.equal('rest');
  });

  it('the checker detects a follower that rests while its leader is paused', async () => {
    const cluster = await settled({ seed: 7 });
    await atRest(cluster);
    const leader = leaderOf(cluster);
    const [left, gone] = othersOf(cluster, leader);
    if (left === undefined || gone === undefined) throw new Error('three nodes');
    gone.crash();
    leader.process?.block(60_000);
    await cluster.pass(3_000);
    expect(stateOf(left)).to.include({ atRest: false, term: stateOf(leader).term });
    Object.assign(stateOf(left), { atRest: true, leader: leader.id, electionAt: Infinity });
    const found: unknown = await cluster.pass(30_000).catch((error: unknown) => error);
    expect((found as SimulationError).violation.rule).to.equal('rest');
  });
});
