import { expect } from 'chai';
import { describe, it } from 'mocha';
import { type Configuration, MAX_REMOVED } from '../../src/model/configuration.js';
import { groupId } from '../../src/model/ids.js';
import { recordRemovals } from '../../src/model/removals.js';
import { memberId } from '../../src/model/replica-ids.js';
import { nextNumber, presentNumber, replicaRequest } from '../../src/model/replica-numbers.js';

const configurationOf = (voters: string[], removed: string[] = []): Configuration => ({
  voters: voters.map((id) => ({ id: memberId(id), address: 'there' })),
  outgoing: [],
  learners: [],
  removed: removed.map(memberId),
  clusterVersion: 5,
});
const request = (id: string, after?: number) => replicaRequest({ id, address: 'there' }, after);
const next = (configuration: Configuration, id: string, after?: number): number =>
  nextNumber(groupId('x'), configuration, 0, request(id, after));

describe('the number of a new replica', () => {
  it('is above those of members and removed ids, and above the one that the host has had', () => {
    expect(next(configurationOf(['a.4'], ['c', 'c.2']), 'c')).to.equal(5);
    expect(next(configurationOf(['a'], ['c.2']), 'c')).to.equal(3);
    expect(next(configurationOf(['a'], ['c.2']), 'c', 9)).to.equal(10);
    expect(next(configurationOf(['a']), 'c', 0)).to.equal(1);
    expect(next(configurationOf(['a.4'], ['c.2']), 'd')).to.equal(0);
  });

  it('is not used again when the group has forgotten removals', () => {
    const others = Array.from({ length: MAX_REMOVED - 2 }, (_, i) => `other${i}`);
    const removed = ['c', 'd.3', ...others];
    const after = recordRemovals(configurationOf(['a', 'e', 'f'], removed), configurationOf(['a'], removed));
    expect(after.removed).to.deep.equal(['d.3', ...others.slice(1), 'e', 'f']);
    expect([next(after, 'c'), next(after, 'd')]).to.deep.equal([4, 4]);
  });

  it('is refused if the name of the group has no space for it', () => {
    expect(() => nextNumber(groupId('x'.repeat(60)), configurationOf(['a'], ['c']), 0, request('c'))).to.throw(
      /more than 61 characters/,
    );
  });

  it('is that of the later member, if a replacement has left two on the host', () => {
    expect(presentNumber(configurationOf(['c', 'c.10', 'c.9']), request('c'))).to.equal(10);
  });
});
