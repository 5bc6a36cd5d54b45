import { setImmediate } from 'node:timers/promises';
import type { Stepwise } from './stepwise.js';

/** After so long in one go, the loop is left to others (milliseconds). */
const SLICE_MS = 10;
/** To look at the clock costs more than a small step. */
const STEPS = 64;

/**
 * Splits long work into slices, so that the event loop stays free: `if (slices.areDue()) await slices.pause();` after
 * each step.
 */
export class Slices {
  #steps = 0;
  #begun = performance.now();

  areDue(): boolean {
    if (++this.#steps < STEPS) return false;
    this.#steps = 0;
    return this.areOver();
  }

  /** As `areDue`, after a step that is long enough for a look at the clock. */
  areOver(): boolean {
    return performance.now() - this.#begun >= SLICE_MS;
  }

  async pause(): Promise<void> {
    await setImmediate();
    this.#begun = performance.now();
  }

  /** Does all steps, and pauses between them as often as it is due. */
  async complete<T>(work: Stepwise<T>): Promise<T> {
    for (;;) {
      const step = work.next();
      if (step.done === true) return step.value;
      if (this.areDue()) await this.pause();
    }
  }
}
