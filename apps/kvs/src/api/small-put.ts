import { SMALL_PUT_BYTES } from './response-bounds.js';

/** Tags in the encoding of a command. */
const PUT = 0x0a;
const KEY = 0x0a;
const VALUE = 0x12;

/**
 * Whether a command is a small put with nothing but a key and a value. Its response needs no reservation. This reads
 * only tags and lengths, so a native put is not decoded once more: time `NodeMemory.responseBytes` to see the gain.
 */
export function isSmallPut(command: Uint8Array): boolean {
  const { length } = command;
  if (length > SMALL_PUT_BYTES || fieldEnd(command, 0, PUT) !== length) return false;
  const keyEnd = fieldEnd(command, (command[1] ?? 0) < 0x80 ? 2 : 3, KEY);
  return keyEnd === length || (keyEnd > 0 && fieldEnd(command, keyEnd, VALUE) === length);
}

/** @returns -1 if no field with this tag, and a length of one or two bytes, begins there. */
function fieldEnd(bytes: Uint8Array, at: number, tag: number): number {
  if (bytes[at] !== tag) return -1;
  const low = bytes[at + 1] ?? 0;
  if (low < 0x80) return at + 2 + low;
  const high = bytes[at + 2] ?? 0;
  return high < 0x80 ? at + 3 + (low & 0x7f) + (high << 7) : -1;
}
