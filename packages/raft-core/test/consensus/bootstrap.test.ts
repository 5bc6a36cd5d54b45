import { expect } from 'chai';
import { describe, it } from 'mocha';
import { bindStore, type Configuration, findMember } from '../../src/model/configuration.js';
import { EntryBatch } from '../../src/model/entry-batch.js';
import { decodeNotes } from '../../src/model/notes.js';
import { nodeId } from '../../src/model/ids.js';
import type { MemberChange } from '../../src/model/membership.js';
import type { ConsensusMessage } from '../../src/model/messages.js';
import { initialSnapshotRecord } from '../../src/node/bootstrap/bootstrap.js';
import { command, Net, storeOf, voters, type Wire } from '../support/net.js';

/** Milliseconds that suffice for many elections. */
const LONG = 60_000;

function cluster(...ids: string[]): Net {
  const net = new Net(ids);
  net.elect(ids[0] ?? 'a');
  net.propose(ids[0] ?? 'a', 'x');
  net.advance(500);
  return net;
}

/** Wipes the directories of stopped nodes and restarts them with their usual command. */
function lose(net: Net, ...ids: string[]): void {
  for (const id of ids) net.wipe(id);
  for (const id of ids) net.restart(id);
}

function inject(net: Net, to: string, from: string, message: ConsensusMessage, generation = 0): void {
  const store = storeOf(from, generation);
  net.step(to, { type: 'message', now: net.now, from: nodeId(from), store, message });
}

function recordOf(...ids: string[]): Configuration {
  const unbound = voters(...ids);
  return { ...unbound, voters: unbound.voters.map((voter) => ({ ...voter, store: storeOf(voter.id) })) };
}

/** A cluster that began with `a` alone, and has grown to three. */
function grown(): Net {
  const net = cluster('a');
  for (const [id, name] of ['b', 'c'].entries()) {
    net.join(name);
    const changes = [{ type: 'add', id: nodeId(name), address: `mem:${name}`, role: 'voter' } as const];
    net.step('a', { type: 'changeMembership', now: net.now, id, changes, expected: undefined, force: false });
    net.advance(2_000);
  }
  expect(net.node('c').state.configuration.voters).to.have.length(3);
  return net;
}

/** Returns the leader after the change. */
function change(net: Net, ...changes: MemberChange[]): string {
  const [leader] = net.leaders().filter(({ state }) => !state.stopped);
  if (leader === undefined) throw new Error('no leader');
  net.step(leader.id, { type: 'changeMembership', now: net.now, id: 1, changes, expected: undefined, force: false });
  net.advance(2_000);
  return leader.id;
}

function add(net: Net, name: string): void {
  net.join(name);
  change(net, { type: 'add', id: nodeId(name), address: `mem:${name}`, role: 'voter' });
}

/**
 * Gives the stopped nodes `b` and `c` the directories of a second cluster that 0.4.0 has begun while `a` was silent.
 * Its record binds no store for `a`, and its first term is far from those of the older cluster.
 */
function bootstrapWithoutA(net: Net): void {
  const ids = ['b', 'c'];
  const record = ids.reduce((each, id) => bindStore(each, nodeId(id), storeOf(id, 1)), voters('a', ...ids));
  for (const id of ids) {
    net.wipe(id);
    const hardState = { term: 1_000, votedFor: undefined };
    Object.assign(net.node(id), { snapshot: initialSnapshotRecord(record), hardState });
  }
  for (const id of ids) net.restart(id);
  net.advance(LONG);
}

/** `a`, `b` and `c` have grown by `added`. All of those are down, and `b` and `c` run a second cluster. */
function secondCluster(...added: string[]): Net {
  const net = new Net(['a', 'b', 'c'], { knowsInitialMembers: true });
  net.elect('a');
  net.propose('a', 'old');
  for (const name of added) add(net, name);
  net.advance(1_000);
  for (const id of ['a', 'b', 'c', ...added]) net.crash(id);
  bootstrapWithoutA(net);
  return net;
}

const codesOf = (net: Net, id: string): string[] =>
  net
    .node(id)
    .of('stop')
    .map(({ error }) => error.code);

