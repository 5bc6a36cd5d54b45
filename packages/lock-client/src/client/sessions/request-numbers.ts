/** Assigns a session's request ids, and tracks which requests may still be retried. */
export class RequestNumbers {
  #last = 0;
  /** The requests that may still be retried, in ascending order. */
  readonly #open = new Set<number>();

  next(): number {
    this.#open.add(++this.#last);
    return this.#last;
  }

  /** Marks a request as never to be retried, because its outcome is known or no longer matters. */
  settle(request: number): void {
    this.#open.delete(request);
  }

  isOpen(request: number): boolean {
    return this.#open.has(request);
  }

  /** No request below this number will be sent again. */
  get floor(): number {
    for (const first of this.#open) return first;
    return this.#last + 1;
  }
}
