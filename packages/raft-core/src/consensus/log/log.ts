import { EntryBatch, type EntryBatch as Batch } from '../../model/entry-batch.js';
import { invariant } from '../../model/errors.js';
import { pushCompact } from '../push-compact.js';
import { LogSize, splitBatch } from './log-size.js';

/** Whether joining this batch with others would cost more, by its copy, than another message or call of the app. */
function isLarge({ byteLength, count }: Batch): boolean {
  return byteLength >= 64 * 1024 && byteLength >= count * 4096;
}

/** Consecutive entries of one term, from `index` on. */
export interface TermRun {
  readonly index: number;
  readonly term: number;
}

/** The entry just before the first one in the log: that of a snapshot, or the last compacted one. */
export interface LogBase {
  readonly index: number;
  readonly term: number;
  readonly time: number;
}

/**
 * The core's view of the log: the base, the terms of all entries as runs, the durable index, and a cache of the newest
 * entries. Entries outside the cache are in storage.
 *
 * A completed write counts only for entries that are still in the log: truncation lowers the last index of every
 * pending write.
 */
export class RaftLog {
  #baseIndex: number;
  #baseTerm: number;
  #runs: TermRun[] = [];
  #lastIndex: number;
  #lastTime: number;
  #durableIndex: number;
  #pending: { write: number; lastIndex: number }[] = [];
  /** Consecutive batches up to `lastIndex`. Slots before `#head` are empty. */
  #cache: (Batch | undefined)[] = [];
  #head = 0;
  #cacheBytes = 0;
  readonly #cacheLimit: number;
  #size: LogSize;

  constructor(base: LogBase, cacheLimit: number) {
    this.#baseIndex = base.index;
    this.#baseTerm = base.term;
    this.#lastIndex = base.index;
    this.#lastTime = base.time;
    this.#durableIndex = base.index;
    this.#cacheLimit = cacheLimit;
    this.#size = new LogSize(base.index);
  }

  /** Index of the entry before the first one of the log. */
  get baseIndex(): number {
    return this.#baseIndex;
  }

  get lastIndex(): number {
    return this.#lastIndex;
  }

  get lastTerm(): number {
    return this.#runs[this.#runs.length - 1]?.term ?? this.#baseTerm;
  }

  /** Log time of the last entry, in milliseconds. */
  get lastTime(): number {
    return this.#lastTime;
  }

  /** Bytes of the entries that are in memory. */
  get cachedBytes(): number {
    return this.#cacheBytes;
  }

  /** Bytes of the entries after `index`, accurate to about 64 KiB. */
  bytesAfter(index: number): number {
    return this.#size.after(index);
  }

