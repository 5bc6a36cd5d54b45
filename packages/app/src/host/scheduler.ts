import { AppError, type Timer } from '@lolraft/raft-core';
import { onAbort } from '@lolraft/raft-core/internal';
import type { Version } from '../define-app.js';
import { errorMessage } from '../errors.js';
import { taskError } from '../machine/task-draft.js';
import { cronId } from '../machine/task-entries.js';
import { BLOCKED, encodeTaskInput, FAILED, queueOf, type Task, TIMERS } from '../machine/tasks.js';
import { checkEncoded } from '../schema.js';
import { CronJobs } from './cron-jobs.js';
import { refusals } from '../guard/call-limits.js';
import { type FailureLog, failureLog } from '../guard/failure-log.js';
import { HandlerRuns, SUSPECT_STARTS, type WorkingLeader } from './handler-runs.js';
import { writeEntry } from '../group/leader.js';
import type { Mode } from '../group/mode.js';
import { ParkedTasks } from './parked-tasks.js';

/** The maximum number of timer entries in flight. */
const TIMER_CONCURRENCY = 256;
/** The date may jump while the leader sleeps, so it checks again after this many milliseconds. */
const MAX_SLEEP = 10_000;
/** Milliseconds for which a task waits for its handler before the leader warns. Programs register after `start`. */
const HANDLER_GRACE = 5_000;
/**
 * Milliseconds that suspects wait after the start of the term, so that the cluster is available between crashes.
 * Suspects then run one at a time, so that harmless tasks that ran alongside the crashing one can finish.
 */
const SUSPECT_DELAY = 10_000;
/** A suspect may run for hours. After this many milliseconds, other tasks overtake the suspects that wait for it. */
const LONG_SUSPECT = 60_000;

interface Leader extends WorkingLeader {
  /** The mode in force. */
  readonly mode: () => Mode;
}

function isSuspect({ starts = 0 }: Task): boolean {
  return starts >= SUSPECT_STARTS;
}

/** Fires the timers and runs the effects and cron jobs that are due, during one term of the leader. */
export class Scheduler {
  readonly #leader: Leader;
  readonly #serves: ((key: string) => boolean) | undefined;
  /** The monotonic time of the start of the term. */
  readonly #startedAt: number;
  /** The ids of running tasks, by queue. */
  readonly #running = new Map<string, Set<string>>();
  /** Queues for which the missing handler is logged. */
  readonly #warned = new Set<string>();
  readonly #logFailure: FailureLog;
  readonly #runs: HandlerRuns;
  readonly #cronJobs: CronJobs;
  readonly #parked: ParkedTasks;
  #timer: Timer | undefined;
  #isAwake = false;
  /** The version of the app whose fields this leader has tried to split. */
  #splitIn: Version | undefined;
  /** Milliseconds into the term at which the running suspect has started, if there is one. */
  #suspectSince: number | undefined;

  /** @param serves on shards: whether this group has a key. It may also hold copies of the tasks of other groups. */
  constructor(leader: Leader, serves?: (key: string) => boolean) {
    this.#leader = leader;
    this.#serves = serves;
    this.#startedAt = leader.clock.now();
    this.#logFailure = failureLog(leader);
    this.#runs = new HandlerRuns(leader, this.#logFailure, serves);
    this.#cronJobs = new CronJobs(leader.log);
    this.#parked = new ParkedTasks(leader.clock);
    onAbort(leader.signal, () => this.#timer?.cancel());
    this.wake();
  }

  /** Whether no task runs or is about to start. */
  get isIdle(): boolean {
    return !this.#isAwake && [...this.#running.values()].every(({ size }) => size === 0);
  }

  /** Schedules a check for due tasks. Call it when tasks or handlers have changed. */
  wake(): void {
    if (this.#isAwake) return;
    this.#isAwake = true;
    this.#leader.host.clock.defer(() => {
      this.#isAwake = false;
      this.#startDueTasks();
    });
  }

  /** Waits for the running handlers: see `HandlerRuns.drain`. */
  drain(resumed: AbortSignal): Promise<void> {
    return this.#runs.drain(resumed);
  }

