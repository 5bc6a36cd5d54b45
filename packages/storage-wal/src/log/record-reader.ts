import { ByteReader } from '@lolraft/storage-kit';
import { decodeChange, type GroupChange } from './group-change.js';
import { HEADER_BYTES, type RecordHeader } from './record.js';

/**
 * Calls `visit` for every change in a valid record, with the byte range of its entries. Throws a `RangeError` on
 * malformed input.
 */
export function readChanges(
  bytes: Buffer,
  at: number,
  { bodyLength }: RecordHeader,
  visit: (change: GroupChange, from: number, to: number) => void,
): void {
  const from = at + HEADER_BYTES;
  // Without the trailer.
  const reader = new ByteReader(bytes, from, from + bodyLength - 1);
  while (!reader.isAtEnd) {
    const change = decodeChange(reader);
    const length = change.entries?.byteLength ?? 0;
    const start = reader.skip(length);
    visit(change, start, start + length);
  }
}
