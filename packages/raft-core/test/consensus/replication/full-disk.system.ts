import { expect } from 'chai';
import { describe, it } from 'mocha';
import { nodeId } from '../../../src/model/ids.js';
import { Net } from '../../support/net.js';

/** A cluster led by `a`, in which the disks of `full` reject all further entries. */
function withFullDisks(full: readonly string[], ids: readonly string[] = ['a', 'b', 'c']): Net {
  const net = new Net(ids);
  net.elect('a');
  net.propose('a', 'x');
  net.settle(full);
  for (const id of full) net.refuse(id);
  return net;
}

/** Advances time while the disks keep rejecting writes. */
function wait(net: Net, milliseconds: number, full: readonly string[]): void {
  for (let passed = 0; passed < milliseconds; passed += 250) {
    for (const id of full) net.refuse(id);
    net.advance(250, full);
  }
}

describe('rule 17: a full disk', () => {
  it('of only the leader: the followers commit its entries, and one of them takes over', () => {
    const net = withFullDisks(['a']);
    const { term } = net.node('a').state;
    wait(net, 1000, ['a']);
    const [leader] = net.leaders();
    expect(leader?.id).to.be.oneOf(['b', 'c']);
    expect(leader?.state.term).to.equal(term + 1);
    expect(leader?.committedLog).to.include('x');
    expect(net.messages('timeoutNow', 'a')).to.have.length(1);
    wait(net, 20_000, ['a']);
    expect(net.leaders(), 'the full one does not want it back').to.deep.equal([leader]);
    net.settle();
    net.advance(200);
    expect(net.node('a').log).to.equal(leader?.log);
  });

  it('of all nodes: the leader stays indefinitely to serve reads', () => {
    const all = ['a', 'b', 'c'];
    const net = withFullDisks(all);
    const { term } = net.node('a').state;
    wait(net, 30_000, all);
    expect(net.leaders().map((n) => [n.id, n.state.term])).to.deep.equal([['a', term]]);
    net.step('a', { type: 'read', now: net.now, id: 1 });
    net.settle(all);
    expect(net.node('a').of('readReady')).to.have.length(1);
    expect(net.node('a').state.openWrites, 'the entry is not lost').to.have.length(1);
    net.settle();
    net.advance(200);
    for (const id of all) expect(net.node(id).committedLog).to.match(/x$/);
  });

  it('of a majority: the leader does not transfer to the node with space, which could commit nothing', () => {
    const net = withFullDisks(['a', 'b']);
    const { term } = net.node('a').state;
    wait(net, 10_000, ['a', 'b']);
    expect(net.node('c').log, 'it has the entry').to.match(/x$/);
    expect(net.leaders().map((n) => [n.id, n.state.term])).to.deep.equal([['a', term]]);
  });

  it('of the only voter: it remains leader', () => {
    const net = withFullDisks(['a'], ['a']);
    wait(net, 30_000, ['a']);
    expect(net.leaders()).to.have.length(1);
  });

  it('that also hangs makes the leader step down', () => {
    const net = withFullDisks(['a', 'b', 'c']);
    wait(net, 2000, ['a', 'b', 'c']);
    net.advance(2500, ['a', 'b', 'c']);
    expect(net.node('a').state.role).not.to.equal('leader');
  });

  it('of a follower: it still votes in every term, and its votes survive a crash that loses its entries', () => {
    const net = withFullDisks(['b']);
    net.crash('a');
    net.now += 5000;
    net.step('c', { type: 'tick', now: net.now });
    net.settle(['b']);
    expect(net.leaders(), 'its vote is not durable yet').to.deep.equal([]);
    const votes = net.messages('voteReply', 'b').filter(({ to }) => to === nodeId('c'));
    expect(votes, 'and has not left').to.deep.equal([]);
    net.refuse('b');
    net.settle(['b']);
    const c = net.node('c');
    expect([c.state.role, net.node('b').log]).to.deep.equal(['leader', 'c-']);
    net.crash('b');
    net.restart('b');
    expect(net.node('b').state).to.include({ term: c.state.term, votedFor: nodeId('c') });
    net.settle();
    net.advance(200);
    expect(net.node('b').committedLog).to.equal(c.committedLog);
  });

  it('of a follower: no hard state that was written later is replaced by an older one', () => {
    const net = withFullDisks(['b']);
    net.crash('a');
    net.now += 5000;
    net.step('c', { type: 'tick', now: net.now });
    net.settle(['b']);
    net.refuse('b');
    const { hardState } = net.node('b');
    net.sync('b');
    expect(net.node('b').hardState).to.deep.equal(hardState);
  });

  it('of a follower: it neither campaigns nor accepts a transfer until there is space', () => {
    const net = withFullDisks(['b']);
    net.crash('a');
    net.crash('c');
    wait(net, 10_000, ['b']);
    expect(net.messages('preVoteRequest', 'b')).to.deep.equal([]);
    const { term } = net.node('b').state;
    net.step('b', {
      type: 'message',
      now: net.now,
      from: nodeId('a'),
      store: net.node('a').store,
      message: { type: 'timeoutNow', term },
    });
    expect(net.node('b').state).to.include({ role: 'follower', term });
    net.sync('b');
    net.advance(3000);
    expect(net.node('b').state.role).to.equal('preCandidate');
  });
});
