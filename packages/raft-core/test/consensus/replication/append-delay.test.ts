import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { ConsensusOptions } from '../../../src/consensus/options.js';
import { nodeId } from '../../../src/model/ids.js';
import { Net } from '../../support/net.js';

const DELAY = 20;

function write(net: Net, count: number, apart = 1): void {
  for (let i = 0; i < count; i++) {
    net.advance(apart);
    net.propose('a', 'x');
    net.settle();
  }
}

function led(options: Partial<ConsensusOptions> = {}): Net {
  const net = new Net(['a', 'b', 'c'], { options: { appendDelay: DELAY, ...options } });
  net.elect('a');
  net.advance(200);
  return net;
}

/** Entries of the leader that a follower does not have. */
const lacks = (net: Net, id: string): number => net.node('a').state.log.lastIndex - net.node(id).state.log.lastIndex;
const uncommitted = (net: Net): number => net.node('a').state.log.lastIndex - net.node('a').state.commitIndex;

/** b makes the majority, and entries for c are held back. */
function busy(options: Partial<ConsensusOptions> = {}): Net {
  const net = led(options);
  write(net, 12);
  expect([lacks(net, 'b'), lacks(net, 'c'), uncommitted(net)]).to.deep.equal([0, 3, 0]);
  return net;
}

describe('a follower that the majority of a busy leader does not need', () => {
  it('gets one batch per delay, and no separate commit notices', () => {
    const net = busy();
    const before = net.sent.length;
    write(net, 100);
    const sent = (id: string, type: string): number =>
      net.sent.slice(before).filter(({ to, message }) => to === id && message.type === type).length;
    expect([sent('b', 'append'), sent('c', 'append')]).to.deep.equal([100, 100 / DELAY]);
    expect(sent('c', 'heartbeat')).to.be.at.most(2);
  });

  it('gets the last entries and their commit after writes stop', () => {
    const net = busy();
    net.advance(DELAY);
    expect(net.node('c').state.commitIndex).to.equal(net.node('a').state.log.lastIndex);
  });

  it('replaces an unresponsive quorum member within the delay', () => {
    const net = busy();
    net.cut(['a'], ['b']);
    write(net, DELAY);
    expect([lacks(net, 'c'), uncommitted(net)]).to.deep.equal([0, 0]);
    write(net, 30);
    expect([lacks(net, 'c'), uncommitted(net)]).to.deep.equal([0, 0]);
  });

  it('gets its entries immediately if they fill a message', () => {
    const net = busy({ maxAppendBytes: 100_000 });
    net.propose('a', 'x'.repeat(100_000));
    net.settle();
    expect(lacks(net, 'c')).to.equal(0);
  });

  it('gets its entries immediately if it serves a read', () => {
    const net = busy();
    net.step('c', { type: 'read', now: net.now, id: 1 });
    net.settle();
    expect(net.node('c').of('readReady')[0]?.index).to.equal(net.node('c').state.commitIndex);
  });

  it('gets its entries immediately if it is a transfer target', () => {
    const net = busy();
    net.step('a', { type: 'transfer', now: net.now, id: 1, target: nodeId('c') });
    net.settle();
    expect(net.node('c').log).to.include('x'.repeat(12));
  });

  it('gets its entries immediately if the membership changes', () => {
    const net = busy();
    const changes = [{ type: 'remove', id: nodeId('b') }] as const;
    net.step('a', { type: 'changeMembership', now: net.now, id: 1, changes, expected: undefined, force: false });
    net.settle();
    expect(net.node('a').of('membershipChanged')).to.have.length(1);
  });

  for (const [from, options] of [
    ['memory', {}],
    ['disk', { logCacheBytes: 0 }],
  ] as const)
    it(`gets its entries from ${from} before they are compacted, and needs no snapshot`, () => {
      const net = busy(options);
      net.record('a');
      net.advance(200);
      expect(net.node('c').of('fetchSnapshot')).to.deep.equal([]);
      expect(lacks(net, 'c')).to.equal(0);
    });

  for (const [what, appendDelay, count, apart] of [
    ['the delay is 0', 0, 30, 1],
    ['writes are rare', DELAY, 30, DELAY],
    ['there are only a few', DELAY, 8, 1],
    ['the clock stands still', DELAY, 30, 0],
  ] as const)
    it(`gets each entry at once if ${what}`, () => {
      const net = led({ appendDelay });
      for (let i = 0; i < count; i++) {
        write(net, 1, apart);
        expect([lacks(net, 'b'), lacks(net, 'c')]).to.deep.equal([0, 0]);
      }
    });
});
