import { runInNewContext } from 'node:vm';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { copyForCall } from '../../src/model/copy-for-call.js';

describe('short-lived copies', () => {
  it('equal their originals and do not overlap', () => {
    // These sizes do not divide a block, fill several blocks, and exceed the pooling limit.
    const sizes = Array.from({ length: 300 }, (_, i) => i * 17);
    const copies = sizes.map((size, i) => copyForCall(new Uint8Array(size).fill(i)));
    for (const [i, copy] of copies.entries()) {
      expect(copy.length).to.equal(sizes[i]);
      expect(copy.every((byte) => byte === (i & 0xff))).to.equal(true);
    }
  });

  it('do not overlap after a copy of something that has no length', () => {
    expect(() => copyForCall(new ArrayBuffer(100) as never)).to.throw('must be a Uint8Array, not ArrayBuffer');
    const copies = [1, 2].map((byte) => copyForCall(new Uint8Array(100).fill(byte)));
    expect(copies.map(([first]) => first)).to.deep.equal([1, 2]);
  });

  it('can be made of the bytes of another realm', () => {
    expect([...copyForCall(runInNewContext('Uint8Array.of(1, 2)') as Uint8Array)]).to.deep.equal([1, 2]);
  });

  it('share blocks at typical command sizes', () => {
    const blocks = new Set(Array.from({ length: 200 }, () => copyForCall(new Uint8Array(300)).buffer));
    expect(blocks.size).to.be.at.most(2);
  });
});
