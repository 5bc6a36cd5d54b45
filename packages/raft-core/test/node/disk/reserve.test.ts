import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { ConsensusState } from '../../../src/consensus/state.js';
import { FullDiskCheckpoints } from '../../../src/node/disk/full-disk-checkpoints.js';
import { ReserveBudget, reserveShareOf } from '../../../src/node/disk/reserve.js';
import { ManualClock } from '../../support/manual-clock.js';

/** The shares at the first retry, at the second one, and after an election timeout. */
function shares(changes: object): number[] {
  const log = { durableIndex: 5, termAt: () => 2 };
  const options = { electionTimeoutMin: 1000, electionTimeoutMax: 3000 };
  const state = { role: 'follower', leader: 'n1', term: 2, commitIndex: 5, log, options };
  return [250, 500, 3000].map((waited) =>
    reserveShareOf({ ...state, ...changes } as unknown as ConsensusState, waited),
  );
}

describe('the reserve of a full disk', () => {
  it('serves a leader before its followers, unless they have space', () => {
    expect(shares({ role: 'leader' })).to.deep.equal([0.5, 0.5, 0.5]);
    expect(shares({})).to.deep.equal([0, 0.5, 0.5]);
    expect(shares({ role: 'leader', commitIndex: 6 })).to.deep.equal([0, 0, 0.5]);
  });

  it('has a part for elections', () => {
    expect(shares({ leader: undefined })).to.deep.equal([0, 0.75, 0.75]);
    expect(shares({ term: 3 })).to.deep.equal([0, 0.75, 0.75]);
  });

  it('takes only small commands, at a limited rate', () => {
    const budget = new ReserveBudget();
    expect(budget.tryTake(1025, 0)).to.equal(false);
    expect(Array.from({ length: 300 }, () => budget.tryTake(960, 0)).filter(Boolean)).to.have.length(256);
    expect([budget.tryTake(960, 100), budget.tryTake(30, 100)]).to.deep.equal([false, true]);
  });

  it('is freed by checkpoints, which become rare without new entries', async () => {
    const clock = new ManualClock();
    const checkpoints = new FullDiskCheckpoints(clock);
    const taken: number[] = [];
    for (let second = 0; second < 18; second++) {
      checkpoints.consider(second < 17 ? 1 : 2, () => Promise.resolve(taken.push(second)));
      await Promise.resolve();
      await clock.advance(1000);
    }
    expect(taken).to.deep.equal([0, 2, 6, 14, 17]);
  });
});
