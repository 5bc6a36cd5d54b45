import { plainBytes } from '@lolraft/proto-kit/internal';
import type { PutRequest } from '../model/requests.js';

// A put as the generated code writes it:
//   0a <length of the rest>  0a <length> key  12 <length> value  18 01
// where an empty value, and a `prev_kv` that is not asked for, are left out.
const COMMAND_PUT = 0x0a;
const KEY = 0x0a;
const VALUE = 0x12;
const PREV_KV = 0x18;

const EMPTY = new Uint8Array(0);

// The response to a put without `prev_kv`, as the generated code writes it:
// 08 <revision> 1a 00
const REVISION = 0x08;
const RESPONSE_PUT = 0x1a;
/** The longest varint of a revision, which has 53 bits. */
const MAX_VARINT_BYTES = 8;

/**
 * Fast path for a put in its usual encoding. Returns undefined for any other input. The key and value are views.
 * Without it, `encodePutResponse` and `applyPlainPut` of kvs, a loop that applies puts takes about 1.1 times the CPU
 * time.
 */
export function decodePut(input: Uint8Array): PutRequest | undefined {
  const end = input.length;
  if (end < 4 || input[0] !== COMMAND_PUT) return undefined;
  const bytes = plainBytes(input);
  const cursor = { at: 1 };
  if (readLength(bytes, cursor) !== end - cursor.at) return undefined;
  const key = readField(bytes, cursor, KEY);
  if (key === undefined) return undefined;
  const value = bytes[cursor.at] === VALUE ? readField(bytes, cursor, VALUE) : EMPTY;
  if (value === undefined) return undefined;
  const { at } = cursor;
  if (at === end) return { type: 'put', key, value, prevKv: false };
  if (at + 2 === end && bytes[at] === PREV_KV && bytes[at + 1] === 1) return { type: 'put', key, value, prevKv: true };
  return undefined;
}

/** Reads a varint. Returns -1 if it is truncated or longer than four bytes. */
function readLength(bytes: Uint8Array, cursor: { at: number }): number {
  let length = 0;
  for (let shift = 0; shift < 28; shift += 7) {
    const byte = bytes[cursor.at++];
    if (byte === undefined) return -1;
    length |= (byte & 0x7f) << shift;
    if (byte < 0x80) return length;
  }
  return -1;
}

/** Reads a field of bytes. Returns undefined if it is missing, empty or truncated. */
function readField(bytes: Uint8Array, cursor: { at: number }, tag: number): Uint8Array | undefined {
  if (bytes[cursor.at++] !== tag) return undefined;
  const length = readLength(bytes, cursor);
  const start = cursor.at;
  const end = start + length;
  if (length <= 0 || end > bytes.length) return undefined;
  cursor.at = end;
  return bytes.subarray(start, end);
}

/** Encodes the response to a put; see `decodePut` for the gain. @param revision A positive safe integer. */
export function encodePutResponse(revision: number): Uint8Array {
  let length = 4;
  for (let rest = revision; rest >= 0x80; rest /= 0x80) length++;
  const bytes = new Uint8Array(length);
  bytes[0] = REVISION;
  let at = 1;
  let rest = revision;
  for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) bytes[at++] = (rest % 0x80) | 0x80;
  bytes[at++] = rest;
  bytes[at] = RESPONSE_PUT;
  return bytes;
}

/**
 * The revision in a response from `encodePutResponse`. Undefined for any other input. Without it, a loop that encodes
 * a put and decodes its response takes 1.3 times the CPU time.
 */
export function decodePutResponse(bytes: Uint8Array): number | undefined {
  const end = bytes.length - 2;
  if (end < 2 || end > 1 + MAX_VARINT_BYTES || bytes[0] !== REVISION) return undefined;
  if (bytes[end] !== RESPONSE_PUT || bytes[end + 1] !== 0 || (bytes[end - 1] as number) >= 0x80) return undefined;
  let revision = 0;
  for (let at = end - 1; at > 0; at--) {
    const byte = bytes[at] as number;
    if (byte < 0x80 !== (at === end - 1)) return undefined;
    revision = revision * 0x80 + (byte & 0x7f);
  }
  return revision <= Number.MAX_SAFE_INTEGER ? revision : undefined;
}
