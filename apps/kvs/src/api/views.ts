import { getHeapStatistics } from 'node:v8';
import type { Stepwise } from '@lolraft/app/parts';
import { DeadlineExceededError, OverloadedError } from '@lolraft/raft-core';
import type { Call } from './call.js';
import { Turns } from '../service/turns.js';
import type { Store } from '../machine/state/store.js';

/** Heap bytes for each key that a request holds: a `Version`, and its slots in two arrays. */
const HELD_KEY_BYTES = 160;
/** The part of all views that one connection may have. */
const CONNECTION_SHARE = 1 / 4;

function viewClosed(): DeadlineExceededError {
  return new DeadlineExceededError('not_applied', 'the request has timed out, or its caller has gone');
}

export interface ViewLimits {
  /** Views at a time. Each keeps the memory of the keys that change while it is open. */
  readonly views: number;
  /** Keys that the requests of all views hold together. One connection gets half of what the others leave. */
  readonly keys: number;
  /** How long a request waits for a view (milliseconds). */
  readonly timeout: number;
}

function defaultLimits(): ViewLimits {
  return { views: 64, keys: getHeapStatistics().heap_size_limit / 8 / HELD_KEY_BYTES, timeout: 10_000 };
}

/** Gives large ranges their views of a node's store, and limits the memory and the time that they take together. */
export class Views {
  readonly #state: () => Store;
  readonly #limits: ViewLimits;
  /** The requests of each connection that wait for a view, the oldest first. */
  readonly #waiting = new Map<object, Set<() => void>>();
  /** How many views each connection has. */
  readonly #held = new Map<object, number>();
  /** How many keys the views of each connection hold. */
  readonly #heldKeys = new WeakMap<object, number>();
  #open = 0;
  #keys = 0;

  constructor(state: () => Store, limits = defaultLimits()) {
    this.#state = state;
    this.#limits = limits;
  }

  /** The revision that this node has applied. */
  get revision(): number {
    return this.#state().revision;
  }

  /** The view closes if the caller has gone. @throws {OverloadedError} if no view becomes free in time. */
  async pin({ gone, connection = gone }: Call): Promise<View> {
    if (this.#mayOpen(connection)) this.#count(connection, 1);
    else await this.#wait(connection);
    const turns = new Turns();
    // A large transaction is applied in steps, and a store can be cloned only between transactions.
    do await turns.next();
    while (this.#state().visibleRevision !== this.revision && !gone.aborted);
    if (gone.aborted) {
      this.#release(connection, 0);
      throw viewClosed();
    }
    return new View(this.#state().clone(), gone, {
      pause: () => turns.pause(),
      hold: (keys) => this.#hold(connection, keys),
      release: (keys) => this.#release(connection, keys),
    });
  }

  /** As with memory, a connection may open a view only if it holds fewer than its share, and fewer than are free. */
  #mayOpen(connection: object): boolean {
    const { views } = this.#limits;
    return (this.#held.get(connection) ?? 0) < Math.min(views * CONNECTION_SHARE, views - this.#open);
  }

  #count(connection: object, views: 1 | -1): void {
    this.#open += views;
    const held = (this.#held.get(connection) ?? 0) + views;
    if (held === 0) this.#held.delete(connection);
    else this.#held.set(connection, held);
  }

  #wait(connection: object): Promise<void> {
    const queue = this.#waiting.get(connection) ?? new Set();
    this.#waiting.set(connection, queue);
    return new Promise((resolve, reject) => {
      const leave = (): void => {
        clearTimeout(timer);
        queue.delete(admit);
        if (queue.size === 0) this.#waiting.delete(connection);
      };
      const admit = (): void => {
        leave();
        this.#count(connection, 1);
        resolve();
      };
      const timer = setTimeout(() => {
        leave();
        reject(new OverloadedError('too many requests for large ranges are open'));
      }, this.#limits.timeout).unref();
      queue.add(admit);
    });
  }

  /** A connection holds no more than stays free, so there are always keys left for another one. */
  #hold(connection: object, keys: number): void {
    const free = this.#limits.keys - this.#keys - keys;
    if ((this.#heldKeys.get(connection) ?? 0) + keys > free)
      throw new OverloadedError('too many requests sort keys: set a lower limit, or try again later');
    this.#countKeys(connection, keys);
  }

  #countKeys(connection: object, keys: number): void {
    this.#keys += keys;
    this.#heldKeys.set(connection, (this.#heldKeys.get(connection) ?? 0) + keys);
  }

  #release(connection: object, keys: number): void {
    this.#countKeys(connection, -keys);
    this.#count(connection, -1);
    for (const [next, queue] of this.#waiting) {
      const [admit] = queue;
      if (admit === undefined || !this.#mayOpen(next)) continue;
      // The connections take turns, so this one goes to the end.
      this.#waiting.delete(next);
      this.#waiting.set(next, queue);
      admit();
    }
  }
}

interface Budget {
  pause(): Promise<void>;
  hold(keys: number): void;
  release(keys: number): void;
}

/** The store as it was at one moment, for one request. */
export class View {
  readonly store: Store;
  readonly #gone: AbortSignal;
  readonly #budget: Budget;
  readonly #unpin: () => void;
  #keys = 0;
  #isClosed = false;

  constructor(store: Store, gone: AbortSignal, budget: Budget) {
    this.store = store;
    this.#unpin = store.pin();
    this.#gone = gone;
    this.#budget = budget;
    gone.addEventListener('abort', this.close);
  }

  /** Counts keys that the request keeps until the view is closed. @throws {OverloadedError} above its share. */
  hold(keys: number): void {
    this.#checkOpen();
    this.#budget.hold(keys);
    this.#keys += keys;
  }

  /** Lets other work run if this view has used its slice. @throws {DeadlineExceededError} if the view is closed. */
  async pause(): Promise<void> {
    await this.#budget.pause();
    this.#checkOpen();
  }

  /** Does all steps, in slices. */
  async complete<T>(work: Stepwise<T>): Promise<T> {
    for (;;) {
      const step = work.next();
      if (step.done === true) return step.value;
      await this.pause();
    }
  }

  #checkOpen(): void {
    if (this.#isClosed) throw viewClosed();
  }

  /** Idempotent. */
  readonly close = (): void => {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#unpin();
    this.#gone.removeEventListener('abort', this.close);
    this.#budget.release(this.#keys);
  };
}
