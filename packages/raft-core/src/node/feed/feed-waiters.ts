import type { Clock } from '../../ports/clock.js';
import { Semaphore } from '../snapshots/transfer/semaphore.js';
import { waitAtMost } from '../wait-for.js';

/** @limit Milliseconds that each open feed or watch adds to the pause of all, so that they leave time for commands. */
const PAUSE_PER_READER = 0.5;

/** The open feeds and watches of one group. */
export class FeedWaiters {
  /** The open readers. A feed has the index of the last command that it has read. */
  readonly readers = new Set<{ readonly followed?: number | undefined }>();
  /** The queries of watches during which no batch may begin. */
  pauses = 0;
  /** Feeds that catch up read one page at a time. */
  readonly turns = new Semaphore(1);
  /** The feed that had the last turn. */
  lastInTurn: object | undefined;
  readonly #waiting = new Set<() => void>();

  /** The pause of a reader that has all that is applied. A few readers need none. */
  pause(clock: Clock): number {
    const pause = this.readers.size * PAUSE_PER_READER;
    return pause < 4 || clock.isManual === true ? 0 : pause;
  }

  /** The indexes of the feeds that have yet to read the command at `last`. */
  behind(last: number): number[] {
    return [...this.readers].flatMap(({ followed = last }) => (followed < last ? followed : []));
  }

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
