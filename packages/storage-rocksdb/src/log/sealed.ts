import { crc32c, StorageFormatError } from '@lolraft/raft-core';
import { damage } from '@lolraft/storage-kit/internal';

const HEADER_BYTES = 5;

/**
 * Prefixes a value with its CRC-32C (4 bytes, little endian) and format version (1 byte). The checksum covers the key,
 * the version and the value, so a value under the wrong key is detected.
 */
export function seal(key: Uint8Array, version: number, value: Uint8Array): Buffer {
  const sealed = Buffer.allocUnsafe(HEADER_BYTES + value.length);
  sealed[4] = version;
  sealed.set(value, HEADER_BYTES);
  sealed.writeUInt32LE(crc32c(sealed, 4, sealed.length, crc32c(key)), 0);
  return sealed;
}

/**
 * @param what Names the value in errors.
 * @throws {CorruptionError} if the checksum does not match.
 * @throws {StorageFormatError} if this build does not know the format version.
 */
export function unseal(key: Uint8Array, version: number, sealed: Buffer, what: string): Buffer {
  if (sealed.length < HEADER_BYTES || sealed.readUInt32LE(0) !== crc32c(sealed, 4, sealed.length, crc32c(key))) {
    throw damage(`${what} fails its checksum`);
  }
  if (sealed[4] !== version) {
    throw new StorageFormatError(
      `${what} has format ${String(sealed[4])}, which this build does not know: run a newer build`,
    );
  }
  return sealed.subarray(HEADER_BYTES);
}
