import { InvalidArgumentError } from '@lolraft/raft-core';

/** The deepest transaction has three levels for each of its own. */
const MAX_DEPTH = 64;
/** Objects, lists and their items. The largest transaction has about a third of this. */
const MAX_ITEMS = 50_000;

const [QUOTE, BACKSLASH, COMMA] = [0x22, 0x5c, 0x2c];
const isOpening = (byte: number | undefined): boolean => byte === 0x7b || byte === 0x5b;
const isClosing = (byte: number | undefined): boolean => byte === 0x7d || byte === 0x5d;

/**
 * Parses a sequence of JSON objects or lists. Their depth and size are checked first, because `JSON.parse` needs a
 * second and 200 MiB for 4 MB of brackets.
 * @throws {InvalidArgumentError} on what is no JSON, or is beyond these limits.
 */
export function parseJsonValues(bytes: Uint8Array): unknown[] {
  const decoder = new TextDecoder();
  return splitValues(bytes).flatMap((part) => {
    const text = decoder.decode(part);
    if (text.trim() === '') return [];
    try {
      return [JSON.parse(text) as unknown];
    } catch (error) {
      const why = error instanceof Error ? error.message : String(error);
      throw new InvalidArgumentError(`the request is no JSON: ${why}`);
    }
  });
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

/** The position of the closing quote, or the end of the bytes. */
export function endOfString(bytes: Uint8Array, opening: number): number {
  for (let at = bytes.indexOf(QUOTE, opening + 1); at >= 0; at = bytes.indexOf(QUOTE, at + 1)) {
    let backslashes = 0;
    while (bytes[at - 1 - backslashes] === BACKSLASH) backslashes++;
    if (backslashes % 2 === 0) return at;
  }
  return bytes.length;
}
