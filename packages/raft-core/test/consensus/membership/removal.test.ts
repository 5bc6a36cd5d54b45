import { expect } from 'chai';
import { describe, it } from 'mocha';
import { findMember } from '../../../src/model/configuration.js';
import { nodeId } from '../../../src/model/ids.js';
import type { MemberChange } from '../../../src/model/membership.js';
import type { ConsensusMessage } from '../../../src/model/messages.js';
import { Net, storeOf, voters } from '../../support/net.js';

let calls = 0;

function change(net: Net, at: string, ...changes: MemberChange[]): void {
  net.step(at, { type: 'changeMembership', now: net.now, id: ++calls, changes, expected: undefined, force: false });
}

const remove = (id: string): MemberChange => ({ type: 'remove', id: nodeId(id) });

function led(...ids: string[]): Net {
  const net = new Net(ids);
  net.elect('a');
  net.advance(300);
  return net;
}

/** See also scripts/m02, m09 and e08. */
describe('removal (rule 11)', () => {
  it('a member stops once everything that it has committed is applied', () => {
    const net = led('a', 'b', 'c');
    change(net, 'a', remove('c'));
    net.advance(300);
    const [stop] = net.node('c').of('stop');
    expect(stop?.error.code).to.equal('REMOVED');
    expect(stop?.after).to.equal(net.node('c').state.commitIndex);
    expect(net.node('c').core.deadline).to.equal(Infinity);
  });

  it('a member that responds to a delayed message from before its seat stops as removed, not as refused', () => {
    const net = led('a', 'b', 'c');
    net.cut(['c'], ['a', 'b']);
    change(net, 'a', remove('c'));
    net.advance(100);
    const { term, configuration } = net.node('a').state;
    expect(findMember(configuration, nodeId('c'))).to.equal(undefined);
    net.heal();
    const late: ConsensusMessage = { type: 'heartbeat', term, commit: 0, round: 1, seat: 'none' };
    net.step('c', {
      type: 'message',
      now: net.now,
      from: nodeId('a'),
      store: net.node('a').state.identity.store,
      message: late,
    });
    net.advance(300);
    expect(net.node('a').of('peerFault')).to.deep.equal([]);
    expect(net.node('c').of('stop')[0]?.error.code).to.equal('REMOVED');
  });

  it('a member stops immediately if a snapshot is about to replace its state', () => {
    for (const how of ['fetching', 'unreadable'] as const) {
      const net = led('a', 'b', 'c', 'd');
      net.cut(['d'], ['a', 'b', 'c']);
      net.propose('a', 'x');
      net.advance(300);
      net.record('a');
      net.heal();
      net.hold(({ to, message }) => to === 'a' && message.type === 'snapshotReply');
      // The probe to d, its response, and the offer.
      for (const receiver of ['d', 'a', 'd']) {
        const due = net.queue.filter(({ from, to }) => to === receiver && [from, to].includes(nodeId('d')));
        net.queue = net.queue.filter((wire) => !due.includes(wire));
        for (const wire of due) net.deliverOne(wire);
      }
      const d = net.node('d');
      expect(d.state.fetching, 'd fetches what a has recorded').to.not.equal(undefined);
      if (how === 'unreadable') {
        net.step('d', { type: 'snapshotFailed', now: net.now });
        net.step('d', { type: 'snapshotUnreadable', now: net.now });
      }
      net.step('d', {
        type: 'message',
        now: net.now,
        from: nodeId('a'),
        store: storeOf('a'),
        message: { type: 'memberRemoved', term: 1 },
      });
      expect(d.of('stop')[0]?.after, how).to.equal(d.state.appliedIndex);
    }
  });

  it('a leader that is removed counts neither its disk nor its vote: without a majority of the others nothing is committed', () => {
    const net = led('a', 'b', 'c');
    net.crash('c');
    // b and c are left: with c down, b alone is no majority of them, though it is one with a.
    net.step('a', {
      type: 'changeMembership',
      now: net.now,
      id: ++calls,
      changes: [remove('a')],
      expected: undefined,
      force: true,
    });
    net.settle();
    expect(net.node('a').state.log.lastIndex).to.equal(3);
    expect(net.node('a').state.commitIndex).to.equal(2);
    net.restart('c');
    net.advance(300);
    expect(net.node('a').of('stop')[0]?.error.code).to.equal('REMOVED');
  });

  it('a removed leader steps down after an election timeout even if no successor catches up', () => {
    const net = led('a', 'b', 'c');
    net.hold(({ message }) => message.type === 'appendReply' && message.accepted && message.matchIndex >= 4);
    change(net, 'a', remove('a'));
    net.settle();
    net.propose('a', 'x');
    net.holds = [({ message }) => message.type === 'append' && (message.entries?.lastIndex ?? 0) >= 5];
    net.settle();
    const a = net.node('a');
    expect(a.state.commitIndex).to.equal(4);
    expect(a.state.leadership?.transfer, 'it waits for one of them').to.not.equal(undefined);
    net.advance(499);
    expect(a.state.role).to.equal('leader');
    net.advance(1);
    expect(a.state.stopped).to.equal(true);
    expect(net.messages('timeoutNow')).to.have.length(0);
  });

  it('a member is notified only of a committed removal', () => {
    const net = led('a', 'b', 'c', 'd');
    net.hold(({ message }) => message.type === 'appendReply');
    change(net, 'a', remove('d'));
    net.settle();
    net.down('a', 'd');
    net.up('a', 'd');
    expect(net.messages('memberRemoved')).to.have.length(0);
    net.holds = [];
    net.settle();
    expect(net.node('a').state.configuration.removed).to.deep.equal(['d']);
  });

  it('the messages and the term of a removed node are ignored', () => {
    const net = led('a', 'b', 'c', 'd');
    net.cut(['d'], ['a', 'b', 'c']);
    change(net, 'a', remove('d'));
    net.advance(25_000);
    expect(net.node('a').state.leadership?.peers.has(nodeId('d')), 'it was given up').to.equal(false);
    const sent = net.messages('memberRemoved').length;
    for (const message of [
      { type: 'voteRequest', term: 99, lastIndex: 99, lastTerm: 98, transfer: true },
      { type: 'appendReply', term: 99, accepted: true, matchIndex: 3 },
      { type: 'heartbeat', term: 99, commit: 0, round: 1 },
    ] as const)
      net.step('a', { type: 'message', now: net.now, from: nodeId('d'), store: storeOf('d'), message });
    expect(net.node('a').state).to.include({ role: 'leader', term: 1 });
    expect(net.messages('memberRemoved')).to.have.length(sent + 3);
  });

  it('notifies a connected removed node once per term, not with each heartbeat', () => {
    const net = led('a', 'b', 'c', 'd');
    net.cut(['d'], ['a', 'b', 'c']);
    change(net, 'a', remove('d'));
    net.advance(25_000);
    net.advance(5_000);
    expect(net.messages('memberRemoved', 'a')).to.have.length(1);
  });

  it('a leaving member learns of its removal from the log', () => {
    const net = led('a', 'b', 'c', 'd');
    net.hold(({ to }) => to === 'd');
    change(net, 'a', remove('d'));
    net.settle();
    expect(net.node('a').state.leadership?.peers.get(nodeId('d'))?.leaving?.index).to.equal(4);
    net.step('a', {
      type: 'message',
      now: net.now,
      from: nodeId('d'),
      store: storeOf('d'),
      message: { type: 'heartbeatReply', term: 1, round: 1 },
    });
    expect(net.messages('memberRemoved')).to.have.length(0);
    net.holds = [];
    net.advance(300);
    expect(net.node('d').of('stop')[0]?.error.code).to.equal('REMOVED');
    expect(net.messages('memberRemoved')).to.have.length(0);
  });

  it('a leaving member is replicated to until it has the entry, even if it responds to heartbeats', () => {
    const net = led('a', 'b', 'c', 'd');
    net.hold(({ to, message }) => to === 'd' && message.type === 'append');
    change(net, 'a', remove('d'));
    net.advance(2_000);
    expect(net.node('a').state.leadership?.peers.get(nodeId('d'))).to.include({ matchIndex: 2 });
    expect(net.node('d').state.stopped).to.equal(false);
    net.holds = [];
    net.advance(300);
    expect(net.node('d').of('stop')[0]?.error.code).to.equal('REMOVED');
  });

  it('contacts include a leaving member only while it is replicated to', () => {
    const net = led('a', 'b', 'c', 'd');
    net.crash('d');
    change(net, 'a', remove('d'));
    net.settle();
    const contacts = (): string =>
      (net.node('a').of('contacts').at(-1)?.members ?? [])
        .map(({ id }) => id)
        .sort()
        .join('');
    expect(contacts()).to.equal('abcd');
    net.advance(19_000);
    expect(contacts()).to.equal('abcd');
    net.advance(2_000);
    expect(contacts()).to.equal('abc');
  });
});

