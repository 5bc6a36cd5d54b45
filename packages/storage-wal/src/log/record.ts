import { crc32 } from 'node:zlib';
import { crc32c, StorageFormatError, type StoreId } from '@lolraft/raft-core';

/**
 * A record, the unit of the log: a header and a body. A write is one or more records in a row.
 *
 * | bytes | header, little endian |
 * |---|---|
 * | 4 | `LOLR` |
 * | 4 | CRC-32C of the remaining header, seeded with the store id, the segment number and the record's offset |
 * | 4 | header checksum of the previous record |
 * | 4 | CRC-32 of the body |
 * | 4 | length of the body |
 * | 8 | number of the write |
 * | 3 | flags: 1 for the last record of its write |
 * | 1 | version |
 *
 * Neither the first byte nor the last one of a record is ever zero: so a sector of zeros shows that a write was torn.
 */
export const HEADER_BYTES = 32;
const MAGIC = Buffer.from('LOLR');
const MAGIC_NUMBER = MAGIC.readUInt32LE(0);
const VERSION = 1;
const ENDS_WRITE = 1;
/** The last byte of every body. */
export const TRAILER = 0xff;

export interface RecordHeader {
  /** The header's checksum. It covers the body's and the previous header's, so it identifies the log up to here. */
  readonly checksum: number;
  readonly previous: number;
  readonly bodyChecksum: number;
  readonly bodyLength: number;
  readonly write: number;
  readonly endsWrite: boolean;
}

/** The seed of a segment's header checksums, so that records of any other segment fail validation. */
export function segmentSeed(store: StoreId, segment: number): number {
  return crc32(`${store}/${segment}`);
}

/** Writes the header to `target` and returns its checksum. @param offset The record's offset in its segment. */
export function writeHeader(
  target: Buffer,
  seed: number,
  offset: number,
  header: Omit<RecordHeader, 'checksum'>,
): number {
  target.writeUInt32LE(MAGIC_NUMBER, 0);
  target.writeUInt32LE(header.previous, 8);
  target.writeUInt32LE(header.bodyChecksum, 12);
  target.writeUInt32LE(header.bodyLength, 16);
  target.writeUInt32LE(header.write >>> 0, 20);
  target.writeUInt32LE(Math.floor(header.write / 0x1_0000_0000), 24);
  target.writeUInt32LE((VERSION << 24) | (header.endsWrite ? ENDS_WRITE : 0), 28);
  const checksum = headerChecksum(target, 0, seed, offset);
  target.writeUInt32LE(checksum, 4);
  return checksum;
}

/**
 * Returns undefined if there is no valid header.
 * @param at The record's offset in `bytes`.
 * @param offset The record's offset in its segment.
 * @throws {StorageFormatError} on a record of a newer build.
 */
export function readHeader(bytes: Buffer, at: number, seed: number, offset = at): RecordHeader | undefined {
  if (at + HEADER_BYTES > bytes.length || bytes.readUInt32LE(at) !== MAGIC_NUMBER) return undefined;
  const checksum = bytes.readUInt32LE(at + 4);
  if (checksum !== headerChecksum(bytes, at, seed, offset)) return undefined;
  const version = bytes[at + 31];
  if (version !== VERSION)
    throw new StorageFormatError(
      `the log has records of format ${String(version)}; this build knows format ${VERSION}. ` +
        'Run the build that wrote them, or a newer one.',
    );
  return {
    checksum,
    previous: bytes.readUInt32LE(at + 8),
    bodyChecksum: bytes.readUInt32LE(at + 12),
    bodyLength: bytes.readUInt32LE(at + 16),
    write: bytes.readUInt32LE(at + 20) + bytes.readUInt32LE(at + 24) * 0x1_0000_0000,
    endsWrite: bytes[at + 28] === ENDS_WRITE,
  };
}

/** Whether the record's body is complete and matches its checksum. */
export function isBodyValid(bytes: Buffer, at: number, { bodyLength, bodyChecksum }: RecordHeader): boolean {
  const from = at + HEADER_BYTES;
  const to = from + bodyLength;
  return to <= bytes.length && crc32(bytes.subarray(from, to)) === bodyChecksum;
}

/** The first offset at or after `from` at which a record may start, or -1. */
export function findMagic(bytes: Buffer, from: number): number {
  return bytes.indexOf(MAGIC, from);
}

/**
 * The first offset at or after `from` with a valid header, or `bytes.length` if there is none.
 * @param offset The offset of `bytes` in the segment.
 */
export function findRecord(bytes: Buffer, from: number, seed: number, offset = 0): number {
  for (let at = findMagic(bytes, from); at !== -1; at = findMagic(bytes, at + 1))
    if (readHeader(bytes, at, seed, offset + at) !== undefined) return at;
  return bytes.length;
}

function headerChecksum(bytes: Buffer, at: number, seed: number, offset: number): number {
  // For so few bytes, this is cheaper than a call into zlib, which is much faster for a body.
  return crc32c(bytes, at + 8, at + HEADER_BYTES, (seed + offset) >>> 0);
}
