import type { Clock } from '@lolraft/raft-core';

export interface StallDetectionOptions {
  /** The tick interval, in milliseconds. */
  readonly beat: number;
  /** A tick that is more than this many milliseconds late counts as a stall. */
  readonly tolerance: number;
}

/**
 * Measures the time during which this node could receive client requests: the monotonic clock minus stalls of the
 * process or its event loop. A late tick reveals a stall. This time is never ahead of the monotonic clock, and each
 * stall postpones existing deadlines by its duration.
 */
export class StallAwareClock {
  readonly #clock: Clock;
  readonly #options: StallDetectionOptions;
  #lastTick: number;
  #stalledMs = 0;
  #wasLate = false;

  constructor(clock: Clock, options: StallDetectionOptions) {
    this.#clock = clock;
    this.#options = options;
    this.#lastTick = clock.now();
  }

  /** In milliseconds. Moves backwards when a stall is detected. */
  now(): number {
    return this.#clock.now() - this.#stalledMs;
  }

  /** The total duration of detected stalls, in milliseconds. */
  get stalledMs(): number {
    return this.#stalledMs;
  }

  /**
   * Call once per tick.
   * @returns whether expired deadlines may be acted on. False for one tick after a stall, so that queued requests are
   * handled first. Consecutive late ticks return true, so that a node that is always late still makes progress.
   */
  tick(): boolean {
    const now = this.#clock.now();
    const late = now - this.#lastTick - this.#options.beat;
    this.#lastTick = now;
    const isLate = late > this.#options.tolerance;
    if (isLate) this.#stalledMs += late;
    const mayAct = !isLate || this.#wasLate;
    this.#wasLate = isLate;
    return mayAct;
  }
}
