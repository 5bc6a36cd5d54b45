import type { Timer } from '@lolraft/raft-core';
import { backoff, onAbort, waitAtMost } from '@lolraft/raft-core/internal';
import { errorMessage, errorStack, stackFrames } from '../errors.js';
import { PermanentError, RetryAfterError } from '../handler-errors.js';
import type { Settlement } from '../machine/messages.js';
import { runKey } from '../machine/task-entries.js';
import { queueOf, type Task } from '../machine/tasks.js';
import { encodeKey } from '../state/keys.js';
import type { FailureLog } from '../guard/failure-log.js';
import { type Leader, waitForTrustedClock, writeEntry } from '../group/leader.js';
import type { Handler, Workers } from './workers.js';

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

/** A run whose result is not stored yet. */
interface OpenRun {
  readonly handler: Handler;
  /** Never rejects. */
  readonly ended: Promise<unknown>;
}

/** Tasks with the same slot never run at once, even if one is renamed or dropped while it runs. */
function slotOf({ id, key, orderingKey }: Task): string {
  return orderingKey === undefined ? id : encodeKey([key, orderingKey]);
}

export interface WorkingLeader extends Leader {
  readonly workers: Workers;
}

/** Runs the handlers of effects and cron jobs and stores their results, during one term of the leader. */
export class HandlerRuns {
  readonly #leader: WorkingLeader;
  readonly #logFailure: FailureLog;
  readonly #serves: ((key: string) => boolean) | undefined;
  readonly #startDate: number;
  /** The handlers that run, each with the controller of its signal. */
  readonly #attempts = new Map<Task, AbortController>();
  /** By slot. */
  readonly #open = new Map<string, OpenRun>();
  /** The latest `begin` write. Tasks that need no such entry wait for it, so that all tasks start in order. */
  #lastBegin: Promise<unknown> | undefined;
  /** Resolves when all holds that have begun so far have ended. */
  #holds: Promise<void> | undefined;

  /** @param serves see `Scheduler`. */
  constructor(leader: WorkingLeader, logFailure: FailureLog, serves: ((key: string) => boolean) | undefined) {
    this.#serves = serves;
    this.#logFailure = logFailure;
    this.#leader = leader;
    this.#startDate = leader.clock.date();
  }

  /** @throws {AppError} as `writeEntry`. */
  run(task: Task, handler: Handler): Promise<void> {
    const run = this.#run(task, handler).finally(() => this.#open.delete(slotOf(task)));
    this.#open.set(slotOf(task), { handler, ended: Promise.allSettled([run]) });
    return run;
  }

  /**
   * Until `released` resolves, no new run calls its handler, and no result is stored. A run waits only for the holds
   * that began before it got there, so overlapping holds cannot starve it.
   */
  hold(released: Promise<void>): void {
    this.#holds = this.#holds?.then(() => released) ?? released;
  }

  /** Whether the task must wait for the end of a run. */
  isBusy(task: Task): boolean {
    return this.#open.has(slotOf(task));
  }