  /** Whether this scheduler's leader term continues. */
  get leads(): boolean {
    return !this.#leader.signal.aborted;
  }

  /** See `HandlerRuns.hold`. */
  hold(released: Promise<void>): void {
    this.#runs.hold(released);
  }

  #startDueTasks(): void {
    const { machine, entries, clock, signal, workers } = this.#leader;
    if (workers.isPaused || workers.isRestoring) return;
    this.#timer?.cancel();
    this.#runs.abortObsolete();
    // The end of a pause wakes the scheduler, and so does each comparison of the clocks.
    if (signal.aborted || machine.rules === undefined || machine.meta.pausedFor !== undefined) return;
    const mode = this.#leader.mode();
    if (!mode.mayRun) return;
    mode.taskWaits?.reset();
    const date = clock.date();
    const clocks = entries.members.clocks();
    if (clocks === undefined || clocks.own === 'wrong') return;
    // Timers and cron jobs wait until a majority has reached their date, so one wrong clock fires none early.
    const agreed = date - clocks.ahead;
    const queues = machine.tasks.queues().filter((queue) => queue !== FAILED && queue !== BLOCKED);
    if (mode.wantsSplit) this.#splitFields();
    this.#correctCronJobs(agreed, clocks.own === 'right');
    // The suspect with the fewest starts goes first, so a queue that crashes leaders does not hold up the others.
    const startsOf = (queue: string): number => {
      const [first] = machine.tasks.inOrder(queue);
      return first?.starts ?? 0;
    };
    const delays = queues
      .sort((a, b) => startsOf(a) - startsOf(b))
      .map((queue) => this.#startQueue(queue, queue.startsWith('effect ') ? date : agreed));
    const parked = this.#parked.release(machine.tasks, entries.members.jumps, (task) => this.#runNow(task));
    const sleep = Math.min(parked, ...delays);
    if (sleep !== Infinity)
      this.#timer = clock.setTimer(Math.min(sleep, clock.maxSleep ?? MAX_SLEEP), () => this.wake());
  }

  #splitFields(): void {
    const { machine, log } = this.#leader;
    if (this.#splitIn === machine.rules) return;
    this.#splitIn = machine.rules;
    writeEntry(this.#leader, { type: 'splitFields' }).catch((error: unknown) =>
      log(`the fields of the state cannot be stored apart: ${errorMessage(error)}`),
    );
  }