describe('a bootstrap record that the host has stored (rule 21)', () => {
  it('binds an absent member without waiting for it', () => {
    const net = new Net(['a', 'b', 'c'], { configuration: recordOf('a', 'b', 'c') });
    net.crash('c');
    net.advance(2_000);
    const [first] = net.leaders();
    expect(first?.committedLog).to.equal('c-');
    net.crash(String(first?.id));
    net.restart('c');
    net.advance(5_000);
    expect(net.leaders(), 'the member that was absent votes at once').to.have.length(1);
  });

  it('is needed on one member only: the others vote for the candidate that binds their stores', () => {
    const net = new Net(['a', 'b', 'c'], { configuration: recordOf('a', 'b', 'c') });
    for (const id of ['b', 'c']) {
      net.crash(id);
      net.wipe(id, 0, 'joins');
      net.restart(id);
    }
    net.advance(3_000);
    expect(net.leaders().map(({ id }) => id)).to.deep.equal(['a']);
    expect(net.node('c').state.configuration).to.deep.equal({ ...recordOf('a', 'b', 'c'), origin: storeOf('a') });
  });

  it('gets no vote from a store that it does not bind', () => {
    const net = new Net(['a', 'b', 'c'], { configuration: recordOf('a', 'b', 'c') });
    for (const id of ['b', 'c']) net.crash(id);
    net.wipe('b', 1, 'joins');
    net.restart('b');
    net.advance(LONG);
    expect(net.messages('preVoteReply', 'b').filter(({ message }) => message.granted)).to.deep.equal([]);
    expect(net.leaders()).to.have.length(0);
  });
});

describe('a cluster that has grown from one node, which then loses its disk (rule 21)', () => {
  it('gets no second cluster: the empty node listens first, and never bootstraps afterwards', () => {
    const net = grown();
    net.crash('a');
    net.advance(5_000);
    net.cut(['a'], ['b', 'c']);
    net.wipe('a');
    net.restart('a');
    net.step('a', { type: 'listening', now: net.now, until: net.now + 1_000 });
    net.advance(900);
    expect(net.node('a').state.role).to.equal('follower');
    net.heal();
    net.advance(200);
    expect(codesOf(net, 'a')).to.deep.equal(['STORE_REFUSED']);
    for (const id of ['a', 'b', 'c']) net.crash(id);
    net.restart('a');
    net.advance(LONG);
    expect(net.node('a').log).to.equal('');
  });

  for (const met of [['b', 'c'], ['follower']])
    it(`permanently stops a second cluster when it connects to ${met.join(' and ')} of the older one`, () => {
      const net = grown();
      net.crash('a');
      net.advance(5_000);
      const follower = net.node('b').state.role === 'leader' ? 'c' : 'b';
      net.cut(['a'], ['b', 'c']);
      net.wipe('a');
      net.restart('a');
      net.advance(1_000);
      expect(net.node('a').state.role, 'no node could notify it').to.equal('leader');
      net.uncut('a', follower);
      if (met.length > 1) net.heal();
      net.settle();
      expect(net.node('a').of('stop').at(-1)?.error.message).to.include('second cluster');
      net.crash('a');
      net.restart('a');
      expect(codesOf(net, 'a')).to.deep.equal(['STORE_REFUSED', 'STORE_REFUSED']);
      expect([...codesOf(net, 'b'), ...codesOf(net, 'c')]).to.deep.equal([]);
      expect(net.leaders().filter(({ state }) => !state.stopped)).to.have.length(1);
    });

  it('stops a second cluster that meets an older leader which has committed nothing in its term', () => {
    const net = grown();
    net.crash('a');
    net.hold(({ message }) => message.type === 'appendReply');
    net.advance(5_000);
    net.cut(['a'], ['b', 'c']);
    net.wipe('a');
    net.restart('a');
    net.advance(1_000);
    expect(net.node('a').state.role, 'no node could notify it').to.equal('leader');
    const leader = net.node('b').state.role === 'leader' ? 'b' : 'c';
    net.uncut('a', leader);
    net.advance(300);
    expect(net.node(leader).state.role).to.equal('leader');
    expect(net.messages('storeRefused', leader)).to.have.length(0);
    expect(net.node('a').of('stop').at(-1)?.error.message).to.include('second cluster');
  });

  it('does not stop the older node for a leader that the second cluster has added', () => {
    const net = secondCluster();
    const first = net.node('b').state.role === 'leader' ? 'b' : 'c';
    net.join('d');
    const changes = [{ type: 'add', id: nodeId('d'), address: 'mem:d', role: 'voter' } as const];
    net.step(first, { type: 'changeMembership', now: net.now, id: 1, changes, expected: undefined, force: false });
    net.advance(3_000);
    net.step(first, { type: 'transfer', now: net.now, id: 2, target: nodeId('d') });
    net.advance(3_000);
    net.hold(({ to, message }) => to === 'a' && message.type === 'append');
    net.restart('a');
    net.advance(300);
    expect([codesOf(net, 'a'), codesOf(net, 'd')]).to.deep.equal([[], ['DATA_LOSS']]);
  });

  it('does not let the renewed node elect itself while it replays the entries in which it was the only voter', () => {
    const net = grown();
    const [first] = net.node('a').disk;
    if (first === undefined) throw new Error('no entry');
    net.crash('a');
    net.cut(['a'], ['b', 'c']);
    net.wipe('a', 1, 'joins');
    Object.assign(net.node('a'), { disk: [first], hardState: { term: 1, votedFor: undefined } });
    net.restart('a');
    expect(net.node('a').state.configuration.voters).to.have.length(1);
    net.advance(LONG);
    expect(net.node('a').state).to.include({ role: 'follower', term: 1 });
  });

  it('never bootstraps once it has followed a leader of the older cluster, even without an entry of it', () => {
    const net = new Net(['a']);
    net.step('a', { type: 'listening', now: 0, until: 1_000 });
    inject(net, 'a', 'b', { type: 'heartbeat', term: 2, commit: 0, round: 1, seat: 'none' });
    net.advance(LONG);
    expect(net.leaders()).to.have.length(0);
  });

  it('does not let a renewed node lead with the entries that an older build wrote before the record', () => {
    const net = new Net(['a']);
    net.step('a', { type: 'listening', now: 0, until: 1_000 });
    const entries = EntryBatch.pack(1, 1, 0, [command('x')]);
    inject(net, 'a', 'b', { type: 'append', term: 2, prevIndex: 0, prevTerm: 0, commit: 0, entries, seat: 'none' });
    net.advance(LONG);
    expect([net.node('a').log, net.leaders().length]).to.deep.equal(['x', 0]);
  });

  it('stops a copy from before the growth, although that does not know the node that refuses it', () => {
    const net = cluster('a');
    inject(net, 'a', 'b', { type: 'storeRefused', term: 3, outdated: true });
    net.settle();
    expect(net.node('a').of('stop')[0]?.error).to.include({ isOldCopy: true });
  });

  it('does not stop the older cluster because of an unknown node', () => {
    const net = grown();
    inject(net, 'b', 'x', { type: 'storeRefused', term: 50 });
    net.settle();
    expect(codesOf(net, 'b')).to.deep.equal([]);
  });
});

