import { expect } from 'chai';
import { describe, it } from 'mocha';
import { nodeId } from '../../../src/model/ids.js';
import { Net, type NetOptions, voters } from '../../support/net.js';

/** Twice the `electionTimeoutMax` of a `Net`. */
const GRACE = 4_000;

function led(ids: string, options?: NetOptions): Net {
  const net = new Net(Array.from(ids), options);
  net.elect('a');
  net.advance(3_000);
  return net;
}

/** Lets the apps of these nodes apply only `count` entries more than the log has now. */
function hang(net: Net, ids: string, count = 0): void {
  for (const id of ids) net.node(id).applyLimit = net.node(id).state.log.lastIndex + count;
}

function resume(net: Net, ids: string): void {
  for (const id of ids) net.node(id).applyLimit = Infinity;
}

function leaderAfter(net: Net, milliseconds: number): string {
  net.advance(milliseconds);
  const leaders = [...net.nodes.values()].filter(({ state }) => state.role === 'leader');
  return leaders.map(({ id, state }) => `${id} in term ${state.term}`).join();
}

function prioritized(priorities: Readonly<Record<string, number>>): NetOptions {
  const plain = voters('a', 'b', 'c');
  return { configuration: { ...plain, voters: plain.voters.map((m) => ({ ...m, priority: priorities[m.id] ?? 0 })) } };
}

describe('a leader whose app applies nothing (rule 12)', () => {
  for (const rests of [false, true])
    it(`hands over after a grace period${rests ? ', also while its followers rest' : ''}`, () => {
      const net = led('abc', { rests });
      hang(net, 'a');
      net.propose('a', 'x');
      net.settle();
      expect(leaderAfter(net, GRACE)).to.equal('a in term 1');
      expect(leaderAfter(net, 2 * GRACE)).to.match(/^[bc] in term 2$/);
    });

  it('chooses a voter that has applied more, even over one with a higher priority', () => {
    const net = led('abc', prioritized({ a: 2, b: 1 }));
    hang(net, 'ab');
    net.propose('a', 'x');
    expect(leaderAfter(net, GRACE + 1_000)).to.equal('c in term 2');
  });

  it('does not get leadership back by its priority until its app has caught up', () => {
    const net = led('abc', prioritized({ a: 1 }));
    hang(net, 'a');
    net.propose('a', 'x', 'y');
    const successor = leaderAfter(net, 60_000);
    expect(successor).to.match(/^[bc] in term 2$/);
    net.node('a').applyLimit++;
    expect(leaderAfter(net, 60_000)).to.equal(successor);
    resume(net, 'a');
    expect(leaderAfter(net, 60_000)).to.equal('a in term 3');
  });

  it('stays if all apps hang, also if the others have begun with smaller batches', () => {
    const net = led('abc');
    hang(net, 'a');
    hang(net, 'bc', 1);
    net.propose('a', 'x', 'y');
    expect(leaderAfter(net, 60_000)).to.equal('a in term 1');
  });

  it('stays through long work that takes it less than twice as long as the others', () => {
    const net = led('abc');
    for (let round = 0; round < 3; round++) {
      hang(net, 'abc');
      net.propose('a', 'x');
      net.advance(20_000);
      resume(net, 'bc');
      net.advance(19_000);
      resume(net, 'a');
      expect(leaderAfter(net, 1_000)).to.equal('a in term 1');
    }
  });

  it('stays while it makes progress', () => {
    const net = led('abc');
    hang(net, 'a');
    net.propose('a', ...Array.from('0123456789'));
    for (let entry = 0; entry < 10; entry++) {
      expect(leaderAfter(net, GRACE / 2)).to.equal('a in term 1');
      net.node('a').applyLimit++;
    }
  });

  it('stays if it is the sole voter', () => {
    const net = led('al', { configuration: { ...voters('a'), learners: [{ id: nodeId('l'), address: 'mem:l' }] } });
    hang(net, 'a');
    net.propose('a', 'x');
    expect(leaderAfter(net, 60_000)).to.equal('a in term 1');
    expect(net.node('a').state.avoidsLeading).to.equal(false);
  });

  it('stays beside older builds, which report no applied index', () => {
    const net = led('abc');
    net.onSend = ({ message }) => void Reflect.deleteProperty(message, 'appliedIndex');
    hang(net, 'a');
    net.propose('a', 'x');
    expect(leaderAfter(net, 60_000)).to.equal('a in term 1');
  });
});
