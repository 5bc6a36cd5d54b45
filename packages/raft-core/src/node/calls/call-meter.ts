import type { RaftError } from '../../model/errors.js';
import type { Settle } from './bounded-call.js';

/** Receives the measurements of a `CallMeter`. */
export interface CallWatcher {
  /** Whether there is a listener. Calls that start without one are not measured. */
  isWatched(): boolean;
  /** Receives the durations of successful calls. */
  onDone(milliseconds: readonly number[]): void;
  onFailed(error: RaftError): void;
}

/**
 * Measures the latency of one kind of call. Successful calls are reported in batches by `flush`. Costs nothing without
 * a listener.
 */
export class CallMeter {
  readonly #now: () => number;
  readonly #watcher: CallWatcher;
  /** The start times of successful calls that are not reported yet. */
  #done: number[] = [];
  #isFlushScheduled = false;

  constructor(now: () => number, watcher: CallWatcher) {
    this.#now = now;
    this.#watcher = watcher;
  }

  /** Starts measuring a call. Settle the call exactly once, through the returned object. */
  begin<T>(settle: Settle<T>): Settle<T> {
    return this.#watcher.isWatched() ? new MeteredCall(this, this.#now(), settle) : settle;
  }

  /** Records the success of a call that started at `startedAt`. */
  done(startedAt: number): void {
    this.#done.push(startedAt);
  }

  /** Reports a failed call, which may have been refused before it started. */
  failed(error: RaftError): void {
    this.#watcher.onFailed(error);
  }

  /**
   * Flushes in a microtask, to batch calls that complete synchronously. If this is called before they settle, they are
   * reported before an awaiting caller resumes.
   */
  flushSoon(): void {
    if (this.#isFlushScheduled || !this.#watcher.isWatched()) return;
    this.#isFlushScheduled = true;
    void Promise.resolve().then(() => {
      this.#isFlushScheduled = false;
      this.flush();
    });
  }

  /** Reports the calls that have succeeded since the last flush. */
  flush(): void {
    if (this.#done.length === 0) return;
    const now = this.#now();
    const milliseconds = this.#done.map((startedAt) => now - startedAt);
    this.#done = [];
    this.#watcher.onDone(milliseconds);
  }
}

class MeteredCall<T> implements Settle<T> {
  readonly #meter: CallMeter;
  readonly #startedAt: number;
  readonly #caller: Settle<T>;

  constructor(meter: CallMeter, startedAt: number, caller: Settle<T>) {
    this.#meter = meter;
    this.#startedAt = startedAt;
    this.#caller = caller;
  }

  resolve(value: T): void {
    this.#meter.done(this.#startedAt);
    this.#caller.resolve(value);
  }

  reject(error: RaftError): void {
    this.#meter.failed(error);
    this.#caller.reject(error);
  }
}
