import assert from 'node:assert/strict';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { noCoverage, simulateFeed } from './simulate.js';

/** The range of seeds. `SEEDS=1..500` selects another range. */
const [FIRST = 1, LAST = FIRST] = (process.env['SEEDS'] ?? '1..20').split('..').map(Number);

describe('the feed in the simulator', () => {
  it(`yields the commands that the app has got, for seeds ${FIRST} to ${LAST}`, async () => {
    const coverage = noCoverage();
    for (let seed = FIRST; seed <= LAST; seed++) await simulateFeed(seed, coverage);
    if (process.env['SEEDS'] !== undefined) return;
    for (const [name, count] of Object.entries(coverage)) expect(count, name).to.be.above(5);
  }).timeout(0);

  it('fails a feed that never reaches the end', async () => {
    const stalled = () => ({ [Symbol.asyncIterator]: () => ({ next: () => new Promise<never>(() => undefined) }) });
    await assert.rejects(simulateFeed(1, noCoverage(), stalled), /the clients have not returned/);
  });
});
