import { AbortedError } from '@lolraft/raft-core';
import { warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import type { Change, RevisionChanges } from './changes.js';
import type { ChangeSource } from './watch-feed.js';

/** A running watch. */
export interface ActiveWatch {
  readonly feed: ChangeSource;
  readonly end: () => void;
  /**
   * Returns the watch that replaces this one after a failure, such as a move of its keys. Undefined if there is none.
   */
  readonly follow?: (why: unknown, signal: AbortSignal) => Promise<ActiveWatch | undefined>;
}

const DONE: IteratorReturnResult<undefined> = { done: true, value: undefined };

/**
 * The changes of some keys, in order: none is missing, and none comes twice, whatever happens to nodes and connections.
 *
 * It begins when it is first read, or with `started()`. It ends when you leave the loop, call `return()`, or its signal
 * fires; and with an error if changes that you have not read are compacted (`CompactedError`), if you lose the right to
 * read, if another cluster has taken the place of the first (`IdentityMismatchError`), or if the client is closed.
 */
export class Watch implements AsyncIterableIterator<Change, undefined>, AsyncDisposable {
  readonly #begin: (signal: AbortSignal) => Promise<ActiveWatch>;
  readonly #signal: AbortSignal | undefined;
  readonly #onAbort = (): void => this.#stop(new AbortedError('not_applied', this.#signal?.reason));
  /** Fires when the watch is over. */
  readonly #ended = new AbortController();
  #started: Promise<ActiveWatch> | undefined;
  #active: ActiveWatch | undefined;
  #stopped: { readonly error: unknown } | undefined;
  #hasReturned = false;
  readonly #changes = this.#eachChange();

  /** @param begin Called once. Its signal aborts if the watch ends before it has started. */
  constructor(begin: (signal: AbortSignal) => Promise<ActiveWatch>, signal: AbortSignal | undefined) {
    this.#begin = begin;
    this.#signal = signal;
  }

  /**
   * Starts the watch if necessary. Resolves with a revision after which every change will be delivered, or with 0 if
   * the store has shards.
   */
  async started(): Promise<number> {
    const { feed } = await this.#start();
    return feed.first - 1;
  }

  /**
   * You have read everything up to this revision; undefined before the watch has begun, and if the store has shards.
   */
  get revision(): number | undefined {
    return this.#active?.feed.revision;
  }

  #start(): Promise<ActiveWatch> {
    return (this.#started ??= this.#startOnce());
  }

  async #startOnce(): Promise<ActiveWatch> {
    if (this.#signal?.aborted === true) this.#onAbort();
    this.#signal?.addEventListener('abort', this.#onAbort, { once: true });
    try {
      this.#throwIfStopped();
      this.#active = await this.#begin(this.#ended.signal);
      this.#throwIfStopped();
      return this.#active;
    } catch (error) {
      this.#release();
      this.#throwIfStopped();
      throw error;
    }
  }

  #throwIfStopped(): void {
    if (this.#stopped !== undefined) throw this.#stopped.error;
  }

  #stop(error: unknown): void {
    this.#stopped ??= { error };
    this.#active?.feed.stop(error);
    this.#release();
  }

  #release(): void {
    this.#signal?.removeEventListener('abort', this.#onAbort);
    this.#ended.abort();
    this.#active?.end();
  }

  async *#read(progress: boolean): AsyncGenerator<RevisionChanges, undefined, undefined> {
    try {
      await this.#start();
      for (;;) yield await this.#next(progress);
    } catch (error) {
      if (this.#hasReturned) return undefined;
      throw error;
    } finally {
      this.#release();
    }
  }

  async #next(progress: boolean): Promise<RevisionChanges> {
    for (;;) {
      const active = this.#active as ActiveWatch;
      active.feed.wantsProgress = progress;
      try {
        return await active.feed.next();
      } catch (error) {
        this.#throwIfStopped();
        this.#active = await this.#follow(active, error);
      }
    }
  }

  /** Returns the replacement of a failed watch. @throws `why` if there is none. */
  async #follow(active: ActiveWatch, why: unknown): Promise<ActiveWatch> {
    try {
      const next = await active.follow?.(why, this.#ended.signal);
      if (next === undefined) throw why;
      // A concurrent stop could not end the replacement, so end it here.
      if (this.#stopped !== undefined) next.end();
      active.end();
      return next;
    } finally {
      this.#throwIfStopped();
    }
  }

  async *#eachChange(): AsyncGenerator<Change, undefined, undefined> {
    for await (const { changes } of this.#read(false)) yield* changes;
    return undefined;
  }

  /**
   * The same watch, grouped by revision: all changes of a transaction come together. Read either this or the single
   * changes.
   * @param options.progress Also yield empty revisions now and then, to report progress while nothing changes.
   */
  revisions(options: { readonly progress?: boolean } = {}): AsyncIterableIterator<RevisionChanges, undefined> {
    warnOfUnknownOptions('Watch.revisions', options, { progress: true });
    const revisions = this.#read(options.progress === true);
    return {
      [Symbol.asyncIterator]() {
        return this;
      },
      next: () => revisions.next(),
      return: async () => {
        await this.return();
        return DONE;
      },
    };
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  next(): Promise<IteratorResult<Change, undefined>> {
    return this.#changes.next();
  }

  async return(): Promise<IteratorResult<Change, undefined>> {
    this.#hasReturned = true;
    this.#stop(new AbortedError('not_applied'));
    await this.#changes.return(undefined);
    return DONE;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.return();
  }
}
