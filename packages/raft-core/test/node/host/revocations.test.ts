import { expect } from 'chai';
import { describe, it } from 'mocha';
import { DEFAULT_GROUP, nodeId } from '../../../src/model/ids.js';
import { BUILD_VERSIONS } from '../../../src/model/versions.js';
import { Revocations } from '../../../src/node/host/revocations.js';
import { Net, RELEASED_BUILD, voters } from '../../support/net.js';

describe('a removal that a raise of the cluster version follows', () => {
  it('is announced only after its commit', () => {
    const configuration = { ...voters('a', 'b', 'c'), learners: voters('l').voters, clusterVersion: 1 };
    const net = new Net(['a', 'b', 'c', 'l'], { configuration, build: RELEASED_BUILD, date: () => 5_000 });
    net.elect('a');
    net.advance(300);
    net.hold(({ message }) => message.type === 'appendReply');
    const changes = [{ type: 'remove', id: nodeId('l') }] as const;
    net.step('a', { type: 'changeMembership', now: net.now, id: 1, changes, expected: undefined, force: false });
    net.settle();
    for (const id of 'ab') net.crash(id);
    net.node('b').build = BUILD_VERSIONS;
    net.restart('b');
    net.now += 5_000;
    net.step('b', { type: 'tick', now: net.now });
    net.settle();
    const { state, log } = net.node('b');
    expect([log, state.commitIndex]).to.deep.equal(['c-cc-', 2]);
    const revocations = new Revocations(new Map([[DEFAULT_GROUP, { consensus: { state } }]]), [DEFAULT_GROUP]);
    expect(revocations.notice(DEFAULT_GROUP, nodeId('l'))).to.equal(undefined);
    net.holds = [];
    net.advance(300);
    expect(revocations.notice(DEFAULT_GROUP, nodeId('l'))).to.include({ type: 'memberRemoved' });
  });
});