describe('a node that joins (rule 19)', () => {
  it('grants no vote or pre-vote to a candidate that does not know its store', () => {
    const net = new Net(['a', 'b', 'c']);
    net.join('d');
    net.now += 5_000;
    const sendRequest = (type: 'preVoteRequest' | 'voteRequest'): boolean => {
      const request = { term: 5, lastIndex: 9, lastTerm: 4 };
      const message = type === 'voteRequest' ? { type, ...request, transfer: false } : ({ type, ...request } as const);
      net.step('d', { type: 'message', now: net.now, from: nodeId('b'), store: storeOf('b'), message });
      net.sync('d');
      const replies = net.queue.filter(({ from, to }) => from === 'd' && to === 'b');
      return replies.some(({ message: reply }) => 'granted' in reply && reply.granted);
    };
    expect(sendRequest('preVoteRequest')).to.equal(false);
    expect(sendRequest('voteRequest')).to.equal(false);
    expect(net.messages('voteReply', 'd')).to.have.length(1);
  });

  it('a member is not renewed while its store is running', () => {
    const net = led('a', 'b', 'c');
    for (const id of ['a', 'b']) change(net, 'a', { type: 'renew', id: nodeId(id) });
    const refused = net.node('a').of('membershipRefused');
    expect(refused.map(({ error }) => error.code)).to.deep.equal(['INVALID_ARGUMENT', 'INVALID_ARGUMENT']);
  });

  it('a lost store is not bound again while its member is renewed', () => {
    const net = led('a', 'b', 'c');
    net.crash('c');
    change(net, 'a', { type: 'renew', id: nodeId('c') });
    net.settle();
    const bound = (): string | undefined => findMember(net.node('a').state.configuration, nodeId('c'))?.store;
    expect(bound()).to.equal(undefined);
    // The lost directory reappears, but the change requires a new one.
    net.restart('c');
    net.advance(500);
    expect(bound()).to.equal(undefined);
    expect(net.node('a').state.configuration.voters.map(({ id }) => id)).to.deep.equal(['a', 'b']);
    net.crash('c');
    net.wipe('c', 1, 'joins');
    net.restart('c');
    net.advance(500);
    expect(bound()).to.equal(storeOf('c', 1));
    expect(net.node('a').state.configuration.voters.map(({ id }) => id)).to.deep.equal(['a', 'b', 'c']);
  });

  it('becomes ready by the log of its new store, not the old one', () => {
    const net = led('a', 'b', 'c');
    net.propose('a', 'x');
    net.advance(300);
    net.crash('c');
    net.wipe('c', 1, 'joins');
    change(net, 'a', { type: 'renew', id: nodeId('c') });
    net.settle();
    net.hold(({ from, to }) => from === 'a' && to === 'c');
    net.restart('c');
    net.advance(300);
    const progress = net.node('a').state.leadership?.peers.get(nodeId('c'));
    expect(progress).to.include({ store: storeOf('c', 1), matchIndex: 0 });
    expect(
      net.node('a').state.configuration.voters.map(({ id }) => id),
      'no seat yet',
    ).to.deep.equal(['a', 'b']);
  });
});

