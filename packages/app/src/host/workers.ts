import { AsyncResource } from 'node:async_hooks';
import { InvalidArgumentError, type Lead, type OptionsInput } from '@lolraft/raft-core';
import type { StandardSchemaV1 } from '@standard-schema/spec';
import {
  captureRootContext,
  detached,
  Leads,
  toMilliseconds,
  checkOptionNames,
  type OptionNames,
} from '@lolraft/raft-core/internal';
import type { DeclaredApp } from '../declaration.js';
import { NAME, type Version, versionOf } from '../define-app.js';
import { queueOf, type Task } from '../machine/tasks.js';
import { historyOf } from '../machine/versions.js';
import { checkEncoded } from '../schema.js';
import { CallCounts } from '../group/call-counts.js';
import { parseCron } from './cron-pattern.js';

captureRootContext(AsyncResource);

/** One attempt of an effect or of a cron run. */
export interface Run {
  /** The task's key, which is the same for all attempts, on all nodes. Use it as an idempotency key. */
  readonly key: string;
  /** The number of this attempt, from 1. An attempt interrupted by a leader change is not counted. */
  readonly attempt: number;
  /** Fires at the timeout, when this node stops leading, and if the task is dropped or moves to another shard. */
  readonly signal: AbortSignal;
}

export interface EffectRun extends Run {
  /** A number that grows for each effect of an ordering key, also after a restore. It has gaps, and up to 53 bits. */
  readonly sequence: number;
  readonly orderingKey: string | undefined;
}

export interface CronRun extends Run {
  /** The date for which the run was scheduled. */
  readonly scheduledAt: Date;
}

export interface RetryOptions {
  /**
   * Attempts before the failure is final. The delay between attempts doubles from 1 second to 5 minutes, and jitter
   * takes off up to half. Default: 10.
   */
  readonly attempts?: number | undefined;
  /**
   * Time after which an attempt counts as failed. Default: 30 seconds for an effect, and an hour for a cron job.
   */
  readonly timeout?: number | undefined;
  /**
   * Time for which a stopping node, or a transfer of leadership, waits for a running attempt and its result.
   * After that, the next leader repeats it. Default: `'5s'`.
   */
  readonly drainTimeout?: number | undefined;
}

export interface EffectOptions extends RetryOptions {
  /** How many effects of this name run concurrently. They start in the order in which they are due. Default: 16. */
  readonly concurrency?: number | undefined;
}

export interface CronOptions extends RetryOptions {
  /** An IANA time zone, such as `Europe/Paris`. Default: `UTC`. */
  readonly timeZone?: string | undefined;
  /** Whether all missed runs are made up, in order. If false, only the first is. Default: true. */
  readonly catchUp?: boolean | undefined;
  /** A time of at least a second. A run that cannot start this soon after its date is skipped. Default: no limit. */
  readonly catchUpWindow?: number | undefined;
}

type EffectInput<A extends DeclaredApp, N extends keyof A['effects']> = A['effects'][N] extends StandardSchemaV1
  ? StandardSchemaV1.InferOutput<A['effects'][N]>
  : never;

/** Work outside of the state machine. Only the leader does it, so register the same work on every node. */
export interface Background<A extends DeclaredApp> {
  /**
   * Sets the handler of an effect. It runs at least once for each `emit`, and again if it throws, unless that is a
   * `PermanentError`.
   * @throws {InvalidArgumentError}
   */
  handle<N extends keyof A['effects'] & string>(
    effect: N,
    handler: (input: EffectInput<A, N>, run: EffectRun) => unknown,
    options?: OptionsInput<EffectOptions>,
  ): void;
  /**
   * Runs `job` at least once for each date of a cron pattern, such as `0 3 * * *`. Each run waits for the previous
   * one.
   * @throws {InvalidArgumentError}
   */
  cron(name: string, pattern: string, job: (run: CronRun) => unknown, options?: OptionsInput<CronOptions>): void;
  /** Calls `work` whenever this node becomes the leader, and again after a pause if it throws. */
  lead(work: (lead: Lead) => unknown): void;
}

export interface CronSchedule {
  /** The pattern and the time zone. */
  readonly schedule: string;
  readonly catchUp: boolean;
  readonly catchUpWindow: number;
  /** The first date of the pattern after `date`, both in milliseconds since 1970. */
  next(date: number): number | undefined;
}

/** The handler of one queue of tasks. */
export interface Handler {
  readonly name: string;
  readonly run: (task: Task, run: Run, latest: Version) => unknown;
  readonly attempts: number;
  readonly timeout: number;
  readonly drainTimeout: number;
  readonly concurrency: number;
  readonly cron?: CronSchedule;
}

const RETRY_OPTIONS: OptionNames<RetryOptions> = { attempts: true, timeout: true, drainTimeout: true };
const EFFECT_OPTIONS: OptionNames<EffectOptions> = { ...RETRY_OPTIONS, concurrency: true };
const CRON_OPTIONS: OptionNames<CronOptions> = { ...RETRY_OPTIONS, timeZone: true, catchUp: true, catchUpWindow: true };
/** The default `drainTimeout`. Docker ends a container 10 seconds after its signal, and other steps need time too. */
const DRAIN_TIMEOUT = 5_000;
/** The longest delay of a timer of Node, in milliseconds. */
const MAX_OPTION = 2 ** 31 - 1;

type TimeOption = 'timeout' | 'drainTimeout';

