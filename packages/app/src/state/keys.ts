import type { AppError } from '@lolraft/raft-core/client/internal';
import { bugError } from '../errors.js';
import { copyString } from './copy-string.js';

/** The key of a row. Strings sort by UTF-16 code units, numbers by value, and tuples part by part. */
export type Key = string | number | readonly (string | number)[];

/** @limit Characters of the encoded key of a row. A longer key gets `INVALID_KEY`. */
const MAX_KEY_LENGTH = 4_096;

// An encoded key is a string that sorts as the key does. Most string keys are their own encoding.
const NUMBER = '\0n';
const TUPLE = '\0t';
const ESCAPED = '\0z';
const STRING_END = '\0\0';
const NUMBER_DIGITS = 16;

const float = Buffer.alloc(8);

/** Inverts the bits of a negative number, so that a larger magnitude sorts first. */
function invert(): void {
  for (let i = 0; i < float.length; i++) float[i] = ~(float[i] as number);
}

function encodeNumber(value: number): string {
  float.writeDoubleBE(value === 0 ? 0 : value);
  if (value < 0) invert();
  else float[0] = (float[0] as number) | 0x80;
  return float.toString('hex');
}

function decodeNumber(digits: string): number {
  float.write(digits, 'hex');
  if ((float[0] as number) < 0x80) invert();
  else float[0] = (float[0] as number) & 0x7f;
  return float.readDoubleBE();
}

function invalidKey(problem: string): AppError {
  return bugError('INVALID_KEY', `the key of a row must be a string, a number or an array of these, ${problem}`);
}

function encodePart(part: unknown): string {
  if (typeof part === 'string') return `s${part.includes('\0') ? part.replaceAll('\0', '\0\x01') : part}${STRING_END}`;
  if (typeof part === 'number' && !Number.isNaN(part)) return `n${encodeNumber(part)}`;
  const isNamed = part === undefined || part === null || typeof part === 'number';
  throw invalidKey(`not ${isNamed ? String(part) : `a value of type ${typeof part}`}`);
}

/** @throws {AppError} `INVALID_KEY` */
export function encodeKey(key: Key): string {
  let encoded: string;
  if (typeof key === 'string') encoded = key.startsWith('\0') ? ESCAPED + key : key;
  else if (Array.isArray(key)) {
    // Unlike `+`, `join` gives a flat string, which the tree compares faster.
    const parts = [TUPLE];
    for (const part of key) parts.push(encodePart(part));
    encoded = parts.join('');
  } else encoded = `\0${encodePart(key)}`;
  if (encoded.length > MAX_KEY_LENGTH) throw invalidKey(`of at most ${MAX_KEY_LENGTH} characters`);
  return encoded;
}

/** An encoded key that keeps no string of the app alive. That of a number or a tuple is a new string already. */
export function storableKey(encoded: string): string {
  return encoded.startsWith(NUMBER) || encoded.startsWith(TUPLE) ? encoded : copyString(encoded);
}

export function decodeKey(encoded: string): Key {
  if (!encoded.startsWith('\0')) return encoded;
  if (encoded.startsWith(ESCAPED)) return encoded.slice(ESCAPED.length);
  if (encoded.startsWith(NUMBER)) return decodeNumber(encoded.slice(NUMBER.length));
  const parts: (string | number)[] = [];
  for (let offset = TUPLE.length; offset < encoded.length; ) {
    const isNumber = encoded[offset++] === 'n';
    const end = isNumber ? offset + NUMBER_DIGITS : encoded.indexOf(STRING_END, offset);
    const text = encoded.slice(offset, end);
    parts.push(isNumber ? decodeNumber(text) : text.replaceAll('\0\x01', '\0'));
    offset = isNumber ? end : end + STRING_END.length;
  }
  return parts;
}

/** The least string above all strings that begin with `prefix`; undefined if there is none. */
export function prefixEnd(prefix: string): string | undefined {
  for (let offset = prefix.length - 1; offset >= 0; offset--) {
    const code = prefix.charCodeAt(offset);
    if (code < 0xffff) return prefix.slice(0, offset) + String.fromCharCode(code + 1);
  }
  return undefined;
}

export function compareStrings(a: string, b: string): number {
  return a < b ? -1 : a === b ? 0 : 1;
}
