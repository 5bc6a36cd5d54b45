import { AppError, type Timer } from '@lolraft/raft-core';
import { backoff, onAbort } from '@lolraft/raft-core/internal';
import type { Version } from '../define-app.js';
import { errorMessage, errorStack } from '../errors.js';
import { DERIVED_IDS_SINCE, type Settlement } from '../machine/messages.js';
import { taskError } from '../machine/task-draft.js';
import { cronId, runKey } from '../machine/task-entries.js';
import { encodeTaskInput, FAILED, type Task, TIMERS } from '../machine/tasks.js';
import { checkInput } from '../schema.js';
import { decode } from '../state/codec.js';
import { type Leader, writeEntry } from './leader.js';
import type { Handler } from './workers.js';

/** The maximum number of timer entries in flight. */
const TIMER_CONCURRENCY = 256;
/** The date may jump while the leader sleeps, so it checks again after this many milliseconds. */
const MAX_SLEEP = 10_000;
/** Milliseconds for which a task waits for its handler before the leader warns. Programs register after `start`. */
const HANDLER_GRACE = 5_000;
/**
 * A handler that crashes its process would crash every following leader too. So a task that this many leaders have
 * started is a suspect. After `MAX_STARTS` it has failed.
 */
const SUSPECT_STARTS = 3;
const MAX_STARTS = 9;
/**
 * Milliseconds that suspects wait after the start of the term, so that the cluster is available between crashes.
 * Suspects then run one at a time, so that harmless tasks that ran alongside the crashing one can finish.
 */
const SUSPECT_DELAY = 10_000;
/** A suspect may run for hours. After this many milliseconds, other tasks overtake the suspects that wait for it. */
const LONG_SUSPECT = 60_000;
/** Stands for a queue while the cluster version is raised. */
const RAISE = 'raise';
const BACKOFF = { min: 1_000, max: 300_000 };

/** Milliseconds to wait after this many failures. */
export function retryDelay(failures: number): number {
  return backoff(BACKOFF, failures);
}

function isSuspect({ starts = 0 }: Task): boolean {
  return starts >= SUSPECT_STARTS;
}

/** Fires the timers and runs the effects and cron jobs that are due, during one term of the leader. */
export class Scheduler {
  readonly #leader: Leader;
  readonly #serves: ((key: string) => boolean) | undefined;
  readonly #startedAt: number;
  /** The ids of running tasks, by queue. */
  readonly #running = new Map<string, Set<string>>();
  /** Queues for which the missing handler is logged. */
  readonly #warned = new Set<string>();
  /** The handler attempts in progress. */
  readonly #attempts = new Set<AbortController>();
  #timer: Timer | undefined;
  #isAwake = false;
  /** The version of the app whose fields this leader has tried to split. */
  #splitIn: Version | undefined;
  /** The date of the next attempt to raise the cluster version. */
  #raiseAt = -Infinity;
  /** The start date of the running suspect, if any. */
  #suspectSince: number | undefined;
  /** The latest `begin` write. Tasks that need no such entry wait for it, so that all tasks start in order. */
  #lastBegin: Promise<unknown> | undefined;

  /** @param serves on shards: whether this group has a key. It may also hold copies of the tasks of other groups. */
  constructor(leader: Leader, serves?: (key: string) => boolean) {
    this.#leader = leader;
    this.#serves = serves;
    this.#startedAt = leader.clock.date();
    onAbort(leader.signal, () => this.#stop());
    this.wake();
  }

  /** Whether no task runs or is about to start. */
  get isIdle(): boolean {
    return !this.#isAwake && [...this.#running.values()].every(({ size }) => size === 0);
  }

  /** Call when tasks or handlers have changed. */
  wake(): void {
    if (this.#isAwake) return;
    this.#isAwake = true;
    this.#leader.host.clock.defer(() => {
      this.#isAwake = false;
      this.#startDueTasks();
    });
  }

  #stop(): void {
    this.#timer?.cancel();
    for (const attempt of this.#attempts) attempt.abort(new Error('this node does not lead any more'));
  }

