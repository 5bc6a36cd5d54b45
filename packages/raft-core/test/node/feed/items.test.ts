import { expect } from 'chai';
import { describe, it } from 'mocha';
import { isSameValue, type WatchedResult } from '../../../src/node/feed/items.js';

/** A result that begins at `offset` of a larger buffer, whose other bytes depend on the offset. */
function resultAt(offset: number, length: number): WatchedResult {
  const buffer = new Uint8Array(length + 8).fill(offset);
  return { value: buffer.subarray(offset, offset + length).fill(9), position: '' };
}

describe('isSameValue', () => {
  it('finds a difference in each byte, whatever the length and alignment', () => {
    for (let length = 0; length < 10; length++) {
      expect(isSameValue(resultAt(1, length), resultAt(2, length))).to.equal(true);
      expect(isSameValue(resultAt(1, length), resultAt(1, length + 1))).to.equal(false);
      expect(isSameValue(undefined, resultAt(1, length))).to.equal(false);
      for (let at = 0; at < length; at++) {
        const changed = resultAt(2, length);
        changed.value[at] = 0;
        expect(isSameValue(resultAt(1, length), changed), `byte ${at} of ${length}`).to.equal(false);
      }
    }
  });
});
