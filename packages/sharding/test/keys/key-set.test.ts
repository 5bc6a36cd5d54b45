import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import { type KeyRange, keyOfBytes } from '../../src/index.js';
import { commonRange, holdsKey, keyAfter, rangeOf } from '../../src/keys/key-range.js';
import { KeySet } from '../../src/keys/key-set.js';

const KEYS = Array.from('abcdefgh');
const range = fc
  .tuple(fc.constantFrom(...KEYS), fc.option(fc.constantFrom(...KEYS), { nil: undefined }))
  .map(([from, to]): KeyRange => ({ from, to }));
const change = fc.record({ isAdded: fc.boolean(), range });

/** The reference model: a set of single keys. */
function model(changes: readonly { isAdded: boolean; range: KeyRange }[]): Set<string> {
  const held = new Set<string>();
  for (const { isAdded, range: each } of changes)
    for (const key of KEYS) if (holdsKey(each, key)) held[isAdded ? 'add' : 'delete'](key);
  return held;
}

function made(changes: readonly { isAdded: boolean; range: KeyRange }[], set = new KeySet()): KeySet {
  for (const { isAdded, range: each } of changes) set[isAdded ? 'add' : 'delete'](each);
  return set;
}

describe('a set of keys', () => {
  it('has what was added and not deleted, as ranges in order that do not touch', () => {
    fc.assert(
      fc.property(fc.array(change), range, (changes, queried) => {
        const set = made(changes);
        const held = model(changes);
        for (const key of KEYS) expect(set.covers(rangeOf(key)), key).to.equal(held.has(key));
        const { ranges } = set;
        ranges.forEach((each, i) => {
          const next = ranges[i + 1];
          if (next !== undefined) expect(each.to! < next.from).to.equal(true);
        });
        const within = KEYS.filter((key) => set.within(queried).some((part) => holdsKey(part, key)));
        expect(within).to.deep.equal(KEYS.filter((key) => held.has(key) && holdsKey(queried, key)));
        expect(new KeySet(ranges).ranges).to.deep.equal(ranges);
      }),
    );
  });

  it('covers a range only if every key of it is there', () => {
    const set = new KeySet([{ from: 'a', to: 'c' }, { from: 'd' }]);
    expect(set.covers({ from: 'a', to: 'c' })).to.equal(true);
    expect(set.covers({ from: 'a', to: 'd' })).to.equal(false);
    expect(set.covers({ from: 'x' })).to.equal(true);
    expect(set.covers({ from: 'b' })).to.equal(false);
  });

  it('stays within its limits by becoming a superset', () => {
    const keys = fc.array(fc.string({ minLength: 1, maxLength: 5 }), { maxLength: 60 });
    fc.assert(
      fc.property(keys, (added) => {
        const set = new KeySet([], { maxRanges: 8, maxCharacters: 20 });
        for (const key of added) set.add(rangeOf(key));
        expect(set.size).to.be.at.most(8);
        for (const key of added) expect(set.covers(rangeOf(key))).to.equal(true);
      }),
    );
  });
});

describe('keys', () => {
  it('of bytes are in the order of the bytes', () => {
    const bytes = fc.uint8Array({ maxLength: 6 });
    fc.assert(
      fc.property(bytes, bytes, (a, b) => {
        expect(Math.sign(Buffer.compare(a, b))).to.equal(
          keyOfBytes(a) < keyOfBytes(b) ? -1 : keyOfBytes(a) === keyOfBytes(b) ? 0 : 1,
        );
      }),
    );
  });

  it('have nothing between a key and the one after it', () => {
    expect(commonRange(rangeOf('a'), { from: keyAfter('a') })).to.equal(undefined);
    expect(holdsKey(rangeOf('a'), 'a\0')).to.equal(false);
  });
});
