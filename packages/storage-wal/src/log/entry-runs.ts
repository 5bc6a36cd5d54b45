import type { EntryBatch } from '@lolraft/raft-core';
import { packBatches } from '@lolraft/storage-kit/internal';
import type { EntryRun } from './group-change.js';

/** Maximum size of the entries in a record, unless it has only one. So a small read loads little extra. */
const RUN_BYTES = 256 * 1024;

/** Entries for one record, and their bytes, not copied. */
export interface PackedRun {
  readonly run: EntryRun;
  readonly bytes: readonly Uint8Array[];
}

/** Splits and joins consecutive batches into as few runs as possible. */
export function packRuns(batches: readonly EntryBatch[], isMoved = false): PackedRun[] {
  return packBatches(batches, RUN_BYTES).map((pieces) => joinRun(pieces, isMoved));
}

/** Consecutive batches as one run, however long it is. */
export function joinRun(pieces: readonly EntryBatch[], isMoved: boolean): PackedRun {
  const firstIndex = pieces[0]?.firstIndex ?? 0;
  const lastIndex = pieces.at(-1)?.lastIndex ?? 0;
  const byteLength = pieces.reduce((sum, piece) => sum + piece.byteLength, 0);
  const terms: number[] = [];
  for (const piece of pieces) for (const number of termsOf(piece)) terms.push(number);
  return { run: { firstIndex, lastIndex, byteLength, terms, isMoved }, bytes: pieces.map(({ bytes }) => bytes) };
}

function termsOf(batch: EntryBatch): number[] {
  const { firstIndex, lastIndex } = batch;
  const terms = [firstIndex, batch.term(firstIndex)];
  // Terms never decrease, so if the first and the last are equal, all are.
  if (batch.term(lastIndex) === terms[1]) return terms;
  for (let index = firstIndex + 1; index <= lastIndex; index++) {
    const term = batch.term(index);
    if (term !== terms.at(-1)) terms.push(index, term);
  }
  return terms;
}
