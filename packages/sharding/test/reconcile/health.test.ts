import { expect } from 'chai';
import { describe, it } from 'mocha';
import { healthOf } from '../../src/survey/health.js';
import { type Facts, mapOf, stateOf, viewOf } from '../support/reports.js';

describe('the health of a group', () => {
  const statesOf = (facts: Facts): string[] => healthOf(viewOf(mapOf(3), facts)).groups.map(({ state }) => state);

  it('follows from its working voters, whatever its leader believes', () => {
    expect(statesOf({})).to.deep.equal(['healthy', 'healthy']);
    expect(statesOf({ down: ['h3'] })).to.deep.equal(['under-replicated', 'under-replicated']);
    expect(statesOf({ down: ['h2', 'h3'] })).to.deep.equal(['unavailable', 'unavailable']);
  });

  it('is not complete before the change that gives a member its vote is committed', () => {
    const state = stateOf(['h1', 'h2', 'h3']);
    const leadership = { ...state, membership: { ...state.membership, committed: false } };
    const change: Facts['change'] = (report) => ({
      ...report,
      replicas: report.replicas.map((each) => (each.leadership === undefined ? each : { ...each, leadership })),
    });
    expect(statesOf({ change })).to.deep.equal(['under-replicated', 'under-replicated']);
  });
});
