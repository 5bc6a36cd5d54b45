import { complete, type Stepwise } from '@lolraft/app/parts';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';

/** @limit Levels of a JSON request. Each level of a nested transaction takes three. */
const MAX_DEPTH = 64;
/** @limit Objects, lists and their items in a JSON request. The largest transaction has about a third of this. */
const MAX_ITEMS = 50_000;

/**
 * Quotes this near are found without a native call. Otherwise, a loop that parses a request with 3,000 escaped quotes
 * takes twice the CPU time.
 */
const NEAR_BYTES = 256;

const [QUOTE, BACKSLASH, COMMA] = [0x22, 0x5c, 0x2c];
const isOpening = (byte: number | undefined): boolean => byte === 0x7b || byte === 0x5b;
const isClosing = (byte: number | undefined): boolean => byte === 0x7d || byte === 0x5d;

/**
 * Parses a sequence of JSON objects or lists. Their depth and size are checked first, because `JSON.parse` needs a
 * second and 200 MiB for 4 MB of brackets.
 * @throws {InvalidArgumentError} if the input is not JSON, or exceeds these limits.
 */
export function parseJsonValues(bytes: Uint8Array): unknown[] {
  return complete(parseJsonValuesInSteps(bytes));
}

/** The same in steps. One step still parses a whole value. */
export function* parseJsonValuesInSteps(bytes: Uint8Array): Stepwise<unknown[]> {
  const decoder = new TextDecoder();
  const values: unknown[] = [];
  for (const part of splitValues(bytes)) {
    yield;
    const text = decoder.decode(part);
    if (text.trim() === '') continue;
    yield;
    try {
      values.push(JSON.parse(text));
    } catch (error) {
      const why = errorMessage(error);
      throw new InvalidArgumentError(`the request is not valid JSON: ${why}`);
    }
  }
  return values;
}

/** @throws {InvalidArgumentError} if the JSON is beyond the limits of `parseJsonValues`. */
export function checkJsonLimits(bytes: Uint8Array): void {
  splitValues(bytes);
}

/** Each part but the last ends with the bracket that closes a value. */
function splitValues(bytes: Uint8Array): Uint8Array[] {
  const parts: Uint8Array[] = [];
  let [start, depth, items] = [0, 0, 0];
  for (let at = 0; at < bytes.length; at++) {
    const byte = bytes[at];
    if (byte === QUOTE) at = endOfString(bytes, at);
    else if (byte === COMMA) items++;
    else if (isOpening(byte)) {
      items++;
      if (++depth > MAX_DEPTH)
        throw new InvalidArgumentError(`the request is nested more than ${MAX_DEPTH} levels deep`);
    } else if (isClosing(byte) && --depth <= 0) {
      items++;
      parts.push(bytes.subarray(start, at + 1));
      start = at + 1;
    }
    if (items > MAX_ITEMS) throw new InvalidArgumentError(`the request has more than ${MAX_ITEMS} fields and items`);
  }
  return [...parts, bytes.subarray(start)];
}

/**
 * The search of a `Buffer` is faster for a long string, but each call of it costs more. With `Uint8Array.indexOf`, a
 * loop that parses a request with a 64 KiB string takes 1.6 times the CPU time.
 */
function nextQuote(bytes: Uint8Array, after: number): number {
  const near = Math.min(bytes.length, after + NEAR_BYTES);
  for (let at = after + 1; at < near; at++) if (bytes[at] === QUOTE) return at;
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).indexOf(QUOTE, near);
}

/** The position of the closing quote, or the end of the bytes. */
export function endOfString(bytes: Uint8Array, opening: number): number {
  for (let at = nextQuote(bytes, opening); at >= 0; at = nextQuote(bytes, at)) {
    let backslashes = 0;
    while (bytes[at - 1 - backslashes] === BACKSLASH) backslashes++;
    if (backslashes % 2 === 0) return at;
  }
  return bytes.length;
}
