import type { EntryBatch } from '@lolraft/raft-core';
import { checkAt } from '@lolraft/raft-core/internal';

/**
 * From where the code of this process is known to replay the log: it has applied all later entries itself. Other code
 * may have applied those before a restart or within a peer's snapshot. After `keep`, the state follows from no log.
 */
export class ReplayStart {
  /** A restore with this code needs a backup with at least this index. */
  index: number;
  /** The index of the last `keep`. No code restores the kept state from an earlier backup. */
  keptAt = 0;
  #applied: number;

  constructor(lastStored: number, applied: number) {
    this.index = lastStored;
    this.#applied = applied;
  }

  onApplied(batch: EntryBatch): void {
    const { firstIndex, lastIndex } = batch;
    if (firstIndex !== this.#applied + 1) this.index = Math.max(this.index, firstIndex - 1);
    this.#applied = lastIndex;
    for (let index = firstIndex; index <= lastIndex; index++)
      if (checkAt(batch, index)?.type === 'keep') this.keptAt = index;
    this.index = Math.max(this.index, this.keptAt);
  }

  /** Call it at a leader that has caught up. The end of the stored log may have been truncated since the start. */
  limitTo(applied: number): void {
    this.index = Math.min(this.index, applied);
  }
}
