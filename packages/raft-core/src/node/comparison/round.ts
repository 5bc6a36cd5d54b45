import type { Digest } from './check-entry.js';

/** This replica's digests at one mark. */
export class Round {
  readonly mark: number;
  /** Index of the first command since the previous mark; Infinity if there is none. */
  readonly firstCommand: number;
  /** Complete when `stateDigest` is undefined. */
  readonly digests: Digest[];
  /** Resolves when the digest of the state has ended, in any way. Undefined if none is under way. */
  stateDigest: Promise<void> | undefined;
  /** Milliseconds that the digest of the state took. */
  duration = 0;
  isCancelled = false;
  /** Whether the report of this mark is applied. */
  isReported = false;

  constructor(mark: number, firstCommand: number, digests: Digest[]) {
    this.mark = mark;
    this.firstCommand = firstCommand;
    this.digests = digests;
  }
}
