import { ProtocolError } from '@lolraft/raft-core';
import { AsyncQueue } from '@lolraft/raft-core/internal';
import type { KeyRange } from '../model/requests.js';
import type { WatchUpdate } from './response-codec.js';
import type { Change, RevisionChanges } from './changes.js';
import { creditOf } from './protocol.js';

/** @limit Bytes of changes that the client buffers for the slow reader of a watch: its credit window. */
const WINDOW = 256 * 1024;

export interface FeedOptions {
  readonly range: KeyRange;
  readonly previous: boolean;
  readonly only: 'puts' | 'deletions' | undefined;
  /** In a shard: start after this move, instead of at a revision. */
  readonly move?: number | undefined;
  /** Whether the caller chose the start revision. Shards have no common revision. */
  readonly isNamed?: boolean;
}

/** The source from which a watch reads changes. */
export interface ChangeSource {
  /** The start revision, or 1 if the keys have no common revision. */
  readonly first: number;
  /** The reader has consumed everything up to this revision. Undefined if the keys have no common revision. */
  readonly revision: number | undefined;
  wantsProgress: boolean;
  /** Waits for the next revision. After a failure, it drains the buffer and then rejects. One call at a time. */
  next(): Promise<RevisionChanges>;
  /** Ends the source, and discards its buffer. */
  stop(error: unknown): void;
}

/** The changes of one revision that have arrived so far. */
interface BufferedRevision extends RevisionChanges {
  readonly changes: Change[];
  /** The credit that the changes have consumed. */
  credit: number;
}

/**
 * Buffers the unread changes of one watch. It tracks the position at which to resume on another node, so that no
 * change is lost or duplicated.
 */
export class WatchFeed implements ChangeSource {
  readonly options: FeedOptions;
  /** The start revision. */
  readonly first: number;
  /** The first revision that has not arrived completely. */
  #from: number;
  readonly #queue = new AsyncQueue<RevisionChanges, number>({
    onRead: ({ revision }, credit) => this.#onRead(revision, credit),
    onWait: () => this.#reportProgress(),
  });
  /** A revision that has arrived only in part. */
  #partial: BufferedRevision | undefined;
  /** Bytes that the reader has not taken. */
  #unread = 0;
  /** Credit that the node has left; it may have overdrawn it. */
  #credit = 0;
  readonly #grant: (credit: number) => void;
  /** Whether the reader wants progress notifications for revisions without changes. */
  wantsProgress = false;
  #delivered: number;

  /** @param grant Gives the node more credit. */
  constructor(options: FeedOptions, from: number, grant: (credit: number) => void) {
    this.options = options;
    this.first = from;
    this.#from = from;
    this.#delivered = from - 1;
    this.#grant = grant;
  }

  /** Resets the feed for a new stream. @returns the position to resume at, and the node's initial credit. */
  begin(): { readonly from: number; readonly move: number | undefined; readonly credit: number } {
    this.#partial = undefined;
    this.#credit = Math.max(0, WINDOW - this.#unread);
    return { ...this.position, credit: this.#credit };
  }

  /** The position to resume at: a revision, or a move if nothing has arrived yet. */
  get position(): { readonly from: number; readonly move: number | undefined } {
    return { from: this.#from, move: this.#from === this.first ? this.options.move : undefined };
  }

  /** @throws {ProtocolError} if the node repeats a revision, or leaves one incomplete. */
  receive({ revision, changes, more }: WatchUpdate): void {
    if (this.#queue.hasEnded) return;
    if (changes.length === 0 && !more) {
      // A progress notification. It is ignored while a revision is incomplete.
      if (this.#partial !== undefined || revision < this.#from) return;
      this.#from = revision + 1;
      this.#reportProgress();
      return;
    }
    const partial = this.#partial ?? { revision, changes: [], credit: 0 };
    if (revision < this.#from || partial.revision !== revision)
      throw new ProtocolError(`a watch that is at revision ${this.#from} received revision ${revision}`);
    for (const change of changes) {
      const credit = creditOf(change);
      this.#credit -= credit;
      partial.credit += credit;
      partial.changes.push(change);
    }
    this.#partial = more ? partial : undefined;
    if (!more) {
      this.#from = revision + 1;
      this.#unread += partial.credit;
      this.#queue.push({ revision, changes: partial.changes }, partial.credit);
    }
    // A partial revision cannot be read, so credit for its remainder must not wait for the reader.
    this.#refill();
  }

  #refill(): void {
    const missing = WINDOW - this.#unread - this.#credit;
    if (missing < WINDOW / 2) return;
    this.#credit += missing;
    this.#grant(missing);
  }

  /** Ends the feed. The reader gets the buffered changes, then the error. */
  fail(error: unknown): void {
    if (!this.#queue.hasEnded) this.#queue.fail(error);
  }

  /** Like `fail`, but discards the buffered changes. */
  stop(error: unknown): void {
    this.#queue.clear();
    this.fail(error);
  }

  /** The reader has consumed everything up to this revision. */
  get revision(): number {
    return this.#delivered;
  }

  next(): Promise<RevisionChanges> {
    return this.#queue.take();
  }

  #onRead(revision: number, credit: number): void {
    this.#unread -= credit;
    this.#delivered = revision;
    if (!this.#queue.hasEnded) this.#refill();
  }

  /** Advances a waiting reader past the revisions without changes. */
  #reportProgress(): void {
    if (!this.#queue.hasWaitingReader || this.#from - 1 <= this.#delivered) return;
    this.#delivered = this.#from - 1;
    if (this.wantsProgress) this.#queue.push({ revision: this.#delivered, changes: [] }, 0);
  }
}
