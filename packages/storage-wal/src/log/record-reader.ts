import type { GroupId } from '@lolraft/raft-core';
import { ByteReader } from '@lolraft/storage-kit';
import { decodeChange, type GroupChange, skipToGroup } from './group-change.js';
import { HEADER_BYTES, type RecordHeader } from './record.js';

/**
 * Calls `visit` for every change in a valid record, with the byte range of its entries. Throws a `RangeError` on
 * malformed input.
 * @param only If set, the changes of other groups are skipped without being decoded.
 */
export function readChanges(
  bytes: Buffer,
  at: number,
  { bodyLength }: RecordHeader,
  visit: (change: GroupChange, from: number, to: number) => void,
  only?: GroupId,
): void {
  const from = at + HEADER_BYTES;
  // The reader's range excludes the trailer.
  const reader = new ByteReader(bytes, from, from + bodyLength - 1);
  for (;;) {
    if (only !== undefined) skipToGroup(reader, only);
    if (reader.isAtEnd) return;
    const change = decodeChange(reader);
    const length = change.entries?.byteLength ?? 0;
    const start = reader.skip(length);
    visit(change, start, start + length);
  }
}
