import { checkJsonLimits, endOfString } from './scan.js';

const [QUOTE, COLON, COMMA, BRACE, SPACE] = [0x22, 0x3a, 0x2c, 0x7b, 0x20];
const QUOTES = Uint8Array.of(QUOTE);
/** No number of 64 bits needs more characters. */
const MAX_LENGTH = 48;
/** A number that is the whole value of a field. */
const NUMBER = /^-?[1-9]\d*(\.\d+)?([eE]\+?\d+)?(?=[\s,}])/;

/**
 * The same JSON, in which each field whose number is beyond 2^53 - 1 has a string. `JSON.parse` would round the number.
 * @throws {InvalidArgumentError} as `checkJsonLimits`.
 */
export function quoteLargeNumbers(bytes: Uint8Array): Uint8Array {
  checkJsonLimits(bytes);
  const source = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const parts: Uint8Array[] = [];
  let copied = 0;
  // Valid JSON has one colon for each field. Only these are examined, so the limits bound the work.
  let isInName = true;
  for (let at = 0; at < source.length; at++) {
    const byte = source[at];
    if (byte === QUOTE) at = endOfString(source, at);
    else if (byte === COMMA || byte === BRACE) isInName = true;
    else if (byte === COLON && isInName) {
      isInName = false;
      const [start, end] = largeNumberAt(source, at + 1) ?? [];
      if (end === undefined) continue;
      parts.push(source.subarray(copied, start), QUOTES, source.subarray(start, end), QUOTES);
      copied = end;
    }
  }
  return parts.length === 0 ? bytes : Buffer.concat([...parts, source.subarray(copied)]);
}

function largeNumberAt(source: Buffer, from: number): readonly [start: number, end: number] | undefined {
  let start = from;
  while ((source[start] ?? QUOTE) <= SPACE) start++;
  if (source[start] === QUOTE) return undefined;
  const [number] = NUMBER.exec(source.toString('latin1', start, start + MAX_LENGTH)) ?? [];
  if (number === undefined || Math.abs(Number(number)) <= Number.MAX_SAFE_INTEGER) return undefined;
  return [start, start + number.length];
}
