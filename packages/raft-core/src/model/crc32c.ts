import { type Checksum, makeFoldingChecksum, MIN_FOLDED_BYTES } from './checksum/folding.js';

/**
 * CRC-32C (Castagnoli, RFC 3720 appendix B.4), using slicing-by-16 on four 32-bit words. Byte by byte, a loop that
 * verifies a batch of 256-byte entries takes 1.7 times the CPU time.
 */
const POLYNOMIAL = 0x82f63b78;

type Four<T> = [T, T, T, T];
type Tables = [...Four<Int32Array>, ...Four<Int32Array>, ...Four<Int32Array>, ...Four<Int32Array>];

function makeTables(): readonly Int32Array[] {
  const tables: Int32Array[] = [];
  for (let t = 0; t < 16; t++) tables.push(new Int32Array(256));
  const [first] = tables as [Int32Array];
  for (let n = 0; n < 256; n++) {
    let c = n;
    for (let k = 0; k < 8; k++) c = c & 1 ? (c >>> 1) ^ POLYNOMIAL : c >>> 1;
    first[n] = c;
  }
  for (let t = 1; t < 16; t++) {
    const previous = tables[t - 1] as Int32Array;
    const table = tables[t] as Int32Array;
    for (let n = 0; n < 256; n++) {
      const p = previous[n] as number;
      table[n] = (p >>> 8) ^ (first[p & 0xff] as number);
    }
  }
  return tables;
}

/**
 * The CRC-32C of `bytes[start, end)` as an unsigned 32-bit number.
 * `seed` is the CRC of what came before, so that pieces can be chained.
 */
export function crc32c(bytes: Uint8Array, start = 0, end = bytes.length, seed = 0): number {
  return crc32cOf(new DataView(bytes.buffer, bytes.byteOffset, bytes.length), start, end, seed);
}

/**
 * In a closure, V8 treats the tables as constants even if a bundler turns module constants into variables. Without it,
 * a bundled loop that verifies a batch of 256-byte entries takes 1.5 times the CPU time.
 */
function makeChecksum(): Checksum {
  const [T0, T1, T2, T3, T4, T5, T6, T7, T8, T9, T10, T11, T12, T13, T14, T15] = makeTables() as Tables;
  return (view, start, end, seed = 0) => {
    let c = ~seed;
    let i = start;
    const fast = end - 15;
    // The tables are indexed within bounds by construction, hence the casts.
    for (; i < fast; i += 16) {
      const w0 = c ^ view.getInt32(i, true);
      const w1 = view.getInt32(i + 4, true);
      const w2 = view.getInt32(i + 8, true);
      const w3 = view.getInt32(i + 12, true);
      c =
        (T15[w0 & 0xff] as number) ^
        (T14[(w0 >>> 8) & 0xff] as number) ^
        (T13[(w0 >>> 16) & 0xff] as number) ^
        (T12[w0 >>> 24] as number) ^
        (T11[w1 & 0xff] as number) ^
        (T10[(w1 >>> 8) & 0xff] as number) ^
        (T9[(w1 >>> 16) & 0xff] as number) ^
        (T8[w1 >>> 24] as number) ^
        (T7[w2 & 0xff] as number) ^
        (T6[(w2 >>> 8) & 0xff] as number) ^
        (T5[(w2 >>> 16) & 0xff] as number) ^
        (T4[w2 >>> 24] as number) ^
        (T3[w3 & 0xff] as number) ^
        (T2[(w3 >>> 8) & 0xff] as number) ^
        (T1[(w3 >>> 16) & 0xff] as number) ^
        (T0[w3 >>> 24] as number);
    }
    for (; i < end; i++) c = (T0[(c ^ view.getUint8(i)) & 0xff] as number) ^ (c >>> 8);
    return ~c >>> 0;
  };
}

const byTables = makeChecksum();
/** Made for the first long input, so that short commands compile no WebAssembly. */
let forLongInput: Checksum | undefined;

/** Like `crc32c`, for callers that already have a `DataView`. */
export function crc32cOf(view: DataView, start: number, end: number, seed = 0): number {
  if (end - start < MIN_FOLDED_BYTES) return byTables(view, start, end, seed);
  forLongInput ??= makeFoldingChecksum(byTables) ?? byTables;
  return forLongInput(view, start, end, seed);
}

/**
 * The polynomial 1, with the lowest power in the highest bit. Values are signed here, so that V8 does not box them.
 */
const ONE = 1 << 31;

const SIGNED_POLYNOMIAL = POLYNOMIAL | 0;

/** Multiplies two polynomials over GF(2), modulo the CRC polynomial. */
function multiply(a: number, b: number): number {
  let product = 0;
  for (let bit = ONE; bit !== 0; bit >>>= 1) {
    if (a & bit) product ^= b;
    b = b & 1 ? (b >>> 1) ^ SIGNED_POLYNOMIAL : b >>> 1;
  }
  return product;
}

/** x^(8 * 2^n) for each n below 53. */
const SHIFTS = makeShifts();

function makeShifts(): readonly number[] {
  const shifts = [ONE >>> 8];
  while (shifts.length < 53) {
    const last = shifts[shifts.length - 1] as number;
    shifts.push(multiply(last, last));
  }
  return shifts;
}

/**
 * The CRC-32C of two concatenated pieces, from their CRCs: appending zeros multiplies the remainder by a power of x.
 * Takes a few hundred nanoseconds for any content.
 * @param length The length of the second piece, in bytes.
 */
export function combineCrc32c(first: number, second: number, length: number): number {
  let shifted = first;
  for (let n = 0, remaining = length; remaining > 0; n++, remaining = Math.floor(remaining / 2))
    if (remaining % 2 === 1) shifted = multiply(SHIFTS[n] as number, shifted);
  return (shifted ^ second) >>> 0;
}