describe('a second cluster that has changed its members (rules 21 and 22)', () => {
  it('does not lead the intact node that it has just removed', () => {
    const net = secondCluster();
    const { log } = net.node('a');
    change(net, { type: 'remove', id: nodeId('a') });
    net.restart('a');
    net.advance(2_000);
    const seats = net.messages('heartbeat').filter(({ to }) => to === 'a');
    expect(seats.at(-1)?.message.seat).to.equal('none');
    expect(net.node('a').state.leader).to.equal(undefined);
    expect(net.node('a').log).to.equal(log);
  });

  it('does not lead an intact directory that replaces one of its own', () => {
    const net = cluster('a', 'b', 'c');
    const [store, build] = [storeOf('c', 9), { min: 1, max: 1 }];
    net.hold(({ to }) => to === 'c');
    net.step('a', { type: 'peerUp', now: net.now, peer: nodeId('c'), store, build });
    net.advance(500);
    expect(net.messages('heartbeat', 'a').findLast(({ to }) => to === 'c')?.message.seat).to.equal('none');
  });

  for (const isGrown of [false, true])
    it(`stops after a removal${isGrown ? ' and an addition' : ''}, when the older cluster is back`, () => {
      const net = secondCluster('d', 'e');
      if (isGrown) add(net, 'x');
      change(net, { type: 'remove', id: nodeId('a') });
      net.advance(LONG);
      net.cut(['x'], ['a', 'd', 'e']);
      for (const id of ['a', 'd', 'e']) net.restart(id);
      net.advance(LONG);
      for (const id of ['b', 'c']) expect(net.node(id).of('stop')[0]?.error.message).to.include('second cluster');
      expect(['a', 'd', 'e'].flatMap((id) => codesOf(net, id))).to.deep.equal([]);
      const leaders = net.leaders().filter(({ state }) => !state.stopped);
      expect(leaders.map(({ committedLog }) => committedLog.includes('old'))).to.deep.equal([true]);
    });

  it('stops when it meets only the leader of the older one', () => {
    const net = secondCluster('d', 'e');
    add(net, 'x');
    net.cut(['b', 'c', 'x'], ['a', 'd', 'e']);
    for (const id of ['a', 'd', 'e']) net.restart(id);
    net.elect('d');
    net.advance(1_000);
    net.uncut('b', 'd');
    net.settle();
    expect(codesOf(net, 'b')).to.deep.equal(['STORE_REFUSED']);
  });

  it('does not stop the older node by the pre-vote request of a new member', () => {
    const net = secondCluster();
    add(net, 'x');
    for (const id of ['b', 'c']) net.crash(id);
    net.restart('a');
    net.advance(10_000);
    expect(net.messages('preVoteRequest', 'x').some(({ to }) => to === 'a')).to.equal(true);
    expect(codesOf(net, 'a')).to.deep.equal([]);
  });

  it('is not suspected if a new member has yet to commit the renewal of this node', () => {
    const net = cluster('a', 'b', 'c');
    const request = { type: 'preVoteRequest', term: 2, lastIndex: 9, lastTerm: 1 } as const;
    inject(net, 'b', 'x', { ...request, seat: 'offered', standing: 'taken', bindsOtherStore: true });
    net.settle();
    expect(codesOf(net, 'b')).to.deep.equal([]);
  });

  it('is not suspected if a removed member knows an earlier store of this node', () => {
    const net = cluster('a', 'b', 'c');
    change(net, { type: 'remove', id: nodeId('c') });
    const request = { type: 'preVoteRequest', term: 2, lastIndex: 1, lastTerm: 1 } as const;
    inject(net, 'b', 'c', { ...request, seat: 'none', standing: 'taken', bindsOtherStore: true });
    net.settle();
    expect(codesOf(net, 'b')).to.deep.equal([]);
  });
});

