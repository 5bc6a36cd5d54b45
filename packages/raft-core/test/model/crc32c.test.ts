import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import { makeFoldingChecksum, MIN_FOLDED_BYTES } from '../../src/model/checksum/folding.js';
import { combineCrc32c, crc32c, crc32cOf } from '../../src/model/crc32c.js';

const ascii = (text: string): Uint8Array => new TextEncoder().encode(text);

/** Bit by bit, from the definition of the polynomial: slow, and hard to get wrong. */
function byDefinition(bytes: Uint8Array): number {
  let crc = 0xffff_ffff;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ 0x82f6_3b78 : crc >>> 1;
  }
  return ~crc >>> 0;
}

describe('crc32c', () => {
  const ascending = Uint8Array.from({ length: 32 }, (_, i) => i);
  const vectors: [string, Uint8Array, number][] = [
    ['nothing', new Uint8Array(), 0],
    ['32 bytes of zeroes (RFC 3720 B.4)', new Uint8Array(32), 0x8a91_36aa],
    ['32 bytes of ones (RFC 3720 B.4)', new Uint8Array(32).fill(0xff), 0x62a8_ab43],
    ['32 incrementing bytes (RFC 3720 B.4)', ascending, 0x46dd_794e],
    ['32 decrementing bytes (RFC 3720 B.4)', ascending.slice().reverse(), 0x113f_db5c],
    ['the check value of the CRC catalogue', ascii('123456789'), 0xe306_9283],
  ];
  for (const [name, bytes, expected] of vectors) {
    it(`of ${name}`, () => expect(crc32c(bytes)).to.equal(expected));
  }

  it('of the SCSI read command (RFC 3720 B.4)', () => {
    const command = new Uint8Array(48);
    command.set([0x01, 0xc0], 0);
    command.set([0x14], 16);
    command.set([0x04], 22);
    command.set([0x14], 27);
    command.set([0x18], 31);
    command.set([0x28], 32);
    command.set([0x02], 40);
    expect(crc32c(command)).to.equal(0xd996_3a56);
  });

  it('equals the definition for any bytes, at any offset', () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 100 }), fc.nat(100), fc.nat(100), (bytes, a, b) => {
        const start = Math.min(a, b, bytes.length);
        const end = Math.min(Math.max(a, b), bytes.length);
        expect(crc32c(bytes, start, end)).to.equal(byDefinition(bytes.slice(start, end)));
      }),
    );
  });

  it('of pieces chained by the seed equals that of the whole', () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 60 }), fc.nat(60), (bytes, at) => {
        const cut = Math.min(at, bytes.length);
        const head = crc32c(bytes, 0, cut);
        expect(crc32c(bytes, cut, bytes.length, head)).to.equal(crc32c(bytes));
      }),
    );
  });

  it('of two pieces follows from that of each', () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 300 }), fc.uint8Array({ maxLength: 70_000, size: 'max' }), (a, b) => {
        expect(combineCrc32c(crc32c(a), crc32c(b), b.length)).to.equal(crc32c(b, 0, b.length, crc32c(a)));
      }),
    );
  });

  describe('of long inputs', () => {
    const noise = Uint8Array.from({ length: 200_000 }, (_, i) => Math.imul(i * i + 1, 0x9e37_79b1) >>> 24);

    it('uses WebAssembly in Node', () => expect(makeFoldingChecksum(crc32cOf)).to.be.a('function'));

    it('equals the definition for each length around the limits of a folded piece', () => {
      for (const limit of [64_000 + MIN_FOLDED_BYTES, 64_000, MIN_FOLDED_BYTES])
        for (let length = limit + 20; length > limit - 20; length--)
          expect(crc32c(noise, 0, length), `${length} bytes`).to.equal(byDefinition(noise.subarray(0, length)));
    });

    it('equals the definition for any view, range and seed', () => {
      fc.assert(
        fc.property(fc.nat(100), fc.nat(3_000), fc.nat(190_000), (offset, start, length) => {
          const bytes = noise.subarray(offset);
          const seed = byDefinition(bytes.subarray(0, start));
          expect(crc32c(bytes, start, start + length, seed)).to.equal(byDefinition(bytes.subarray(0, start + length)));
        }),
      );
    });

    it('reads nothing outside of its view', () => {
      expect(() => crc32c(noise.subarray(8, 5_000), 0, 5_000)).to.throw(RangeError);
      expect(() => crc32c(noise.subarray(8, 5_000), -1, 2_000)).to.throw(RangeError);
    });

    for (const [platform, flag] of [
      ['has no WebAssembly', '--jitless'],
      ['refuses the module', '--wasm-max-mem-pages=0'],
    ] as const) {
      it(`is the same if the platform ${platform}`, () => {
        const program = fileURLToPath(new URL('print-crc32c.js', import.meta.url));
        const printed = execFileSync(process.execPath, [flag, program], { input: noise, stdio: 'pipe' });
        expect(JSON.parse(printed.toString())).to.deep.equal({ isFolded: false, checksum: byDefinition(noise) });
      });
    }
  });

  it('changes with every single bit', () => {
    const bytes = ascending.slice();
    const good = crc32c(bytes);
    for (let bit = 0; bit < bytes.length * 8; bit++) {
      const byte = bit >> 3;
      bytes[byte]! ^= 1 << (bit & 7);
      expect(crc32c(bytes)).to.not.equal(good);
      bytes[byte]! ^= 1 << (bit & 7);
    }
    expect(crc32c(bytes)).to.equal(good);
  });
});
