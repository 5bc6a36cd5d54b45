import { crc32c } from './crc32c.js';
import { CorruptionError, UnknownEntryError } from './errors.js';
import { NO_HISTORY, type StartHistory } from './incarnation.js';
import { errorWithReason } from './reason.js';

const FORMAT = 1;
/** The checksum of all following bytes, then the format byte. */
const HEAD_BYTES = 5;

/** Local metadata of a store that belongs to no group. */
export interface StoreNotes extends StartHistory {
  /** See `RaftHost.note`. */
  readonly note?: string | undefined;
}

/** A CRC32C, a format byte, then the notes as JSON in UTF-8. */
export function encodeStoreNotes({ starts, unmet, skipped, note }: StoreNotes): Uint8Array {
  const text = new TextEncoder().encode(JSON.stringify({ starts, unmet, skipped, note }));
  const bytes = new Uint8Array(HEAD_BYTES + text.length);
  bytes[HEAD_BYTES - 1] = FORMAT;
  bytes.set(text, HEAD_BYTES);
  new DataView(bytes.buffer).setUint32(0, checksumOf(bytes), true);
  return bytes;
}

/**
 * @throws {CorruptionError} if the checksum is wrong.
 * @throws {UnknownEntryError} on a format of a newer build.
 */
export function decodeStoreNotes(bytes: Uint8Array | undefined): StoreNotes {
  if (bytes === undefined) return NO_HISTORY;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  if (bytes.length < HEAD_BYTES || view.getUint32(0, true) !== checksumOf(bytes))
    throw errorWithReason(CorruptionError, 'the notes of the data directory are damaged', 'DAMAGED_NOTES');
  const format = view.getUint8(HEAD_BYTES - 1);
  if (format !== FORMAT)
    throw new UnknownEntryError(`the notes of the data directory have format ${format}: run a newer build`);
  return JSON.parse(new TextDecoder().decode(bytes.subarray(HEAD_BYTES))) as StoreNotes;
}

function checksumOf(bytes: Uint8Array): number {
  return crc32c(bytes, HEAD_BYTES - 1, bytes.length) >>> 0;
}
