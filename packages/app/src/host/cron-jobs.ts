import { MAX_CLOCK_SKEW, type Operation } from '../machine/messages.js';
import type { Task } from '../machine/tasks.js';
import type { CronSchedule } from './workers.js';

/** Milliseconds from which a run that is late counts as missed. */
const MISSED_AFTER = 60_000;

interface Job {
  readonly name: string;
  readonly cron: CronSchedule;
  /** Its recurring task, if it has one. */
  readonly task: Task | undefined;
}

/** Keeps the stored schedules of cron jobs in line with their code and the clock, during one term of the leader. */
export class CronJobs {
  readonly #log: (line: string) => void;
  /** By task: the jumps of the clock at its last check, because the pattern is slow to evaluate. */
  readonly #checked = new WeakMap<Task, number>();
  readonly #logged = new Set<string>();

  constructor(log: (line: string) => void) {
    this.#log = log;
  }

  /**
   * The entry that the job needs before it may run, if any.
   * @param jumps see `MemberWatch.jumps`. Undefined unless this node's clock is known to be right.
   */
  correction(job: Job, now: number, jumps: number | undefined): Operation | undefined {
    const { name, cron, task } = job;
    if (task?.schedule !== cron.schedule) {
      const next = cron.next(now);
      if (next === undefined && task === undefined) this.#logOnce(name, 'has no date in the future, and does not run');
      return next === undefined ? undefined : { type: 'schedule', name, schedule: cron.schedule, next };
    }
    const scheduledAt = Number(task.input);
    const skipTo = (next: number | undefined): Operation => ({ type: 'settle', id: task.id, due: task.due, next });
    if (scheduledAt > now) {
      if (jumps === undefined || this.#checked.get(task) === jumps) return undefined;
      this.#checked.set(task, jumps);
      // A clock that was ahead has scheduled the run.
      return scheduledAt > (cron.next(now + MAX_CLOCK_SKEW) ?? Infinity) ? skipTo(cron.next(now)) : undefined;
    }
    if (task.attempts > 0 || now - scheduledAt <= Math.min(MISSED_AFTER, cron.catchUpWindow)) return undefined;
    // If a clock that was set back has returned, the job has had its runs up to `reached`.
    const { reached = -Infinity } = task;
    const hasReturned = reached > scheduledAt && (cron.next(now) ?? Infinity) >= reached;
    const earliest = Math.max(now - cron.catchUpWindow, hasReturned ? reached : -Infinity);
    const missed = `has missed its runs since ${new Date(scheduledAt).toISOString()}`;
    if (scheduledAt >= earliest) {
      if (cron.catchUp) this.#logOnce(name, `${missed}, and makes them up: its option catchUpWindow limits that`);
      return undefined;
    }
    this.#log(`the cron job ${name} ${missed}, and skips those before ${new Date(earliest).toISOString()}`);
    this.#logged.add(name);
    return skipTo(cron.next(earliest - 1));
  }

  #logOnce(name: string, text: string): void {
    if (!this.#logged.has(name)) this.#log(`the cron job ${name} ${text}`);
    this.#logged.add(name);
  }
}
