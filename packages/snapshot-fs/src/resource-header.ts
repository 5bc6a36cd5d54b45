import { crc32c } from '@lolraft/raft-core';

/** Size of the header that precedes the resource in every file. */
export const HEADER_BYTES = 64;

const MAGIC = 'lolsnap\n';
const VERSION = 1;
const CRC_OFFSET = HEADER_BYTES - 4;
const TWO_32 = 0x1_0000_0000;

/** Describes the first `size` bytes of a resource, which are all of it once it is complete. */
export interface ResourceHeader {
  readonly complete: boolean;
  readonly size: number;
  /** CRC-32C of these bytes. */
  readonly checksum: number;
}

/**
 * Format version 1, little endian: 8 bytes magic, u32 version, u32 complete flag, u64 size, u32 checksum, zeros, u32
 * CRC-32C of the header.
 */
export function encodeHeader({ complete, size, checksum }: ResourceHeader): Uint8Array {
  const header = Buffer.alloc(HEADER_BYTES);
  header.write(MAGIC, 'latin1');
  header.writeUInt32LE(VERSION, 8);
  header.writeUInt32LE(complete ? 1 : 0, 12);
  header.writeUInt32LE(size % TWO_32, 16);
  header.writeUInt32LE(Math.floor(size / TWO_32), 20);
  header.writeUInt32LE(checksum, 24);
  header.writeUInt32LE(crc32c(header, 0, CRC_OFFSET), CRC_OFFSET);
  return header;
}

/** Returns the header, or the reason why it is invalid. */
export function decodeHeader(bytes: Uint8Array): ResourceHeader | string {
  if (bytes.length < HEADER_BYTES) return `it ends after ${bytes.length} bytes`;
  const header = Buffer.from(bytes.buffer, bytes.byteOffset, HEADER_BYTES);
  if (header.toString('latin1', 0, MAGIC.length) !== MAGIC) return 'it is not a snapshot file';
  if (header.readUInt32LE(CRC_OFFSET) !== crc32c(header, 0, CRC_OFFSET)) return 'its header is damaged';
  const version = header.readUInt32LE(8);
  if (version !== VERSION) return `its format is version ${version}, and this build reads ${VERSION}`;
  return {
    complete: header.readUInt32LE(12) === 1,
    size: header.readUInt32LE(20) * TWO_32 + header.readUInt32LE(16),
    checksum: header.readUInt32LE(24),
  };
}
