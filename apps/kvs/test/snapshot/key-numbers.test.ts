import { expect } from 'chai';
import { describe, it } from 'mocha';
import { hashOf, newHashSeed } from '../../src/machine/snapshot/key-hash.js';
import { KeyNumbers } from '../../src/machine/snapshot/key-numbers.js';
import { absentVersion } from '../../src/machine/history/history.js';

describe('a hash of keys', () => {
  it('depends on every byte, the length and the seed', () => {
    const seed = Int32Array.of(1, 2);
    for (let length = 0; length <= 9; length++) {
      const key = new Uint8Array(length);
      const hashes = new Set([hashOf(key, seed), hashOf(key, Int32Array.of(1, 3)), hashOf(key, Int32Array.of(0, 2))]);
      for (let at = 0; at < length; at++) hashes.add(hashOf(key.with(at, 1), seed));
      hashes.add(hashOf(new Uint8Array(length + 1), seed));
      expect(hashes.size, `${length} bytes`).to.equal(length + 4);
    }
    expect([...newHashSeed()]).to.not.deep.equal([...newHashSeed()]);
  });

  it('spreads similar keys', () => {
    const seed = newHashSeed();
    const slots = new Set(Array.from({ length: 4_096 }, (_, i) => hashOf(Buffer.from(`key-${i}`), seed) & 0xffff));
    // A random hash would hit about 3,970 slots.
    expect(slots.size).to.be.above(3_800);
  });
});

describe('a table of numbers of keys', () => {
  it('behaves like a map, despite collisions', () => {
    const names = Array.from({ length: 5_000 }, (_, i) => Buffer.from(`${i % 7}/${i}`));
    const table = new KeyNumbers((number, key) => names[Math.abs(number) - 1]?.equals(key.keyBytes) === true);
    for (const [i, name] of names.entries()) {
      expect(table.seek(absentVersion(name))).to.equal(0);
      table.set(i + 1);
    }
    for (const [i, name] of names.entries()) {
      expect(table.seek(absentVersion(name))).to.equal(i + 1);
      if (i % 3 === 0) table.set(-(i + 1));
    }
    expect(table.seek(absentVersion(Buffer.from('none')))).to.equal(0);
    expect(table.size).to.equal(names.length);
    expect([...table.values()].sort((a, b) => Math.abs(a) - Math.abs(b))).to.deep.equal(
      names.map((_, i) => (i % 3 === 0 ? -(i + 1) : i + 1)),
    );
  });
});
