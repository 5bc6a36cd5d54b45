import { deleteKeys, getKey, MAX_RESPONSE_BYTES, putKey } from '@lolraft/kvs-client';
import { encodeCommand } from '@lolraft/kvs-client/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { NodeMemory } from '../../src/api/node-memory.js';
import { ResponseBounds } from '../../src/api/response-bounds.js';
import { isSmallPut } from '../../src/api/small-put.js';
import { CALL_MS } from '../../src/service/local-store.js';
import { responseBound } from '../../src/api/etcd/response-bound.js';
import { execute } from '../../src/machine/state/machine.js';
import { Store } from '../../src/machine/state/store.js';

const LARGE = new Uint8Array(1_000_000);

describe('the bound of a response', () => {
  it('follows the size of a key, and of recent puts to it', () => {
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

  it('follows the size of a range', () => {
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

  it('needs no decoding only for a small put that returns nothing', () => {
    for (const length of [0, 1, 127, 128, 4_000]) {
      const put = putKey('key', new Uint8Array(length));
      expect(isSmallPut(encodeCommand(put))).to.equal(true);
      for (const other of [{ prevKv: true }, { prevKv: true, lease: 7 }, { value: new Uint8Array(4_096) }])
        expect(isSmallPut(encodeCommand({ ...put, ...other }))).to.equal(false);
    }
    expect(isSmallPut(encodeCommand(deleteKeys({ prefix: 'k' }, true)))).to.equal(false);
  });

  it('counts large keys that follow many small ones', () => {
    const store = Store.empty();
    for (let i = 0; i < 40; i++) execute(store, putKey(`k/a${i}`, 'v'));
    for (let i = 0; i < 10; i++) execute(store, putKey(`k/b${i}`, LARGE));
    const bound = new ResponseBounds(LARGE.length).of(deleteKeys({ prefix: 'k/' }, true), store);
    expect(bound).to.be.within(9 * LARGE.length, 12 * LARGE.length);
  });

  it("does not estimate etcd's sorted or filtered range by its first keys", () => {
    const store = Store.empty();
    execute(store, putKey('a', 'v'));
    execute(store, putKey('b', LARGE));
    const memory = NodeMemory.forValues(LARGE.length, () => store);
    const bound = (options: object): number =>
      responseBound(memory, 'Range', { key: Buffer.from('a'), range_end: Buffer.from('c'), limit: 1, ...options });
    expect(bound({})).to.be.below(10_000);
    for (const options of [{ sort_order: 2 }, { sort_target: 3 }, { min_mod_revision: 2 }, { max_create_revision: 9 }])
      expect(bound(options)).to.be.above(LARGE.length);
  });
});
