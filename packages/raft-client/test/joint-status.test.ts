import type { MemberRole, NodeStatus } from '@lolraft/raft-core';
import { expect } from 'chai';
import { diagnose } from '../src/diagnosis/diagnose.js';
import { survey } from '../src/diagnosis/survey.js';
import { FakeCluster } from './support/fake-cluster.js';
import { start } from './support/fixture.js';

describe('the status during a promotion', () => {
  /** The members that count as being promoted, if the leader and its followers see these roles for c. */
  async function promoting(atLeader: MemberRole, atFollowers: MemberRole, committed: boolean): Promise<unknown[]> {
    const { answers } = await survey(start({}, new FakeCluster('a', 'b', 'c')).client, ['a', 'b', 'c']);
    const change = (status: NodeStatus): NodeStatus => {
      const role = status.role === 'leader' ? atLeader : atFollowers;
      const members = status.membership.members.map((member) => (member.id === 'c' ? { ...member, role } : member));
      return { ...status, membership: { ...status.membership, members, committed } };
    };
    const { problems } = diagnose(
      answers.map((each) => ('status' in each ? { ...each, status: change(each.status) } : each)),
    );
    return problems.filter(({ kind }) => kind === 'promoting').map(({ subject }) => subject);
  }

  it('is not healthy until the joint configuration has ended', async () => {
    expect(await promoting('incoming', 'incoming', true)).to.eql(['c']);
    expect(await promoting('voter', 'incoming', false)).to.eql(['c']);
    expect(await promoting('voter', 'incoming', true)).to.eql([]);
  });
});
