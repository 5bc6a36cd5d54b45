import { expect } from 'chai';
import { describe, it } from 'mocha';
import { readPages, type RangeSegment } from '../../src/client/range-pages.js';
import type { StoreCalls } from '../../src/client/store-calls.js';
import type { RangePage } from '../../src/client/types.js';

describe('the pages of a range over shards', () => {
  it('name the group of each page, if the shard moves between two of them at one revision', async () => {
    const pageOf = (key: number, group: string, more: boolean): RangePage => {
      const kv = { key: Uint8Array.of(key), value: new Uint8Array(), createRevision: 1, modRevision: 1, version: 1 };
      const result = { type: 'range', kvs: [{ ...kv, lease: 0 }], count: 2, more } as const;
      return { index: 1, revision: 9, isOfShard: true, group, result };
    };
    const pages = [pageOf(1, 'main', true), pageOf(2, 'shard-2', false)];
    const calls = { page: async () => pages.shift(), hasShards: true } as unknown as StoreCalls;
    const stretches: RangeSegment[] = [];
    for await (const { key } of readPages(calls, 'all', {}, (one) => stretches.push(one)))
      expect(key).to.have.length(1);
    const seen = stretches.map(({ range, group, revision }) => [[...range.key], [...range.rangeEnd], group, revision]);
    expect(seen).to.deep.equal([
      [[0], [1, 0], 'main', 9],
      [[1, 0], [0], 'shard-2', 9],
    ]);
  });
});