describe('the automatic bootstrap (rule 21)', () => {
  for (const ids of [
    ['a', 'b'],
    ['a', 'b', 'c'],
    ['a', 'b', 'c', 'd', 'e'],
  ])
    it(`waits for one silent member of ${ids.length} however long, and begins when that arrives`, () => {
      const net = new Net(ids);
      net.crash('b');
      net.advance(10 * LONG);
      expect(net.messages('voteRequest')).to.deep.equal([]);
      net.restart('b');
      net.advance(3_000);
      const record = { ...recordOf(...ids), origin: storeOf('a') };
      expect(net.leaders().map(({ state }) => state.configuration)).to.deep.equal([record]);
    });

  it('does not count a member that connects again and again, but never responds', () => {
    const net = new Net(['a', 'b', 'c']);
    net.crash('c');
    for (let starts = 0; starts < 30; starts++) {
      for (const id of ['a', 'b']) net.up(id, 'c');
      net.advance(2_000);
      for (const id of ['a', 'b']) net.down(id, 'c');
    }
    expect(net.messages('voteRequest')).to.deep.equal([]);
  });

  it('begins no second cluster on two lost disks beside a silent third, nor when that is back', () => {
    const net = cluster('a', 'b', 'c');
    const { log } = net.node('a');
    for (const id of ['a', 'b', 'c']) net.crash(id);
    lose(net, 'b', 'c');
    net.advance(10 * LONG);
    expect(net.leaders()).to.have.length(0);
    net.restart('a');
    net.advance(LONG);
    expect(['a', 'b', 'c'].map((id) => net.node(id).log)).to.deep.equal([log, '', '']);
    expect(net.leaders()).to.have.length(0);
  });

  it('never proceeds without a member at whose address another cluster runs', () => {
    const net = new Net(['a', 'b', 'c']);
    net.crash('a');
    for (const id of ['b', 'c', 'b']) net.step(id, { type: 'otherCluster', now: net.now, peer: nodeId('a') });
    net.advance(LONG);
    expect(net.leaders()).to.have.length(0);
    expect(net.node('b').of('bootstrapBlocked')).to.have.length(1);
    net.restart('a');
    net.advance(3_000);
    expect(net.leaders(), 'the member itself runs there now').to.have.length(1);
  });

  it('extends its listening period if the event loop was blocked', () => {
    const net = new Net(['a']);
    net.step('a', { type: 'listening', now: 0, until: 1_000 });
    net.now = 1_500;
    net.advance(100);
    expect(net.leaders()).to.have.length(0);
    net.advance(500);
    expect(net.leaders()).to.have.length(1);
  });

  it('sends no request to a non-member, which may have its own group with the same name', () => {
    const net = new Net(['a']);
    net.step('a', { type: 'listening', now: 0, until: 1_000 });
    net.join('x');
    expect(net.messages('preVoteRequest', 'a')).to.have.length(0);
  });

  it('never proceeds without a member that has a record, even if that is not known to be committed', () => {
    const net = new Net(['a', 'b', 'c']);
    net.hold(({ message }) => message.type === 'appendReply');
    net.elect('a');
    for (const id of ['a', 'b', 'c']) net.crash(id);
    lose(net, 'b', 'c');
    net.restart('a');
    net.heal();
    net.advance(LONG);
    expect(net.node('a').state.seated).to.equal(false);
    expect(net.leaders()).to.have.length(0);
  });

  it('waits for a first leader that has sent nothing, and needs no such leader once a member has its record', () => {
    for (let seed = 1; seed <= 20; seed++)
      for (const hasSentRecord of [false, true]) {
        const net = new Net(['a', 'b', 'c'], { seed, options: { maxAppendBytes: 1 } });
        net.hold(({ message }) => message.type === 'append');
        net.elect('a');
        const first = net.queue.find(({ to, message }) => to === 'b' && message.type === 'append');
        if (first === undefined) throw new Error('no append');
        if (hasSentRecord) net.deliverOne(first);
        net.sync('b');
        expect(net.node('b').log).to.equal(hasSentRecord ? 'c' : '');
        net.crash('a');
        net.advance(10_000);
        expect(net.leaders(), `seed ${seed}`).to.have.length(hasSentRecord ? 1 : 0);
        for (const id of ['b', 'c']) net.crash(id);
        for (const id of ['a', 'b', 'c']) net.restart(id);
        net.heal();
        net.advance(10_000);
        expect(net.leaders(), `seed ${seed}`).to.have.length(1);
      }
  });

  it('votes for an empty candidate that proposes no stores, as those of older builds', () => {
    const net = new Net(['a', 'b', 'c']);
    const empty = { lastIndex: 0, lastTerm: 0, seat: 'none', standing: 'none' } as const;
    inject(net, 'b', 'a', { type: 'voteRequest', term: 1, transfer: false, ...empty });
    net.sync('b');
    expect(net.node('b').hardState).to.deep.equal({ term: 1, votedFor: 'a' });
  });

  it('sends no refusal in term 0, at which older builds close the connection', () => {
    const net = cluster('a', 'b', 'c');
    for (const id of ['a', 'c']) net.crash(id);
    lose(net, 'c');
    net.advance(5_000);
    expect(net.messages('preVoteRequest', 'b')).to.not.have.length(0);
    expect(net.sent.filter(({ message }) => message.term === 0)).to.deep.equal([]);
  });

  it('records the initial stores in the first entries, before any command', () => {
    const net = new Net(['a', 'b', 'c']);
    net.hold(({ message }) => message.type === 'append');
    net.elect('a');
    net.propose('a', 'x');
    const [first, second] = net.messages('append', 'a');
    expect(first?.message.entries?.count).to.equal(2);
    expect(second).to.not.equal(undefined);
    for (const id of ['a', 'b', 'c'])
      expect(findMember(net.node('a').state.configuration, nodeId(id))?.store).to.equal(storeOf(id));
  });

  it('binds a voter of the first leader even if it has disconnected, and gets its vote again', () => {
    const net = new Net(['a', 'b', 'c', 'd', 'e']);
    const isLastVote = ({ from, message }: Wire) => from === 'c' && message.type === 'voteReply';
    net.hold((wire) => isLastVote(wire) || wire.message.type === 'append');
    net.hold(({ to, message }) => ['d', 'e'].includes(to) && message.type === 'voteRequest');
    net.advance(1);
    for (let tries = 0; tries < 10 && !net.queue.some(isLastVote); tries++) {
      net.now += 5_000;
      net.step('a', { type: 'tick', now: net.now });
      net.settle();
    }
    expect(net.node('b').hardState.votedFor).to.equal('a');
    net.crash('b');
    for (const wire of net.queue.filter(isLastVote)) net.deliverOne(wire);
    expect(net.node('a').state.role).to.equal('leader');
    net.sync('a');
    expect(net.node('a').log).to.equal('c-');
    for (const id of ['a', 'c', 'd', 'e']) net.crash(id);
    for (const id of ['a', 'b', 'c']) net.restart(id);
    net.heal();
    net.advance(LONG);
    expect(net.leaders().map(({ id }) => id)).to.deep.equal(['a']);
  });

  it('two empty stores of three do not bootstrap beside one that has participated', () => {
    const net = cluster('a', 'b', 'c');
    for (const id of ['a', 'b', 'c']) net.crash(id);
    lose(net, 'b', 'c');
    net.restart('a');
    net.advance(LONG);
    expect(net.leaders()).to.have.length(0);
    expect(net.node('b').of('latecomer').length + net.node('c').of('latecomer').length).to.be.above(0);
    expect(net.node('a').log).to.match(/x$/);
  });

  it('remembers an earlier bootstrap across a restart, even if no peer can report it', () => {
    const net = cluster('a', 'b', 'c');
    for (const id of ['a', 'b', 'c']) net.crash(id);
    lose(net, 'b', 'c');
    net.restart('a');
    net.advance(5_000);
    for (const id of ['a', 'b', 'c']) net.crash(id);
    for (const id of ['b', 'c']) net.restart(id);
    net.advance(LONG);
    expect(net.leaders()).to.have.length(0);
  });

  it('an empty store and a lagging one cannot elect a leader together', () => {
    const net = new Net(['a', 'b', 'c'], { unbound: ['c'] });
    net.crash('c');
    net.elect('a');
    net.advance(500);
    net.crash('b');
    net.restart('c');
    net.advance(500);
    net.propose('a', 'y');
    net.advance(500);
    expect(net.node('c').committedLog).to.match(/y$/);
    net.crash('a');
    net.crash('c');
    net.restart('b');
    lose(net, 'c');
    net.advance(LONG);
    expect(net.leaders(), 'b knows neither the store of c nor y').to.have.length(0);
    net.restart('a');
    net.advance(LONG);
    expect(net.leaders()[0]?.committedLog).to.contain('y');
    expect(net.node('c').of('stop')[0]?.error.code).to.equal('STORE_REFUSED');
  });

  it('leaves the log of a directory alone that returns after all members have bootstrapped on empty ones', () => {
    const net = cluster('a', 'b', 'c');
    const { store, hardState, snapshot, disk, noted, notes, log } = net.node('a');
    for (const id of ['a', 'b', 'c']) net.crash(id);
    lose(net, 'a', 'b', 'c');
    net.propose(net.elect('b').id, 'y', 'z');
    net.advance(500);
    net.crash('a');
    Object.assign(net.node('a'), { store, hardState, snapshot, disk, noted, notes });
    net.restart('a');
    net.advance(LONG);
    expect([net.node('a').log, net.node('a').state.leader]).to.deep.equal([log, undefined]);
  });

  it('separately bootstrapped clusters do not merge: the later one stops, and the other keeps its log', () => {
    const net = cluster('a', 'b', 'c');
    for (const id of ['a', 'b', 'c']) net.crash(id);
    bootstrapWithoutA(net);
    const [second] = net.leaders();
    expect(second, 'no running node could have reported it').to.not.equal(undefined);
    net.propose(String(second?.id), 'z');
    net.settle();
    const kept = net.node('a').log;
    net.restart('a');
    net.advance(LONG);
    expect(net.node('a').log).to.equal(kept);
    const [stop] = second?.of('stop') ?? [];
    expect(stop?.error.code).to.equal('DATA_LOSS');
    expect(stop?.error.message).to.include('a has committed entries up to');
    expect(net.leaders().filter((node) => !node.state.stopped)).to.have.length(0);
  });

  it('a node of another cluster does not stop the cluster that tries to add it', () => {
    const net = cluster('a', 'b', 'c');
    net.join('d');
    net.step('a', {
      type: 'changeMembership',
      now: net.now,
      id: 1,
      changes: [{ type: 'add', id: nodeId('d'), address: 'mem:d', role: 'learner' }],
      expected: undefined,
      force: false,
    });
    const { term } = net.node('a').state;
    const mine = { term, accepted: false, prevIndex: 3, hintIndex: 50, hintTerm: 1, committed: true } as const;
    inject(net, 'a', 'd', { type: 'appendReply', ...mine });
    expect(net.node('a').of('stop')).to.have.length(0);
    expect(net.node('a').of('peerFault').at(-1)?.why).to.include('separately bootstrapped');
  });
});

