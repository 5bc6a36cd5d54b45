import { expect } from 'chai';
import { describe, it } from 'mocha';
import { holdsLease } from '../../src/consensus/reads/lease.js';
import { nodeId } from '../../src/model/ids.js';
import type { ConsensusMessage } from '../../src/model/messages.js';
import { Net, voters, type NetOptions, type Wire } from '../support/net.js';

const IDS = ['a', 'b', 'c'];

/** A group that `a` leads, and that has had time to rest. */
function resting(input: NetOptions = {}, ids = IDS): Net {
  const net = new Net(ids, { rests: true, ...input });
  net.elect('a');
  net.advance(1_000);
  return net;
}

const deadlines = (net: Net): number[] => [...net.nodes.values()].map(({ core }) => core.deadline);

function isAtRest(net: Net): boolean {
  return deadlines(net).every((deadline) => deadline === Infinity);
}

/** Advances time and counts the messages sent. */
function sentIn(net: Net, milliseconds: number): number {
  const before = net.sent.length;
  net.advance(milliseconds);
  return net.sent.length - before;
}

function read(net: Net, id: string, number: number, lease = false): void {
  net.step(id, { type: 'read', now: net.now, id: number, lease });
}

const ready = (net: Net, id: string): number[] =>
  net
    .node(id)
    .of('readReady')
    .map((effect) => effect.id);

const between =
  (type: ConsensusMessage['type'], from: string, to: string) =>
  (w: Wire): boolean =>
    w.message.type === type && w.from === from && w.to === to;

/** Notifies `id` that the host of `peer` no longer vouches for that peer. */
function notVouched(net: Net, id: string, peer: string, silentSince?: number): void {
  net.step(id, { type: 'notVouched', now: net.now, peer: nodeId(peer), silentSince });
}

