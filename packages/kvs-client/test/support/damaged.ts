import * as fc from 'fast-check';

/** Bytes near to valid ones: cut, or with some of them changed. */
export const damaged = (valid: fc.Arbitrary<Uint8Array>): fc.Arbitrary<Uint8Array> =>
  fc
    .tuple(valid, fc.array(fc.tuple(fc.nat(), fc.nat(255)), { maxLength: 4 }), fc.option(fc.nat()))
    .map(([bytes, changes, cut]) => {
      const copy = new Uint8Array(bytes);
      for (const [at, byte] of changes) if (copy.length > 0) copy[at % copy.length] = byte;
      return cut === null ? copy : copy.slice(0, cut % (copy.length + 1));
    });
