import { crc32 } from 'node:zlib';
import { type AppError, type AppHost, DEFAULT_GROUP } from '@lolraft/raft-core';
import { onAbort } from '@lolraft/raft-core/internal';
import { bugError, FUNCTION_SUSPENDED, LIMIT_EXCEEDED } from '../errors.js';
import { hashText } from '../state/digest.js';
import { describeCall, KINDS } from './call-kinds.js';
import { trackCallbacks } from './callback-origins.js';
import { checkDeadline, setDeadline } from '../deadline.js';
import { HeapBudget } from './heap-budget.js';
import { ADVICE, type Incident, type Incidents, type Refusal } from './incidents.js';
import { NOTICE } from './notices.js';
import { type Excess, STUCK_GRACE, Watchdog } from './watchdog.js';
import { endProcess, type Peers, printCall, recordCall, type Subject, type WatchedCall } from './watchdog-thread.js';
import type { CheckedTimeLimits } from '../time-limits.js';
import type { Schemas } from '../declaration.js';
import { schemaLimits } from '../schema.js';

/** The limit of a query's statement in a worker thread. */
export interface ThreadLimit {
  /** Aborts the query if rows of that many bytes would nearly fill the heap. */
  checkSize(bytes: number): void;
  /** Ends the limit. Call it when the thread is free again. */
  end(): void;
}

/** Up to this many characters, a loop hashes an input more quickly than a native call. */
const SHORT_INPUT = 64;
/** Stack frames in a limit's error. With fewer, those of lol and of a library such as Drizzle would hide the app's. */
const STACK_FRAMES = 32;

export interface LimitedCall {
  readonly kind: keyof typeof KINDS;
  readonly name: string;
  /** The app's function. */
  readonly code?: unknown;
  readonly index?: number;
  /** The input as the client has sent it. For a timer, it identifies the timer. */
  readonly input?: string;
  readonly isTimer?: boolean | undefined;
  /** The hash that replaces `input`. `CallLimits` sets it, because each phase of the call needs it. */
  inputHash?: number | undefined;
}

interface RunningCall extends WatchedCall {
  /** Set once the call has exceeded its limit. */
  error: AppError | undefined;
}

interface CallLimitsDeps {
  readonly host: Pick<AppHost, 'node' | 'clusterName' | 'group' | 'signal' | 'threadCalls' | 'entryChecksum'>;
  /** The time limits in force. They change when a log of calls ends. */
  readonly limits: () => CheckedTimeLimits;
  readonly incidents: Incidents;
}

/** The errors of calls that have not run. The first failure is reported already. */
export const refusals = new WeakMap<object, Refusal>();

/**
 * The time limits of the calls of one group. The whole guard follows one rule:
 *
 * - Waiting for a processor or a disk never counts against a call, but its own time, sleep and memory do. See
 *   `runWatchdog`.
 * - A call is known by its function and its client's input, because a schema's output may differ at each attempt.
 * - A refusal only delays work: a caller may retry it, and a watch and a timer wait for its end. Only a run of its own
 *   can fail a timer or end a watch, which would otherwise end a process after each refusal. See `Incidents`.
 */
export class CallLimits {
  readonly #deps: Omit<CallLimitsDeps, 'host'> & Pick<AppHost, 'node' | 'clusterName' | 'group'>;
  readonly #watchdog = Watchdog.shared;
  #subjects: Partial<Record<LimitedCall['kind'], Map<string, Subject>>> = {};
  /** The limits that `#subjects` have. */
  #limits: CheckedTimeLimits | undefined;
  /** The peers that were last posted to the watchdog's thread. */
  #peers: Peers = { id: this.#watchdog.newId(), calls: [] };
  #currentCalls: (() => Peers['calls']) | undefined;
  #checksumOf: AppHost['entryChecksum'];

