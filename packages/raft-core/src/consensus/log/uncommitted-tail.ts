import type { EntryBatch } from '../../model/entry-batch.js';
import { pushCompact } from '../push-compact.js';
import { splitBatch } from './log-size.js';

/**
 * The size of the part of the log that is not known to be committed. It limits a leader's appends (rule 18). Every
 * node tracks it, because a new leader inherits the tail of earlier leaders.
 *
 * Never underestimates. A partly committed or truncated piece (see `splitBatch`) counts in full until its remainder is
 * committed.
 */
export class UncommittedTail {
  #parts: { readonly first: number; last: number; readonly bytes: number }[] = [];
  #bytes = 0;

  get bytes(): number {
    return this.#bytes;
  }

  appended(batch: EntryBatch): void {
    for (const { firstIndex, lastIndex, byteLength } of splitBatch(batch)) {
      this.#parts = pushCompact(this.#parts, { first: firstIndex, last: lastIndex, bytes: byteLength });
      this.#bytes += byteLength;
    }
  }

  /** Everything from `index` on is gone. */
  truncatedFrom(index: number): void {
    for (let last = this.#parts.pop(); last !== undefined; last = this.#parts.pop()) {
      if (last.first < index) {
        last.last = Math.min(last.last, index - 1);
        this.#parts.push(last);
        return;
      }
      this.#bytes -= last.bytes;
    }
  }

  /** Everything up to `index` is committed. */
  committed(index: number): void {
    let done = 0;
    for (const part of this.#parts) {
      if (part.last > index) break;
      this.#bytes -= part.bytes;
      done++;
    }
    if (done > 0) this.#parts.splice(0, done);
  }
}
