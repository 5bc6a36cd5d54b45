import { expect } from 'chai';
import { describe, it } from 'mocha';
import { readVarint, varintLength, writeVarint } from '../../src/machine/tree/bytes.js';

describe('varints', () => {
  it('survive a round trip at every length boundary, and around 31 and 32 bits', () => {
    const edges = Array.from({ length: 54 }, (_, bits) => 2 ** bits).flatMap((power) => [power - 1, power, power + 1]);
    for (const value of edges.filter(Number.isSafeInteger)) {
      const bytes = Buffer.alloc(12, 0xff);
      const end = writeVarint(bytes, 1, value);
      expect(end, `the end of ${value}`).to.equal(1 + varintLength(value));
      expect(readVarint(bytes, 1)).to.equal(value);
      expect(bytes[end], `the byte after ${value}`).to.equal(0xff);
    }
  });
});
