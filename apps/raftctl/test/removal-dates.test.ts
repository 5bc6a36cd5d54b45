import { inspectHost } from '@lolraft/raft-client/internal';
import { type MemberChange, nodeId } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { checkDates } from '../src/online/members/removal-dates.js';
import { TestCluster } from './support/cluster.js';

describe('the date of a removal', () => {
  it('needs clocks that agree, and is named if it is in the future', async () => {
    await using cluster = await TestCluster.start('dates', 2);
    const { id: leader } = await cluster.leaderStatus();
    const id = nodeId(leader === 'n1' ? 'n2' : 'n1');
    expect((await cluster.ctl(['remove', id])).code).to.equal(0);
    const host = inspectHost(cluster.nodes.get(leader)!);
    const remove: MemberChange = { type: 'remove', id };
    const add: MemberChange = { type: 'add', id, address: 'mem:new', role: 'voter' };
    checkDates(host, 'main', [remove, add], Date.now());
    for (const skew of [-3_600_000, 3_600_000])
      expect(() => checkDates(host, 'main', [remove], Date.now() + skew)).to.throw('differ by minutes');
    const date = Date.now() - 86_400_000;
    expect(() => checkDates({ ...host, date }, 'main', [add], date)).to.throw(/from before \d{4}-.* are revoked/);
  });
});