describe('a group at rest', () => {
  it('has no timer, and sends and writes nothing', () => {
    const net = resting();
    expect(isAtRest(net)).to.equal(true);
    const effects = [...net.nodes.values()].map((node) => node.effects.length);
    expect(sentIn(net, 60_000)).to.equal(0);
    expect([...net.nodes.values()].map((node) => node.effects.length)).to.deep.equal(effects);
    expect(net.node('a').state.role).to.equal('leader');
  });

  it('wakes for a write, announces its commit, and rests again', () => {
    const net = resting();
    for (const command of ['x', 'y']) {
      net.propose('a', command);
      net.settle();
      expect(isAtRest(net)).to.equal(false);
      net.advance(500);
      expect(isAtRest(net)).to.equal(true);
    }
    for (const id of IDS) expect(net.node(id).committedLog).to.match(/xy$/);
  });

  it('stays awake while a member lags', () => {
    const net = resting();
    net.hold(between('append', 'a', 'c'));
    net.propose('a', 'x');
    net.advance(2_000);
    expect(net.node('a').core.deadline).to.be.below(Infinity);
    net.holds = [];
    net.advance(1_000);
    expect(isAtRest(net)).to.equal(true);
    expect(net.node('c').committedLog).to.match(/x$/);
  });

  it('relies on the hosts while busy: few heartbeats and no election timers', () => {
    const net = resting();
    const { term } = net.node('a').state;
    const before = net.messages('heartbeat', 'a').length;
    for (let command = 0; command < 100; command++) {
      net.propose('a', 'x');
      // Each append carries the commit of the previous entry.
      net.advance(5);
      for (const id of ['b', 'c']) expect(net.node(id).core.deadline).to.equal(Infinity);
    }
    expect(net.messages('heartbeat', 'a').length - before, 'one round for each of the two').to.be.at.most(2);
    net.advance(500);
    expect(isAtRest(net)).to.equal(true);
    expect(net.node('a').state.term).to.equal(term);
  });

  it('sends heartbeats until all reachable followers have acknowledged the commit index (rule 5)', () => {
    const net = resting();
    net.propose('a', 'x');
    // Neither the notice nor the first round after it arrives.
    net.holds.push(between('heartbeat', 'a', 'b'));
    net.settle();
    net.advance(500);
    expect(net.node('a').core.deadline).to.be.below(Infinity);
    net.queue = net.queue.filter((wire) => !between('heartbeat', 'a', 'b')(wire));
    net.holds = [];
    net.advance(2_000);
    expect(isAtRest(net)).to.equal(true);
    expect(net.node('b').committedLog).to.match(/x$/);
  });

  it('sends few retries while responses are slow, because retries of many groups add to the delay', () => {
    const net = new Net(IDS, { rests: true, options: { electionTimeoutMin: 2_000, electionTimeoutMax: 4_000 } });
    net.holds.push(between('heartbeatReply', 'b', 'a'), between('heartbeatReply', 'c', 'a'));
    net.elect('a');
    const { term } = net.node('a').state;
    net.advance(1_800);
    const heartbeats = net.messages('heartbeat', 'a').length;
    expect(heartbeats, 'of each of the two').to.be.at.most(2 * 4);
    net.holds = [];
    net.advance(200);
    expect(isAtRest(net)).to.equal(true);
    expect(net.messages('heartbeat', 'a').length - heartbeats).to.be.at.most(2);
    expect(net.node('a').state).to.include({ role: 'leader', term });
  });

  it('resends lost messages while all followers rest', () => {
    const net = resting();
    net.holds.push(between('append', 'a', 'b'));
    net.propose('a', 'x');
    net.settle();
    net.queue = net.queue.filter((wire) => !between('append', 'a', 'b')(wire));
    net.holds = [];
    net.advance(10_000);
    expect(net.node('b').committedLog).to.match(/x$/);
    expect(isAtRest(net)).to.equal(true);
  });

  it('ignores a rest confirmation from before the follower was woken', () => {
    const net = resting();
    net.propose('a', 'x');
    read(net, 'a', 1);
    net.settle();
    expect(net.node('b').state.atRest, 'a round of a read wakes it').to.equal(false);
    net.holds.push(between('heartbeatReply', 'b', 'a'));
    net.advance(300);
    // b was allowed to rest, and its response is in flight.
    expect(net.node('b').state.atRest).to.equal(true);
    net.holds.push(between('heartbeatReply', 'c', 'a'));
    read(net, 'a', 2);
    // The other follower is contacted first, and does not respond.
    net.advance(10);
    expect(net.node('b').state.atRest).to.equal(false);
    // The later responses are lost.
    net.queue = net.queue.filter(({ message }) => message.type !== 'heartbeatReply' || message.rests !== undefined);
    net.holds = [];
    net.settle();
    expect(net.node('a').state.leadership?.peers.get(nodeId('b'))?.resting).to.equal(false);
    const leader = net.node('a').state.term;
    net.advance(10_000);
    expect(isAtRest(net)).to.equal(true);
    expect(net.node('a').state.term, 'nobody has missed a heartbeat').to.equal(leader);
  });

  it('keeps sending heartbeats to an older build instead of letting it rest', () => {
    const net = new Net(IDS, { rests: true });
    net.node('c').build = { min: 1, max: 10 };
    net.down('a', 'c');
    net.up('a', 'c');
    net.elect('a');
    net.advance(1_000);
    expect(net.node('b').state.atRest).to.equal(true);
    expect(net.node('c').state.atRest).to.equal(false);
    net.advance(20_000);
    expect(net.node('c').state.leader).to.equal('a');
    expect(net.messages('preVoteRequest', 'c')).to.have.length(0);
  });

  it('rests while a member is down, and catches it up on its return', () => {
    const net = resting();
    net.crash('c');
    net.advance(1_000);
    expect(net.node('a').core.deadline).to.equal(Infinity);
    net.restart('c');
    net.settle();
    expect(net.node('c').state.leader).to.equal('a');
    net.advance(1_000);
    expect(isAtRest(net)).to.equal(true);
  });

  it('keeps its leader awake if no majority is reachable (rule 10)', () => {
    const net = resting();
    for (const id of ['b', 'c']) net.crash(id);
    const before = net.messages('heartbeat', 'a').length;
    net.advance(300);
    expect(net.messages('heartbeat', 'a').length).to.be.above(before);
    net.advance(500);
    expect(net.node('a').state.role).not.to.equal('leader');
  });

  it('keeps its leader awake until a preferred voter takes over (rule 12)', () => {
    const configuration = voters(...IDS);
    const prior = configuration.voters.map((member) => (member.id === 'b' ? { ...member, priority: 1 } : member));
    const net = new Net(IDS, { rests: true, configuration: { ...configuration, voters: prior } });
    net.elect('a');
    net.advance(10_000);
    expect(net.node('b').state.role).to.equal('leader');
    expect(isAtRest(net)).to.equal(true);
  });

  it('can transfer leadership', () => {
    const net = resting();
    net.step('a', { type: 'transfer', now: net.now, id: 1, target: undefined });
    net.settle();
    expect(net.node('a').state.role).to.equal('follower');
    expect(net.node('a').of('transferFailed')).to.have.length(0);
  });
});

