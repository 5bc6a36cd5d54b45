import type { EntryBatch } from '../../model/entry-batch.js';

/** Bytes between two marks. */
const MARK_INTERVAL_BYTES = 64 * 1024;

/** Splits a batch into views of at most `MARK_INTERVAL_BYTES` bytes. A larger entry gets a view of its own. */
export function* splitBatch(batch: EntryBatch): Iterable<EntryBatch> {
  if (batch.byteLength <= MARK_INTERVAL_BYTES) {
    if (batch.count > 0) yield batch;
    return;
  }
  for (let from = batch.firstIndex; from <= batch.lastIndex; ) {
    const piece = batch.take(from, batch.lastIndex, MARK_INTERVAL_BYTES);
    yield piece;
    from = piece.lastIndex + 1;
  }
}

/**
 * Estimates the log's size after an index, accurate to one mark, for compaction decisions. The cost does not grow with
 * the number of entries.
 */
export class LogSize {
  /** Cumulative bytes up to and including `index`, in ascending order. */
  #marks: { index: number; total: number }[];
  #total = 0;

  constructor(baseIndex: number) {
    this.#marks = [{ index: baseIndex, total: 0 }];
  }

  appended(lastIndex: number, bytes: number): void {
    this.#total += bytes;
    const last = this.#marks[this.#marks.length - 1];
    if (last === undefined || this.#total - last.total >= MARK_INTERVAL_BYTES)
      this.#marks.push({ index: lastIndex, total: this.#total });
  }

  /** Drops the sizes from `index` on, rounded down to the previous mark. */
  truncatedFrom(index: number): void {
    while (this.#marks.length > 1 && (this.#marks[this.#marks.length - 1]?.index ?? 0) >= index) this.#marks.pop();
    this.#total = this.#marks[this.#marks.length - 1]?.total ?? 0;
  }

  /** Forgets everything up to `index`. */
  compactedTo(index: number): void {
    const keep = this.#at(index);
    if (keep > 0) this.#marks = this.#marks.slice(keep);
  }

  /** Position of the last mark at or below `index`, or 0 if there is none. */
  #at(index: number): number {
    let low = 0;
    let high = this.#marks.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if ((this.#marks[middle]?.index ?? 0) <= index) low = middle;
      else high = middle - 1;
    }
    return low;
  }

  /** Bytes of the entries after `index`, overestimated by at most one mark interval. */
  after(index: number): number {
    return this.#total - (this.#marks[this.#at(index)]?.total ?? 0);
  }

  /** The lowest marked index with at most `bytes` after it, or `undefined` if there is none. */
  lowestWithin(bytes: number): number | undefined {
    return this.#marks.find(({ total }) => this.#total - total <= bytes)?.index;
  }
}
