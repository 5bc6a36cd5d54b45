import { expect } from 'chai';
import { describe, it } from 'mocha';
import { decide } from '../../src/groups/decide.js';
import type { Report } from '../../src/groups/report.js';

describe('the decision about a group that a node lacks', () => {
  const report = (node: string, more: Partial<Report> = {}) =>
    ({ node, store: `store of ${node}`, mainIndex: 1, state: 'unknown', reservedBy: [], ...more }) as Report;
  const own = report('n1');
  const decisionBeside = (other: Partial<Report>) =>
    decide({ reports: [own, report('n2', other)], incomplete: undefined }, own).type;

  it('rule 1: takes a name as used if another node stores the group, or has removed it', () => {
    expect(decisionBeside({})).to.equal('unused');
    expect([decisionBeside({ state: 'stored' }), decisionBeside({ state: 'removed' })]).to.deep.equal(['used', 'used']);
  });
});