describe('reads at a group at rest (rule 13)', () => {
  it('a linearizable one is confirmed by a round that began after it', () => {
    const net = resting();
    net.holds.push((w) => w.message.type === 'heartbeatReply');
    read(net, 'a', 1);
    net.settle();
    expect(ready(net, 'a')).to.deep.equal([]);
    net.holds = [];
    net.settle();
    expect(ready(net, 'a')).to.deep.equal([1]);
  });

  it('a follower requests the index and gets heartbeats again', () => {
    const net = resting();
    net.holds.push(between('readIndexRequest', 'b', 'a'));
    read(net, 'b', 1);
    net.advance(100);
    // The request is lost, and the follower's timeout leads to a retry.
    net.queue = net.queue.filter((wire) => !between('readIndexRequest', 'b', 'a')(wire));
    net.holds = [];
    net.advance(5_000);
    expect([
      ...ready(net, 'b'),
      ...net
        .node('b')
        .of('readFailed')
        .map(({ id }) => id),
    ]).to.deep.equal([1]);
    expect(isAtRest(net)).to.equal(true);
    expect(net.node('a').state.role).to.equal('leader');
  });

  it('the lease expires, and a round confirms the next read', () => {
    const net = resting({ configuration: { ...voters(...IDS), settings: { leases: true } } });
    const { state } = net.node('a');
    net.advance(1_000);
    expect(isAtRest(net)).to.equal(true);
    expect(state.leadership !== undefined && holdsLease(state, state.leadership, net.now)).to.equal(false);
    net.holds.push((w) => w.message.type === 'heartbeatReply');
    read(net, 'a', 1, true);
    net.settle();
    expect(ready(net, 'a'), 'nobody has confirmed it').to.deep.equal([]);
    net.holds = [];
    net.settle();
    expect(ready(net, 'a')).to.deep.equal([1]);
  });

  it('a lease in use is renewed', () => {
    const net = resting({ configuration: { ...voters(...IDS), settings: { leases: true } } });
    read(net, 'a', 1, true);
    for (let number = 2; number < 10; number++) {
      net.advance(1_500);
      const sent = net.sent.length;
      read(net, 'a', number, true);
      expect(ready(net, 'a')).to.include(number);
      expect(net.sent).to.have.length(sent);
    }
  });
});

