import { crc32c } from '@lolraft/raft-core';
import { LENGTH_BYTES } from './item-splitter.js';

/** The maximum size of a piece. Most pieces are close to it. */
export const PIECE_BYTES = 64 * 1024;

/**
 * Writes a state in the format that `ItemSplitter` reads. It begins with the version, one byte. Then come the items,
 * each after its length as a 32-bit little-endian number. The last item is the CRC-32C of everything before it,
 * little-endian. Items are read only as pieces are needed.
 * @param items of less than `PIECE_BYTES` each.
 */
export function* itemPieces(version: number, items: Iterable<Uint8Array>): Generator<Uint8Array, void, undefined> {
  let piece = new Uint8Array(PIECE_BYTES);
  let view = new DataView(piece.buffer);
  let offset = 0;
  let checksum = 0;
  const flush = (): Uint8Array => {
    const full = piece.subarray(0, offset);
    checksum = crc32c(full, 0, full.length, checksum);
    piece = new Uint8Array(PIECE_BYTES);
    view = new DataView(piece.buffer);
    offset = 0;
    return full;
  };
  piece[offset++] = version;
  for (const item of items) {
    if (offset + LENGTH_BYTES + item.length > PIECE_BYTES) yield flush();
    view.setUint32(offset, item.length, true);
    piece.set(item, offset + LENGTH_BYTES);
    offset += LENGTH_BYTES + item.length;
  }
  if (offset > 0) yield flush();
  view.setUint32(0, LENGTH_BYTES, true);
  view.setUint32(LENGTH_BYTES, checksum, true);
  offset = 2 * LENGTH_BYTES;
  yield flush();
}
