import { crc32c, type GroupId } from '@lolraft/raft-core';

/** Size of a slot. Its notes, if any, follow in the same page. */
export const SLOT_BYTES = 256;
/** CRC-32C, then the length. */
const HEADER_BYTES = 8;

/** Covers the group's name too, because a reused slot may still be followed by the previous group's notes. */
function checksum(group: GroupId, notes: Uint8Array): number {
  return crc32c(notes, 0, notes.length, crc32c(Buffer.from(group, 'latin1')));
}

/** Encodes an empty header if there are no notes, to overwrite those of an earlier group with this name. */
export function encodeSlotNotes(group: GroupId, notes: Uint8Array | undefined): Buffer {
  if (notes === undefined) return Buffer.alloc(HEADER_BYTES);
  const bytes = Buffer.alloc(HEADER_BYTES + notes.length);
  bytes.writeUInt32LE(checksum(group, notes), 0);
  bytes.writeUInt32LE(notes.length, 4);
  bytes.set(notes, HEADER_BYTES);
  return bytes;
}

/**
 * Undefined if the notes are absent, damaged or another group's. They are advisory: no guarantee depends on them
 * alone.
 */
export function decodeSlotNotes(group: GroupId, page: Buffer): Buffer | undefined {
  const at = SLOT_BYTES + HEADER_BYTES;
  if (page.length < at) return undefined;
  const length = page.readUInt32LE(SLOT_BYTES + 4);
  if (length === 0 || length > page.length - at) return undefined;
  const notes = Buffer.from(page.subarray(at, at + length));
  return page.readUInt32LE(SLOT_BYTES) === checksum(group, notes) ? notes : undefined;
}
