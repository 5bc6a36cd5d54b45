/** An abort signal for many listeners. A plain `AbortSignal` warns if it has more than a few. */
export class EndSignal {
  readonly #controller = new AbortController();
  readonly #listeners = new Set<() => void>();

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  get isOver(): boolean {
    return this.#controller.signal.aborted;
  }

  /** The reason passed to `end`. */
  get reason(): unknown {
    return this.#controller.signal.reason as unknown;
  }

  /** Notifies the listeners of `signal` first, then those registered with `add`. */
  end(reason: unknown): void {
    this.#controller.abort(reason);
    for (const listener of [...this.#listeners]) listener();
    this.#listeners.clear();
  }

  add(listener: () => void): void {
    this.#listeners.add(listener);
  }

  remove(listener: () => void): void {
    this.#listeners.delete(listener);
  }
}