  #correctCronJobs(now: number, isClockRight: boolean): void {
    if (this.#serves?.('') === false) return;
    const { machine, entries, workers } = this.#leader;
    for (const [queue, { name, cron }] of workers.handlers) {
      const id = cronId(name);
      if (cron === undefined || this.#runningIn(queue).has(id)) continue;
      const job = { name, cron, task: machine.tasks.get('', id) };
      const entry = this.#cronJobs.correction(job, now, isClockRight ? entries.members.jumps : undefined);
      if (entry !== undefined)
        this.#track(queue, { id, name }, writeEntry(this.#leader, { ...entry, key: this.#serves && '' }));
    }
  }

  /** Ends the wait of a parked task. Returns false if that must be tried again later. */
  #runNow(task: Task): boolean {
    const { id, key, due } = task;
    const running = this.#runningIn(queueOf(task));
    if (running.has(id) || this.#serves?.(key) === false) return true;
    if (running.size >= TIMER_CONCURRENCY) return false;
    this.#track(queueOf(task), task, writeEntry(this.#leader, { type: 'runNow', id, due, key: this.#serves && key }));
    return true;
  }

  /** Starts the due tasks of a queue. Returns the milliseconds after which it needs attention again. */
  #startQueue(queue: string, now: number): number {
    const { machine, workers, clock, isDraining } = this.#leader;
    if (queue !== TIMERS && isDraining()) return Infinity;
    const handler = workers.handlers.get(queue);
    const running = this.#runningIn(queue);
    const elapsed = clock.now() - this.#startedAt;
    const due: Task[] = [];
    let delay = Infinity;
    const waiting = this.#leader.mode().taskWaits;
    for (const task of waiting?.inOrder(machine.tasks, queue, now) ?? machine.tasks.inOrder(queue)) {
      if (running.size + due.length >= (handler?.concurrency ?? TIMER_CONCURRENCY)) break;
      if (running.has(task.id) || this.#runs.isBusy(task) || this.#serves?.(task.key) === false) continue;
      // A new effect has the date of its command, which may be ahead of this clock.
      if (task.due > now && !(task.kind === 'effect' && task.attempts === 0 && task.due <= machine.meta.now)) {
        delay = task.due - now;
        break;
      }
      const waits = waiting?.waits(task) === true;
      if (handler === undefined && queue !== TIMERS) return this.#warnOfMissingHandler(queue, task, elapsed);
      if (waits) continue;
      if (this.#awaitsMigration(task)) break;
      if (isSuspect(task)) {
        const waitsUntil = this.#suspectSince === undefined ? SUSPECT_DELAY : this.#suspectSince + LONG_SUSPECT;
        if (elapsed < waitsUntil) {
          delay = waitsUntil - elapsed;
          break;
        }
        if (this.#suspectSince !== undefined) continue;
        this.#suspectSince = elapsed;
      }
      due.push(task);
    }
    for (const task of due) {
      const work = handler ? this.#runs.run(task, handler) : this.#fire(task);
      this.#track(queue, task, isSuspect(task) ? work.finally(() => (this.#suspectSince = undefined)) : work);
    }
    return delay;
  }

  /** During a deploy, a handler of the new code cannot take an input that only the version in force accepts. */
  #awaitsMigration(task: Task): boolean {
    const { latest, rules = latest } = this.#leader.machine;
    if (rules === latest || task.kind !== 'effect' || !Object.hasOwn(latest.app.effects, task.name)) return false;
    return taskError(latest.app, task) !== undefined && taskError(rules.app, task) === undefined;
  }

  #warnOfMissingHandler(queue: string, { id, kind, name }: Task, elapsed: number): number {
    if (elapsed < HANDLER_GRACE) return HANDLER_GRACE - elapsed;
    if (!this.#warned.has(queue))
      this.#leader.log(
        kind === 'cron'
          ? `the cron job ${name} is due, and this leader lacks it: call cron('${name}', ...) on every node, ` +
              `or drop('${id}') to delete it`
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

  #track(queue: string, { id, name }: Pick<Task, 'id' | 'name'>, work: Promise<unknown>): void {
    const running = this.#runningIn(queue).add(id);
    void work
      .catch((error: unknown) => {
        // The task has moved to another shard, whose leader runs it.
        if (error instanceof AppError && error.appCode === 'SHARD_NOT_HERE') return;
        this.#logFailure(
          queue,
          `the ${queue} ${id} (${name}) has failed, and is listed by tasks(): ${errorMessage(error)}`,
        );
      })
      .finally(() => {
        running.delete(id);
        this.wake();
      });
  }

  /** Fires a timer. The leader checks its input, as it does for a client, so that no schema runs on other nodes. */
  #fire({ id, key, name, input }: Task): Promise<unknown> {
    const { rules, meta } = this.#leader.machine;
    const { version, input: schemas } = (rules as Version).app;
    const entry = {
      type: 'fire',
      id,
      name,
      version,
      derivesIds: true,
      hasInputKeys: meta.inputKeys !== undefined || undefined,
      key: this.#serves && key,
    } as const;
    if (!Object.hasOwn(schemas, name)) return writeEntry(this.#leader, entry);
    let output: string;
    try {
      output = encodeTaskInput(checkEncoded(schemas, name, input), `the timer for ${name}`);
    } catch (error) {
      const refusal = refusals.get(error as object);
      if (refusal?.hasExceeded === false && this.#leader.machine.mode === 'changes')
        return writeEntry(this.#leader, { ...entry, refusedFor: refusal.seconds });
      return writeEntry(this.#leader, { ...entry, error: errorMessage(error) });
    }
    return writeEntry(this.#leader, { ...entry, hasInput: true }, output);
  }
}
