/**
 * A coarse clock that stands still while the event loop is blocked or the process is suspended. Use it for idle
 * timeouts, as transports do, so that data sent during a local stall is read before the sender is declared dead.
 */
export class AwakeClock {
  readonly #period: number;
  readonly #onTick: (now: number) => void;
  readonly #timer: ReturnType<typeof setInterval>;
  #last = performance.now();
  #now = 0;

  /** @param period Milliseconds between ticks. */
  constructor(period: number, onTick: (now: number) => void) {
    this.#period = period;
    this.#onTick = onTick;
    this.#timer = setInterval(() => {
      this.#tick();
    }, period);
  }

  /** Milliseconds that the event loop has been awake, as of the last tick. */
  get now(): number {
    return this.#now;
  }

  #tick(): void {
    const real = performance.now();
    this.#now += Math.min(real - this.#last, 2 * this.#period);
    this.#last = real;
    this.#onTick(this.#now);
  }

  stop(): void {
    clearInterval(this.#timer);
  }
}
