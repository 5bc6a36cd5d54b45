import type { EntryBatch } from '@lolraft/raft-core';

/** Splits and groups consecutive batches into as few blocks as possible. Only a single entry may exceed `maxBytes`. */
export function packBatches(batches: readonly EntryBatch[], maxBytes: number): EntryBatch[][] {
  const blocks: EntryBatch[][] = [];
  let pieces: EntryBatch[] = [];
  let freeBytes = maxBytes;
  const flush = (): void => {
    if (pieces.length > 0) blocks.push(pieces);
    pieces = [];
    freeBytes = maxBytes;
  };
  for (const batch of batches) {
    for (let remaining = batch; remaining.count > 0; ) {
      const piece =
        remaining.byteLength <= freeBytes
          ? remaining
          : remaining.take(remaining.firstIndex, remaining.lastIndex, freeBytes);
      if (piece.byteLength > freeBytes && pieces.length > 0) {
        flush();
        continue;
      }
      pieces.push(piece);
      freeBytes -= piece.byteLength;
      remaining = remaining.slice(piece.lastIndex + 1);
      if (remaining.count > 0) flush();
    }
  }
  flush();
  return blocks;
}
