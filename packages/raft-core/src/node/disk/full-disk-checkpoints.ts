import type { Clock } from '../../ports/clock.js';

const MIN_PAUSE_MS = 1000;
/** A pause lasts at least this many times as long as the checkpoint before it. */
const PAUSE_FACTOR = 10;

/**
 * Schedules a group's checkpoints while its disk is full. They free the log, and the files that the app has given up.
 * An app may give files up a while after a command, so they are repeated without new entries, at doubling intervals.
 */
export class FullDiskCheckpoints {
  readonly #clock: Clock;
  #applied = 0;
  #endedAt = -Infinity;
  #pause = MIN_PAUSE_MS;
  #repeats = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** @param take Reports its own failures. */
  consider(applied: number, take: () => Promise<unknown>): void {
    const now = this.#clock.now();
    const repeats = applied === this.#applied ? this.#repeats + 1 : 0;
    if (now < this.#endedAt + this.#pause * 2 ** repeats) return;
    this.#applied = applied;
    this.#repeats = repeats;
    this.#endedAt = Infinity;
    const ended = (): void => {
      this.#endedAt = this.#clock.now();
      this.#pause = Math.max(MIN_PAUSE_MS, PAUSE_FACTOR * (this.#endedAt - now));
    };
    take().then(ended, ended);
  }
}
