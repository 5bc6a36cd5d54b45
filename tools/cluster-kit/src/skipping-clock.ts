import type { Clock, Timer } from '@lolraft/raft-core';
import { SimRandom } from '@lolraft/raft-testkit';

/** Milliseconds that a busy turn of the event loop takes. Without them, a client that never pauses would stop time. */
const TURN_TIME = 0.5;

/**
 * A virtual clock that runs by itself: if no callback is due, it skips to the next timer. So a test can simply await a
 * call, and a busy machine causes no timeout. It does not wait for sockets, files or the timers of another clock.
 */
export class SkippingClock implements Clock {
  readonly #random: SimRandom;
  /** The earliest is last. */
  readonly #timers: { readonly at: number; readonly fire: () => void }[] = [];
  #now = 1_000;
  #isBusy = false;
  #isScheduled = false;

  constructor(seed = 1) {
    this.#random = new SimRandom(seed);
  }

  get pendingTimers(): number {
    return this.#timers.length;
  }

  now(): number {
    return this.#now;
  }

  random(): number {
    return this.#random.unit();
  }

  setTimer(delay: number, callback: () => void): Timer {
    let isCancelled = false;
    const fire = (): void => {
      if (!isCancelled) callback();
    };
    const timer = { at: this.#now + Math.max(0, delay), fire };
    this.#timers.splice(this.#timers.findLastIndex(({ at }) => at > timer.at) + 1, 0, timer);
    this.#schedule();
    return {
      cancel: () => {
        isCancelled = true;
        const position = this.#timers.indexOf(timer);
        if (position >= 0) this.#timers.splice(position, 1);
      },
    };
  }

  defer(callback: () => void): void {
    this.#isBusy = true;
    setImmediate(callback);
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    setImmediate(() => this.#turn());
  }

  #turn(): void {
    this.#isScheduled = false;
    const next = this.#timers.at(-1);
    if (next === undefined) return;
    this.#now = this.#isBusy ? this.#now + TURN_TIME : Math.max(this.#now, next.at);
    this.#isBusy = false;
    const due = this.#timers.splice(this.#timers.findLastIndex(({ at }) => at > this.#now) + 1);
    for (const { fire } of due.reverse()) this.defer(fire);
    this.#schedule();
  }
}
