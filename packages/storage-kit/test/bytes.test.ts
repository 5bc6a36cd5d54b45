import { expect } from 'chai';
import { describe, it } from 'mocha';
import { ByteReader, ByteWriter } from '../src/index.js';

describe('bytes', () => {
  it('round-trip, and cannot be read past their end', () => {
    const written = new ByteWriter()
      .u8(255)
      .u32(2 ** 32 - 1)
      .u64(Number.MAX_SAFE_INTEGER)
      .text('é')
      .bytes(new Uint8Array(1000))
      .view();
    const reader = new ByteReader(written);
    expect([reader.u8(), reader.u32(), reader.u64(), reader.text()]).to.deep.equal([
      255,
      2 ** 32 - 1,
      Number.MAX_SAFE_INTEGER,
      'é',
    ]);
    expect(reader.bytes()).to.have.length(1000);
    reader.end();
    expect(() => reader.u8()).to.throw(RangeError);
    expect(() => new ByteReader(Buffer.from([255, 255, 255, 255])).bytes()).to.throw(RangeError);
    expect(() => new ByteReader(Buffer.alloc(8, 255)).u64()).to.throw(RangeError);
  });

  it('keep their stored encoding', () => {
    const written = new ByteWriter(1)
      .u64(2 ** 32 + 2)
      .name('a')
      .text('é')
      .view();
    expect(written.toString('hex')).to.equal(['0200000001000000', '0161', '02000000c3a9'].join(''));
  });

  it('are read only within the given range', () => {
    const reader = new ByteReader(Uint8Array.of(9, 9, 1, 0x61, 9).subarray(1), 1, 3);
    expect(() => {
      reader.end();
    }).to.throw(RangeError);
    expect(reader.name()).to.equal('a');
    expect(() => reader.u8()).to.throw(RangeError);
  });
});
