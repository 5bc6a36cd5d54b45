import { expect } from 'chai';
import * as fc from 'fast-check';
import { describe, it } from 'mocha';
import { checkWatches, type RecordedChange, type RecordedWatch } from '../../src/index.js';

const TRUTH: readonly RecordedChange[] = [
  { revision: 2, key: 'a', value: '1' },
  { revision: 3, key: 'b', value: '1' },
  { revision: 4, key: 'a', value: null },
  { revision: 4, key: 'c', value: '2' },
  { revision: 5, key: 'b', value: '3' },
  { revision: 6, key: 'a', value: '4' },
];

const watch = (name: string, changes: readonly RecordedChange[], more: Partial<RecordedWatch> = {}): RecordedWatch => ({
  ...{ name, first: 2, changes },
  ...more,
});

describe('the checker of watches', () => {
  it('accepts correct watches of any range, start revision and end revision', () => {
    const ofB = TRUTH.filter(({ key, revision }) => key === 'b' && revision > 3);
    const watches = [
      watch('all', TRUTH),
      watch('cut', TRUTH.slice(0, 3), { last: 3 }),
      watch('b', ofB, { from: 'b', to: 'c', first: 4, last: 6 }),
      watch('late', [], { first: 9 }),
    ];
    expect(checkWatches({ watches, writes: TRUTH })).to.deep.equal([]);
  });

  it('finds every lost, repeated, reordered or altered change', () => {
    const other = watch('other', TRUTH);
    const position = fc.nat(TRUTH.length - 1);
    const fault = fc.constantFrom('lost', 'repeated', 'moved', 'changed');
    fc.assert(
      fc.property(position, position, fault, fc.boolean(), (at, to, what, isKnownFromWrites) => {
        const changes = [...TRUTH];
        const [one] = changes.splice(at, 1);
        if (what === 'repeated') changes.splice(at, 0, one!, one!);
        else if (what === 'changed') changes.splice(at, 0, { ...one!, value: 'x' });
        else if (what === 'moved') changes.splice(to, 0, one!);
        const isInOrder = changes.every(({ revision }, i) => i === 0 || revision >= changes[i - 1]!.revision);
        // Changes of one revision have no order.
        if (what === 'moved' && isInOrder) return;
        const watched = watch('it', changes, { last: 6 });
        const history = isKnownFromWrites
          ? { watches: [watched], writes: TRUTH }
          : { watches: [watched, other], writes: [] };
        expect(checkWatches(history)).not.to.deep.equal([]);
      }),
      { numRuns: 500 },
    );
  });

  it('describes each problem', () => {
    const watches = [watch('w', [TRUTH[1]!, TRUTH[0]!, { revision: 7, key: 'd', value: '5' }], { to: 'c' })];
    expect(checkWatches({ watches, writes: TRUTH.slice(0, 3) })).to.deep.equal([
      'w received revision 2: a = 1 after revision 3',
      'w received revision 7: d = 5, which it does not watch',
      'w missed revision 4: a deleted, although it reached revision 7',
    ]);
    expect(checkWatches({ watches, writes: TRUTH }, 1)).to.have.length(1);
  });
});
