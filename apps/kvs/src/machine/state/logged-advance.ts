import { type EntryBatch, EntryKind, type StoredSnapshot } from '@lolraft/raft-core';
import { LONG_REVISIONS, readNewRevisions } from './new-revisions.js';

/**
 * What the stored log shows of the commands in `new-revisions.ts`. The log has entries that are not committed, and
 * entries from before the last snapshot.
 *
 * The state alone cannot show that its compacted revision is that of such a command, and so has no changes: a deletion
 * that is compacted leaves the same bytes.
 */
export class LoggedAdvance {
  /** Whether any command has a long number. */
  isLong = false;
  /** The last command, with the terms of the entries from there on. */
  #last: { readonly index: number; readonly number: number; readonly terms: Set<number> } | undefined;

  /** Takes the entries in the order of the log. */
  add(entries: EntryBatch): void {
    for (let index = entries.firstIndex; index <= entries.lastIndex; index++) {
      const number = entries.kind(index) === EntryKind.Command ? readNewRevisions(entries.payload(index)) : undefined;
      if (number !== undefined) {
        this.isLong ||= number >= LONG_REVISIONS;
        this.#last = { index, number, terms: new Set() };
      }
      this.#last?.terms.add(entries.term(index));
    }
  }

  /**
   * The number of the last command, if the snapshot is known to include it. That holds if the snapshot's last entry is
   * from a leader whose log had the command. The store has then resumed at this revision, or at a later one.
   */
  numberIn({ index, term }: Pick<StoredSnapshot, 'index' | 'term'>): number | undefined {
    const last = this.#last;
    return last !== undefined && index >= last.index && last.terms.has(term) ? last.number : undefined;
  }
}
