import { crc32 } from 'node:zlib';
import { type AppError, type AppHost, DEFAULT_GROUP } from '@lolraft/raft-core';
import { forgetRunningCall } from '../dropped-promises.js';
import { bugError, FUNCTION_SUSPENDED } from '../errors.js';
import { hashText } from '../state/digest.js';
import { trackCallbacks } from './callback-origins.js';
import type { Incidents } from './incidents.js';
import { type Excess, type RunningCall, STUCK_GRACE, Watchdog } from './watchdog.js';
import { endProcess, printCall, recordCall, type Subject, type WatchedCall } from './watchdog-thread.js';
import type { CheckedTimeLimits } from './time-limits.js';
import type { Schemas } from '../declaration.js';
import { schemaLimits } from '../schema.js';

export const LIMIT_EXCEEDED = 'TIME_LIMIT_EXCEEDED';

/** Up to this many characters, a loop is quicker than a native call. */
const SHORT_INPUT = 64;

/**
 * Rule 31: what every node runs for an entry has no limit and is never refused, because the nodes would differ. It is
 * only named.
 */
const KINDS = {
  query: { noun: 'the query ', limit: 'query' },
  command: { noun: 'the command ', limit: 'command' },
  schema: { noun: 'the schema of ', limit: 'command' },
  loggedCommand: { noun: 'the command ', limit: undefined },
  other: { noun: '', limit: undefined },
} as const;

export interface LimitedCall {
  readonly kind: keyof typeof KINDS;
  readonly name: string;
  /** The app's function. */
  readonly code?: unknown;
  readonly index?: number;
  /** Equal for each attempt of the call. */
  readonly input?: string;
  /** Gets the error of an interruption, which skips all `finally` blocks. Without it, there is none. */
  readonly onInterrupted?: ((error: AppError) => void) | undefined;
}

interface CallLimitsDeps {
  readonly host: Pick<AppHost, 'node' | 'group'>;
  readonly limits: CheckedTimeLimits;
  readonly incidents: Incidents;
}

/** The errors of calls that have not run. The first failure is reported already. */
export const refusals = new WeakSet<object>();

/** The time limits of the calls of one group. */
export class CallLimits {
  readonly #deps: CallLimitsDeps;
  readonly #watchdog = Watchdog.shared;
  readonly #subjects: Partial<Record<LimitedCall['kind'], Map<string, Subject>>> = {};

  constructor(deps: CallLimitsDeps) {
    this.#deps = deps;
  }

  /** See `RaftApp.runCalls`. */
  runCalls(kind: 'command' | 'query', loop: () => void): void {
    if (this.#deps.limits[kind] !== Infinity) this.#watchdog.interruptible(loop);
    else loop();
  }

  /** @throws {AppError} `TIME_LIMIT_EXCEEDED`, and whatever `work` throws. */
  run<T>(limited: LimitedCall, work: () => T): T {
    const { kind, index = this.#watchdog.running?.index ?? 0, onInterrupted } = limited;
    const subject = this.#subjectOf(limited);
    const mayFail = KINDS[kind].limit !== undefined;
    const call: RunningCall = {
      subject,
      index,
      input: mayFail ? hashOfInput(limited) : 0,
      onInterrupted:
        onInterrupted &&
        ((excess) => {
          forgetRunningCall();
          onInterrupted(this.#exceeded(call, excess));
        }),
    };
    if (mayFail) this.#throwIfRefused(call);
    const outer = this.#watchdog.enter(call);
    try {
      return kind === 'loggedCommand' ? trackCallbacks(call, work) : work();
    } finally {
      this.#leave(call, outer);
    }
  }

  #leave(call: RunningCall, outer: RunningCall | undefined): void {
    const excess = this.#watchdog.leave(outer);
    if (excess !== undefined) throw this.#exceeded(call, excess);
  }

  /** Limits a query that occupies a worker thread. Returns the function to call when the thread is free again. */
  limitThread(query: LimitedCall, fail: (error: AppError) => void): () => void {
    const limit = this.#deps.limits.worker;
    const call = { subject: { ...this.#subjectOf(query), limit }, index: 0, input: hashOfInput(query) };
    const expire = (): void => {
      timer = setTimeout(() => endProcess(call, recordCall, printCall), STUCK_GRACE);
      fail(this.#exceeded(call, { of: 'time', frames: [] }));
    };
    let timer = limit === Infinity ? undefined : setTimeout(expire, limit);
    return () => clearTimeout(timer);
  }

  /** Watches all microtasks that follow, because a promise can reach the query's code in many ways. */
  limitCallbacks(query: LimitedCall): void {
    if (this.#watchdog.running !== undefined) return;
    this.#watchdog.enter({
      subject: this.#subjectOf(query),
      index: 0,
      input: hashOfInput(query),
      onInterrupted: undefined,
    });
    // The caller has its result by then, so only an endless callback matters.
    process.nextTick(() => this.#watchdog.leave(undefined));
  }

  /** Each later run of these schemas has the limit of a command. */
  limitSchemas(schemas: Schemas): void {
    schemaLimits.set(schemas, (name, input, check) => this.run({ kind: 'schema', name, input }, check));
  }

  #throwIfRefused({ subject: { what, code, limit }, input }: WatchedCall): void {
    const refusal = this.#deps.incidents.refusal(code, input, limit);
    if (refusal === undefined) return;
    const { message = `${what} has ended this node's process: correct it`, isOfInput, seconds } = refusal;
    const error = bugError(
      isOfInput ? LIMIT_EXCEEDED : FUNCTION_SUSPENDED,
      `${message}. This node refuses it with ${isOfInput ? 'this' : 'any'} input for ${seconds} s`,
    );
    refusals.add(error);
    throw error;
  }

  #exceeded({ subject: { what, code, limit }, index, input }: WatchedCall, { of, frames }: Excess): AppError {
    const problem = of === 'time' ? `has exceeded its time limit of ${limit} ms` : 'was about to fill the heap';
    const message = `${what} ${problem}: correct it, split its work, or see docs/bugs.md`;
    this.#deps.incidents.add({ cause: 'interrupted', what, code, input, index, message, date: Date.now() });
    const error = bugError(LIMIT_EXCEEDED, message);
    error.stack = [String(error), ...frames].join('\n');
    return error;
  }

  #subjectOf({ kind, name, code }: LimitedCall): Subject {
    const byName = (this.#subjects[kind] ??= new Map<string, Subject>());
    const known = byName.get(name);
    if (known !== undefined) return known;
    const { host, limits, incidents } = this.#deps;
    const { noun, limit } = KINDS[kind];
    const subject = this.#watchdog.register({
      node: host.node,
      group: host.group,
      what: noun + name + (host.group === DEFAULT_GROUP || kind === 'schema' ? '' : ` in group ${host.group}`),
      code: `${kind} ${name} ${hashText(String(code))}`,
      limit: limit === undefined ? Infinity : limits[limit],
      file: incidents.file,
      earlier: incidents.earlier ?? [],
    });
    byName.set(name, subject);
    return subject;
  }
}

function hashOfInput({ input = '' }: LimitedCall): number {
  return input.length <= SHORT_INPUT ? hashText(input) : crc32(input) | 0;
}
