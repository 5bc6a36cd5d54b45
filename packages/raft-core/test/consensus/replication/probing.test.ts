import { expect } from 'chai';
import { describe, it } from 'mocha';
import { nodeId } from '../../../src/model/ids.js';
import { Net, storeOf } from '../../support/net.js';

/** The number of entries sent to `to` since message number `since`. */
function entriesSent(net: Net, to: string, since: number): number {
  return net.sent
    .slice(since)
    .reduce(
      (sum, wire) => sum + (wire.to === to && wire.message.type === 'append' ? (wire.message.entries?.count ?? 0) : 0),
      0,
    );
}

function write(net: Net, id: string, count: number): void {
  for (let i = 0; i < count; i++) {
    net.propose(id, 'x');
    net.settle();
  }
}

describe("probing for a follower's match index", () => {
  for (const compacted of [false, true]) {
    it(`begins at the log's end${compacted ? ', so that compaction forces no snapshot' : ', and repeats nothing'}`, () => {
      // A seed with which c does not campaign first.
      const net = new Net(['a', 'b', 'c'], { seed: 2 });
      net.elect('a');
      write(net, 'a', 100);
      net.advance(200);
      net.crash('a');
      write(net.elect('b') && net, 'b', 50);
      if (compacted) net.record('b', 60);
      net.advance(200);
      const lacks = net.node('b').state.log.lastIndex - net.node('a').disk.length;
      const before = net.sent.length;
      net.restart('a');
      net.settle();
      expect(net.node('a').log).to.equal(net.node('a').log.slice(0, -50) + 'x'.repeat(50));
      expect(net.node('a').state.log.lastIndex).to.equal(net.node('b').state.log.lastIndex);
      expect(net.node('a').of('fetchSnapshot')).to.have.length(0);
      expect(entriesSent(net, 'a', before)).to.equal(lacks);
    });
  }

  it('continues after a response to an older message', () => {
    const net = new Net(['a', 'b', 'c']);
    net.elect('a');
    net.advance(200);
    net.hold(({ to }) => to === 'c');
    write(net, 'a', 10);
    net.down('a', 'c');
    net.up('a', 'c');
    const progress = net.node('a').state.leadership?.peers.get(nodeId('c'));
    const matchIndex = (progress?.matchIndex ?? 0) + 1;
    const { term } = net.node('a').state;
    const message = { type: 'appendReply', term, accepted: true, matchIndex } as const;
    net.step('a', { type: 'message', now: net.now, from: nodeId('c'), store: storeOf('c'), message });
    expect(progress).to.include({ matchIndex, state: 'probe' });
  });

  it('does not restart at index 1 if a follower reconnects while the log is compacted', () => {
    const net = new Net(['a', 'b', 'c']);
    net.elect('a');
    write(net, 'a', 20);
    net.crash('c');
    net.step('a', { type: 'transfer', now: net.now, id: 1, target: net.node('b').id });
    net.settle();
    for (let times = 0; times < 3; times++) {
      net.down('b', 'c');
      net.up('b', 'c');
      net.advance(300);
    }
    write(net, 'b', 20);
    net.record('b', 30);
    net.restart('c');
    net.settle();
    expect(net.node('c').of('fetchSnapshot')).to.have.length(0);
    expect(net.node('c').state.log.lastIndex).to.equal(net.node('b').state.log.lastIndex);
  });

  for (const [what, options] of [
    ['by a window of messages', {}],
    ['one message at a time', { maxInflightMessages: 1 }],
  ] as const) {
    it(`sends nothing twice over a slow link (${what})`, () => {
      const net = new Net(['a', 'b', 'c'], { options });
      net.elect('a');
      net.advance(200);
      const before = net.sent.length;
      // Heartbeats overtake the delayed entries.
      net.hold(({ from, to, message }) => from === 'a' && to === 'c' && message.type === 'append');
      write(net, 'a', 30);
      net.advance(20_000);
      expect(net.node('c').state.leader).to.equal('a');
      net.holds = [];
      net.settle();
      expect(net.node('c').state.log.lastIndex).to.equal(net.node('a').state.log.lastIndex);
      expect(entriesSent(net, 'c', before)).to.equal(30);
    });

    it(`detects lost messages on an open connection (${what})`, () => {
      const net = new Net(['a', 'b', 'c'], { options });
      net.elect('a');
      net.advance(200);
      net.propose('a', 'x', 'y');
      net.queue = net.queue.filter(({ to }) => to !== 'c');
      net.settle();
      expect(net.node('c').state.log.lastIndex).to.be.below(net.node('a').state.log.lastIndex);
      net.advance(2_500);
      expect(net.node('c').state.log.lastIndex).to.equal(net.node('a').state.log.lastIndex);
    });
  }

  it('does not mistake a slow disk for message loss', () => {
    const net = new Net(['a', 'b', 'c']);
    net.elect('a');
    net.advance(200);
    const before = net.sent.length;
    net.propose('a', 'x', 'y');
    net.advance(10_000, ['c']);
    expect(entriesSent(net, 'c', before)).to.equal(2);
    net.settle();
    expect(net.node('a').state.leadership?.peers.get(net.node('c').id)?.matchIndex).to.equal(4);
  });
});

describe('an installed snapshot', () => {
  it('is acknowledged again until the leader knows, however long the app takes to load it', () => {
    const net = new Net(['a', 'b', 'c']);
    net.elect('a');
    net.advance(100);
    net.crash('c');
    write(net, 'a', 10);
    net.record('a');
    net.restart('c');
    const toLeader = ({ from, message }: (typeof net.queue)[number]): boolean =>
      from === 'c' && message.type === 'appendReply';
    // Run until c starts the installation and acknowledges it. That acknowledgement is lost.
    for (let steps = 0; net.node('c').install === undefined; steps++) {
      expect(steps).to.be.below(100);
      const wires = net.queue;
      net.queue = [];
      for (const wire of wires) net.deliverOne(wire);
      net.endFetch('c');
      net.sync('c');
    }
    expect(net.queue.some(toLeader)).to.equal(true);
    net.queue = net.queue.filter((wire) => !toLeader(wire));
    const { install } = net.node('c');
    for (let beats = 0; beats < 5; beats++) {
      // `settle` would end the installation.
      net.now += 100;
      for (const id of ['a', 'b', 'c']) net.step(id, { type: 'tick', now: net.now });
      for (let hops = 0; hops < 6; hops++) {
        const wires = net.queue;
        net.queue = [];
        for (const wire of wires) net.deliverOne(wire);
        for (const id of ['a', 'b', 'c']) net.sync(id);
      }
    }
    expect(net.node('c').install).to.equal(install);
    expect(net.node('a').state.leadership?.peers.get(net.node('c').id)?.matchIndex).to.equal(
      net.node('a').state.log.lastIndex,
    );
  });
});
