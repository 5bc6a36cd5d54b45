import { keyOfBytes, type KeyRange, type ShardClient } from '@lolraft/sharding/client';
import { holdsKey } from '@lolraft/sharding/client/internal';
import { expect } from 'chai';
import * as fc from 'fast-check';
import { describe, it } from 'mocha';
import {
  type LeaseInfo,
  type LeaseRequest,
  type LeasesRequest,
  leaseRoutingKey,
  type Result,
} from '../../src/index.js';
import { decodeQuery } from '../../src/codec/query-codec.js';
import { decodeResponse, encodeResponse } from '../../src/codec/response-codec.js';
import { keysOf } from '../../src/shards/shard-keys.js';
import { gather } from '../../src/shards/gather.js';

interface Attached {
  readonly key: string;
  readonly lease: number;
}

/** Leases and keys as one shard, or an unsharded store, would report them. */
class Model {
  readonly #leases: readonly number[];
  readonly #keys: readonly Attached[];

  constructor(leases: readonly number[], keys: readonly Attached[]) {
    this.#leases = leases;
    this.#keys = keys;
  }

  query(query: LeaseRequest | LeasesRequest): Result {
    const [within = { from: '', to: '' }] = keysOf(query);
    const keysIn = (id: number): string[] =>
      this.#keys.flatMap(({ key, lease }) => (lease === id && holdsKey(within, key) ? [key] : [])).sort();
    const infoOf = (id: number): LeaseInfo | undefined => {
      const isHere = this.#leases.includes(id) && holdsKey(within, leaseRoutingKey(id));
      return query.part === undefined && !isHere
        ? undefined
        : { id, ttl: isHere ? 1_000 + id : 0, epoch: isHere ? id : 0, keys: keysIn(id).length };
    };
    if (query.type === 'leases') {
      const all = Array.from({ length: 9 }, (_, i) => infoOf(i + 1)).flatMap((info) =>
        info !== undefined && info.id > query.after && info.ttl + info.keys > 0 ? [info] : [],
      );
      return { type: 'leases', leases: all.slice(0, query.limit), more: all.length > query.limit };
    }
    const keys = keysIn(query.id).filter((key) => key > keyOfBytes(query.after));
    const lease = infoOf(query.id);
    const isRequested = query.limit > 0 && lease !== undefined;
    return {
      type: 'lease',
      lease,
      keys: isRequested ? keys.slice(0, query.limit).map((key) => new Uint8Array(Buffer.from(key))) : [],
      more: isRequested && keys.length > query.limit,
    };
  }
}

describe('a lease query over all shards', () => {
  it('gives the result of an unsharded store, for any shard boundaries', async () => {
    const key = fc.string({ unit: fc.constantFrom('a', 'b', 'c'), minLength: 1, maxLength: 2 });
    const id = fc.integer({ min: 1, max: 9 });
    const boundary = fc.oneof(key, id.map(leaseRoutingKey), fc.constantFrom('a\u0100', '\uffff'));
    const limit = fc.integer({ min: 1, max: 4 });
    const query: fc.Arbitrary<LeaseRequest | LeasesRequest> = fc.oneof(
      fc.record({
        ...{ type: fc.constant('lease' as const), id, limit: fc.nat(4) },
        after: fc.oneof(fc.constant(''), key).map((text) => new Uint8Array(Buffer.from(text))),
      }),
      fc.record({ type: fc.constant('leases' as const), after: fc.nat(9), limit }),
    );
    await fc.assert(
      fc.asyncProperty(
        fc.uniqueArray(id),
        fc.uniqueArray(fc.record({ key, lease: id }), { selector: (one) => one.key }),
        fc.uniqueArray(boundary, { maxLength: 3 }),
        query,
        async (leases, keys, cuts, request) => {
          const model = new Model(leases, keys);
          const starts = ['', ...cuts.sort()];
          const shards = {
            async *readRange(_: KeyRange, queryOf: (part: KeyRange) => Uint8Array) {
              for (const [i, from] of starts.entries())
                yield await Promise.resolve({
                  value: encodeResponse({
                    revision: 1,
                    result: model.query(decodeQuery(queryOf({ from, to: starts[i + 1] })) as LeaseRequest),
                  }),
                });
            },
          } as unknown as ShardClient;
          const { value } = (await gather(shards, request)) ?? { value: new Uint8Array() };
          const { result } = decodeResponse(value);
          expect(result).to.deep.equal(model.query(request));
        },
      ),
      { numRuns: 500 },
    );
  });
});