  constructor({ host, limits, incidents }: CallLimitsDeps) {
    this.#deps = { node: host.node, clusterName: host.clusterName, group: host.group, limits, incidents };
    this.#currentCalls = host.threadCalls?.(NOTICE);
    this.#checksumOf = host.entryChecksum?.bind(host);
    // The schemas and the thread outlive the node, and must keep neither it nor its keys.
    onAbort(host.signal, () => {
      this.#currentCalls = this.#checksumOf = undefined;
      this.#setPeers([]);
    });
  }

  /** Whether queries have a limit. */
  get ofQueries(): boolean {
    return this.#deps.limits().query !== Infinity;
  }

  /** @throws {AppError} `TIME_LIMIT_EXCEEDED`, `FUNCTION_SUSPENDED`, and whatever `work` throws. */
  run<T>(limited: LimitedCall, work: () => T): T {
    const outer = this.#watchdog.running;
    const { kind, index = outer?.index ?? 0 } = limited;
    const subject = this.#subjectOf(limited);
    const mayFail = KINDS[kind].limit !== undefined;
    const checksum = this.#checksumOf?.(index);
    const call: RunningCall = { subject, index, checksum, input: mayFail ? hashOfInput(limited) : 0, error: undefined };
    if (mayFail) this.#throwIfRefused(call, limited);
    const hasLimit = subject.limit !== Infinity;
    if (hasLimit) this.#setPeers(this.#currentCalls?.());
    const outerDeadline = setDeadline(hasLimit ? this.#check : undefined);
    this.#watchdog.running = call;
    let result: T;
    try {
      result = kind === 'loggedCommand' ? trackCallbacks(call, work) : work();
    } finally {
      setDeadline(outerDeadline);
      this.#leave(call, outer);
    }
    if (hasLimit && result instanceof Promise) this.limitCallbacks(limited);
    return result;
  }

  #setPeers(calls = this.#peers.calls): void {
    if (calls !== this.#peers.calls) this.#watchdog.post((this.#peers = { id: this.#peers.id, calls }));
  }

  readonly #check = (): void => {
    const error = this.#errorOf(this.#watchdog.running as RunningCall);
    if (error !== undefined) throw error;
  };