describe('a group at rest that loses its leader', () => {
  it('keeps it while its host responds, and then elects another (rule 9)', () => {
    const net = resting();
    net.cut(['c'], ['a']);
    net.down('c', 'a');
    net.advance(5_000);
    expect(net.messages('preVoteRequest', 'c').length).to.be.greaterThan(0);
    expect(net.messages('voteRequest', 'c'), 'b has contact with the host of a').to.have.length(0);
    const since = net.now - 500;
    net.cut(['b'], ['a']);
    notVouched(net, 'b', 'a', since);
    net.advance(3_000);
    expect(['b', 'c'].filter((id) => net.node(id).state.role === 'leader')).to.have.length(1);
  });

  it('votes for the former leader even while its host responds', () => {
    const net = resting();
    const { term } = net.node('a').state;
    // The leader has stepped down, and no follower knows.
    net.holds.push((w) => w.from === 'c' || w.to === 'c');
    net.step('a', {
      type: 'message',
      now: net.now,
      from: nodeId('c'),
      store: net.node('c').store,
      message: { type: 'voteReply', term: term + 1, granted: false },
    });
    expect(net.node('a').state.role).to.equal('follower');
    expect(net.node('b').state.atRest).to.equal(true);
    net.settle();
    net.advance(5_000);
    expect(net.node('a').state.role).to.equal('leader');
  });

  it('keeps the leader after a false alarm from the host', () => {
    const net = resting();
    const { term } = net.node('a').state;
    notVouched(net, 'b', 'a');
    expect(net.node('b').core.deadline).to.be.below(net.now + 500);
    net.advance(5_000);
    expect(net.node('a').state).to.include({ role: 'leader', term });
    expect(isAtRest(net)).to.equal(true);
  });

  it('has its leader step down when the hosts of a majority are silent (rule 10)', () => {
    const net = resting();
    notVouched(net, 'a', 'b', net.now - 500);
    net.advance(50);
    expect(net.node('a').state.role, 'c responds').to.equal('leader');
    net.cut(['a'], ['b', 'c']);
    notVouched(net, 'a', 'c', net.now - 500);
    net.advance(10);
    expect(net.node('a').state.role).to.equal('follower');
  });

  it('announces its companions before any follower rests, and clears them on step-down', () => {
    const net = resting();
    const named = (id: string): (readonly string[])[] =>
      net
        .node(id)
        .of('companions')
        .map(({ peers }) => peers);
    expect(named('a').at(-1)).to.have.members(['b', 'c']);
    expect(named('b')).to.deep.equal([['a']]);
    const { effects } = net.node('a');
    const allows = effects.findIndex(
      (e) => e.type === 'send' && e.message.type === 'heartbeat' && e.message.rest === 0,
    );
    expect(effects.findIndex(({ type }) => type === 'companions')).to.be.below(allows);
    net.step('a', { type: 'transfer', now: net.now, id: 1, target: nodeId('b') });
    net.settle();
    expect(named('a').slice(-2), 'its next leader lets it rest at once').to.deep.equal([[], ['b']]);
  });
});

describe('a quiescent member that is woken', () => {
  const WAYS: Record<string, (net: Net, id: string) => void> = {
    'a closed connection': (net, id) => net.down(id, 'a'),
    'a host that does not vouch': (net, id) => notVouched(net, id, 'a'),
    'a read': (net, id) => read(net, id, 1),
  };

  for (const [way, wake] of Object.entries(WAYS)) {
    it(`by ${way} does not campaign while the lease of its leader holds (rule 9)`, () => {
      const net = resting({ configuration: { ...voters(...IDS), settings: { leases: true } } });
      net.propose('a', 'x');
      while (!isAtRest(net)) net.advance(10);
      const { state } = net.node('a');
      const hasLease = (): boolean => state.leadership !== undefined && holdsLease(state, state.leadership, net.now);
      expect(hasLease()).to.equal(true);
      net.cut(['a'], ['b', 'c']);
      wake(net, 'b');
      while (hasLease()) {
        expect(net.node('b').state.role).to.equal('follower');
        net.advance(10);
      }
      net.advance(1_500);
      expect(net.node('b').state.role).to.equal('preCandidate');
    });

    it(`by ${way} forgets a dead leader, even as a learner`, () => {
      const configuration = { ...voters(...IDS), learners: voters('d').voters };
      const net = resting({ configuration }, [...IDS, 'd']);
      expect(isAtRest(net)).to.equal(true);
      net.cut(['d'], IDS);
      wake(net, 'd');
      net.advance(2_000);
      expect(net.node('d').state.leader).to.equal(undefined);
    });
  }
});