describe('a store with a seat', () => {
  it('rejects the messages and the term of a sender that does not know it', () => {
    const net = cluster('a', 'b', 'c');
    const { term, leader } = net.node('b').state;
    const log = net.node('b').log;
    const strangers: ConsensusMessage[] = [
      { type: 'heartbeat', term: term + 5, commit: 0, round: 1, seat: 'none' },
      { type: 'append', term: term + 5, prevIndex: 0, prevTerm: 0, commit: 0, entries: undefined, seat: 'none' },
      {
        type: 'voteRequest',
        term: term + 5,
        lastIndex: 99,
        lastTerm: 9,
        transfer: true,
        seat: 'none',
        standing: 'none',
      },
    ];
    for (const message of strangers) inject(net, 'b', 'c', message, 9);
    net.settle();
    expect(net.node('b').state).to.include({ term, leader });
    expect(net.node('b').log).to.equal(log);
  });

  it('is not stopped by the refusal of another cluster that has a node of the same name', () => {
    const net = cluster('a', 'b', 'c');
    inject(net, 'b', 'c', { type: 'storeRefused', term: 50 }, 9);
    inject(net, 'b', 'c', { type: 'memberRemoved', term: 50 }, 9);
    expect(net.node('b').of('stop')).to.have.length(0);
    inject(net, 'b', 'c', { type: 'storeRefused', term: 50 });
    expect(net.node('b').of('stop')).to.have.length(1);
  });

  it('does not vote for a candidate that lacks its committed entries, whatever the last term', () => {
    const net = cluster('a', 'b', 'c');
    net.crash('a');
    net.now += 10_000;
    const { commitIndex, term } = net.node('b').state;
    inject(net, 'b', 'c', { type: 'preVoteRequest', term: term + 9, lastIndex: commitIndex - 1, lastTerm: term + 5 });
    net.settle();
    expect(net.messages('preVoteReply', 'b').at(-1)?.message.granted).to.equal(false);
  });
});

