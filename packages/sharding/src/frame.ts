import { ProtocolError } from '@lolraft/raft-core';

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { fatal: true });
const LENGTH_BYTES = 4;

/**
 * The prefix that distinguishes this library's bytes from the app's. It is not valid UTF-8, JSON or protobuf. So a
 * group can keep the commands and snapshots from before it was sharded.
 */
const MAGIC = new Uint8Array([0xff, 0xfe, ...encoder.encode('lol shards\n')]);
export const HEAD_BYTES = MAGIC.length + LENGTH_BYTES;

/** A value and bytes that belong to it. */
export interface Frame {
  readonly value: unknown;
  readonly bytes: Uint8Array;
}

/** Encodes the magic prefix, the length of the value, the value as JSON, and the bytes. */
export function encodeFrame(value: unknown, bytes: Uint8Array = new Uint8Array()): Uint8Array {
  const text = encoder.encode(JSON.stringify(value));
  const frame = new Uint8Array(HEAD_BYTES + text.length + bytes.length);
  frame.set(MAGIC);
  new DataView(frame.buffer).setUint32(MAGIC.length, text.length, true);
  frame.set(text, HEAD_BYTES);
  frame.set(bytes, HEAD_BYTES + text.length);
  return frame;
}

/** Whether the bytes begin with the complete magic prefix. */
export function beginsFrame(bytes: Uint8Array): boolean {
  return bytes.length >= MAGIC.length && MAGIC.every((byte, i) => bytes[i] === byte);
}

/** Length of a frame without its bytes; undefined if that is not known yet. */
export function valueEnd(bytes: Uint8Array): number | undefined {
  if (bytes.length < HEAD_BYTES) return undefined;
  return HEAD_BYTES + new DataView(bytes.buffer, bytes.byteOffset).getUint32(MAGIC.length, true);
}

/**
 * Undefined for bytes of the app. The bytes of the frame are a view.
 * @throws {ProtocolError} on a damaged frame.
 */
export function decodeFrame(bytes: Uint8Array): Frame | undefined {
  if (!beginsFrame(bytes)) return undefined;
  const end = valueEnd(bytes);
  if (end === undefined || end > bytes.length) throw new ProtocolError('an order to a shard is cut short');
  try {
    return { value: JSON.parse(decoder.decode(bytes.subarray(HEAD_BYTES, end))), bytes: bytes.subarray(end) };
  } catch {
    throw new ProtocolError('an order to a shard is not JSON');
  }
}
