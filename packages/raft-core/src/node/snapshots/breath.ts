import type { Clock } from '../../ports/clock.js';

/** How long the work runs before it yields to the event loop. */
const SLICE_MS = 2;
/** The pause between slices of non-urgent work, which leaves most of the time to other work. */
const REST_MS = 6;

/** Splits long work into time slices, and yields to the event loop between them. */
export class Breath {
  readonly #clock: Clock;
  readonly #isUrgent: () => boolean;
  #begun: number;

  /** @param isUrgent Whether to continue in the next turn of the event loop instead of after a pause. */
  constructor(clock: Clock, isUrgent = (): boolean => true) {
    this.#clock = clock;
    this.#isUrgent = isUrgent;
    this.#begun = clock.now();
  }

  async take(): Promise<void> {
    if (this.#clock.now() - this.#begun < SLICE_MS) return;
    await new Promise<void>((resolve) => {
      if (this.#isUrgent()) this.#clock.defer(resolve);
      else this.#clock.setTimer(REST_MS, resolve);
    });
    this.#begun = this.#clock.now();
  }
}
