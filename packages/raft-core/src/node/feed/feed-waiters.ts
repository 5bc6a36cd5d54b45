import type { Clock } from '../../ports/clock.js';
import { waitAtMost } from '../wait-for.js';

/** The feeds and watches of one group that wait for a command. */
export class FeedWaiters {
  /** The queries of watches during which no batch may begin. */
  pauses = 0;
  readonly #waiting = new Set<() => void>();

  /** Resolves at the next `notify`, after this time, or when the signal aborts. */
  async wait(clock: Clock, milliseconds: number, signal: AbortSignal): Promise<void> {
    const { promise, resolve }: PromiseWithResolvers<void> = Promise.withResolvers();
    this.#waiting.add(resolve);
    await waitAtMost(clock, promise, milliseconds, signal);
    this.#waiting.delete(resolve);
  }

  notify(): void {
    for (const resolve of this.#waiting) resolve();
  }
}
