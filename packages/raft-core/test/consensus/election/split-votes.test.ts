import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Random } from '../../../src/consensus/random.js';
import { Net, voters, type Wire } from '../../support/net.js';

const IDS = ['a', 'b', 'c'];
const OPTIONS = { electionTimeoutMin: 1_000, electionTimeoutMax: 3_000 };

/** A group that `a` has led for longer than an election timeout. */
function led(ids = IDS, seed = 1, leases = false): Net {
  const net = new Net(ids, { options: OPTIONS, seed, configuration: { ...voters(...ids), settings: { leases } } });
  net.elect('a');
  net.advance(300);
  return net;
}

/** Leaves `behind` without the last entry. */
function leaveBehind(net: Net, behind: string): void {
  net.cut(['a'], [behind]);
  net.propose('a', 'x');
  net.settle();
}

/** The timers of these nodes expire before any of them gets a message. */
function timeOutTogether(net: Net, ...ids: string[]): void {
  net.now = Math.max(...ids.map((id) => net.node(id).core.deadline));
  // A node that is late for its timer gives the leader one more heartbeat interval.
  for (const wait of [0, 100]) {
    net.now += wait;
    for (const id of ids) net.step(id, { type: 'tick', now: net.now });
  }
}

const leaders = (net: Net): string[] => net.leaders().flatMap(({ id }) => (id === 'a' ? [] : [id]));

const FAILURES = {
  killed: (net: Net) => net.crash('a'),
  'cut off': (net: Net) => net.cut(['a'], [...net.nodes.keys()]),
};

describe('simultaneous pre-candidates', () => {
  it('with equal logs elect the first one in the order of the voters, in one term', () => {
    const net = led();
    const { term } = net.node('a').state;
    net.crash('a');
    timeOutTogether(net, 'c', 'b');
    net.settle();
    expect(leaders(net)).to.deep.equal(['b']);
    expect(net.node('b').state.term).to.equal(term + 1);
    expect(net.messages('voteRequest', 'c')).to.have.length(0);
  });

  it('elect the one with the newer log, though the other one could win too', () => {
    const net = led(['a', 'b', 'c', 'd', 'e']);
    net.cut(['a'], ['d', 'e']);
    leaveBehind(net, 'b');
    net.crash('a');
    timeOutTogether(net, 'b', 'c');
    net.settle();
    expect(leaders(net)).to.deep.equal(['c']);
    expect(net.messages('voteRequest', 'b')).to.have.length(0);
  });

  it('are not blocked by a first one that reaches no majority', () => {
    const net = led(['a', 'b', 'c', 'd', 'e']);
    net.crash('a');
    // Only c reaches a majority, and it needs the vote of b.
    net.cut(['b'], ['d', 'e']);
    net.cut(['e'], ['c', 'd']);
    timeOutTogether(net, 'b', 'c');
    net.advance(2_000);
    expect(leaders(net)).to.deep.equal(['c']);
  });
});

describe('a voter that refuses a pre-vote because of an older log', () => {
  it('retries immediately if the requester had rejected it before losing the leader', () => {
    const net = led();
    leaveBehind(net, 'c');
    FAILURES['cut off'](net);
    net.down('b', 'a');
    net.advance(61);
    expect(net.node('b').state.role).to.equal('preCandidate');
    net.down('c', 'a');
    net.advance(121);
    expect(leaders(net)).to.deep.equal(['b']);
  });

  it('does not wait for its own timeout', () => {
    for (let seed = 1; seed <= 10; seed++) {
      const net = led(IDS, 10 * seed);
      leaveBehind(net, 'c');
      FAILURES['cut off'](net);
      net.advance(net.node('c').core.deadline - net.now + 61);
      expect(leaders(net), `seed ${seed}`).to.deep.equal(['b']);
    }
  });

  it('keeps its timer while it follows a leader', () => {
    const net = led();
    leaveBehind(net, 'c');
    net.down('c', 'a');
    net.advance(5_000);
    expect(net.messages('preVoteRequest', 'b')).to.have.length(0);
  });
});

describe('a split vote', () => {
  /** Makes b and c candidates of one term. Each gets the other's grant before its request, so neither yields. */
  function split(net: Net): void {
    timeOutTogether(net, 'b', 'c');
    const requests = net.queue.filter(({ message, to }) => message.type === 'preVoteRequest' && to !== 'a');
    net.queue = [];
    for (const { from, to, message } of requests)
      net.deliverOne({ from: to, to: from, message: { type: 'preVoteReply', term: message.term, granted: true } });
    net.settle();
    expect(['b', 'c'].map((id) => net.node(id).state.role)).to.deep.equal(['candidate', 'candidate']);
  }

  for (const [failure, fail] of Object.entries(FAILURES)) {
    it(`is repeated within about a heartbeat interval if the leader was ${failure}`, () => {
      const net = led();
      fail(net);
      split(net);
      net.advance(111);
      expect(leaders(net)).to.have.length(1);
    });
  }

  it('does not make the next election wait longer, as slow voters do', () => {
    const net = led();
    net.crash('a');
    split(net);
    net.cut(['b'], ['c']);
    net.advance(111);
    expect(net.node('b').state).to.include({ role: 'preCandidate', silentCandidacies: 0 });
  });
});

describe('busy nodes whose leader fails', () => {
  const RUNS = 30;
  const LONGEST_TURN = 100;

  /** Each node reads its messages, finishes its writes and sees its timer only between turns of random length. */
  function elect(net: Net, random: Random): number {
    const begun = net.now;
    const turnEnds = [...net.nodes.keys()].slice(1).map((id) => ({ id, at: begun }));
    const arrived = new Map<Wire, number>();
    while (leaders(net).length === 0) {
      const turn = turnEnds.reduce((first, each) => (each.at < first.at ? each : first));
      const { id } = turn;
      net.now = turn.at;
      turn.at += random.between(1, LONGEST_TURN);
      const due = net.queue.filter((wire) => wire.to === id && (arrived.get(wire) ?? 0) <= net.now);
      net.queue = net.queue.filter((wire) => wire.to !== 'a' && !due.includes(wire));
      net.sync(id);
      for (const wire of due) net.deliverOne(wire);
      net.step(id, { type: 'tick', now: net.now });
      // Messages are sent at the end of a turn.
      for (const wire of net.queue) if (!arrived.has(wire)) arrived.set(wire, turn.at);
    }
    return net.now - begun;
  }

  for (const [failure, size, leases, mostSplit, longest] of [
    ['killed', 3, false, 0, 1_000],
    ['killed', 3, true, 0, 3_000],
    ['cut off', 3, false, 0, 3_000],
    ['killed', 5, false, 2, 2_000],
    ['cut off', 5, false, 2, 3_500],
  ] as const) {
    it(`seldom split their votes: ${size} nodes, leader ${failure}${leases ? ', leases' : ''}`, () => {
      const times: number[] = [];
      let splits = 0;
      for (let seed = 1; seed <= RUNS; seed++) {
        const net = led(['a', 'b', 'c', 'd', 'e'].slice(0, size), 10 * seed, leases);
        const { term } = net.node('a').state;
        if (seed % 3 === 0) leaveBehind(net, 'b');
        FAILURES[failure](net);
        times.push(elect(net, new Random(seed)));
        if (net.leaders().some(({ state }) => state.term > term + 1)) splits++;
      }
      expect(splits).to.be.at.most(mostSplit);
      expect(Math.max(...times)).to.be.below(longest);
    });
  }
});