  /** Approximately the lowest index with at most `bytes` of entries after it. */
  lowestWithin(bytes: number): number {
    return Math.max(this.#baseIndex, this.#size.lowestWithin(bytes) ?? this.#lastIndex);
  }

  /** The current log is synced up to this index. May be below the base until a snapshot is written. */
  get durableIndex(): number {
    return this.#durableIndex;
  }

  /** The term of the entry at `index`. Undefined below the base and above the last entry. */
  termAt(index: number): number | undefined {
    if (index > this.#lastIndex || index < this.#baseIndex) return undefined;
    let low = 0;
    let high = this.#runs.length - 1;
    // Nearly all lookups hit the newest run.
    const newest = this.#runs[high];
    if (newest !== undefined && index >= newest.index) return newest.term;
    while (low <= high) {
      const middle = (low + high) >> 1;
      const run = this.#runs[middle] as TermRun;
      if (run.index > index) high = middle - 1;
      else low = middle + 1;
    }
    return high < 0 ? this.#baseTerm : (this.#runs[high] as TermRun).term;
  }

  /** The highest index at or below `index` whose term is at most `term`. The search stops at the base. */
  lastIndexWithTermAtMost(index: number, term: number): number {
    let at = Math.min(index, this.#lastIndex);
    for (let i = this.#runs.length - 1; i >= 0; i--) {
      const run = this.#runs[i] as TermRun;
      if (run.index > at) continue;
      if (run.term <= term) return at;
      at = run.index - 1;
    }
    return at;
  }

  /** Adds recovered entries, which are already durable. */
  recover(batch: Batch): void {
    this.#push(batch);
    this.#durableIndex = this.#lastIndex;
    this.#evict();
  }

  /** Appends entries that write number `write` will make durable. */
  append(batch: Batch, write: number): void {
    this.#push(batch);
    this.#pending = pushCompact(this.#pending, { write, lastIndex: this.#lastIndex });
  }

  #push(batch: Batch): void {
    invariant(
      batch.count > 0 && batch.firstIndex === this.#lastIndex + 1,
      () => `append at ${batch.firstIndex} after ${this.#lastIndex}`,
    );
    let term = this.lastTerm;
    const lastTerm = batch.term(batch.lastIndex);
    if (lastTerm !== term) {
      for (let index = batch.firstIndex; index <= batch.lastIndex && term !== lastTerm; index++) {
        const t = batch.term(index);
        if (t === term) continue;
        invariant(t > term, () => `term ${t} at index ${index} after term ${term}`);
        this.#runs = pushCompact(this.#runs, { index, term: t });
        term = t;
      }
    }
    this.#cache = pushCompact(this.#cache, batch);
    this.#cacheBytes += batch.byteLength;
    for (const { lastIndex, byteLength } of splitBatch(batch)) this.#size.appended(lastIndex, byteLength);
    this.#lastIndex = batch.lastIndex;
    this.#lastTime = batch.time(batch.lastIndex);
  }

  /** Removes all entries from `index` on. The caller appends their replacements immediately. */
  truncateFrom(index: number): void {
    invariant(
      index > this.#baseIndex && index <= this.#lastIndex,
      () => `truncate from ${index} in ${this.#baseIndex}..${this.#lastIndex}`,
    );
    while (this.#runs.length > 0 && (this.#runs[this.#runs.length - 1] as TermRun).index >= index) this.#runs.pop();
    while (this.#cache.length > this.#head) {
      const last = this.#cache[this.#cache.length - 1] as Batch;
      if (last.lastIndex < index) break;
      this.#cache.pop();
      this.#cacheBytes -= last.byteLength;
      if (last.firstIndex < index) {
        const kept = last.slice(last.firstIndex, index - 1);
        this.#cache.push(kept);
        this.#cacheBytes += kept.byteLength;
      }
    }
    this.#size.truncatedFrom(index);
    this.#lastIndex = index - 1;
    this.#durableIndex = Math.min(this.#durableIndex, index - 1);
    for (const pending of this.#pending) pending.lastIndex = Math.min(pending.lastIndex, index - 1);
  }

  /** Forgets the entries up to `index`, which a snapshot covers. */
  compactTo(index: number): void {
    if (index <= this.#baseIndex) return;
    const term = this.termAt(index);
    invariant(term !== undefined, () => `compaction to ${index}, where the log ends at ${this.#lastIndex}`);
    this.#baseIndex = index;
    this.#baseTerm = term;
    this.#runs = this.#runs.filter((run) => run.index > index);
    this.#size.compactedTo(index);
    this.#dropUpTo(index);
    this.#trim();
  }

  /**
   * Replaces the log up to `base` with a snapshot, which write number `write` makes durable. Later entries stay if the
   * log matches at `base`. Otherwise the log restarts empty, and until that write completes only committed entries
   * count as durable, because the others may be from another leader.
   */
  restartAt(base: LogBase, write: number, committed: number): void {
    if (this.termAt(base.index) === base.term) {
      this.compactTo(base.index);
    } else {
      this.#baseIndex = base.index;
      this.#baseTerm = base.term;
      this.#lastIndex = base.index;
      this.#lastTime = base.time;
      this.#runs = [];
      this.#cache = [];
      this.#head = 0;
      this.#cacheBytes = 0;
      this.#size = new LogSize(base.index);
      this.#durableIndex = Math.min(this.#durableIndex, committed);
      for (const pending of this.#pending) pending.lastIndex = Math.min(pending.lastIndex, committed);
    }
    this.#pending = pushCompact(this.#pending, { write, lastIndex: base.index });
  }

  /** Marks all writes up to `write` as durable. Returns whether the durable index advanced. */
  written(write: number): boolean {
    let done = 0;
    let durable = this.#durableIndex;
    for (const pending of this.#pending) {
      if (pending.write > write) break;
      durable = Math.max(durable, pending.lastIndex);
      done++;
    }
    if (done === 0) return false;
    this.#pending.splice(0, done);
    const grown = durable > this.#durableIndex;
    this.#durableIndex = durable;
    this.#evict();
    return grown;
  }

  /** Drops the oldest durable batches from the cache while it is over its limit. */
  #evict(): void {
    while (this.#cacheBytes > this.#cacheLimit && this.#head < this.#cache.length) {
      const oldest = this.#cache[this.#head] as Batch;
      if (oldest.lastIndex > this.#durableIndex) break;
      this.#dropOldest();
    }
    this.#trim();
  }

  /** Evicts durable entries up to `index` from the cache. They stay in the log. */
  uncache(index: number): void {
    this.#dropUpTo(Math.min(index, this.#durableIndex));
    this.#trim();
  }

  #dropUpTo(index: number): void {
    while (this.#head < this.#cache.length && (this.#cache[this.#head] as Batch).lastIndex <= index) this.#dropOldest();
  }

  #dropOldest(): void {
    this.#cacheBytes -= (this.#cache[this.#head] as Batch).byteLength;
    this.#cache[this.#head++] = undefined;
  }

  #trim(): void {
    if (this.#head > 64 && this.#head * 2 > this.#cache.length) {
      this.#cache = this.#cache.slice(this.#head);
      this.#head = 0;
    }
  }

  #find(index: number): number {
    let low = this.#head;
    let high = this.#cache.length - 1;
    while (low <= high) {
      const middle = (low + high) >> 1;
      const batch = this.#cache[middle] as Batch;
      if (index < batch.firstIndex) high = middle - 1;
      else if (index > batch.lastIndex) low = middle + 1;
      else return middle;
    }
    return -1;
  }

  /** @internal Whether an entry from `from` on is this command of a session. True if they are not all cached. */
  mayHaveCommand(from: number, session: number, sequence: number): boolean {
    if (from > this.lastIndex) return false;
    const at = this.#find(from);
    if (at < 0) return true;
    for (const batch of this.#cache.slice(at) as Batch[])
      for (let index = Math.max(from, batch.firstIndex); index <= batch.lastIndex; index++)
        if (batch.session(index) === session && batch.sequence(index) === sequence) return true;
    return false;
  }

  /**
   * Returns cached entries from `from`, limited by `to` and `maxBytes`, but at least one. Returns `undefined` if
   * `from` is not cached. Entries from one batch are not copied; several small ones are concatenated.
   */
  cached(from: number, to: number, maxBytes: number): Batch | undefined {
    let at = this.#find(from);
    if (at < 0) return undefined;
    const first = (this.#cache[at] as Batch).take(from, to, maxBytes);
    let size = first.byteLength;
    let end = first.lastIndex;
    if (end >= to || isLarge(first) || end < (this.#cache[at] as Batch).lastIndex) return first;
    const parts = [first];
    for (at++; at < this.#cache.length && end < to; at++) {
      const batch = this.#cache[at] as Batch;
      const remainingBytes = maxBytes - size;
      if (isLarge(batch) || batch.sizeOf(batch.firstIndex) > remainingBytes) break;
      const part = batch.take(batch.firstIndex, to, remainingBytes);
      parts.push(part);
      size += part.byteLength;
      end = part.lastIndex;
      if (end < batch.lastIndex) break;
    }
    return EntryBatch.concat(parts);
  }
}
