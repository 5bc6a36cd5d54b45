import { setImmediate } from 'node:timers/promises';
import { getHeapStatistics } from 'node:v8';
import { Slices, type Stepwise } from '@lolraft/app-kit';
import type { Store } from '../state/store.js';
import { refusal } from './errors.js';

/** Heap that a request takes for each key that it holds: a `Version`, and its place in two arrays. */
const HELD_KEY_BYTES = 160;

export interface ViewLimits {
  /** Views at a time. Each keeps the memory of the keys that change while it is open. */
  readonly views: number;
  /** Keys that the requests of all views hold together. */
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
  /** Requests that wait for a view, the oldest first. */
  readonly #waiting = new Set<() => void>();
  #open = 0;
  #keys = 0;
  #lastTurn: Promise<void> = Promise.resolve();

  constructor(state: () => Store, limits = defaultLimits()) {
    this.#state = state;
    this.#limits = limits;
  }

  /** The revision that this node has applied. */
  get revision(): number {
    return this.#state().revision;
  }

  /** @param gone closes the view. @throws {EtcdError} if no view becomes free in time. */
  async pin(gone: AbortSignal): Promise<View> {
    if (this.#open < this.#limits.views) this.#open++;
    else await this.#wait();
    // A large transaction is applied in steps, and a store can be cloned only between transactions.
    do await this.#turn();
    while (this.#state().visibleRevision !== this.revision && !gone.aborted);
    if (gone.aborted) {
      this.#release(0);
      throw refusal('timedOut', gone.reason);
    }
    return new View(this.#state().clone(), gone, {
      turn: () => this.#turn(),
      hold: (keys) => this.#hold(keys),
      release: (keys) => this.#release(keys),
    });
  }

  #wait(): Promise<void> {
    return new Promise((resolve, reject) => {
      const admit = (): void => {
        clearTimeout(timer);
        resolve();
      };
      const timer = setTimeout(() => {
        this.#waiting.delete(admit);
        reject(refusal('tooManyRequests'));
      }, this.#limits.timeout).unref();
      this.#waiting.add(admit);
    });
  }

  /** One view works in each turn of the event loop: the slices of many views would add up to a long block. */
  #turn(): Promise<void> {
    this.#lastTurn = this.#lastTurn.then(() => setImmediate());
    return this.#lastTurn;
  }

  #hold(keys: number): void {
    if (this.#keys + keys > this.#limits.keys) throw refusal('tooManyRequests');
    this.#keys += keys;
  }

  #release(keys: number): void {
    this.#keys -= keys;
    const [next] = this.#waiting;
    if (next === undefined) this.#open--;
    else {
      this.#waiting.delete(next);
      next();
    }
  }
}

interface Budget {
  turn(): Promise<void>;
  hold(keys: number): void;
  release(keys: number): void;
}

/** The store as it was at one moment, for one request. */
export class View {
  readonly store: Store;
  readonly #gone: AbortSignal;
  readonly #budget: Budget;
  #slices = new Slices();
  #keys = 0;
  #isClosed = false;

  constructor(store: Store, gone: AbortSignal, budget: Budget) {
    this.store = store;
    this.#gone = gone;
    this.#budget = budget;
    gone.addEventListener('abort', this.close);
  }

  /** Counts keys that the request keeps until the view is closed. @throws {EtcdError} above the node's budget. */
  hold(keys: number): void {
    this.#checkOpen();
    this.#budget.hold(keys);
    this.#keys += keys;
  }

  /** Lets other work run if this view has used its slice. @throws {EtcdError} if the view is closed. */
  async pause(): Promise<void> {
    if (this.#slices.areOver()) {
      await this.#budget.turn();
      this.#slices = new Slices();
    }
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
    if (this.#isClosed) throw refusal('timedOut');
  }

  /** Idempotent. */
  readonly close = (): void => {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#gone.removeEventListener('abort', this.close);
    this.#budget.release(this.#keys);
  };
}
