import { EntryBatch } from '@lolraft/raft-core';
import { copyBytes } from '@lolraft/raft-core/internal';
import type { DateMark, Entries } from './segment.js';

const RUN_BYTES = 512 * 1024;
/** @limit Bytes of recent entries that each node keeps in memory for the archive. */
const MAX_TAIL_BYTES = 32 * 1024 * 1024;
/** Milliseconds within which entries share a date. */
const DATE_PRECISION = 100;

export const lastIndexOf = ({ dates }: Entries): number => (dates.at(-1) as DateMark)[0];

/**
 * A copy of the last applied entries, with their dates. A busy group compacts entries sooner than they are uploaded,
 * and must not wait for that. Followers keep it too, because each may have to continue the leader's work.
 */
export class LogTail {
  /** Bytes of all entries that were ever added. */
  addedBytes = 0;
  #runs: Entries[] = [];
  #bytes = 0;
  /** The run that is being filled. */
  readonly #buffer = new Uint8Array(RUN_BYTES);
  #length = 0;
  #first = 0;
  #dates: DateMark[] = [];
  #markedAt = 0;
  #lastIndex = -1;

  /** The first index that the tail has, or Infinity. */
  get firstIndex(): number {
    return this.#runs[0]?.first ?? (this.#length > 0 ? this.#first : Infinity);
  }

  /** The date of the tail's first entry, or Infinity. */
  get firstDate(): number {
    return (this.#runs[0]?.dates ?? this.#dates)[0]?.[1] ?? Infinity;
  }

  add(batch: EntryBatch, date: number): void {
    const { firstIndex, lastIndex, bytes } = batch;
    // A gap means that the node has installed a snapshot, so the tail begins anew.
    if (firstIndex !== this.#lastIndex + 1) [this.#runs, this.#bytes, this.#length, this.#dates] = [[], 0, 0, []];
    this.#lastIndex = lastIndex;
    this.addedBytes += bytes.length;
    if (this.#length + bytes.length > RUN_BYTES) this.#endRun();
    if (bytes.length > RUN_BYTES) {
      this.#push({ first: firstIndex, bytes, dates: [[lastIndex, date]] });
      return;
    }
    if (this.#length === 0) this.#first = firstIndex;
    this.#buffer.set(bytes, this.#length);
    this.#length += bytes.length;
    if (this.#dates.length > 0 && Math.abs(date - this.#markedAt) < DATE_PRECISION) this.#dates.pop();
    else this.#markedAt = date;
    this.#dates.push([lastIndex, date]);
  }

  /** About `maxBytes` of runs, from the entry `index`. Earlier ones may be in the archive with better dates. */
  from(index: number, maxBytes: number): Entries[] {
    this.#endRun();
    if (this.firstIndex > index) return [];
    const runs = this.#runs.filter((run) => lastIndexOf(run) >= index);
    const [run] = runs;
    if (run !== undefined && run.first < index) {
      const { bytes } = EntryBatch.decode(run.first, run.bytes).slice(index);
      runs[0] = { first: index, bytes, dates: run.dates.filter(([last]) => last >= index) };
    }
    let bytes = 0;
    const end = runs.findIndex((run) => (bytes += run.bytes.length) >= maxBytes);
    return runs.slice(0, end < 0 ? undefined : end + 1);
  }

  /** Drops old runs, because the archive has the entries up to `index`. That entry stays, for a comparison. */
  forget(index: number): void {
    this.#dropWhile((run) => lastIndexOf(run) < index);
  }

  #endRun(): void {
    if (this.#length > 0)
      this.#push({ first: this.#first, bytes: copyBytes(this.#buffer.subarray(0, this.#length)), dates: this.#dates });
    [this.#length, this.#dates] = [0, []];
  }

  #push(run: Entries): void {
    this.#runs.push(run);
    this.#bytes += run.bytes.length;
    this.#dropWhile((oldest) => oldest !== run && this.#bytes > MAX_TAIL_BYTES);
  }

  #dropWhile(isDue: (oldest: Entries) => boolean): void {
    for (let [oldest] = this.#runs; oldest !== undefined && isDue(oldest); [oldest] = this.#runs)
      this.#bytes -= (this.#runs.shift() as Entries).bytes.length;
  }
}
