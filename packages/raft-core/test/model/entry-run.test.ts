import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import { verifiedUpTo } from '../../src/model/checksum/entry-run.js';
import { EntryBatch } from '../../src/model/entry-batch.js';
import { ENTRY_HEADER_BYTES, EntryKind } from '../../src/model/entry.js';
import { CorruptionError } from '../../src/model/errors.js';

function batchOf(sizes: readonly number[]): EntryBatch {
  const proposals = sizes.map((size, i) => ({
    ...{ kind: EntryKind.Command, session: 0, sequence: 0 },
    payload: new Uint8Array(size).fill(i),
  }));
  return EntryBatch.pack(1, 1, 1, proposals);
}

function verifiedBytes({ bytes }: EntryBatch): number {
  return verifiedUpTo(new DataView(bytes.buffer), bytes.byteOffset, bytes.byteOffset + bytes.length) - bytes.byteOffset;
}

describe('verifying entries together', () => {
  it('covers the short entries of a batch or a slice, except for a small rest', () => {
    const batch = batchOf(Array.from({ length: 1_000 }, (_, i) => i % 300));
    for (const each of [batch, batch.slice(7, 900)]) expect(each.byteLength - verifiedBytes(each)).to.be.below(1024);
  });

  it('finds each flipped bit', () => {
    const batch = batchOf([0, 1, 500, 3, 400, 0]);
    expect(verifiedBytes(batch)).to.equal(batch.byteLength);
    const { bytes } = batch;
    for (let bit = 0; bit < 8 * bytes.length; bit++) {
      bytes[bit >> 3]! ^= 1 << (bit & 7);
      expect(verifiedBytes(batch), `bit ${bit}`).to.be.at.most(bit >> 3);
      bytes[bit >> 3]! ^= 1 << (bit & 7);
    }
  });

  it('leaves it to decode and verify to name the first damaged entry, also if several have the same error', () => {
    const size = fc.oneof({ arbitrary: fc.nat(600), weight: 50 }, { arbitrary: fc.nat(9_000), weight: 1 });
    const sizes = fc.array(size, { minLength: 5, maxLength: 300, size: 'max' });
    const positions = fc.array(fc.nat(), { minLength: 1, maxLength: 4 });
    const offset = fc.integer({ min: 4, max: ENTRY_HEADER_BYTES - 1 });
    fc.assert(
      fc.property(sizes, positions, offset, (sizes, positions, offset) => {
        const batch = batchOf(sizes);
        const damaged = new Set(positions.map((position) => 1 + (position % batch.count)));
        for (const index of damaged) batch.slice(index, index).bytes[offset]! ^= 1;
        const message = `entry ${Math.min(...damaged)} fails its checksum`;
        expect(() => batch.verify()).to.throw(CorruptionError, message);
        expect(() => EntryBatch.decode(1, batch.bytes)).to.throw(CorruptionError, message);
      }),
      { seed: 1 },
    );
  });
});
