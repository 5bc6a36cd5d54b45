import { backoff, onAbort, waitAtMost } from '@lolraft/raft-core/internal';
import { errorMessage, errorStack } from '../errors.js';
import { PermanentError, RetryAfterError } from '../handler-errors.js';
import type { Settlement } from '../machine/messages.js';
import { runKey } from '../machine/task-entries.js';
import { queueOf, type Task } from '../machine/tasks.js';
import type { FailureLog } from './failure-log.js';
import { type Leader, waitForTrustedClock, writeEntry } from './leader.js';
import type { Handler } from './workers.js';

/**
 * A handler that crashes its process would crash every following leader too. So a task that this many leaders have
 * started is a suspect. After `MAX_STARTS` it has failed.
 */
export const SUSPECT_STARTS = 3;
const MAX_STARTS = 9;
const BACKOFF = { min: 1_000, max: 300_000 };
/** Milliseconds: a year. */
const MAX_NAMED_DELAY = 365 * 86_400_000;

/** Milliseconds to wait after this many failures. */
export function retryDelay(failures: number, random?: () => number): number {
  return Math.ceil(backoff(BACKOFF, failures, random));
}

/** Runs the handlers of effects and cron jobs and stores their results, during one term of the leader. */
export class HandlerRuns {
  readonly #leader: Leader;
  readonly #logFailure: FailureLog;
  readonly #startDate: number;
  /** The runs whose result is not stored yet. Their promises never reject. */
  readonly #open = new Map<Promise<unknown>, Handler>();
  /** The latest `begin` write. Tasks that need no such entry wait for it, so that all tasks start in order. */
  #lastBegin: Promise<unknown> | undefined;

  constructor(leader: Leader, logFailure: FailureLog) {
    this.#logFailure = logFailure;
    this.#leader = leader;
    this.#startDate = leader.clock.date();
  }

  /** @param key on shards: the key of the task. @throws {AppError} as `writeEntry`. */
  run(task: Task, handler: Handler, key: string | undefined): Promise<void> {
    const run = this.#run(task, handler, key);
    const ended: Promise<unknown> = Promise.allSettled([run]).then(() => this.#open.delete(ended));
    this.#open.set(ended, handler);
    return run;
  }

  /** Resolves when the result of each run is stored, or its `drainTimeout` has passed, or `resumed` has fired. */
  async drain(resumed: AbortSignal): Promise<void> {
    const { host, log } = this.#leader;
    await Promise.all(
      [...this.#open].map(([ended, { drainTimeout }]) => waitAtMost(host.clock, ended, drainTimeout, resumed)),
    );
    const names = new Set([...this.#open.values()].map(({ name }) => name));
    if (names.size > 0 && !resumed.aborted)
      log(`the next leader repeats ${[...names].join(', ')}, which did not end within the option drainTimeout`);
  }

  async #run(task: Task, handler: Handler, key: string | undefined): Promise<void> {
    const leader = this.#leader;
    const starts = (task.starts ?? 0) + 1;
    const crashesLeaders = starts > MAX_STARTS;
    // Only a task that was due before this term can have been interrupted. Other tasks skip this entry.
    if (!crashesLeaders && (task.due <= this.#startDate || starts > 1)) {
      const begun = writeEntry(leader, { type: 'begin', id: task.id, due: task.due, starts, key });
      this.#lastBegin = Promise.allSettled([begun]);
      await begun;
    } else await this.#lastBegin;
    // Meanwhile a handover may have begun, or an operator may have dropped the task.
    if (leader.signal.aborted || leader.isDraining() || leader.machine.tasks.get(task.key, task.id) === undefined)
      return;
    const failure = crashesLeaders
      ? { error: new PermanentError('leader after leader has stopped while it ran: its handler may end the process') }
      : await this.#attempt(task, handler);
    // A handler that a change of leader has aborted has not failed.
    leader.workers.calls.add(task.kind, task.name, failure !== undefined && !leader.signal.aborted);
    // Otherwise the next leader runs the task again.
    if (!(await waitForTrustedClock(leader))) return;
    const result = failure && this.#failed(task, handler, failure.error);
    let next: number | undefined;
    if (result?.retryAt === undefined && task.schedule !== undefined && handler.cron !== undefined) {
      const scheduledAt = Number(task.input);
      next = handler.cron.next(handler.cron.catchUp ? scheduledAt : Math.max(scheduledAt, leader.clock.date()));
    }
    const nextStarts = crashesLeaders && next !== undefined ? SUSPECT_STARTS : undefined;
    await writeEntry(leader, { type: 'settle', id: task.id, due: task.due, ...result, next, nextStarts, key });
  }

  /** Logs a failed attempt, and decides on the next. */
  #failed(task: Task, handler: Handler, error: unknown): Pick<Settlement, 'error' | 'cause' | 'retryAt'> {
    const { clock } = this.#leader;
    const log = (line: string): void => this.#logFailure(queueOf(task), line);
    const attempt = task.attempts + 1;
    // The message of a failed `fetch` says nothing without its cause.
    const cause = error instanceof Error && error.cause !== undefined ? errorMessage(error.cause) : undefined;
    const what = `the ${task.kind} ${task.name} with the key ${runKey(task)}`;
    const because = cause === undefined ? '' : ` (cause: ${cause})`;
    if (error instanceof PermanentError || attempt >= handler.attempts) {
      log(`${what} has failed for good, and is listed by tasks(): ${errorStack(error)}${because}`);
      return { error: errorMessage(error), cause };
    }
    if (attempt === 1) log(`${what} has failed, and is tried again: ${errorMessage(error)}${because}`);
    const named = error instanceof RetryAfterError ? Math.ceil(error.delay) : NaN;
    // A result counts once only because it changes the date, so no delay is zero.
    const delay = Number.isNaN(named)
      ? retryDelay(attempt, () => clock.random())
      : Math.min(Math.max(named, 1), MAX_NAMED_DELAY);
    return { error: errorMessage(error), cause, retryAt: clock.date() + delay };
  }

  /** Resolves with the error of the handler, if any. It does not wait for a handler that ignores its signal. */
  async #attempt(task: Task, { run, timeout }: Handler): Promise<{ readonly error: unknown } | undefined> {
    const attempt = new AbortController();
    const { signal } = attempt;
    const timer = this.#leader.clock.setTimer(timeout, () =>
      attempt.abort(new Error(`the handler did not end within its timeout of ${timeout} ms`)),
    );
    const stopListening = onAbort(this.#leader.signal, () =>
      attempt.abort(new Error('this node does not lead any more')),
    );
    try {
      await new Promise((resolve, reject) => {
        onAbort(signal, () => reject(signal.reason as Error));
        Promise.resolve(
          run(task, { key: runKey(task), attempt: task.attempts + 1, signal }, this.#leader.machine.latest),
        ).then(resolve, reject);
      });
      return undefined;
    } catch (error) {
      return { error };
    } finally {
      timer.cancel();
      stopListening();
    }
  }
}