describe('a change of membership (rule 7)', () => {
  it('is refused by a follower, with a hint', () => {
    const net = led('a', 'b', 'c');
    change(net, 'b', remove('c'));
    const [refused] = net.node('b').of('membershipRefused');
    expect(refused?.error.code).to.equal('NOT_LEADER');
  });

  it('fails when leadership is lost', () => {
    const net = led('a', 'b', 'c');
    net.cut(['a'], ['b', 'c']);
    change(net, 'a', remove('c'));
    net.advance(1_000);
    expect(net.node('a').state.role).to.not.equal('leader');
    const [refused] = net.node('a').of('membershipRefused');
    expect(refused?.error).to.include({ code: 'LEADERSHIP_LOST', outcome: 'unknown' });
  });

  it('if forced, promotes a lagging learner that has the configuration, but never an empty one', () => {
    const net = new Net(['a', 'b', 'c'], { options: { maxAppendBytes: 1, maxInflightMessages: 1 } });
    net.elect('a');
    net.advance(300);
    net.join('d');
    net.hold(({ to, message }) => to === 'd' && message.type === 'append');
    net.step('a', {
      type: 'changeMembership',
      now: net.now,
      id: ++calls,
      changes: [{ type: 'add', id: nodeId('d'), address: 'mem:d', role: 'voter' }],
      expected: undefined,
      force: true,
    });
    net.advance(3_000);
    expect(net.node('a').state.configuration.voters.map(({ id }) => id)).to.deep.equal(['a', 'b', 'c']);
    // The log grows, so an unforced change would wait for the learner to catch up.
    for (let i = 0; i < 20; i++) net.propose('a', `${String(i)};`);
    let behind = 0;
    net.trace = (node, effect) => {
      if (node.id !== 'a' || effect.type !== 'configuration' || effect.configuration.outgoing.length === 0) return;
      const { log, leadership } = node.state;
      behind = log.lastIndex - (leadership?.peers.get(nodeId('d'))?.matchIndex ?? 0);
    };
    net.holds = [];
    net.settle();
    expect(behind, 'entries that it lacked when it got its vote').to.be.above(10);
    expect(net.node('a').of('membershipChanged')).to.have.length(1);
    expect(net.node('a').state.configuration.voters.map(({ id }) => id)).to.deep.equal(['a', 'b', 'c', 'd']);
  });

  it('a node that becomes a voter through a snapshot starts its election timer', () => {
    const net = new Net(['a', 'b', 'c', 'd'], {
      configuration: { ...voters('a', 'b', 'c'), learners: voters('d').voters },
    });
    net.elect('a');
    net.advance(300);
    net.hold(({ to, message }) => to === 'd' && message.type === 'append');
    const promote: MemberChange = { type: 'promote', id: nodeId('d') };
    change(net, 'a', promote);
    net.settle();
    net.record('a');
    net.queue = net.queue.filter(({ to }) => to !== 'd');
    net.holds = [];
    net.down('a', 'd');
    net.up('a', 'd');
    const d = net.node('d');
    for (let i = 0; i < 10 && d.state.fetching === undefined; i++)
      for (const wire of net.queue.splice(0)) net.deliverOne(wire);
    net.crash('a');
    net.hold(({ to }) => to === 'd');
    net.advance(10_000);
    expect(d.core.deadline, 'a learner waits for ever').to.equal(Infinity);
    d.fetch = { from: nodeId('a'), record: net.node('a').snapshot };
    net.endFetch('d');
    expect(d.state.configuration.voters.map(({ id }) => id)).to.include('d');
    expect(d.core.deadline).to.be.below(Infinity);
  });

  it('does not time out while a learner makes progress on a large snapshot', () => {
    const net = new Net(['a', 'b', 'c'], {
      configuration: voters('a', 'b', 'c'),
      options: { snapshotPatience: 3_000 },
    });
    net.elect('a');
    net.advance(300);
    net.propose('a', 'x', 'y', 'z');
    net.advance(300);
    net.record('a');
    net.join('d');
    net.hold(({ from, to }) => from === 'd' || to === 'd');
    change(net, 'a', { type: 'add', id: nodeId('d'), address: 'mem:d', role: 'voter' });
    net.settle();
    const inject = (message: ConsensusMessage): void => {
      net.step('a', { type: 'message', now: net.now, from: nodeId('d'), store: storeOf('d'), message });
    };
    const { prevIndex } = net.messages('append', 'a').filter(({ to }) => to === 'd')[0]?.message ?? { prevIndex: 0 };
    inject({ type: 'appendReply', term: 1, accepted: false, prevIndex, hintIndex: 0, hintTerm: 0 });
    const { index } = net.node('a').state.snapshot;
    // More bytes arrive every two seconds.
    for (let received = 1; received <= 5; received++) {
      inject({ type: 'snapshotReply', term: 1, index, status: 'fetching', received });
      net.advance(2_000);
    }
    expect(net.node('a').of('membershipRefused')).to.have.length(0);
    net.advance(2_000);
    expect(net.node('a').of('membershipRefused')[0]?.error.code).to.equal('LEARNER_BEHIND');
  });
});
