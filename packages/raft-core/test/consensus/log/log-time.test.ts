import { expect } from 'chai';
import { describe, it } from 'mocha';
import { nodeId } from '../../../src/model/ids.js';
import { Net } from '../../support/net.js';

const IDLE = 60_000;
/** `heartbeatInterval` and `electionTimeoutMax` of a `Net`. */
const HEARTBEAT = 100;
const TIMEOUT = 2_000;

/** A group whose leader `a` has appended one command, and nothing for `IDLE` since. */
function idle(rests: boolean): Net {
  const net = new Net(['a', 'b', 'c'], { rests });
  net.elect('a');
  net.propose('a', 'x');
  net.settle();
  net.advance(IDLE);
  expect(net.node('b').state.atRest).to.equal(rests);
  return net;
}

/** Log time between the last entry of the first leader and the first entry of the present one. */
function counted(net: Net, leader: string): number {
  const { disk, state } = net.node(leader);
  expect(state.role).to.equal('leader');
  const first = disk.filter((entry) => entry?.term === disk[0]?.term).at(-1);
  const next = disk.find((entry) => entry?.term === state.term);
  return (next?.time ?? NaN) - (first?.time ?? NaN);
}

function transfer(net: Net, target: string): void {
  net.step('a', { type: 'transfer', now: net.now, id: 1, target: nodeId(target) });
}

for (const rests of [false, true]) {
  describe(`rule 15: log time of an idle group that ${rests ? 'is' : 'is not'} quiescent`, () => {
    it('keeps the idle time over a transfer', () => {
      const net = idle(rests);
      transfer(net, 'b');
      net.settle();
      expect(counted(net, 'b')).to.equal(IDLE);
    });

    it('keeps the idle time over a crash, and leaves out the time without a leader', () => {
      const net = idle(rests);
      net.crash('a');
      net.now += 50_000;
      net.elect('b');
      expect(counted(net, 'b')).to.be.within(IDLE - HEARTBEAT, IDLE);
    });

    it('leaves out the time in which a leader was silent', () => {
      const net = idle(rests);
      const silentSince = net.now;
      net.cut(['a'], ['b', 'c']);
      net.now += TIMEOUT;
      for (const id of ['b', 'c']) net.step(id, { type: 'notVouched', now: net.now, peer: nodeId('a'), silentSince });
      net.elect('b');
      expect(counted(net, 'b')).to.be.within(IDLE - HEARTBEAT, IDLE);
    });

    it('keeps the idle time if the target of a transfer crashes before it leads', () => {
      const net = idle(rests);
      transfer(net, 'b');
      net.settleUntil(({ message }) => message.type === 'voteReply');
      net.crash('b');
      net.elect('c');
      expect(counted(net, 'c')).to.be.within(IDLE - TIMEOUT - HEARTBEAT, IDLE);
    });

    it('keeps the idle time if the same node leads again', () => {
      const net = idle(rests);
      for (const id of ['b', 'c']) net.crash(id);
      net.advance(50_000);
      expect(net.leaders()).to.deep.equal([]);
      net.restart('b');
      net.elect('a');
      expect(counted(net, 'a')).to.be.within(IDLE - HEARTBEAT, IDLE);
    });

    it('counts the idle time before an entry once', () => {
      const net = idle(rests);
      net.propose('a', 'y');
      net.settle();
      transfer(net, 'b');
      net.settle();
      expect(counted(net, 'b')).to.equal(0);
    });
  });
}

describe('rule 15: log time', () => {
  it('leaves out the time before a leader whose entries have not come', () => {
    const net = idle(false);
    net.crash('a');
    net.hold(({ message }) => message.type === 'append');
    net.elect('b');
    expect(net.node('c').state.leader).to.equal('b');
    net.crash('b');
    net.holds = [];
    net.restart('a');
    net.elect('c');
    expect(counted(net, 'c')).to.be.within(IDLE - HEARTBEAT, IDLE);
  });

  it('adds nothing on a restarted node that takes over before any leader contact', () => {
    const net = idle(false);
    net.hold(({ to, message }) => to === 'b' && message.type !== 'voteReply');
    net.crash('b');
    const { term } = net.restart('b').state;
    net.now += HEARTBEAT;
    net.deliverOne({ from: nodeId('a'), to: nodeId('b'), message: { type: 'timeoutNow', term } });
    net.settle();
    expect(counted(net, 'b')).to.equal(0);
  });

  it('counts at most an election timeout for a heartbeat that comes late', () => {
    const net = idle(false);
    const late = net.messages('heartbeat', 'a').filter(({ to }) => to === 'b');
    net.crash('a');
    net.now += 50_000;
    for (const wire of late.slice(-1)) net.deliverOne(wire);
    net.elect('b');
    expect(counted(net, 'b')).to.be.within(IDLE - HEARTBEAT, IDLE + TIMEOUT);
  });
});
