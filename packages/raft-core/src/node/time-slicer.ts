import type { Clock } from '../ports/clock.js';

/** How long the work runs before it yields to the event loop. */
const SLICE_MS = 2;
/** The pause between slices of non-urgent work, which leaves most of the time to other work. */
const PAUSE_MS = 6;

/** Splits long work into time slices, and yields to the event loop between them. */
export class TimeSlicer {
  readonly #clock: Clock;
  readonly #isUrgent: () => boolean;
  #sliceStart: number;

  /** @param isUrgent Whether to continue in the next turn of the event loop instead of after a pause. */
  constructor(clock: Clock, isUrgent = (): boolean => true) {
    this.#clock = clock;
    this.#isUrgent = isUrgent;
    this.#sliceStart = clock.now();
  }

  async yieldIfDue(): Promise<void> {
    if (this.#clock.now() - this.#sliceStart < SLICE_MS) return;
    await new Promise<void>((resolve) => {
      if (this.#isUrgent()) this.#clock.defer(resolve);
      else this.#clock.setTimer(PAUSE_MS, resolve);
    });
    this.#sliceStart = this.#clock.now();
  }
}