  #startDueTasks(): void {
    const { machine, clock, signal } = this.#leader;
    this.#timer?.cancel();
    // The end of a pause wakes the scheduler.
    if (signal.aborted || machine.rules === undefined || machine.meta.pausedFor !== undefined) return;
    const now = clock.date();
    if (machine.wantsSplit && !this.#raisesVersion(now)) this.#splitFields();
    this.#scheduleCronJobs(now);
    // The suspect with the fewest starts goes first, so a queue that crashes leaders does not hold up the others.
    const startsOf = (queue: string): number => {
      const [first] = machine.tasks.inOrder(queue);
      return first?.starts ?? 0;
    };
    const queues = machine.tasks.queues().sort((a, b) => startsOf(a) - startsOf(b));
    const next = Math.min(...queues.map((queue) => this.#startQueue(queue, now)));
    const sleep = Math.min(next - now, clock.maxSleep ?? MAX_SLEEP);
    if (next !== Infinity) this.#timer = clock.setTimer(sleep, () => this.wake());
  }

  #splitFields(): void {
    const { machine, log } = this.#leader;
    if (!this.#derivesIds || this.#splitIn === machine.rules) return;
    this.#splitIn = machine.rules;
    writeEntry(this.#leader, { type: 'splitFields' }).catch((error: unknown) =>
      log(`the fields of the state cannot be stored apart: ${errorMessage(error)}`),
    );
  }

  #scheduleCronJobs(now: number): void {
    if (this.#serves?.('') === false) return;
    for (const [queue, { name, cron }] of this.#leader.workers.handlers) {
      const id = cronId(name);
      if (cron === undefined || this.#runningIn(queue).has(id)) continue;
      const { schedule } = cron;
      const next = this.#leader.machine.tasks.get('', id)?.schedule === schedule ? undefined : cron.next(now);
      if (next === undefined) continue;
      const key = this.#serves && '';
      this.#track(queue, id, writeEntry(this.#leader, { type: 'schedule', name, schedule, next, key }));
    }
  }

  /** Returns the date at which the queue needs attention again. */
  #startQueue(queue: string, now: number): number {
    if (queue === FAILED || (queue === TIMERS && this.#raisesVersion(now))) return Infinity;
    const handler = this.#leader.workers.handlers.get(queue);
    const running = this.#runningIn(queue);
    const due: Task[] = [];
    let next = Infinity;
    for (const task of this.#leader.machine.tasks.inOrder(queue)) {
      if (running.size + due.length >= (handler?.concurrency ?? TIMER_CONCURRENCY)) break;
      if (running.has(task.id) || this.#serves?.(task.key) === false) continue;
      if (task.due > now) {
        next = task.due;
        break;
      }
      if (handler === undefined && queue !== TIMERS) return this.#warnOfMissingHandler(queue, task, now);
      if (this.#awaitsMigration(task)) break;
      if (isSuspect(task)) {
        const waitsUntil =
          this.#suspectSince === undefined ? this.#startedAt + SUSPECT_DELAY : this.#suspectSince + LONG_SUSPECT;
        if (now < waitsUntil) {
          next = waitsUntil;
          break;
        }
        if (this.#suspectSince !== undefined) continue;
        this.#suspectSince = now;
      }
      due.push(task);
    }
    for (const task of due) {
      const work = handler ? this.#run(task, handler) : this.#fire(task);
      this.#track(queue, task.id, isSuspect(task) ? work.finally(() => (this.#suspectSince = undefined)) : work);
    }
    return next;
  }

  /** During a deploy, a handler of the new code cannot take an input that only the version in force accepts. */
  #awaitsMigration(task: Task): boolean {
    const { latest, rules = latest } = this.#leader.machine;
    if (rules === latest || task.kind !== 'effect' || !Object.hasOwn(latest.app.effects, task.name)) return false;
    return taskError(latest.app, task) !== undefined && taskError(rules.app, task) === undefined;
  }

  get #derivesIds(): boolean {
    return (this.#leader.host.logStatus?.().clusterVersion ?? 0) >= DERIVED_IDS_SINCE;
  }

  /** Raises the cluster version of a new cluster. Returns whether the timers wait for that. */
  #raisesVersion(now: number): boolean {
    const { host, machine, log } = this.#leader;
    if (machine.meta.mayRaise !== true || host.raiseClusterVersion === undefined || this.#derivesIds) return false;
    if (now >= this.#raiseAt) {
      const isFirst = this.#raiseAt === -Infinity;
      this.#raiseAt = now + MAX_SLEEP;
      const raising = host.raiseClusterVersion(DERIVED_IDS_SINCE).catch((error: unknown) => {
        const cost = 'a restore would give the effects of timers new keys, and a call copies all fields';
        if (isFirst) log(`for now, ${cost}: ${errorMessage(error)}`);
      });
      this.#track(RAISE, '', raising);
    }
    return this.#runningIn(RAISE).size > 0;
  }

  #warnOfMissingHandler(queue: string, { id, kind, name }: Task, now: number): number {
    if (now < this.#startedAt + HANDLER_GRACE) return this.#startedAt + HANDLER_GRACE;
    if (!this.#warned.has(queue))
      this.#leader.log(
        kind === 'cron'
          ? `the cron job ${name} is due, and this leader lacks it: call cron('${name}', ...) on every node, ` +
              `or dismiss('${id}') to delete it`
          : `the effect ${name} is due, and this leader has no handler for it: call handle('${name}', ` +
              '...) on every node',
      );
    this.#warned.add(queue);
    return Infinity;
  }

  #runningIn(queue: string): Set<string> {
    const running = this.#running.get(queue) ?? new Set<string>();
    this.#running.set(queue, running);
    return running;
  }

  #track(queue: string, id: string, work: Promise<unknown>): void {
    const running = this.#runningIn(queue).add(id);
    void work
      .catch((error: unknown) => {
        // The task has moved to another shard, whose leader runs it.
        if (error instanceof AppError && error.appCode === 'SHARD_NOT_HERE') return;
        this.#leader.log(`the ${queue} ${id} has failed, and is listed by failures(): ${errorMessage(error)}`);
      })
      .finally(() => {
        running.delete(id);
        this.wake();
      });
  }

  /** The leader checks the input, as it does for a client, so that no schema runs on the other nodes. */
  #fire({ id, key, name, input }: Task): Promise<unknown> {
    const { version, input: schemas } = (this.#leader.machine.rules as Version).app;
    const entry = {
      type: 'fire',
      id,
      version,
      derivesIds: this.#derivesIds || undefined,
      key: this.#serves && key,
    } as const;
    if (!Object.hasOwn(schemas, name)) return writeEntry(this.#leader, entry);
    let output: string;
    try {
      output = encodeTaskInput(checkInput(schemas, name, decode(input)), `the timer for ${name}`);
    } catch (error) {
      return writeEntry(this.#leader, { ...entry, error: errorMessage(error) });
    }
    return writeEntry(this.#leader, { ...entry, hasInput: true }, output);
  }

  async #run(task: Task, handler: Handler): Promise<void> {
    const { clock, log, signal } = this.#leader;
    const attempt = task.attempts + 1;
    const key = this.#serves && task.key;
    const starts = (task.starts ?? 0) + 1;
    const crashesLeaders = starts > MAX_STARTS;
    // Only a task that was due before this term can have been interrupted. Other tasks skip this entry.
    if (!crashesLeaders && (task.due <= this.#startedAt || starts > 1)) {
      const begun = writeEntry(this.#leader, { type: 'begin', id: task.id, due: task.due, starts, key });
      this.#lastBegin = Promise.allSettled([begun]);
      await begun;
    } else await this.#lastBegin;
    const failure = crashesLeaders
      ? {
          error: new Error('leader after leader has stopped while it ran: its handler may end the process'),
        }
      : await this.#attempt(task, handler);
    // The next leader runs the task again.
    if (signal.aborted) return;
    let settlement: Settlement = { type: 'settle', id: task.id, due: task.due };
    const isFinal = failure === undefined || crashesLeaders || attempt >= handler.attempts;
    if (failure !== undefined) {
      const retryAt = isFinal ? undefined : clock.date() + retryDelay(attempt);
      settlement = { ...settlement, error: errorMessage(failure.error), retryAt };
      const what = `the ${task.kind} ${task.name} with the key ${runKey(task)}`;
      if (isFinal) log(`${what} has failed for good, and is listed by failures(): ${errorStack(failure.error)}`);
      else if (attempt === 1) log(`${what} has failed, and is tried again: ${errorMessage(failure.error)}`);
    }
    if (isFinal && task.schedule !== undefined && handler.cron !== undefined) {
      const scheduledAt = Number(task.input);
      const after = handler.cron.catchUp ? scheduledAt : Math.max(scheduledAt, clock.date());
      settlement = {
        ...settlement,
        next: handler.cron.next(after),
        nextStarts: crashesLeaders ? SUSPECT_STARTS : undefined,
      };
    }
    await writeEntry(this.#leader, { ...settlement, key });
  }

  /** Resolves with the error of the handler, if any. It does not wait for a handler that ignores its signal. */
  async #attempt(task: Task, { run, timeout }: Handler): Promise<{ readonly error: unknown } | undefined> {
    if (this.#leader.signal.aborted) return undefined;
    const attempt = new AbortController();
    const { signal } = attempt;
    const timer = this.#leader.clock.setTimer(timeout, () =>
      attempt.abort(new Error(`the handler did not end within its timeout of ${timeout} ms`)),
    );
    this.#attempts.add(attempt);
    try {
      await new Promise((resolve, reject) => {
        onAbort(signal, () => reject(signal.reason as Error));
        Promise.resolve(
          run(task.input, { key: runKey(task), attempt: task.attempts + 1, signal }, this.#leader.machine.latest),
        ).then(resolve, reject);
      });
      return undefined;
    } catch (error) {
      return { error };
    } finally {
      timer.cancel();
      this.#attempts.delete(attempt);
    }
  }
}
