import { expect } from 'chai';
import { describe, it } from 'mocha';
import { InternCache } from '../src/log/intern-cache.js';

describe('interned bytes', () => {
  it('are stored and decoded once, and share no memory with the input', () => {
    let reads = 0;
    const recent = new InternCache((bytes) => {
      reads++;
      return bytes[0];
    });
    const input = Uint8Array.of(1, 2);
    const first = recent.intern(input);
    expect(recent.intern(Uint8Array.of(1, 2))).to.equal(first);
    input[0] = 9;
    expect(first).to.deep.equal({ bytes: Uint8Array.of(1, 2), value: 1 });
    expect(recent.intern(input).value).to.equal(9);
    expect(reads).to.equal(2);
  });

  it('are evicted by newer ones, so that memory is bounded', () => {
    const recent = new InternCache((bytes) => bytes[0]);
    const first = recent.intern(Uint8Array.of(0));
    for (let other = 1; other <= 8; other++) recent.intern(Uint8Array.of(other));
    expect(recent.intern(Uint8Array.of(0))).not.to.equal(first);
  });
});