describe('detected data loss (rule 22)', () => {
  it('a deposed leader that meets a member which was bound since steps down, and reports no loss', () => {
    const net = new Net(['a', 'b', 'c'], { unbound: ['c'] });
    net.crash('c');
    net.elect('a');
    const { term } = net.node('a').state;
    const seated = { accepted: false, prevIndex: 0, hintIndex: 4, hintTerm: term + 1, committed: true } as const;
    inject(net, 'a', 'c', { type: 'appendReply', term: term + 1, ...seated });
    expect(codesOf(net, 'a')).to.deep.equal([]);
    expect(net.node('a').state).to.include({ role: 'follower', term: term + 1 });
  });

  it("a leader that lacks a member's committed entries stops, and the member keeps them", () => {
    const net = cluster('a', 'b', 'c');
    const older = { disk: [...net.node('c').disk], hardState: net.node('c').hardState, noted: net.node('c').noted };
    net.crash('b');
    for (const text of ['p', 'q', 'r']) {
      net.propose('a', text);
      net.settle();
    }
    net.advance(300);
    net.crash('a');
    net.crash('c');
    // c is restored from a copy that is indistinguishable from the original.
    Object.assign(net.node('c'), older);
    net.restart('b');
    net.restart('c');
    net.advance(LONG);
    const [leader] = net.leaders();
    expect(leader?.committedLog).to.not.contain('p');
    const kept = net.node('a').log;
    net.restart('a');
    net.advance(2_000);
    expect(net.node('a').log, 'no committed entry is dropped').to.equal(kept);
    expect(leader?.of('stop')[0]?.error.code).to.equal('DATA_LOSS');
  });

  it('the commit index survives a restart, and no leader overrides it', () => {
    const net = cluster('a', 'b', 'c');
    net.crash('b');
    const { commitIndex } = net.node('b').state;
    net.restart('b');
    expect(net.node('b').state.commitIndex).to.equal(commitIndex);
    expect(net.node('b').of('commit').at(-1)?.index).to.equal(commitIndex);
  });
});

