import { expect } from 'chai';
import * as fc from 'fast-check';
import { describe, it } from 'mocha';
import { type Bounds, within } from '../../src/machine/tree/keys.js';
import { RangeIndex } from '../../src/service/watch/range-index.js';

const key = fc.string({ unit: fc.constantFrom('\0', 'a', 'b', 'ÿ'), minLength: 1, maxLength: 3 });
const bounds: fc.Arbitrary<Bounds> = fc.record({ from: key, to: fc.option(key, { nil: undefined }) });

const names = (all: Iterable<Bounds>): string[] => Array.from(all, (one) => JSON.stringify(one)).sort();

describe('an index of ranges', function () {
  this.timeout(300_000);

  it('finds exactly the ranges that contain a key, after any additions and removals', () => {
    const step = fc.record({ isAdded: fc.boolean(), bounds });
    fc.assert(
      fc.property(fc.array(step, { maxLength: 60, size: 'max' }), fc.array(key), (steps, keys) => {
        const index = new RangeIndex<Bounds>();
        const all = new Map<string, Bounds>();
        for (const { isAdded, bounds: one } of steps) {
          const name = JSON.stringify(one);
          expect(index.get(one) !== undefined).to.equal(all.has(name));
          if (isAdded && !all.has(name)) {
            index.add(one, one);
            all.set(name, one);
          } else if (!isAdded && all.delete(name)) index.delete(one);
        }
        expect(index.size).to.equal(all.size);
        expect(names(index.values())).to.deep.equal(names(all.values()));
        for (const wanted of keys) {
          const found: Bounds[] = [];
          index.visit(wanted, (one) => found.push(one));
          const expected = [...all.values()].filter((one) => within(wanted, one));
          expect(names(found)).to.deep.equal(names(expected));
        }
      }),
      { numRuns: 500 },
    );
  });

  it('visits few of ten thousand ranges, also if they were added in order', () => {
    const index = new RangeIndex<string>();
    let compared = 0;
    const name = (i: number): string => String(i).padStart(6, '0');
    for (let i = 0; i < 10_000; i++) {
      // Each comparison with a key reads the bounds of the range.
      const from = name(i);
      const range = {
        get from() {
          compared++;
          return from;
        },
        to: `${from}~`,
      };
      index.add(range, from);
    }
    compared = 0;
    const found: string[] = [];
    for (let i = 0; i < 10_000; i += 10) index.visit(`${name(i)}/x`, (one) => found.push(one));
    expect(found).to.have.length(1_000);
    expect(compared / 1_000).to.be.below(60);
  });
});
