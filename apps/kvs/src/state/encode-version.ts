import { copyInto, type Part, varintLength, writeVarint } from './bytes.js';

/** Larger versions have memory of their own, which nobody changes. Smaller ones lie beside each other in pages. */
export const MAX_INLINE_BYTES = 1024;

/**
 * The bytes of a version. Larger than `MAX_INLINE_BYTES` it is all of `bytes`, which may be kept; else it has to be
 * copied.
 */
export interface Span extends Part {
  readonly bytes: Buffer;
}

/** Where small versions are written: each is copied to its place before the next one is made. */
const scratch = Buffer.allocUnsafeSlow(MAX_INLINE_BYTES);
/** Its first bytes, by their number: a whole array is copied several times as fast as a part of one. */
const scratches = new Array<Buffer | undefined>(MAX_INLINE_BYTES + 1).fill(undefined);

/** Enough for the changes of forty years, at a hundred thousand in a second. */
export const ORIGIN_BYTES = 6;

/** The change that has made the version which ends there. */
export function readMaker(bytes: Buffer, end: number): number {
  const at = end - ORIGIN_BYTES;
  const low = (bytes[at] as number) | ((bytes[at + 1] as number) << 8) | ((bytes[at + 2] as number) << 16);
  const high = (bytes[at + 3] as number) | ((bytes[at + 4] as number) << 8) | ((bytes[at + 5] as number) << 16);
  return (low >> 1) + high * 0x80_0000;
}

/** Whether the key was there. */
export function readExists(bytes: Buffer, end: number): boolean {
  return ((bytes[end - ORIGIN_BYTES] as number) & 1) === 1;
}

function writeOrigin(bytes: Buffer, at: number, change: number, exists: boolean): void {
  const origin = 2 * change + (exists ? 1 : 0);
  const high = Math.floor(origin / 0x100_0000);
  const low = origin - high * 0x100_0000;
  bytes[at] = low;
  bytes[at + 1] = low >>> 8;
  bytes[at + 2] = low >>> 16;
  bytes[at + 3] = high;
  bytes[at + 4] = high >>> 8;
  bytes[at + 5] = high >>> 16;
}

/** Of a version, see there. */
interface Placed {
  readonly bytes: Buffer;
  readonly recordEnd: number;
  readonly exists: boolean;
}

/**
 * Says which change has made a version that has none yet, where it lies. Only for a tree that nobody has a clone of.
 */
export function setMaker(version: Placed, change: number): void {
  writeOrigin(version.bytes, version.recordEnd, change, version.exists);
}

function spaceFor(length: number): Buffer {
  return length > MAX_INLINE_BYTES
    ? Buffer.allocUnsafeSlow(length)
    : (scratches[length] ??= scratch.subarray(0, length));
}

/** A key that is there, see `Version`. */
export function encodeVersion(
  change: number,
  key: Uint8Array,
  createRevision: number,
  modRevision: number,
  version: number,
  lease: number,
  value: Uint8Array,
): Span {
  const numbers =
    varintLength(key.length) +
    varintLength(createRevision) +
    varintLength(modRevision) +
    varintLength(version) +
    varintLength(lease);
  const end = numbers + key.length + value.length + ORIGIN_BYTES;
  const bytes = spaceFor(end);
  let at = writeVarint(bytes, 0, key.length);
  copyInto(bytes, at, key, 0, key.length);
  at = writeVarint(bytes, at + key.length, createRevision);
  at = writeVarint(bytes, at, modRevision);
  at = writeVarint(bytes, at, version);
  at = writeVarint(bytes, at, lease);
  copyInto(bytes, at, value, 0, value.length);
  writeOrigin(bytes, at + value.length, change, true);
  return { bytes, start: 0, end };
}

/** The same from a record as a snapshot has it; of a key that is not there only its name. */
export function encodeRecord(change: number, exists: boolean, record: Uint8Array, from = 0, to = record.length): Span {
  const end = to - from + ORIGIN_BYTES;
  const bytes = spaceFor(end);
  copyInto(bytes, 0, record, from, to);
  writeOrigin(bytes, to - from, change, exists);
  return { bytes, start: 0, end };
}

/** A key that is not there, since that change; 0: it is not known that it was. */
export function encodeDeletion(change: number, key: Uint8Array): Span {
  const end = varintLength(key.length) + key.length + ORIGIN_BYTES;
  return writeDeletion(spaceFor(end), end, change, key);
}

/** Only a key, in memory of its own. */
export function encodeKey(key: Uint8Array): Span {
  const end = varintLength(key.length) + key.length + ORIGIN_BYTES;
  return writeDeletion(Buffer.allocUnsafeSlow(end), end, 0, key);
}

function writeDeletion(bytes: Buffer, end: number, change: number, key: Uint8Array): Span {
  copyInto(bytes, writeVarint(bytes, 0, key.length), key, 0, key.length);
  writeOrigin(bytes, end - ORIGIN_BYTES, change, false);
  return { bytes, start: 0, end };
}
