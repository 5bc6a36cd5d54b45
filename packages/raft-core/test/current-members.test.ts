import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { ConsensusState } from '../src/consensus/state.js';
import { DEFAULT_GROUP, nodeId } from '../src/index.js';
import { CurrentMembers } from '../src/node/host/current-members.js';
import { Revocations } from '../src/node/host/revocations.js';

describe('the current members', () => {
  /** What n1 says of itself, of the learner n2, and of n3, which was never added. */
  function resultsAt(view: { leader?: string; stopped?: boolean }, removedAt?: number): unknown[] {
    const configuration = { voters: [{ id: 'n1' }], outgoing: [], learners: [{ id: 'n2' }] };
    const state = { configuration, ...view } as unknown as ConsensusState;
    const groups = new Map([[DEFAULT_GROUP, { consensus: { state } }]]);
    const revocations = new Revocations(groups, groups.keys());
    revocations.times = (node) => (node === 'n2' ? removedAt : undefined);
    const members = new CurrentMembers(nodeId('n1'), groups, revocations);
    return ['n1', 'n2', 'n3'].map((id) => members.has(nodeId(id), 0));
  }

  it('are the unrevoked nodes of a running group', () => {
    expect(resultsAt({ leader: 'n1' })).to.deep.equal([true, true, false]);
    expect(resultsAt({ leader: 'n1' }, 5_000)).to.deep.equal([true, false, false]);
    expect(resultsAt({ stopped: true })).to.deep.equal([true, undefined, undefined]);
  });

  it('may be more than a replica without a leader knows', () => {
    expect(resultsAt({})).to.deep.equal([true, true, undefined]);
  });
});
