import { runIsolated } from '../run-isolated.js';

/** `flush` is called once, soon after `FlushScheduler.add`. */
export interface Flushable {
  flush(): void;
}

/**
 * Flushes each registered writer once, on `process.nextTick`, so that the output of the current callback is sent
 * together. The node already batches its output per event loop turn, so waiting for another turn would only add
 * latency.
 */
export class FlushScheduler {
  #waiting: Flushable[] = [];
  readonly #run = (): void => {
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const each of waiting) runIsolated(() => each.flush());
  };

  /** A writer must not be added again before it has been flushed. */
  add(flushable: Flushable): void {
    // A tick runs before any further I/O and, if it is queued from a microtask, after the other microtasks.
    if (this.#waiting.push(flushable) === 1) process.nextTick(this.#run);
  }
}
