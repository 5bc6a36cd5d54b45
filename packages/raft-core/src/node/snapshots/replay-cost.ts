import type { CompactionOptions } from './compaction-options.js';
import type { SnapshotDeps } from './deps.js';

/** The assumed best rate of a snapshot, 50 MB/s. After a start or an install, only the snapshot's size is known. */
const SNAPSHOT_BYTES_PER_MS = 50_000;

/** Compares the time that a replay of the log would take with the time of a snapshot, for the option `applyTime`. */
export class ReplayCost {
  readonly #deps: SnapshotDeps;
  /** The applier's `workTime` at the index of the recorded snapshot. */
  #covered = 0;
  /** The same for the snapshot in progress. */
  #begun = 0;
  #isFold = false;
  #snapshotTime = 0;

  constructor(deps: SnapshotDeps) {
    this.#deps = deps;
  }

  /** @param size The bytes of the recorded snapshot. */
  isSnapshotDue({ applyTime = Infinity, growth }: CompactionOptions, size: number): boolean {
    const replayTime = this.#deps.applier.workTime - this.#covered;
    return replayTime >= applyTime && replayTime >= growth * Math.max(this.#snapshotTime, size / SNAPSHOT_BYTES_PER_MS);
  }

  snapshotBegun(isFold: boolean): void {
    this.#begun = this.#deps.applier.workTime;
    this.#isFold = isFold;
  }

  snapshotRecorded(milliseconds: number): void {
    // Rarer snapshots save neither the commands that run meanwhile, nor those that a fold repeats.
    const applying = this.#deps.applier.workTime - (this.#isFold ? this.#covered : this.#begun);
    this.#snapshotTime = milliseconds - applying;
    this.#covered = this.#begun;
  }

  snapshotInstalled(): void {
    this.#covered = this.#deps.applier.workTime;
  }
}