  /** Fires the signals of the handlers whose task was dropped, or has moved to another shard. */
  abortObsolete(): void {
    for (const [task, attempt] of this.#attempts)
      if (this.#isObsolete(task)) attempt.abort(new Error('the task was dropped, or has moved to another shard'));
  }

  /** Whether the task is no longer this leader's to run. */
  #isObsolete({ key, id }: Task): boolean {
    const { machine, signal } = this.#leader;
    return signal.aborted || machine.tasks.get(key, id) === undefined || this.#serves?.(key) === false;
  }

  /** Resolves when the result of each run is stored, or its `drainTimeout` has passed, or `resumed` has fired. */
  async drain(resumed: AbortSignal): Promise<void> {
    const { host, log } = this.#leader;
    await Promise.all(
      [...this.#open.values()].map(({ ended, handler }) =>
        waitAtMost(host.clock, ended, handler.drainTimeout, resumed),
      ),
    );
    const names = new Set([...this.#open.values()].map(({ handler }) => handler.name));
    if (names.size > 0 && !resumed.aborted)
      log(`the next leader repeats ${[...names].join(', ')}, which did not end within the option drainTimeout`);
  }

  async #run(task: Task, handler: Handler): Promise<void> {
    const key = this.#serves && task.key;
    const leader = this.#leader;
    const starts = (task.starts ?? 0) + 1;
    const crashesLeaders = starts > MAX_STARTS;
    // Only a task that was due before this term can have been interrupted. Other tasks skip this entry.
    if (!crashesLeaders && (task.due <= this.#startDate || starts > 1)) {
      const begun = writeEntry(leader, { type: 'begin', id: task.id, due: task.due, starts, key });
      this.#lastBegin = Promise.allSettled([begun]);
      await begun;
    } else await this.#lastBegin;
    // A backup must not have what the handler does, but lack the command that caused it.
    await this.#holds;
    if (leader.isDraining() || this.#isObsolete(task)) return;
    const failure = crashesLeaders
      ? { error: new PermanentError('leader after leader has stopped while it ran: its handler may end the process') }
      : await this.#tracedAttempt(task, handler);
    // A backup that lacks what the handler has done must still have its task.
    await this.#holds;
    const isInterrupted = this.#isObsolete(task);
    leader.workers.calls.add(task.kind, task.name, failure !== undefined && !isInterrupted);
    // Unless the task was dropped, another leader runs it again.
    if (isInterrupted || !(await waitForTrustedClock(leader))) return;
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
    const { clock, machine } = this.#leader;
    const log = (line: string): void => this.#logFailure(queueOf(task), line);
    const attempt = task.attempts + 1;
    this.#leader.workers.calls.errors.add(task.kind, task.name, error, clock.date());
    if (!(error instanceof RetryAfterError))
      machine.runner.bugs?.ofWork(task.kind === 'cron' ? 'cron' : 'effect', task.name, error);
    // The message of a failed `fetch` says nothing without its cause.
    const cause = error instanceof Error && error.cause !== undefined ? errorMessage(error.cause) : undefined;
    const what = `the ${task.kind} ${task.name} with the key ${runKey(task)}`;
    const because = cause === undefined ? '' : ` (cause: ${cause})`;
    if (error instanceof PermanentError || attempt >= handler.attempts) {
      log(`${what} has failed for good, and is listed by tasks(): ${errorStack(error)}${because}`);
      return { error: errorMessage(error), cause };
    }
    if (attempt === 1)
      log(`${what} has failed, and is tried again: ${errorMessage(error)}${because}${stackFrames(error)}`);
    const named = error instanceof RetryAfterError ? Math.ceil(error.delay) : NaN;
    // A result counts once only because it changes the date, so no delay is zero.
    const delay = Number.isNaN(named)
      ? retryDelay(attempt, () => clock.random())
      : Math.min(Math.max(named, 1), MAX_NAMED_DELAY);
    return { error: errorMessage(error), cause, retryAt: clock.date() + delay };
  }

  #tracedAttempt(task: Task, handler: Handler): Promise<{ readonly error: unknown } | undefined> {
    const { tracing } = this.#leader.machine.latest;
    if (task.trace === undefined || tracing === undefined) return this.#attempt(task, handler);
    return tracing.span('effect', task.name, task.trace, async (end) => {
      const failure = await this.#attempt(task, handler);
      end(failure && (failure.error instanceof Error ? failure.error : new Error(errorMessage(failure.error))));
      return failure;
    });
  }

  /** Resolves with the error of the handler, if any. Its timeout and the end of the term also end the wait for it. */
  async #attempt(task: Task, { run, timeout }: Handler): Promise<{ readonly error: unknown } | undefined> {
    const { clock, machine, signal } = this.#leader;
    const attempt = new AbortController();
    let timer: Timer | undefined;
    let stopListening: (() => void) | undefined;
    this.#attempts.set(task, attempt);
    try {
      await new Promise((resolve, reject) => {
        const end = (why: string): void => {
          const error = new Error(why);
          reject(error);
          attempt.abort(error);
        };
        timer = clock.setTimer(timeout, () => end(`the handler did not end within its timeout of ${timeout} ms`));
        stopListening = onAbort(signal, () => end('this node does not lead any more'));
        const details = { key: runKey(task), attempt: task.attempts + 1, signal: attempt.signal };
        Promise.resolve(run(task, details, machine.latest)).then(resolve, reject);
      });
      return undefined;
    } catch (error) {
      return { error };
    } finally {
      timer?.cancel();
      stopListening?.();
      this.#attempts.delete(task);
    }
  }
}
