import { copyInto, type Part, varintLength, writeVarint } from './bytes.js';

/** A larger version has its own immutable buffer. Smaller ones are stored inline in pages. */
export const MAX_INLINE_BYTES = 1024;

/**
 * The bytes of a version. Above `MAX_INLINE_BYTES` it fills `bytes`, which may be kept. Otherwise it must be copied.
 */
export interface Span extends Part {
  readonly bytes: Buffer;
}

/** The buffer for small versions. Each is copied out before the next one is encoded. */
const scratch = Buffer.allocUnsafeSlow(MAX_INLINE_BYTES);
/**
 * Views of `scratch`, by length. Without them, a loop that loads a snapshot takes 1.0 to 1.1 times the CPU time.
 */
const scratches = new Array<Buffer | undefined>(MAX_INLINE_BYTES + 1).fill(undefined);

/** Enough for the changes of twenty years, at a hundred thousand in a second. */
export const ORIGIN_BYTES = 6;

/** The number of the change that wrote the version that ends at `end`. */
export function readChangeNumber(bytes: Buffer, end: number): number {
  return Math.floor(bytes.readUIntLE(end - ORIGIN_BYTES, ORIGIN_BYTES) / 4);
}

/** False if the version is a tombstone. */
export function readExists(bytes: Buffer, end: number): boolean {
  return ((bytes[end - ORIGIN_BYTES] as number) & 1) === 1;
}

/** Whether the version has a reference in place of its value. */
export function readIsReference(bytes: Buffer, end: number): boolean {
  return ((bytes[end - ORIGIN_BYTES] as number) & 2) === 2;
}

function writeOrigin(bytes: Buffer, at: number, change: number, exists: boolean, isReference = false): void {
  bytes.writeUIntLE(4 * change + (isReference ? 2 : 0) + (exists ? 1 : 0), at, ORIGIN_BYTES);
}

/** The fields of a `Version` that locate its parts. */
interface StoredVersion {
  readonly bytes: Buffer;
  readonly start: number;
  readonly valueAt: number;
  readonly recordEnd: number;
  readonly change: number;
  readonly isReference: boolean;
  readonly exists: boolean;
}

/** Sets the change number of a version that has none yet, in place. Its tree must have no clones. */
export function setChangeNumber(version: StoredVersion, change: number): void {
  writeOrigin(version.bytes, version.recordEnd, change, version.exists, version.isReference);
}

function spaceFor(length: number): Buffer {
  return length > MAX_INLINE_BYTES
    ? Buffer.allocUnsafeSlow(length)
    : (scratches[length] ??= scratch.subarray(0, length));
}

/** Encodes the version of an existing key; see `Version`. */
export function encodeVersion(
  change: number,
  key: Uint8Array,
  createRevision: number,
  modRevision: number,
  version: number,
  lease: number,
  value: Uint8Array,
  isReference = false,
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
  writeOrigin(bytes, at + value.length, change, true, isReference);
  return { bytes, start: 0, end };
}

/** Encodes a version from a snapshot record. If the key does not exist, the record has only the key. */
export function encodeRecord(
  change: number,
  exists: boolean,
  record: Uint8Array,
  from = 0,
  to = record.length,
  isReference = false,
): Span {
  const end = to - from + ORIGIN_BYTES;
  const bytes = spaceFor(end);
  copyInto(bytes, 0, record, from, to);
  writeOrigin(bytes, to - from, change, exists, isReference);
  return { bytes, start: 0, end };
}

/** Encodes the version of an existing key again, with a reference in place of its value. */
export function encodeWithReference(version: StoredVersion, reference: Uint8Array): Span {
  const valueAt = version.valueAt - version.start;
  const end = valueAt + reference.length + ORIGIN_BYTES;
  const bytes = spaceFor(end);
  copyInto(bytes, 0, version.bytes, version.start, version.valueAt);
  copyInto(bytes, valueAt, reference, 0, reference.length);
  writeOrigin(bytes, end - ORIGIN_BYTES, version.change, true, true);
  return { bytes, start: 0, end };
}

/** Encodes a tombstone. @param change The deletion; 0 if the key is not known to have existed. */
export function encodeDeletion(change: number, key: Uint8Array): Span {
  const end = varintLength(key.length) + key.length + ORIGIN_BYTES;
  return writeDeletion(spaceFor(end), end, change, key);
}

/** Encodes only a key, in its own buffer. */
export function encodeKey(key: Uint8Array): Span {
  const end = varintLength(key.length) + key.length + ORIGIN_BYTES;
  return writeDeletion(Buffer.allocUnsafeSlow(end), end, 0, key);
}

function writeDeletion(bytes: Buffer, end: number, change: number, key: Uint8Array): Span {
  copyInto(bytes, writeVarint(bytes, 0, key.length), key, 0, key.length);
  writeOrigin(bytes, end - ORIGIN_BYTES, change, false);
  return { bytes, start: 0, end };
}