/** The effects of the newest version that has the effect `name`. */
function effectsWith(latest: Version, name: string): DeclaredApp['effects'] | undefined {
  return historyOf(latest).findLast(({ app }) => Object.hasOwn(app.effects, name))?.app.effects;
}

/** The background work that a program has registered. */
export class Workers<A extends DeclaredApp = DeclaredApp> implements Background<A> {
  /** The handlers, by the name of their queue. */
  readonly handlers = new Map<string, Handler>();
  readonly leads = new Leads();
  /** Called after each new handler, and when `isRestoring` changes. */
  readonly listeners = new Set<() => void>();
  readonly calls: CallCounts;
  /** For a drill: no timer, effect, cron job or `lead` work runs on this node. Set it before the start. */
  #isPaused = false;
  #isRestoring = false;
  readonly #app: A;

  constructor(app: A) {
    this.#app = app;
    this.calls = new CallCounts(app);
  }

  get isPaused(): boolean {
    return this.#isPaused;
  }

  pause(): void {
    this.#isPaused = true;
  }

  /** Whether shards of a backup are still missing. Tasks wait meanwhile, or they would use up their attempts. */
  get isRestoring(): boolean {
    return this.#isRestoring;
  }

  setRestoring(isRestoring: boolean): void {
    if (this.#isRestoring === isRestoring) return;
    this.#isRestoring = isRestoring;
    for (const listener of this.listeners) detached(listener);
  }

  readonly handles = (task: Task): boolean => this.handlers.has(queueOf(task));

  handle<N extends keyof A['effects'] & string>(
    name: N,
    handler: (input: EffectInput<A, N>, run: EffectRun) => unknown,
    options: OptionsInput<EffectOptions> = {},
  ): void {
    checkOptionNames('handle', options, EFFECT_OPTIONS, { only: true });
    checkFunction(`the handler of ${name}`, handler);
    if (effectsWith(versionOf(this.#app), name) === undefined)
      throw new InvalidArgumentError(`${this.#app.name} has no effect ${name}: add it to the effects of the app`);
    const { attempts = 10, timeout = 30_000, drainTimeout = DRAIN_TIMEOUT, concurrency = 16 } = options;
    const run: Handler['run'] = ({ input, sequence, orderingKey }, attempt, latest) => {
      const checked = checkEncoded(effectsWith(latest, name) ?? {}, name, input) as EffectInput<A, N>;
      return handler(checked, { ...attempt, sequence, orderingKey });
    };
    this.#add('effect', { name, run, attempts, timeout, drainTimeout, concurrency });
  }

  cron(name: string, pattern: string, job: (run: CronRun) => unknown, options: OptionsInput<CronOptions> = {}): void {
    checkOptionNames('cron', options, CRON_OPTIONS, { only: true });
    checkFunction(`the cron job ${name}`, job);
    if (!NAME.test(name))
      throw new InvalidArgumentError(`the name of a cron job has 1 to 63 letters, digits, - or _, not "${name}"`);
    const { attempts = 10, timeout = 3_600_000, drainTimeout = DRAIN_TIMEOUT } = options;
    const { catchUp = true, catchUpWindow: window = Infinity } = options;
    const catchUpWindow = toMilliseconds(window, `catchUpWindow of ${name}`);
    if (typeof catchUpWindow !== 'number' || !(catchUpWindow >= 1_000))
      throw new InvalidArgumentError(`catchUpWindow of ${name} must be at least 1000 ms, not ${catchUpWindow}`);
    // For Croner, an empty zone is that of the machine, which would change with the leader.
    const timeZone = (options.timeZone ?? '') === '' ? 'UTC' : String(options.timeZone);
    const next = parseCron(name, pattern, timeZone);
    const cron = { schedule: `${pattern} ${timeZone}`, catchUp, catchUpWindow, next };
    const run: Handler['run'] = ({ input }, attempt) => job({ ...attempt, scheduledAt: new Date(Number(input)) });
    this.#add('cron', { name, run, attempts, timeout, drainTimeout, concurrency: 1, cron });
  }

  lead(work: (lead: Lead) => unknown): void {
    this.leads.add(work);
  }

  #add(kind: 'effect' | 'cron', input: Omit<Handler, TimeOption> & Record<TimeOption, number | string>): void {
    const { name } = input;
    const time = (option: TimeOption): number => toMilliseconds(input[option], `${option} of ${name}`);
    const handler: Handler = { ...input, timeout: time('timeout'), drainTimeout: time('drainTimeout') };
    for (const option of ['attempts', 'timeout', 'drainTimeout', 'concurrency'] as const) {
      const value = handler[option];
      const min = option === 'drainTimeout' ? 0 : 1;
      if (
        !(value === Infinity && option === 'attempts') &&
        !(Number.isInteger(value) && value >= min && value <= MAX_OPTION)
      )
        throw new InvalidArgumentError(
          `${option} of ${name} must be an integer from ${min} to ${MAX_OPTION}, not ${value}`,
        );
    }
    const queue = queueOf({ kind, name });
    if (this.handlers.has(queue)) throw new InvalidArgumentError(`the ${kind} ${name} has a handler already`);
    this.handlers.set(queue, handler);
    for (const listener of this.listeners) detached(listener);
  }
}

function checkFunction(what: string, value: unknown): void {
  if (typeof value !== 'function') throw new InvalidArgumentError(`${what} must be a function`);
}
