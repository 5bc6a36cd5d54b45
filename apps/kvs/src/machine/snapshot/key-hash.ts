/** A secret seed, so that a client cannot choose keys that all collide. */
export type HashSeed = Int32Array;

export function newHashSeed(): HashSeed {
  return crypto.getRandomValues(new Int32Array(2));
}

/** The finalization rounds (SipHash, Aumasson and Bernstein 2012, section 2). */
const FINAL_ROUNDS = 3;

/**
 * HalfSipHash-1-3 with a 32-bit result: the variant of SipHash for 32-bit arithmetic. Its authors recommend it for
 * hash tables, not for signatures.
 */
export function hashOf(bytes: Uint8Array, seed: HashSeed, start = 0, length = bytes.length - start): number {
  const k0 = seed[0] as number;
  const k1 = seed[1] as number;
  let v0 = k0;
  let v1 = k1;
  let v2 = 0x6c796765 ^ k0;
  let v3 = 0x74656462 ^ k1;
  // First the complete words, then the remaining bytes with the length, then the finalization rounds.
  const aligned = length & ~3;
  for (let at = 0; at <= aligned + 4 * FINAL_ROUNDS; at += 4) {
    let m = 0;
    if (at < aligned) {
      m =
        (bytes[start + at] as number) |
        ((bytes[start + at + 1] as number) << 8) |
        ((bytes[start + at + 2] as number) << 16) |
        ((bytes[start + at + 3] as number) << 24);
    } else if (at === aligned) {
      m = length << 24;
      for (let i = aligned; i < length; i++) m |= (bytes[start + i] as number) << (8 * (i - aligned));
    } else if (at === aligned + 4) v2 ^= 0xff;
    v3 ^= m;
    v0 = (v0 + v1) | 0;
    v1 = ((v1 << 5) | (v1 >>> 27)) ^ v0;
    v0 = (v0 << 16) | (v0 >>> 16);
    v2 = (v2 + v3) | 0;
    v3 = ((v3 << 8) | (v3 >>> 24)) ^ v2;
    v0 = (v0 + v3) | 0;
    v3 = ((v3 << 7) | (v3 >>> 25)) ^ v0;
    v2 = (v2 + v1) | 0;
    v1 = ((v1 << 13) | (v1 >>> 19)) ^ v2;
    v2 = (v2 << 16) | (v2 >>> 16);
    v0 ^= m;
  }
  return v1 ^ v3;
}
