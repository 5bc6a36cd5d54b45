import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Hosts } from '../support/hosts.js';

describe('the initial policy', () => {
  it('survives a setting that is changed as early as possible', async () => {
    await using hosts = new Hosts(['h1', 'h2', 'h3'], { policy: { maxChanges: 2 }, times: { interval: 1_000 } });
    await hosts.start(['h1', 'h2', 'h3']);
    await hosts.admin.founded();
    const { policy } = await hosts.admin.configure({ replaceAfter: 15_000 });
    expect(policy).to.deep.equal({ automatic: true, maxChanges: 2, replaceAfter: 15_000 });
  });
});
