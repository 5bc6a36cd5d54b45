/**
 * CRC-32C of long inputs with XOR alone, because WebAssembly has neither a CRC instruction nor carry-less
 * multiplication. The method is known as Chorba.
 *
 * A CRC is a remainder, so the input may first be reduced modulo any multiple of the CRC polynomial. One multiple has
 * only six terms: x^209 + x^144 + x^54 + x^39 + x^14 + 1. Squaring over GF(2) doubles each exponent, so the exponents
 * may also count units of 2^n bytes. Long division by it takes five XORs for each vector, and leaves a short remainder
 * that has the CRC of the whole input.
 */
import { loadXorModule, MEMORY_BYTES, VECTOR_BYTES } from './xor-module.js';

/** The CRC-32C of `view[start, end)`. `seed` is the CRC of what came before. */
export type Checksum = (view: DataView, start: number, end: number, seed?: number) => number;

/** A larger unit leaves a longer remainder. With a smaller one, loads wait for the stores just before them. */
const UNIT_BYTES = 2;
const DEGREE_BYTES = 209 * UNIT_BYTES;
const LOWER_TERMS = [0, 14, 39, 54, 144].map((exponent) => exponent * UNIT_BYTES);

/** Shorter inputs are faster with tables alone. */
export const MIN_FOLDED_BYTES = 1024;

/** The memory holds the remainder, zeros, the input, and room for zeros. All but the input have this size. */
const AREA_BYTES = 256 * UNIT_BYTES;
const INPUT_AT = 2 * AREA_BYTES;
const MAX_INPUT_BYTES = MEMORY_BYTES - 3 * AREA_BYTES;

/** The seed with which the CRC register starts at zero. */
const ZERO_REGISTER = 0xffff_ffff;

/**
 * Returns undefined if this platform cannot run the WebAssembly module.
 * @param byTables Computes the CRC of remainders.
 */
export function makeFoldingChecksum(byTables: Checksum): Checksum | undefined {
  const loaded = loadXorModule(LOWER_TERMS);
  if (loaded === undefined) return undefined;
  const { xor } = loaded;
  const memory = new Uint8Array(loaded.memory.buffer);
  const memoryView = new DataView(memory.buffer);

  function fold(input: Uint8Array, seed: number): number {
    const remainderBytes = DEGREE_BYTES + ((input.length - DEGREE_BYTES) % VECTOR_BYTES);
    const quotientEnd = INPUT_AT + input.length - remainderBytes;
    memory.set(input, INPUT_AT);
    // The initial value of the register acts like an XOR with the first four bytes.
    memoryView.setInt32(INPUT_AT, memoryView.getInt32(INPUT_AT, true) ^ ~seed, true);
    xor(INPUT_AT - DEGREE_BYTES, INPUT_AT, quotientEnd);
    // The last bytes are not divided further, so they move to where the loop does not read them as quotient.
    memory.copyWithin(0, quotientEnd, quotientEnd + remainderBytes);
    memory.fill(0, quotientEnd, quotientEnd + remainderBytes);
    xor(quotientEnd - DEGREE_BYTES, 0, remainderBytes);
    return byTables(memoryView, 0, remainderBytes, ZERO_REGISTER);
  }

  return (view, start, end, seed = 0) => {
    // The arrays below are bounded only by the view's buffer, which may be larger.
    if (start < 0 || end > view.byteLength) throw new RangeError(`bytes ${start} to ${end} are outside of the view`);
    let checksum = seed;
    let at = start;
    while (end - at >= MIN_FOLDED_BYTES) {
      const length = Math.min(end - at, MAX_INPUT_BYTES);
      checksum = fold(new Uint8Array(view.buffer, view.byteOffset + at, length), checksum);
      at += length;
    }
    return byTables(view, at, end, checksum);
  };
}
