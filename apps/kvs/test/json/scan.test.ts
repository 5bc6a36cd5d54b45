import { InvalidArgumentError } from '@lolraft/raft-core';
import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import { parseJsonValues } from '../../src/api/json/scan.js';

const parse = (text: string): unknown[] => parseJsonValues(Buffer.from(text));

describe('a sequence of JSON values', () => {
  it('is split whatever its strings and spaces hold', () => {
    const text = fc.string({ unit: fc.constantFrom('"', '\\', '{', ']', ',', 'ä', '\n') });
    const value = fc.oneof(fc.array(text), fc.dictionary(text, fc.array(text), { noNullPrototype: true }));
    fc.assert(
      fc.property(fc.array(value), fc.constantFrom('', '\r\n', ' '), fc.nat(2), (values, space, indent) => {
        expect(parse(values.map((each) => JSON.stringify(each, null, indent) + space).join(''))).to.deep.equal(values);
      }),
      { seed: 1, numRuns: 300 },
    );
  });

  it('may begin with a byte order mark', () => {
    expect(parse('\uFEFF{"a":1}\r\n')).to.deep.equal([{ a: 1 }]);
  });

  it('is refused before it is parsed if it is too deep or too long', () => {
    expect(() => parse('['.repeat(65))).to.throw(InvalidArgumentError, 'more than 64 levels');
    for (const text of [`[${'0,'.repeat(50_000)}`, '{}'.repeat(25_001), ']'.repeat(50_001)])
      expect(() => parse(text)).to.throw(InvalidArgumentError, 'more than 50000 fields');
  });

  it('gives a typed error for any other bytes', () => {
    const bytes = fc.array(fc.constantFrom(...Buffer.from('{}[]",:\\1 a\xff', 'latin1')), { maxLength: 20 });
    fc.assert(
      fc.property(bytes, (each) => {
        try {
          expect(parseJsonValues(Uint8Array.from(each))).to.be.an('array');
        } catch (error) {
          expect(error).to.be.instanceOf(InvalidArgumentError);
        }
      }),
      { seed: 1, numRuns: 2_000 },
    );
  });
});
