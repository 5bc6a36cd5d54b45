import { expect } from 'chai';
import { describe, it } from 'mocha';
import { nodeId } from '../../../src/model/ids.js';
import { Net } from '../../support/net.js';

function change(net: Net, id: string, type: 'remove' | 'demote', member: string, force = false): void {
  const changes = [{ type, id: nodeId(member) }];
  net.step(id, { type: 'changeMembership', now: net.now, id: 1, changes, expected: undefined, force });
}

/** Whether `id` commits another command. */
function serves(net: Net, id: string): boolean {
  net.propose(id, 'w');
  const { lastIndex } = net.node(id).state.log;
  net.advance(2_000);
  return net.node(id).committed >= lastIndex;
}

/** See also scripts/m10 and m14. */
describe('a change that removes voters', () => {
  for (const type of ['remove', 'demote'] as const) {
    for (const [voters, dead] of [
      [['a', 'b', 'c'], ['a']],
      [
        ['a', 'b', 'c', 'd', 'e'],
        ['a', 'e'],
      ],
    ] as const) {
      it(`is rejected by a new leader of ${voters.length} without contact with that majority in its term (${type})`, () => {
        const net = new Net(voters);
        net.elect('a');
        net.advance(300);
        for (const id of dead) net.crash(id);
        net.elect('b');
        change(net, 'b', type, 'c');
        expect(net.node('b').of('membershipRefused'), 'it probes first').to.have.length(0);
        net.advance(1_000);
        const { code, outcome } = net.node('b').of('membershipRefused')[0]?.error ?? {};
        expect({ code, outcome }).to.deep.equal({ code: 'QUORUM_AT_RISK', outcome: 'not_applied' });
        expect(serves(net, 'b'), 'writes go on').to.equal(true);
      });
    }
  }

  it('is rejected even if a required voter responded just before it died', () => {
    const net = new Net(['a', 'b', 'c']);
    net.elect('a');
    net.advance(300);
    net.crash('c');
    change(net, 'a', 'remove', 'b');
    net.advance(1_000);
    expect(net.node('a').of('membershipRefused')[0]?.error.code).to.equal('QUORUM_AT_RISK');
    expect(serves(net, 'a')).to.equal(true);
  });

  it('is rejected if a required voter responds, then dies while the change waits for another', () => {
    const net = new Net(['a', 'b', 'c']);
    net.elect('a');
    net.advance(300);
    net.hold(({ from, message }) => from === 'b' && message.type === 'heartbeatReply');
    change(net, 'a', 'remove', 'a');
    net.settle();
    net.crash('c');
    net.holds = [];
    net.advance(1_000);
    expect(net.node('a').of('membershipRefused')[0]?.error.code).to.equal('QUORUM_AT_RISK');
    expect(serves(net, 'a')).to.equal(true);
  });

  it('proceeds once a majority of the resulting voters has responded', () => {
    const net = new Net(['a', 'b', 'c']);
    net.elect('a');
    net.advance(300);
    net.hold(({ from, message }) => from === 'b' && message.type === 'heartbeatReply');
    change(net, 'a', 'remove', 'c');
    net.advance(300);
    expect(net.node('a').state.configurations.current.configuration.voters, 'b has not responded').to.have.length(3);
    net.holds = [];
    net.settle();
    expect(net.node('a').of('membershipChanged')).to.have.length(1);
    expect(net.node('a').state.configuration.voters.map(({ id }) => id)).to.deep.equal(['a', 'b']);
  });

  it('skips the reachability check if forced', () => {
    const net = new Net(['a', 'b', 'c']);
    net.elect('a');
    net.advance(300);
    const { round } = net.node('a').state.leadership ?? {};
    change(net, 'a', 'remove', 'c', true);
    expect(net.node('a').state.leadership?.round).to.equal(round);
    expect(net.node('a').state.configuration.outgoing).to.have.length(3);
  });
});
