import { expect } from 'chai';
import { describe, it } from 'mocha';
import { nodeId, storeId } from '../../../src/model/ids.js';
import type { ConsensusMessage } from '../../../src/model/messages.js';
import { Net, storeOf, voters } from '../../support/net.js';

function inject(net: Net, from: string, to: string, message: ConsensusMessage, store = storeOf(from)): void {
  net.step(to, { type: 'message', now: net.now, from: nodeId(from), store, message });
}

function led(...ids: string[]): Net {
  const net = new Net(ids);
  net.elect('a');
  net.advance(300);
  return net;
}

/** See also scripts/t*. */
describe('transfer of leadership (rule 12)', () => {
  it('accepts TimeoutNow only from the leader of the term, and reports any other sender', () => {
    const net = led('a', 'b', 'c');
    inject(net, 'b', 'c', { type: 'timeoutNow', term: 1 });
    expect(net.node('c').state).to.include({ role: 'follower', term: 1, leader: 'a' });
    expect(net.node('c').of('peerFault')).to.have.length(1);
  });

  it('ignores the TimeoutNow of a term that is over, also when it knows no leader', () => {
    const net = led('a', 'b', 'c');
    inject(net, 'b', 'c', { type: 'heartbeatReply', term: 7, round: 0 });
    expect(net.node('c').state).to.include({ term: 7, leader: undefined });
    inject(net, 'a', 'c', { type: 'timeoutNow', term: 1 });
    expect(net.node('c').state).to.include({ role: 'follower', term: 7 });
  });

  it('adopts the later term of a TimeoutNow first', () => {
    const net = led('a', 'b', 'c');
    inject(net, 'b', 'c', { type: 'timeoutNow', term: 4 });
    expect(net.node('c').state).to.include({ role: 'candidate', term: 5 });
  });

  it('a learner, a node without state and a blank node ignore TimeoutNow', () => {
    const net = new Net(['a', 'b', 'c', 'l'], {
      configuration: { ...voters('a', 'b', 'c'), learners: voters('l').voters },
    });
    net.elect('a');
    net.advance(300);
    net.join('d');
    net.step('c', { type: 'snapshotUnreadable', now: net.now });
    for (const id of ['l', 'c', 'd']) {
      inject(net, 'a', id, { type: 'timeoutNow', term: 1 });
      expect(net.node(id).state.role, id).to.equal('follower');
    }
  });

  it('TimeoutNow is sent only after the target has durably acknowledged the last entry', () => {
    const net = led('a', 'b', 'c');
    net.propose('a', 'x');
    net.settle(['b']);
    expect(net.node('a').committedLog, 'a and c have it').to.match(/x$/);
    net.step('a', { type: 'transfer', now: net.now, id: 1, target: nodeId('b') });
    net.settle(['b']);
    expect(net.messages('timeoutNow')).to.have.length(0);
    net.sync('b');
    net.settle(['b']);
    expect(net.messages('timeoutNow').map(({ to }) => to)).to.deep.equal(['b']);
  });

  it('waits at most half an election timeout for pending proposals', () => {
    const net = led('a', 'b', 'c');
    net.propose('a', 'x');
    net.hold(({ to, message }) => to === 'a' && message.type === 'appendReply');
    net.settle();
    net.step('a', { type: 'transfer', now: net.now, id: 1, target: nodeId('b') });
    // b has the entry, but a does not know yet. One response from b both commits it and shows that b is up to date.
    const [response] = net.queue
      .filter(({ from, message }) => from === 'b' && message.type === 'appendReply')
      .slice(-1);
    if (response === undefined) throw new Error('b has responded');
    net.deliverOne(response);
    expect(net.node('a').state.commitIndex).to.equal(3);
    const timeoutNowCount = (): number => net.messages('timeoutNow').length;
    expect(timeoutNowCount(), 'it is committed and not yet applied').to.equal(0);
    net.now += 249;
    net.step('a', { type: 'tick', now: net.now });
    expect(timeoutNowCount()).to.equal(0);
    expect(net.node('a').core.deadline).to.be.at.most(net.now + 1);
    net.now += 1;
    net.step('a', { type: 'tick', now: net.now });
    expect(timeoutNowCount()).to.equal(1);
  });

  it('marks the term as abdicated once TimeoutNow is sent, even if the transfer fails', () => {
    const net = led('a', 'b', 'c');
    net.hold(({ message }) => message.type === 'timeoutNow');
    net.step('a', { type: 'transfer', now: net.now, id: 1, target: nodeId('b') });
    net.advance(600);
    const { leadership } = net.node('a').state;
    expect(net.node('a').of('transferFailed')).to.have.length(1);
    expect(leadership).to.include({ transfer: undefined, abdicated: true });
  });

  it('chooses a responsive, replicating voter by priority, then by match index', () => {
    const net = led('a', 'b', 'c', 'd');
    net.step('a', {
      type: 'changeMembership',
      now: net.now,
      id: 1,
      changes: [{ type: 'prioritize', id: nodeId('d'), priority: 9 }],
      expected: undefined,
      force: false,
    });
    net.settle();
    net.crash('d');
    net.hold(({ to, message }) => to === 'b' && message.type === 'append');
    net.propose('a', 'x');
    net.settle();
    const begun = (): string | undefined => net.node('a').of('transferBegun').at(-1)?.target;
    net.step('a', { type: 'transfer', now: net.now, id: 2, target: undefined });
    expect(begun(), 'd is down, c has more than b').to.equal('c');
  });

  it('only the vote requests of a transfer have the transfer flag', () => {
    const net = led('a', 'b', 'c');
    expect(net.messages('voteRequest').every(({ message }) => !message.transfer)).to.equal(true);
    net.step('a', { type: 'transfer', now: net.now, id: 1, target: nodeId('b') });
    net.settle();
    const requests = net.messages('voteRequest', 'b');
    expect(requests).to.have.length(2);
    expect(requests.every(({ message }) => message.transfer)).to.equal(true);
    expect(net.node('b').state.role).to.equal('leader');
  });

  it('a foreign store cannot end a promise with the transfer flag', () => {
    const net = led('a', 'b', 'c');
    inject(
      net,
      'c',
      'a',
      { type: 'voteRequest', term: 1, lastIndex: 9, lastTerm: 1, transfer: true },
      storeId('f'.repeat(32)),
    );
    expect(net.node('a').state).to.include({ role: 'leader', term: 1 });
  });

  describe('a voter whose app is loading its state', () => {
    /** `c` has the highest priority, and was just started on a snapshot. */
    function loading(): Net {
      const [a, b, c] = voters('a', 'b', 'c').voters;
      if (a === undefined || b === undefined || c === undefined) throw new Error('three voters');
      const configuration = { ...voters(), voters: [a, b, { ...c, priority: 5 }] };
      const net = new Net(['a', 'b', 'c'], { configuration });
      net.elect('a');
      net.propose('a', 'x');
      net.advance(100);
      net.record('c');
      net.crash('c');
      net.restart('c', 'loading');
      net.advance(200);
      return net;
    }

    it('gets a priority transfer only after loading', () => {
      const net = loading();
      net.advance(10_000);
      expect(net.node('a').state.role).to.equal('leader');
      net.step('c', { type: 'snapshotInstalled', now: net.now });
      net.advance(300);
      expect(net.node('c').state.role).to.equal('leader');
    });

    it('is rejected as a named target, and not chosen if another voter is available', () => {
      const net = loading();
      net.step('a', { type: 'transfer', now: net.now, id: 1, target: nodeId('c') });
      expect(net.node('a').of('transferFailed')[0]?.error).to.include({ code: 'TRANSFER_FAILED' });
      net.step('a', { type: 'transfer', now: net.now, id: 2, target: undefined });
      net.settle();
      expect(net.node('b').state.role).to.equal('leader');
    });

    it('takes over from a leaving leader if no other voter is available', () => {
      const net = loading();
      net.crash('b');
      net.advance(600);
      net.step('a', { type: 'transfer', now: net.now, id: 1, target: undefined });
      net.settle();
      expect(net.node('c').state.role).to.equal('leader');
    });

    it('transfers leadership soon if elected', () => {
      const net = loading();
      net.step('a', { type: 'snapshotUnreadable', now: net.now });
      net.step('a', { type: 'transfer', now: net.now, id: 1, target: nodeId('c') });
      net.settle();
      expect(net.node('c').state.role, 'a has no state either').to.equal('leader');
      net.advance(3_000);
      expect(net.leaders().map(({ state }) => state.lacksState)).to.deep.equal([false]);
    });
  });
});
