import type { LeaseResult, LeasesResult, Query } from '@lolraft/kvs-client';
import { expect } from 'chai';
import * as fc from 'fast-check';
import { describe, it } from 'mocha';
import { runQuery } from '../../src/machine/state/machine.js';
import * as arbitrary from '../support/arbitraries.js';
import { storeAfter } from '../support/states.js';

const NONE = new Uint8Array(0);
const TO_THE_END = Uint8Array.of(0);
const ALL = { type: 'leases', after: 0, limit: 0 } as const;

describe('lease queries for a part of the keys', () => {
  it('add up to the result for all keys', () => {
    const commands = fc.array(arbitrary.command, { maxLength: 40, size: 'max' });
    fc.assert(
      fc.property(commands, fc.constantFrom('a', 'ab', 'b', '\0\0\0\0\0\0\0\x02'), (all, cut) => {
        const store = storeAfter(all);
        const at = Buffer.from(cut, 'latin1');
        const parts = [
          { key: NONE, rangeEnd: at },
          { key: at, rangeEnd: TO_THE_END },
        ];
        const run = <T>(query: Query): T => runQuery(store, query).result as T;
        for (const { id, ttl, epoch, keys } of run<LeasesResult>(ALL).leases) {
          const listed = parts.flatMap((part) =>
            run<LeasesResult>({ ...ALL, part }).leases.filter((one) => one.id === id),
          );
          expect(listed.flatMap((one) => (one.ttl > 0 ? [one.ttl] : []))).to.deep.equal([ttl]);
          expect(listed.reduce((sum, one) => sum + one.keys, 0)).to.equal(keys);
          const request = { type: 'lease', id, limit: 100, after: NONE } as const;
          const full = run<LeaseResult>(request);
          const results = parts.map((part) => run<LeaseResult>({ ...request, part }));
          expect(results.flatMap((one) => one.keys)).to.deep.equal(full.keys);
          expect(results.map(({ lease }) => lease?.epoch)).to.include(epoch);
        }
      }),
      { numRuns: 300 },
    );
  });
});
