import { MAX_CLOCK_SKEW } from '../machine/messages.js';
import { delayStart, type Task, type Tasks } from '../machine/tasks.js';
import type { AppClock } from '../group/leader.js';

/**
 * The tasks whose delay has begun in the future, because the clock has been set back since.
 *
 * The present date may be the wrong one, so their stored dates stay. The leader waits for each whole delay on its
 * monotonic clock instead, which is never too early.
 */
export class ParkedTasks {
  readonly #clock: AppClock;
  /** By task: the monotonic time at which its delay ends. The earliest comes first. */
  #ends = new Map<Task, number>();
  /** What the last search depended on. */
  #searched = '';

  constructor(clock: AppClock) {
    this.#clock = clock;
  }

  /**
   * Calls `release` for each task whose delay has ended, until that returns false.
   * @param jumps see `MemberWatch.jumps`.
   * @returns the milliseconds until the next delay ends.
   */
  release(tasks: Tasks, jumps: number, release: (task: Task) => boolean): number {
    const [now, date] = [this.#clock.now(), this.#clock.date()];
    if (tasks.latestStart > date + MAX_CLOCK_SKEW && this.#searched !== `${jumps} ${tasks.latestStart}`) {
      this.#searched = `${jumps} ${tasks.latestStart}`;
      for (const task of tasks.values())
        if (delayStart(task) > date + MAX_CLOCK_SKEW && !this.#ends.has(task))
          this.#ends.set(task, now + task.due - delayStart(task));
      this.#ends = new Map([...this.#ends].sort(([a, aEnd], [b, bEnd]) => aEnd - bEnd || a.sequence - b.sequence));
    }
    for (const [task, end] of this.#ends) {
      if (end > now) return end - now;
      if (tasks.get(task.key, task.id)?.due === task.due && !release(task)) break;
      this.#ends.delete(task);
    }
    return Infinity;
  }
}