  #errorOf(call: RunningCall): AppError | undefined {
    const excess = call.error === undefined ? this.#watchdog.check() : undefined;
    return excess === undefined ? call.error : (call.error = exceeded(call, excess));
  }

  /** Rule 31: the call fails even if it has caught its error. */
  #leave(call: RunningCall, outer: WatchedCall | undefined): void {
    const error = this.#errorOf(call);
    const { notice } = this.#watchdog;
    this.#watchdog.running = outer;
    if (error !== undefined) throw this.#failed(call, error, notice);
    if (notice !== undefined) this.#addIncident(call, 'passed');
  }

  /**
   * Runs lol's work for a call that has returned: the encoding of its result and its rows. That must not be thrown at,
   * but it is announced and ended as the call would be.
   */
  watch<T>(limited: LimitedCall, work: () => T): T {
    const subject = this.#subjectOf(limited);
    if (subject.limit === Infinity) return work();
    const outer = this.#watchdog.running;
    this.#watchdog.running = { subject, index: limited.index ?? 0, input: hashOfInput(limited) };
    try {
      return work();
    } finally {
      this.#watchdog.running = outer;
    }
  }

  /** Limits a query that occupies a worker thread. */
  limitThread(query: LimitedCall, fail: (error: AppError) => void): ThreadLimit | undefined {
    const limit = this.#deps.limits().worker;
    if (limit === Infinity) return undefined;
    const call = { subject: { ...this.#subjectOf(query), limit }, index: 0, input: hashOfInput(query) };
    let heap: HeapBudget | undefined;
    const stop = (excess: Excess): void => {
      clearTimeout(timer);
      timer = setTimeout(() => endProcess(call, recordCall, printCall), STUCK_GRACE);
      fail(this.#failed(call, exceeded(call, excess)));
    };
    let timer = setTimeout(() => stop('time'), limit);
    return {
      checkSize: (bytes) => {
        if (bytes > (heap ??= new HeapBudget()).bytes) stop('memory');
      },
      end: () => clearTimeout(timer),
    };
  }

  /**
   * Watches all microtasks that follow, because a promise can reach the call's code in many ways. They have no
   * deadline, because they may be lol's own, and the call's state has ended.
   */
  limitCallbacks(call: LimitedCall): void {
    if (this.#watchdog.running !== undefined) return;
    this.#watchdog.running = { subject: this.#subjectOf(call), index: 0, input: hashOfInput(call) };
    // Only an endless callback matters. A tick that a microtask queues runs after the last microtask.
    queueMicrotask(() => process.nextTick(this.endCallbacks));
  }

  /** Ends `limitCallbacks`. Call it once a query's promise has settled, as the next callbacks may be its caller's. */
  readonly endCallbacks = (): void => {
    this.#watchdog.running = undefined;
  };

  /** Gives each later run of these schemas the limit of a command. */
  limitSchemas(schemas: Schemas): void {
    schemaLimits.set(schemas, (name, input, check) => this.run({ kind: 'schema', name, input }, check));
  }

  #throwIfRefused({ subject: { what, code, limit }, input }: WatchedCall, { isTimer }: LimitedCall): void {
    const refusal = this.#deps.incidents.refusal(code, input, limit);
    if (refusal === undefined) return;
    const { message = `${what} has ended this node's process: correct it`, isOfInput, seconds } = refusal;
    const error = bugError(
      isTimer === true && refusal.hasExceeded ? LIMIT_EXCEEDED : FUNCTION_SUSPENDED,
      `${message}. This node refuses it with ${isOfInput ? 'this' : 'any'} input for ${seconds} s or longer`,
      { data: { seconds, hasExceeded: refusal.hasExceeded } },
    );
    refusals.set(error, refusal);
    throw error;
  }

  #failed(call: WatchedCall, error: AppError, cause: Incident['cause'] = 'exceeded'): AppError {
    this.#addIncident(call, cause, error.message);
    return error;
  }

  #addIncident(
    { subject: { what, code }, index, input }: WatchedCall,
    cause: Incident['cause'],
    message?: string,
  ): void {
    this.#deps.incidents.add({ cause, what, code, input, index, message, date: Date.now() });
  }

  #subjectOf({ kind, name, code }: LimitedCall): Subject {
    const limits = this.#deps.limits();
    if (limits !== this.#limits) [this.#subjects, this.#limits] = [{}, limits];
    const byName = (this.#subjects[kind] ??= new Map<string, Subject>());
    const known = byName.get(name);
    if (known !== undefined) return known;
    const { node, clusterName, group, incidents } = this.#deps;
    const { limit } = KINDS[kind];
    const subject: Subject = {
      id: this.#watchdog.newId(),
      peers: this.#peers.id,
      node,
      prefix: clusterName === undefined ? node : `${clusterName}/${node}`,
      group,
      isQuery: kind === 'query',
      what: describeCall(kind, name) + (group === DEFAULT_GROUP || kind === 'schema' ? '' : ` in group ${group}`),
      code: `${kind} ${name} ${hashText(String(code))}`,
      limit: limit === undefined ? Infinity : limits[limit],
      file: incidents.file,
      earlier: incidents.earlier ?? [],
    };
    this.#watchdog.post(subject);
    byName.set(name, subject);
    return subject;
  }
}

function exceeded({ subject: { what, limit } }: WatchedCall, excess: Excess): AppError {
  const problem = excess === 'time' ? `has exceeded its time limit of ${limit} ms` : 'was about to fill the heap';
  const { stackTraceLimit } = Error;
  Reflect.set(Error, 'stackTraceLimit', STACK_FRAMES);
  const error = bugError(LIMIT_EXCEEDED, `${what} ${problem}: ${ADVICE}`);
  Error.captureStackTrace(error, checkDeadline);
  Reflect.set(Error, 'stackTraceLimit', stackTraceLimit);
  return error;
}

function hashOfInput(call: LimitedCall): number {
  return (call.inputHash ??= hashInput(call.input ?? ''));
}

/** See `Incident.input`. */
export function hashInput(input: string): number {
  return input.length <= SHORT_INPUT ? hashText(input) : crc32(input) | 0;
}
