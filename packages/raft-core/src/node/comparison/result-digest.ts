import { comparedLength } from '../app-answers.js';
import type { Digest } from './check-entry.js';
import { avalanche, hashResponse } from './hashes.js';

/** The digest as it was after the entry at `index`. */
interface Start {
  readonly index: number;
  readonly sum: number;
}

const NO_STARTS: readonly Start[] = [];

/**
 * The digest of the responses since the last mark, or since the snapshot that the app began with. It is a sum of one
 * hash for each command, so the digest of a suffix is a difference.
 */
export class ResultDigest {
  /** The digest covers the commands after this index. */
  readonly after: number;
  /** Index of its first command; Infinity if it has none. */
  firstCommand = Infinity;
  #sum = 0;
  #snapshots = NO_STARTS;

  constructor(after: number) {
    this.after = after;
  }

  add(index: number, response: Uint8Array): void {
    if (index < this.firstCommand) this.firstCommand = index;
    this.#sum =
      (this.#sum + avalanche(hashResponse(response, comparedLength(response)) ^ Math.imul(index, 0x9e3779b1))) | 0;
  }

  /**
   * A snapshot is taken at `index`. A replay from it has only the results after that index, and needs a digest of these
   * in the log. The previous snapshot is kept too, because this one may fail.
   */
  snapshotAt(index: number): void {
    if (index > this.after) this.#snapshots = [...this.#snapshots.slice(-1), { index, sum: this.#sum }];
  }

  /** The complete digest first, then those after snapshots. */
  digests(format: number): Digest[] {
    return [{ index: this.after, sum: 0 }, ...this.#snapshots].map(({ index, sum }) => ({
      kind: 'results',
      format,
      after: index,
      value: (this.#sum - sum) >>> 0,
      support: 'unconfirmed',
    }));
  }
}
