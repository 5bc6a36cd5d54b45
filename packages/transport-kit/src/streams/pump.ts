/** Receives the items of a `Pump`. */
export interface PumpSink<T> {
  /** Whether the connection accepts more now. After returning false, the sink must call `Pump.wake` later. */
  hasCapacity(): boolean;
  /** @returns the credit that the item consumes. */
  put(item: T): number;
}

/** Moves items from a source to a sink. Pulls an item only if there is credit and the connection has capacity. */
export class Pump<T> {
  readonly #sink: PumpSink<T>;
  #credit = 0;
  #iterator: AsyncIterator<T> | undefined;
  #wake: (() => void) | undefined;
  #isStopped = false;

  constructor(sink: PumpSink<T>) {
    this.#sink = sink;
  }

  /**
   * Runs until the source ends or `stop` is called.
   * @returns whether the source has ended.
   * @throws what the source throws.
   */
  async run(source: () => AsyncIterable<T>): Promise<boolean> {
    if (this.#isStopped) return false;
    const iterator = source()[Symbol.asyncIterator]();
    this.#iterator = iterator;
    try {
      for (;;) {
        if (this.#hasStopped()) return false;
        if (this.#credit <= 0 || !this.#sink.hasCapacity()) {
          await new Promise<void>((resolve) => {
            this.#wake = resolve;
          });
          continue;
        }
        const result = await iterator.next();
        if (result.done === true) {
          this.#iterator = undefined;
          return true;
        }
        if (!this.#hasStopped()) this.#credit -= this.#sink.put(result.value);
      }
    } catch (error) {
      this.#iterator = undefined;
      throw error;
    }
  }

  // `stop` may be called while `run` waits, which the compiler cannot see.
  #hasStopped(): boolean {
    return this.#isStopped;
  }

  /** Adds credit from the receiver. */
  grant(credit: number): void {
    this.#credit += credit;
    this.wake();
  }

  /** Checks credit and capacity again. */
  wake(): void {
    const wake = this.#wake;
    this.#wake = undefined;
    wake?.();
  }

  /**
   * Closes the source without waiting for a pending item, which may itself be waiting for the close.
   * @returns a promise that rejects if closing the source fails.
   */
  async stop(): Promise<void> {
    const iterator = this.#iterator;
    this.#isStopped = true;
    this.#iterator = undefined;
    this.wake();
    await iterator?.return?.();
  }
}
