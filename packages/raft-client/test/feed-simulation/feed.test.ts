import assert from 'node:assert/strict';
import { type FeedItem, PositionGoneError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { noCoverage, simulateFeed, type Tamper } from './simulate.js';

const SEED = 13;

/** Replaces each refused item. */
function atRefusals(replace: (item: FeedItem) => FeedItem[] | Promise<never>): Tamper {
  return async function* (feed) {
    for await (const item of feed) yield* item.refusal === undefined ? [item] : await replace(item);
  };
}

const FAULTS: readonly (readonly [string, Tamper, RegExp])[] = [
  ['skips a command', atRefusals(() => []), /the feed yields/],
  ['repeats a command', atRefusals((item) => [item, item]), /the feed yields/],
  ['hides a refusal', atRefusals((item) => [{ ...item, refusal: undefined }]), /the feed yields/],
  ['gives up a valid position', atRefusals(() => Promise.reject(new PositionGoneError('test'))), /never compacted/],
];

describe('the feed in the simulator', () => {
  it('yields the commands that the app has got', async () => {
    const coverage = noCoverage();
    await simulateFeed(SEED, coverage);
    expect(coverage.clientItems).to.be.above(0);
  });

  for (const [fault, tamper, message] of FAULTS)
    it(`fails a feed that ${fault}`, () => assert.rejects(simulateFeed(SEED, noCoverage(), tamper), message));
});
