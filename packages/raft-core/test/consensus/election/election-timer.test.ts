import { expect } from 'chai';
import { describe, it } from 'mocha';
import { nodeId } from '../../../src/model/ids.js';
import { Net, voters } from '../../support/net.js';

/** Advances time while each disk completes its writes in sequence, with its own latency. */
function run(net: Net, took: Readonly<Record<string, number>>, limit: number, done: () => boolean): boolean {
  const ids = Object.keys(took);
  const begun = new Map<string, number>();
  for (const end = net.now + limit; net.now < end; ) {
    if (done()) return true;
    net.advance(10, ids);
    for (const id of ids) {
      if (net.node(id).writes.length === 0) begun.delete(id);
      else if (!begun.has(id)) begun.set(id, net.now);
      if (net.now - (begun.get(id) ?? Infinity) < (took[id] ?? 0)) continue;
      begun.delete(id);
      net.sync(id, 1);
    }
  }
  return done();
}

describe('an election on slow disks', () => {
  const ids = ['a', 'b', 'c', 'd', 'e'];
  const all = (ms: number): Record<string, number> => Object.fromEntries(ids.map((id) => [id, ms]));

  for (const [what, disks] of [
    ['700 ms each', all(700)],
    ['2 s each', all(2_000)],
    // The candidate does not know the voters' disk latency, and must adapt.
    ['quick at one candidate, 1.5 s elsewhere', { ...all(1_500), b: 1 }],
  ] as const) {
    it(`completes (${what})`, () => {
      for (let seed = 1; seed <= 20; seed++) {
        const net = new Net(ids, { seed });
        net.elect('a');
        net.advance(300);
        const { term } = net.node('a').state;
        net.crash('a');
        const led = run(net, disks, 60_000, () =>
          net.leaders().some((node) => node.committed >= (node.state.leadership?.termStart ?? Infinity)),
        );
        const terms = Math.max(...ids.map((id) => net.node(id).state.term)) - term;
        expect(led, `seed ${seed}: nobody leads after ${terms} terms`).to.equal(true);
        expect(terms, `seed ${seed}`).to.be.at.most(8);
      }
    });
  }

  it('is not restarted before the self-vote is durable', () => {
    const net = new Net(['a', 'b', 'c']);
    net.advance(5_000, ['a', 'b', 'c']);
    const candidates = [...net.nodes.values()].filter(({ state }) => state.role === 'candidate');
    expect(candidates).to.have.length.at.least(1);
    for (const { state } of candidates) expect(state.term).to.equal(1);
  });

  it('does not slow the detection of a dead leader', () => {
    const net = new Net(['a', 'b', 'c']);
    net.elect('a');
    net.advance(300);
    run(net, { b: 900 }, 2_000, () => false);
    const { electionAt } = net.node('b').state;
    expect(electionAt - net.now).to.be.at.most(1_000);
  });
});

describe('nodes that cannot campaign', () => {
  it('a learner forgets a dead leader', () => {
    const net = new Net(['a', 'b', 'c', 'l'], {
      configuration: { ...voters('a', 'b', 'c'), learners: voters('l').voters },
    });
    net.elect('a');
    net.advance(300);
    expect(net.node('l').state.leader).to.equal('a');
    net.crash('a');
    net.crash('b');
    net.advance(5_000);
    expect(net.node('l').state.leader).to.equal(undefined);
    net.step('l', { type: 'read', now: net.now, id: 1 });
    expect(net.node('l').of('readFailed')).to.have.length(1);
  });

  it('a voter with a full disk forgets a dead leader', () => {
    const net = new Net(['a', 'b', 'c']);
    net.elect('a');
    net.advance(300);
    net.step('b', { type: 'diskFull', now: net.now, full: true });
    net.crash('a');
    net.crash('c');
    net.advance(5_000);
    const { leader, role } = net.node('b').state;
    expect({ leader, role }).to.deep.equal({ leader: undefined, role: 'follower' });
  });

  it('a node whose app is loading campaigns only after the others', () => {
    const net = new Net(['a', 'b', 'c']);
    net.elect('a');
    net.propose('a', 'x');
    net.advance(300);
    net.record('b');
    net.crash('b');
    net.restart('b', 'loading');
    net.advance(300);
    const deadline = (id: string): number => net.node(id).core.deadline - net.node(id).state.electionAt;
    expect([deadline('b'), deadline('c')]).to.deep.equal([2_000, 0]);
    net.crash('a');
    expect(deadline('b'), 'also where the connection has closed').to.equal(2_000);
    net.crash('c');
    net.advance(6_000);
    expect(net.node('b').state.role).to.equal('preCandidate');
    net.step('b', { type: 'snapshotInstalled', now: net.now });
    expect(deadline('b')).to.equal(0);
  });

  it('a node that is replaying its log lets others campaign first', () => {
    const net = new Net(['a', 'b', 'c']);
    net.elect('a');
    net.propose('a', 'x');
    net.advance(300);
    net.crash('b');
    const { core, state } = net.restart('b');
    expect(core.deadline - state.electionAt, 'nobody may lead').to.equal(0);
    const heartbeat = { type: 'heartbeat', term: state.term, round: 1, commit: 0 } as const;
    net.deliverOne({ from: nodeId('a'), to: nodeId('b'), message: heartbeat });
    expect(core.deadline - state.electionAt).to.equal(500);
    net.settle();
    expect(state.appliedIndex).to.equal(state.commitIndex);
    expect(core.deadline - state.electionAt).to.equal(0);
  });
});
