import type { RaftError } from '../model/errors.js';
import type { Settle } from './bounded-call.js';

/** Who hears how calls ended. */
export interface CallWatcher {
  /** Whether anybody listens; calls that begin while nobody does are not measured. */
  isWatched(): boolean;
  /** Calls that ended well, by how many milliseconds each took. */
  onDone(milliseconds: readonly number[]): void;
  onFailed(error: RaftError): void;
}

/**
 * Measures calls of one kind from their beginning until their caller has an answer. Those that end well are told in batches, at
 * `flush`; costs nothing while nobody listens.
 */
export class CallMeter {
  readonly #now: () => number;
  readonly #watcher: CallWatcher;
  /** When those have begun that have ended well and are not told yet. */
  #done: number[] = [];
  #isDue = false;

  constructor(now: () => number, watcher: CallWatcher) {
    this.#now = now;
    this.#watcher = watcher;
  }

  /** A call begins, which ends by what is returned, once. */
  begin<T>(settle: Settle<T>): Settle<T> {
    return this.#watcher.isWatched() ? new MeteredCall(this, this.#now(), settle) : settle;
  }

  /** A call that has begun at this time has ended well. */
  done(begun: number): void {
    this.#done.push(begun);
  }

  /** A call has failed, maybe before it has begun. */
  failed(error: RaftError): void {
    this.#watcher.onFailed(error);
  }

  /**
   * For calls that end as they begin: those of one callback are told together. If this comes before their end, they are told
   * before a caller who awaits one goes on.
   */
  flushSoon(): void {
    if (this.#isDue || !this.#watcher.isWatched()) return;
    this.#isDue = true;
    void Promise.resolve().then(() => {
      this.#isDue = false;
      this.flush();
    });
  }

  /** Tells what has ended well since the last time. */
  flush(): void {
    if (this.#done.length === 0) return;
    const now = this.#now();
    const milliseconds = this.#done.map((begun) => now - begun);
    this.#done = [];
    this.#watcher.onDone(milliseconds);
  }
}

class MeteredCall<T> implements Settle<T> {
  readonly #meter: CallMeter;
  readonly #begun: number;
  readonly #caller: Settle<T>;

  constructor(meter: CallMeter, begun: number, caller: Settle<T>) {
    this.#meter = meter;
    this.#begun = begun;
    this.#caller = caller;
  }

  resolve(value: T): void {
    this.#meter.done(this.#begun);
    this.#caller.resolve(value);
  }

  reject(error: RaftError): void {
    this.#meter.failed(error);
    this.#caller.reject(error);
  }
}
