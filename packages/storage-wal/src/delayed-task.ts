/**
 * Runs a background task after a delay, once for all requests made during the delay. Does not keep the process alive.
 */
export class DelayedTask {
  readonly #delayMs: number;
  readonly #task: () => Promise<void>;
  readonly #onFailure: (error: unknown) => void;
  #timer: NodeJS.Timeout | undefined;
  #running: Promise<void> = Promise.resolve();
  #hasEnded = false;

  constructor(delayMs: number, task: () => Promise<void>, onFailure: (error: unknown) => void) {
    this.#delayMs = delayMs;
    this.#task = task;
    this.#onFailure = onFailure;
  }

  schedule(): void {
    if (this.#timer !== undefined || this.#hasEnded) return;
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      this.#running = this.#running.then(this.#task).catch(this.#onFailure);
    }, this.#delayMs);
    this.#timer.unref();
  }

  /** Cancels future runs and waits for the current one. */
  async end(): Promise<void> {
    this.#hasEnded = true;
    clearTimeout(this.#timer);
    await this.#running;
  }
}