describe('an old copy of a store', () => {
  const start = (opened: number, draw: number): number => 2 ** 52 + opened * 2 ** 20 + draw;
  const connect = (net: Net, to: string, peer: string, incarnation: number, history?: number[]): void => {
    net.step(to, {
      type: 'peerUp',
      now: net.now,
      peer: nodeId(peer),
      store: storeOf(peer),
      build: { min: 1, max: 1 },
      incarnation,
      history,
    });
  };

  it('is rejected by a peer that has seen a later start, even after that peer restarts', () => {
    const net = cluster('a', 'b', 'c');
    connect(net, 'b', 'c', start(4, 1));
    net.settle();
    net.crash('b');
    net.restart('b');
    connect(net, 'b', 'c', start(3, 7));
    net.settle();
    expect(net.messages('storeRefused', 'b').at(-1)?.message.outdated).to.equal(true);
    expect([...net.node('b').state.outdated]).to.deep.equal([storeOf('c')]);
    const [stop] = net.node('c').of('stop');
    expect(stop?.error.code).to.equal('STORE_REFUSED');
    expect(stop?.error.message).to.include('old copy').and.to.include('[OLD_COPY c]');

    // The old copy is still rejected after its start count has caught up with the original's.
    net.crash('c');
    const before = net.node('c').of('stop').length;
    net.restart('c');
    expect(net.node('c').of('stop')).to.have.length(before + 1);
    expect(net.node('c').of('stop').at(-1)?.error.message).to.include('old copy');
  });

  it('is detected by an initial member, which persists peer starts with its first vote', () => {
    const net = new Net(['a', 'b', 'c']);
    connect(net, 'b', 'a', start(4, 1));
    connect(net, 'b', 'c', start(5, 1));
    expect(net.node('b').of('write'), 'no write for each of them').to.have.length(0);
    net.elect('a');
    const [first] = net.node('b').of('write');
    expect(first?.hardState).to.include({ term: 1 });
    expect([...decodeNotes(first?.notes).starts.values()]).to.deep.equal([start(4, 1), start(5, 1)]);
  });

  it('is detected by an initial member that finds no majority', () => {
    const net = new Net(['a', 'b', 'c', 'd', 'e']);
    for (const id of ['a', 'd', 'e']) net.crash(id);
    connect(net, 'b', 'c', start(4, 1));
    net.advance(5_000);
    expect(net.node('b').state.term).to.equal(0);
    net.crash('b');
    net.restart('b');
    connect(net, 'b', 'c', start(3, 7));
    expect([...net.node('b').state.outdated]).to.deep.equal([storeOf('c')]);
  });

  it('is detected if it runs beside the original with the same open count', () => {
    const net = cluster('a', 'b', 'c');
    connect(net, 'b', 'c', start(4, 1));
    connect(net, 'b', 'c', start(4, 2));
    expect(net.messages('storeRefused', 'b')).to.have.length(1);
  });

  it('is not suspected if starts are uncounted or increasing', () => {
    const net = cluster('a', 'b', 'c');
    for (const incarnation of [900, 5, start(4, 9), 7, start(5, 1), start(5, 1), start(6, 0)])
      connect(net, 'b', 'c', incarnation);
    expect(net.messages('storeRefused', 'b')).to.have.length(0);
  });

  it('is refused although it was opened more often than the original, since its history lacks a start', () => {
    const net = cluster('a', 'b', 'c');
    connect(net, 'b', 'c', start(4, 1), [start(3, 5), start(4, 1)]);
    net.settle();
    net.crash('b');
    net.restart('b');
    connect(net, 'b', 'c', start(9, 2), [start(3, 5), start(9, 2)]);
    expect([...net.node('b').state.outdated]).to.deep.equal([storeOf('c')]);
  });

  it('is not suspected for a start under an older build, which is in no history', () => {
    const net = cluster('a', 'b', 'c');
    connect(net, 'b', 'c', start(3, 5), [start(3, 5)]);
    connect(net, 'b', 'c', start(4, 1));
    connect(net, 'b', 'c', start(5, 2), [start(3, 5), start(5, 2)]);
    expect(net.messages('storeRefused', 'b')).to.have.length(0);
  });

  it('stops permanently if a peer has found its original running', () => {
    const net = cluster('a', 'b', 'c');
    net.step('c', { type: 'originalRunning', now: net.now });
    net.settle();
    net.crash('c');
    net.restart('c');
    expect(codesOf(net, 'c')).to.deep.equal(['STORE_REFUSED', 'STORE_REFUSED']);
    expect(net.node('c').of('stop')[1]?.error.message).to.include('is a copy');
  });

  it('gets the entries again that it has acknowledged and lost, if it was made during the last run', () => {
    const net = cluster('a', 'b', 'c');
    const older = { disk: [...net.node('c').disk], hardState: net.node('c').hardState, noted: net.node('c').noted };
    for (const text of ['p', 'q']) net.propose('a', text);
    net.advance(300);
    net.crash('c');
    Object.assign(net.node('c'), older);
    net.restart('c');
    net.crash('b');
    net.propose('a', 'r');
    net.advance(500);
    expect(net.node('a').of('peerFault')[0]?.why).to.include('has lost entry');
    expect(net.node('a').committedLog).to.contain('r');
    expect(net.node('c').committedLog).to.equal(net.node('a').committedLog);
  });

  it('is reported without stopping a node if both sides see each other as old copies', () => {
    const net = cluster('a', 'b', 'c');
    for (const draw of [1, 2]) {
      connect(net, 'b', 'c', start(4, draw));
      connect(net, 'c', 'b', start(4, draw));
    }
    net.settle();
    for (const id of ['b', 'c']) {
      expect(net.node(id).of('peerFault')[0]?.why).to.include("each other's data directory");
      expect(codesOf(net, id)).to.deep.equal([]);
    }
  });

  it('has all its messages ignored', () => {
    const net = cluster('a', 'b', 'c');
    connect(net, 'b', 'c', start(4, 1));
    connect(net, 'b', 'c', start(2, 1));
    const { term } = net.node('b').state;
    inject(net, 'b', 'c', { type: 'voteRequest', term: term + 3, lastIndex: 99, lastTerm: 99, transfer: true });
    expect(net.node('b').state.term).to.equal(term);
  });
});
