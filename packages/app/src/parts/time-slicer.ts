import { systemClock } from '@lolraft/raft-core';
import { TimeSlicer as CoreTimeSlicer } from '@lolraft/raft-core/internal';
import type { Stepwise } from './stepwise.js';

/** How long work runs before it yields to the event loop. */
const SLICE_MS = 10;
/** Reading the clock costs more than a small step. */
const STEPS_PER_CLOCK_CHECK = 64;

/**
 * Splits long work into time slices, so that it does not block the event loop. After each step, write `if
 * (slicer.areDue()) await slicer.pause();`.
 */
export class TimeSlicer {
  #steps = 0;
  readonly #slicer = new CoreTimeSlicer(systemClock(), { sliceMs: SLICE_MS });

  areDue(): boolean {
    if (++this.#steps < STEPS_PER_CLOCK_CHECK) return false;
    this.#steps = 0;
    return this.areOver();
  }

  /** Like `areDue`, but always reads the clock. Use it after long steps. */
  areOver(): boolean {
    return this.#slicer.isDue();
  }

  pause(): Promise<void> {
    return this.#slicer.yield();
  }

  /** Runs all steps, yielding to the event loop after each slice. */
  async complete<T>(work: Stepwise<T>): Promise<T> {
    for (;;) {
      const step = work.next();
      if (step.done === true) return step.value;
      if (this.areDue()) await this.pause();
    }
  }
}
