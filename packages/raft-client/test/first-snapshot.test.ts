import type { NodeStatus } from '@lolraft/raft-core';
import { expect } from 'chai';
import { diagnose } from '../src/diagnosis/diagnose.js';
import { start } from './support/fixture.js';

describe('the problem of a node without a configuration', () => {
  it('is that it loads a snapshot, or else that it is not a member', async () => {
    const status = await start().client.status();
    const empty: NodeStatus = { ...status, role: 'follower', membership: { ...status.membership, members: [] } };
    const kinds = (own: NodeStatus) =>
      diagnose([{ endpoint: own.id, status: own }], own).problems.map(({ kind }) => kind);
    expect(kinds({ ...empty, snapshot: { ...empty.snapshot, activity: 'fetching' } })).to.eql(['loading']);
    expect(kinds(empty)).to.eql(['notMember']);
  });
});
