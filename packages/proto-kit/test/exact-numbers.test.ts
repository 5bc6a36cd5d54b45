import { InvalidArgumentError, ProtocolError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { WireReader, WireWriter } from '../src/index.js';

function readerOf(value: bigint): WireReader {
  const writer = new WireWriter(16);
  writer.bigint64(value);
  return new WireReader(writer.take());
}

describe('exact 64-bit numbers', () => {
  it('are numbers if they are safe, and else bigints', () => {
    for (let bits = 0n; bits <= 64n; bits++)
      for (const value of [2n ** bits - 1n, 2n ** bits, 1n - 2n ** bits, -(2n ** bits)]) {
        const expected = Number.isSafeInteger(Number(value)) ? Number(value) : value;
        if (BigInt.asIntN(64, value) === value) expect(readerOf(value).exactInt64()).to.equal(expected);
        if (BigInt.asUintN(64, value) === value) expect(readerOf(value).exactUint64()).to.equal(expected);
      }
  });

  it('are rejected if truncated or longer than 64 bits', () => {
    for (const bytes of [[], [0x80], [...Array<number>(9).fill(0xff), 2], Array<number>(11).fill(0x80)])
      expect(() => new WireReader(Uint8Array.from(bytes)).exactInt64()).to.throw(ProtocolError);
    for (const value of [2n ** 64n, -(2n ** 63n) - 1n]) expect(() => readerOf(value)).to.throw(InvalidArgumentError);
  });
});
