import type { Clock } from '../ports/clock.js';

const SLICE_MS = 2;
/** The pause between slices of non-urgent work, which leaves most of the time to other work. */
const PAUSE_MS = 6;

interface TimeSlicerOptions {
  /** How long the work runs before it yields to the event loop. */
  readonly sliceMs?: number | undefined;
  /** Whether to continue in the next turn of the event loop instead of after a pause. The default is always. */
  readonly isUrgent?: (() => boolean) | undefined;
}

/** Splits long work into time slices, and yields to the event loop between them. */
export class TimeSlicer {
  readonly #clock: Clock;
  readonly #isUrgent: () => boolean;
  readonly #sliceMs: number;
  #sliceStart: number;

  constructor(clock: Clock, { sliceMs = SLICE_MS, isUrgent = (): boolean => true }: TimeSlicerOptions = {}) {
    this.#clock = clock;
    this.#isUrgent = isUrgent;
    this.#sliceMs = sliceMs;
    this.#sliceStart = clock.now();
  }

  /** Whether the slice is used up. */
  isDue(): boolean {
    return this.#clock.now() - this.#sliceStart >= this.#sliceMs;
  }

  /** Yields to the event loop, and starts a new slice. */
  async yield(): Promise<void> {
    await new Promise<void>((resolve) => {
      if (this.#isUrgent()) this.#clock.defer(resolve);
      else this.#clock.setTimer(PAUSE_MS, resolve);
    });
    this.#sliceStart = this.#clock.now();
  }

  yieldIfDue(): Promise<void> {
    return this.isDue() ? this.yield() : Promise.resolve();
  }
}
