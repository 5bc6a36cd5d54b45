import type { GroupWrite } from '@lolraft/raft-core';
import type { GroupImage } from '../storage/disk-image.js';
import type { Ledger } from './ledger.js';

/**
 * Before a write takes effect: a committed entry never leaves a log that has it (rule 6), from the term of its commit
 * on. A node in an earlier term was not in the majority of that commit, and may still follow a deposed leader that
 * lacks the entry (Raft §5.4.3).
 */
export function checkTruncation(ledger: Ledger, node: string, image: GroupImage, write: GroupWrite): void {
  const { truncateFrom, snapshot, entries } = write;
  if (truncateFrom === undefined) return;
  // Entries that a snapshot in the same write covers are not lost.
  const from = Math.max(truncateFrom, (snapshot?.index ?? 0) + 1);
  if (from > image.lastIndex) return;
  // One write may hold the truncation of one term and the vote of a later one. So its own hard state does not count.
  const stored = image.refusedInTerm ?? image.state?.hardState.term ?? Infinity;
  const [batch] = entries ?? [];
  const term = Math.max(stored, batch?.term(batch.firstIndex) ?? 0);
  // By log matching, if the first entry may be removed, so may all later ones.
  if (from <= ledger.committedBefore(term + 1) && image.termAt(from) === ledger.committedTerm(from))
    ledger.violate('durability', `${node} removes committed entry ${from} from its disk`);
}

/** After a write took effect: the stored entries must match those of other nodes. */
export function checkStored(ledger: Ledger, node: string, image: GroupImage, write: GroupWrite): void {
  checkRecord(ledger, node, write);
  const [first] = write.entries ?? [];
  if (first === undefined) return;
  // A compacted entry was committed, so the ledger has its term.
  let previous = image.termAt(first.firstIndex - 1) ?? ledger.committedTerm(first.firstIndex - 1) ?? 0;
  for (const batch of write.entries ?? []) {
    if (batch.count === 0) continue;
    ledger.sees(`stored by ${node}`, batch, previous);
    previous = batch.term(batch.lastIndex);
  }
}

/** A snapshot covers only committed entries (rule 14). */
function checkRecord(ledger: Ledger, node: string, { snapshot }: GroupWrite): void {
  if (snapshot === undefined) return;
  const { index, term } = snapshot;
  if (ledger.committedTerm(index) !== term)
    ledger.violate('snapshot', `${node} records a snapshot at ${index} of term ${term}, which is not committed`);
}
