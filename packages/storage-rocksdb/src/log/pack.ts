import { EntryBatch } from '@lolraft/raft-core';
import { packBatches } from '@lolraft/storage-kit/internal';

/**
 * Maximum size of a block of several entries, so that a small read loads little extra. A larger entry (the core allows
 * 32 MiB plus its header) gets its own block.
 */
export const BLOCK_BYTES = 256 * 1024;

/** Splits and joins consecutive batches into as few blocks as possible. */
export function packBlocks(batches: readonly EntryBatch[]): EntryBatch[] {
  return packBatches(batches, BLOCK_BYTES).map((pieces) => EntryBatch.concat(pieces));
}
