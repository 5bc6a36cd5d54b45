import { performance } from 'node:perf_hooks';
import timers from 'node:timers';
import type { AppClock } from '@lolraft/app/internal';
import type { Clock, Timer } from '@lolraft/raft-core';

/** The real timer functions, read at import, before a test replaces them with fake timers. */
export const realTimers = {
  setImmediate: timers.setImmediate,
  setTimeout: timers.setTimeout,
  clearTimeout: timers.clearTimeout,
  now: performance.now.bind(performance),
};

/** The callbacks that a cluster has deferred to the end of a turn of the event loop. */
export class EventLoop {
  #pending = 0;
  readonly #held = new Set<Promise<unknown>>();

  defer(callback: () => void): void {
    this.#pending++;
    realTimers.setImmediate(() => {
      this.#pending--;
      callback();
    });
  }

  /** Keeps the loop busy until the real I/O of `work` has ended, so that the I/O takes no time of the cluster. */
  hold<T>(work: Promise<T>): Promise<T> {
    const ended: Promise<unknown> = Promise.allSettled([work]).then(() => this.#held.delete(ended));
    this.#held.add(ended);
    return work;
  }

  /** Resolves when no callback or promise reaction is pending, so only a timer or real I/O can advance the cluster. */
  idle(): Promise<void> {
    return new Promise((resolve) => {
      const check = (): void => {
        if (this.#held.size > 0) void Promise.all(this.#held).then(() => realTimers.setImmediate(check));
        else if (this.#pending > 0) realTimers.setImmediate(check);
        else resolve();
      };
      realTimers.setImmediate(check);
    });
  }
}

/** A clock that advances only through `step`. Its timers do not keep the process alive. */
export class ManualClock implements Clock, AppClock {
  readonly isManual = true;
  readonly maxSleep = Infinity;
  readonly #loop: EventLoop;
  readonly #timers = new Set<{ readonly due: number; readonly callback: () => void }>();
  #now: number;
  #random = 1;

  /** @param now milliseconds. */
  constructor(loop: EventLoop, now: number) {
    this.#loop = loop;
    this.#now = now;
  }

  now(): number {
    return this.#now;
  }

  date(): number {
    return this.#now;
  }

  /** The Lehmer generator, so that each run of a test has the same elections. */
  random(): number {
    this.#random = (this.#random * 48_271) % 0x7fff_ffff;
    return this.#random / 0x7fff_ffff;
  }

  setTimer(delay: number, callback: () => void): Timer {
    const timer = { due: this.#now + Math.max(0, delay), callback };
    this.#timers.add(timer);
    return { cancel: () => void this.#timers.delete(timer) };
  }

  defer(callback: () => void): void {
    this.#loop.defer(callback);
  }

  /** Moves to the earliest timer and fires it. If none is due by `limit`, moves to `limit` and returns false. */
  step(limit: number): boolean {
    let next;
    for (const timer of this.#timers) if (timer.due <= limit && timer.due < (next?.due ?? Infinity)) next = timer;
    this.#now = Math.max(this.#now, next?.due ?? limit);
    if (next === undefined) return false;
    this.#timers.delete(next);
    next.callback();
    return true;
  }
}

/** The clock of the app. Only retries at the same date get jitter, so that a test of one retry knows its date. */
export class AppTestClock extends ManualClock {
  #lastDraw: number | undefined;

  override random(): number {
    const isFirst = this.#lastDraw !== this.date();
    this.#lastDraw = this.date();
    return isFirst ? 1 - Number.EPSILON : super.random();
  }
}
