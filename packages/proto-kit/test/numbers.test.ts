import { InvalidArgumentError, ProtocolError } from '@lolraft/raft-core';
import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import protobuf from 'protobufjs/minimal.js';
import { WireReader } from '../src/wire-reader.js';
import { WireWriter } from '../src/wire-writer.js';

const uint53 = fc.oneof(
  fc.constantFrom(0, 1, 127, 128, 2 ** 28 - 1, 2 ** 28, 2 ** 32 - 1, 2 ** 32, 2 ** 49, Number.MAX_SAFE_INTEGER),
  fc.maxSafeNat(),
);

/** A reference varint encoder. */
function varint(value: bigint | number): number[] {
  const bytes: number[] = [];
  let rest = BigInt(value);
  for (; rest >= 0x80n; rest >>= 7n) bytes.push(Number(rest & 0x7fn) | 0x80);
  bytes.push(Number(rest));
  return bytes;
}

const write = (value: unknown): Uint8Array => {
  const writer = new WireWriter(10);
  writer.uint64(value);
  return writer.take();
};
const read = (bytes: Iterable<number>): number => new WireReader(Uint8Array.from(bytes)).uint64();

describe('64-bit integers', () => {
  it('round-trip as numbers', () => {
    fc.assert(
      fc.property(uint53, (value) => void expect(read(write(value))).to.equal(value)),
      { numRuns: 2000 },
    );
  });

  it('are encoded according to the protobuf specification', () => {
    fc.assert(
      fc.property(uint53, (value) => void expect([...write(value)]).to.deep.equal(varint(value))),
      { numRuns: 1000 },
    );
  });

  it('are decoded from any valid encoding, unless out of range', () => {
    const bits = fc.bigInt({ min: 0n, max: 2n ** 64n - 1n });
    const edges = fc.constantFrom(
      2n ** 53n - 1n,
      2n ** 53n,
      2n ** 56n - 1n,
      2n ** 56n,
      2n ** 63n - 1n,
      2n ** 63n,
      2n ** 64n - 1n,
    );
    fc.assert(
      fc.property(
        fc.oneof(
          bits,
          edges,
          bits.map((n) => n >> 10n),
        ),
        (value) => {
          const bytes = varint(value);
          if (value <= BigInt(Number.MAX_SAFE_INTEGER)) expect(BigInt(read(bytes))).to.equal(value);
          else expect(() => read(bytes)).to.throw(ProtocolError, /2\^53/);
        },
      ),
      { numRuns: 2000 },
    );
  });

  it('are encoded only from non-negative safe integers', () => {
    const bad = fc.oneof(
      fc.double().filter((n) => !Number.isSafeInteger(n) || n < 0),
      fc.integer({ max: -1 }),
      fc.constantFrom(2 ** 53, -1, 0.5, NaN, Infinity, 5n, '5', null, undefined, true, {}),
    );
    fc.assert(fc.property(bad, (value) => void expect(() => write(value)).to.throw(InvalidArgumentError)));
  });

  it('are not read past the end of their message', () => {
    const reader = new WireReader(Uint8Array.of(0x80, 0x80, 0x01));
    (reader as unknown as { len: number }).len = 2;
    expect(() => reader.uint64()).to.throw(ProtocolError, /early/);
  });

  it('do not modify protobufjs globally', () => {
    const bytes = protobuf.Writer.create().uint64(7).finish();
    expect(typeof protobuf.Reader.create(bytes).uint64()).to.equal('object');
  });
});

describe('64-bit integers with a sign', () => {
  const writeSigned = (value: unknown): Uint8Array => {
    const writer = new WireWriter(10);
    writer.int64(value);
    return writer.take();
  };
  const readSigned = (bytes: Iterable<number>): number => new WireReader(Uint8Array.from(bytes)).int64();
  const int54 = fc.oneof(
    uint53,
    fc.maxSafeInteger(),
    fc.constantFrom(-1, -(2 ** 28), -(2 ** 32), Number.MIN_SAFE_INTEGER),
  );

  it('are encoded according to the protobuf specification, and round-trip', () => {
    fc.assert(
      fc.property(int54, (value) => {
        const bytes = writeSigned(value);
        expect([...bytes]).to.deep.equal(varint(BigInt.asUintN(64, BigInt(value))));
        expect(readSigned(bytes)).to.equal(value);
      }),
      { numRuns: 2000 },
    );
  });

  it('are decoded from any valid encoding, unless out of range', () => {
    fc.assert(
      fc.property(fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }), (value) => {
        const bytes = varint(BigInt.asUintN(64, value));
        if (Number.isSafeInteger(Number(value)) && BigInt(Number(value)) === value)
          expect(readSigned(bytes)).to.equal(Number(value));
        else expect(() => readSigned(bytes)).to.throw(ProtocolError, /2\^53/);
      }),
      { numRuns: 2000 },
    );
    expect(() => readSigned([0x80, 0x80])).to.throw(ProtocolError, /early/);
  });

  it('are encoded only from safe integers', () => {
    for (const value of [0.5, NaN, Infinity, 2 ** 53, -(2 ** 53), 5n, '5', null])
      expect(() => writeSigned(value)).to.throw(InvalidArgumentError);
  });
});

describe('32-bit integers', () => {
  it('are encoded only from integers in range', () => {
    for (const value of [-1, 0.5, NaN, Infinity, 2 ** 32])
      expect(() => new WireWriter(10).uint32(value)).to.throw(InvalidArgumentError);
    expect([...new WireWriter(10).uint32(2 ** 32 - 1).finish()]).to.deep.equal(varint(2 ** 32 - 1));
  });

  it('are rejected above 2^32 - 1 instead of truncated', () => {
    const read32 = (value: bigint): number => new WireReader(Uint8Array.from(varint(value))).uint32();
    expect(read32(2n ** 32n - 1n)).to.equal(2 ** 32 - 1);
    for (const value of [2n ** 32n, 2n ** 32n + 5n, 2n ** 64n - 1n])
      expect(() => read32(value)).to.throw(ProtocolError);
  });
});
