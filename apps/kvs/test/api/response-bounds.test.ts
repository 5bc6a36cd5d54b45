import { deleteKeys, getKey, MAX_RESPONSE_BYTES, putKey } from '@lolraft/kvs-client';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { ResponseBounds } from '../../src/api/response-bounds.js';
import { CALL_MS } from '../../src/api/store-calls.js';
import { execute } from '../../src/state/machine.js';
import { Store } from '../../src/state/store.js';

const LARGE = new Uint8Array(1_000_000);

describe('the bound of a response', () => {
  it('follows what a key has, and what a recent put may give it', () => {
    let now = 0;
    const store = Store.empty();
    const bounds = new ResponseBounds(LARGE.length, () => now);
    const update = (key: string): number =>
      bounds.of({ type: 'txn', compare: [], success: [putKey(key, 'v')], failure: [getKey(key)] }, store);
    execute(store, putKey('stored', LARGE));
    expect(bounds.of(putKey('coming', LARGE), store)).to.equal(0);
    now += CALL_MS;
    expect(update('small')).to.be.below(10_000);
    for (const key of ['stored', 'coming']) expect(update(key)).to.be.above(LARGE.length);
    now += CALL_MS;
    expect(update('coming')).to.be.below(10_000);
  });

  it('follows what a range has', () => {
    const store = Store.empty();
    const deletion = (prefix: string): number =>
      new ResponseBounds(LARGE.length).of(deleteKeys({ prefix }, true), store);
    for (let i = 0; i < 40; i++) execute(store, putKey(`large/${i}`, LARGE));
    for (let i = 0; i < 100; i++) execute(store, putKey(`small/${i}`, new Uint8Array(1_000)));
    expect(deletion('none')).to.be.below(10_000);
    expect(deletion('small')).to.be.within(100_000, 120_000);
    expect(deletion('large/0')).to.be.within(LARGE.length, LARGE.length + 10_000);
    expect(deletion('large')).to.be.at.least(MAX_RESPONSE_BYTES);
  });
});
