import type { Clock } from '@lolraft/raft-core';

/**
 * The calls that wait for a new session, to be queued again. They learn of the old session's end in any order, but a
 * `Gate` admits them as they come. So while there are any, all calls of one turn resume by their `order`.
 */
export class RequeuedCalls {
  readonly orders = new Set<number>();
  readonly #clock: Clock;
  readonly #arrivals: { readonly order: number; readonly resume: () => void }[] = [];

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get areAny(): boolean {
    return this.orders.size + this.#arrivals.length > 0;
  }

  /** Resolves after the calls of this turn that have a lower `order`. Call it once the call has its session. */
  inOrder(order: number): Promise<void> {
    this.orders.delete(order);
    return new Promise((resume) => {
      if (this.#arrivals.push({ order, resume }) > 1) return;
      this.#clock.defer(() => {
        for (const arrival of this.#arrivals.splice(0).sort((a, b) => a.order - b.order)) arrival.resume();
      });
    });
  }
}
