import { EntryBatch } from '@lolraft/raft-core';

/**
 * Maximum size of a block of several entries, so that a small read loads little extra. A larger entry (the core allows
 * 32 MiB plus its header) gets its own block.
 */
export const BLOCK_BYTES = 256 * 1024;

/** Splits and joins consecutive batches into as few blocks as possible. */
export function packBlocks(batches: readonly EntryBatch[]): EntryBatch[] {
  const blocks: EntryBatch[] = [];
  let pieces: EntryBatch[] = [];
  let freeBytes = BLOCK_BYTES;
  const flush = (): void => {
    if (pieces.length > 0) blocks.push(EntryBatch.concat(pieces));
    pieces = [];
    freeBytes = BLOCK_BYTES;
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
