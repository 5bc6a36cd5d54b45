/** The code length of each byte, in bits (RFC 7541, appendix B). Codes of equal length ascend in byte order. */
// biome-ignore format: a table
const LENGTHS = [
  13, 23, 28, 28, 28, 28, 28, 28, 28, 24, 30, 28, 28, 30, 28, 28, 28, 28, 28, 28, 28, 28, 30, 28, 28, 28, 28, 28, 28, 28, 28, 28,
  6, 10, 10, 12, 13, 6, 8, 11, 10, 10, 8, 11, 8, 6, 6, 6, 5, 5, 5, 6, 6, 6, 6, 6, 6, 6, 7, 8, 15, 6, 12, 10,
  13, 6, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 8, 7, 8, 13, 19, 13, 14, 6,
  15, 5, 6, 5, 6, 5, 6, 6, 6, 5, 7, 7, 6, 6, 6, 5, 6, 7, 6, 5, 5, 6, 7, 7, 7, 7, 7, 15, 11, 14, 13, 28,
  20, 22, 20, 20, 22, 22, 22, 23, 22, 23, 23, 23, 23, 23, 24, 23, 24, 24, 22, 23, 24, 23, 23, 23, 23, 21, 22, 23, 22, 23, 23, 24,
  22, 21, 20, 22, 22, 23, 23, 21, 23, 22, 22, 24, 21, 22, 23, 23, 21, 21, 22, 21, 23, 22, 23, 23, 20, 22, 22, 22, 23, 22, 22, 23,
  26, 26, 20, 19, 22, 23, 22, 25, 26, 26, 26, 27, 27, 26, 24, 25, 19, 21, 26, 27, 27, 26, 27, 24, 21, 21, 26, 26, 28, 27, 27, 27,
  20, 24, 20, 21, 22, 21, 21, 23, 22, 22, 25, 25, 24, 24, 26, 23, 26, 27, 26, 26, 27, 27, 27, 27, 27, 28, 27, 27, 27, 27, 27, 26,
] as const;

const LONGEST = 30;
/** Bytes in the order of their codes. */
const BYTES = Uint8Array.from(LENGTHS.map((_, byte) => byte).sort((a, b) => bitsOf(a) - bitsOf(b) || a - b));
/** For each code length: the number of codes, the first code, and the offset of its byte in `BYTES`. */
const COUNTS = new Uint32Array(LONGEST + 1);
const FIRST = new Uint32Array(LONGEST + 1);
const OFFSETS = new Uint32Array(LONGEST + 1);
for (const length of LENGTHS) COUNTS[length] = countOf(length) + 1;
for (let length = 1; length <= LONGEST; length++) {
  FIRST[length] = ((FIRST[length - 1] ?? 0) + countOf(length - 1)) * 2;
  OFFSETS[length] = (OFFSETS[length - 1] ?? 0) + countOf(length - 1);
}

function bitsOf(byte: number): number {
  return LENGTHS[byte] ?? 0;
}

function countOf(length: number): number {
  return COUNTS[length] ?? 0;
}

/** @returns undefined if the input is not valid Huffman coding. */
export function decodeHuffman(bytes: Uint8Array): string | undefined {
  let text = '';
  let code = 0;
  let length = 0;
  for (const byte of bytes) {
    for (let bit = 7; bit >= 0; bit--) {
      code = code * 2 + ((byte >>> bit) & 1);
      if (++length > LONGEST) return undefined;
      const rank = code - (FIRST[length] ?? 0);
      if (rank >= countOf(length)) continue;
      text += String.fromCharCode(BYTES[(OFFSETS[length] ?? 0) + rank] ?? 0);
      code = length = 0;
    }
  }
  // The last byte is padded with ones.
  return length < 8 && code === 2 ** length - 1 ? text : undefined;
}
