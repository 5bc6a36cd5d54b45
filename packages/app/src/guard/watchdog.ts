import { AsyncResource, executionAsyncId } from 'node:async_hooks';
import { randomUUID } from 'node:crypto';
import { existsSync, openSync } from 'node:fs';
import type { Session } from 'node:inspector';
import { getHeapSpaceStatistics } from 'node:v8';
import { runInThisContext } from 'node:vm';
import { isMainThread, Worker } from 'node:worker_threads';
import { errorMessage } from '../errors.js';
import {
  CELL,
  endProcess,
  PROBE,
  printCall,
  recordCall,
  runWatchdog,
  type Subject,
  type ThreadData,
  type WatchedCall,
} from './watchdog-thread.js';
import { oldSpaceBytes } from './heap-size.js';

/** @limit Milliseconds beyond its time limit after which a call that cannot be interrupted ends the process. */
export const STUCK_GRACE = 5_000;

/** The part of the free heap that one call may take. V8 collects garbage before that takes more than half. */
const HEAP_SHARE = 0.6;
const THREAD_STATISTICS = '/proc/thread-self/stat';
const MIB = 1024 * 1024;
/** Bytes that V8 collects in a small part of any time limit, and the milliseconds for each further byte. */
const [SMALL_HEAP, COLLECTION_TIME] = [64 * MIB, 2 / MIB];

/** Why a call has to fail, and where it was. */
export interface Excess {
  readonly of: 'time' | 'memory';
  /** The lines of a stack trace. */
  readonly frames: readonly string[];
}

export interface RunningCall extends WatchedCall {
  /** Does the work of the `finally` blocks that an interruption skips. Undefined if it must not be interrupted. */
  readonly onInterrupted: ((excess: Excess) => void) | undefined;
}

/** What the probes have found of the running call. */
interface Findings {
  /** See `collectionTime`. */
  readonly allowance: number;
  readonly maxHeapBytes: number;
  excess?: Excess;
  /** A terminated call counts as running until `leave`. A second termination would reach the code that leads there. */
  isTerminated?: boolean;
}

/**
 * Watches the calls of all apps of this process from another thread, and interrupts endless ones.
 *
 * The timeout of `node:vm` starts a thread at each use, and may strike in lol's own code. An evaluation of the
 * inspector also stops a termination, at a half to a sixth of that cost. It opens no port.
 */
export class Watchdog {
  static #instance: Watchdog | undefined;
  readonly #cells = new Int32Array(new SharedArrayBuffer(4 * Object.keys(CELL).length));
  readonly #index = new Float64Array(new SharedArrayBuffer(8));
  /** The inspector reaches only globals. A process may have several copies of this module. */
  readonly #global = `lolraft_${randomUUID().slice(0, 8)}`;
  readonly #request = { expression: `${this.#global}.run()` };
  readonly #heapBytes = oldSpaceBytes();
  #thread: Worker | undefined;
  #session: Session | undefined;
  #subjects = 0;
  #serial = 0;
  #call: RunningCall | undefined;
  #findings: Findings | undefined;
  /** The innermost loop of `interruptible`. */
  #loop: { readonly run: () => void; readonly asyncId: number } | undefined;

  static get shared(): Watchdog {
    return (Watchdog.#instance ??= new Watchdog());
  }

  private constructor() {
    try {
      if (isMainThread && process.features.inspector) this.#connect();
    } catch (error) {
      warn(error);
    }
    try {
      this.#thread = this.#startThread().on('error', warn);
      this.#thread.unref();
    } catch (error) {
      warn(error);
    }
    process.on('exit', () => {
      if (this.#call === undefined) return;
      recordCall(this.#call, 'stuck', printCall);
      printCall(this.#call, 'has ended the process');
    });
  }

  #connect(): void {
    const session = new (process.getBuiltinModule('node:inspector').Session)();
    session.connect();
    const value = { run: () => this.#loop?.run(), probe: this.#probe };
    // A test runner may give this module another `globalThis`.
    Object.defineProperty(runInThisContext('globalThis'), this.#global, { value });
    this.#session = session;
  }

  #startThread(): Worker {
    const expression = this.#session && `${this.#global}.probe()`;
    const workerData: ThreadData = {
      cells: this.#cells,
      index: this.#index,
      cell: CELL,
      probe: PROBE,
      expression,
      grace: STUCK_GRACE,
      statistics: existsSync(THREAD_STATISTICS) ? openSync(THREAD_STATISTICS, 'r') : undefined,
    };
    // With `keepNames`, esbuild adds calls of a helper to each function that declares another. This finds its name.
    const sample = (): unknown => {
      const inner = (): number => 0;
      return [inner, inner];
    };
    const helper = /([\w$]+)\(\(\)/.exec(String(sample))?.[1] ?? '__name';
    const parts = [printCall, recordCall, endProcess].map(String).join();
    const source = `const ${helper} = (named) => named; (${String(runWatchdog)})(${parts})`;
    // The flags of the process may preload modules.
    return new Worker(source, { eval: true, workerData, execArgv: [], env: {} });
  }

  register(description: Omit<Subject, 'id'>): Subject {
    const subject = { ...description, id: ++this.#subjects };
    this.#thread?.postMessage(subject);
    return subject;
  }

  get running(): WatchedCall | undefined {
    return this.#call;
  }

  /** Returns the enclosing call, for `leave`. */
  enter(call: RunningCall): RunningCall | undefined {
    const outer = this.#call;
    this.#publish(call);
    return outer;
  }

  /** Returns the excess of a call that has ended before it could be interrupted. */
  leave(outer: RunningCall | undefined): Excess | undefined {
    const isLate = this.#isOverdue && !this.#isDebugged;
    const excess = this.#findings?.excess ?? (isLate ? ({ of: 'time', frames: [] } as const) : undefined);
    this.#publish(outer);
    return excess;
  }

  #publish(call: RunningCall | undefined): void {
    const cells = this.#cells;
    this.#call = this.#findings = undefined;
    cells[CELL.running] = 0;
    if (call === undefined) return;
    cells[CELL.subject] = call.subject.id;
    cells[CELL.input] = call.input;
    cells[CELL.overdue] = 0;
    this.#index[0] = call.index;
    cells[CELL.latest] = this.#serial = (this.#serial % 2 ** 29) + 1;
    this.#call = call;
    Atomics.store(cells, CELL.running, this.#serial);
    if (cells[CELL.isAsleep] === 0) return;
    Atomics.store(cells, CELL.isAsleep, 0);
    Atomics.notify(cells, CELL.isAsleep);
  }

  get #isOverdue(): boolean {
    if (this.#cells[CELL.overdue] !== this.#serial) return false;
    return (this.#cells[CELL.excess] as number) >= (this.#findings?.allowance ?? collectionTime(lastingBytes()));
  }

  /** A breakpoint must not fail its call. */
  get #isDebugged(): boolean {
    return this.#session !== undefined && process.getBuiltinModule('node:inspector').url() !== undefined;
  }

  /** See `RaftApp.runCalls`. */
  interruptible(loop: () => void): void {
    const session = this.#session;
    if (session === undefined || this.#call !== undefined) {
      loop();
      return;
    }
    while (!this.#evaluate(session, loop)) {
      const call = this.#call as RunningCall | undefined;
      const excess = this.leave(undefined);
      if (call?.onInterrupted === undefined || excess === undefined)
        throw new Error('a debugger has terminated the code of this node');
      call.onInterrupted(excess);
    }
  }

  /** Returns false if the loop was interrupted. */
  #evaluate(session: Session, loop: () => void): boolean {
    const outer = this.#loop;
    const end: { hasBegun?: true; hasReturned?: true; thrown?: readonly [unknown] } = {};
    const run = (): void => {
      end.hasBegun = true;
      try {
        loop();
        end.hasReturned = true;
      } catch (error) {
        end.thrown = [error];
      }
    };
    // An interrupted `run` of an `AsyncLocalStorage` leaves its store in the present scope.
    const scope = new AsyncResource('lolraft');
    this.#loop = { run, asyncId: scope.asyncId() };
    scope.runInAsyncScope(() => session.post('Runtime.evaluate', this.#request));
    this.#loop = outer;
    if (end.hasBegun === undefined) {
      this.#session = undefined;
      warn('Node has shut its inspector down, as it does if a process sends itself a signal');
      run();
    }
    if (end.thrown !== undefined) throw end.thrown[0];
    return end.hasReturned === true;
  }

  /** Runs on top of the stack of whatever the main thread does. */
  readonly #probe = (): void => {
    let response: number = PROBE.none;
    try {
      if (this.#isDebugged) response = PROBE.isDebugged;
      else if (this.#mustTerminate()) response = PROBE.terminate;
    } finally {
      Atomics.store(this.#cells, CELL.probe, response);
      Atomics.notify(this.#cells, CELL.probe);
    }
    if (response === PROBE.terminate) Atomics.wait(this.#cells, CELL.probe, response);
  };

  #mustTerminate(): boolean {
    const call = this.#call;
    if (call === undefined || call.subject.limit === Infinity || this.#findings?.isTerminated === true) return false;
    const used = lastingBytes();
    const findings = (this.#findings ??= {
      allowance: collectionTime(used),
      maxHeapBytes: used + HEAP_SHARE * (this.#heapBytes - used),
    });
    const isLate = this.#isOverdue;
    if (!isLate && used <= findings.maxHeapBytes) return false;
    const frames = framesBelow(this.#probe);
    findings.excess = { of: isLate ? 'time' : 'memory', frames };
    // A stream whose write is interrupted, as within `console.log`, never writes again.
    const isWriting = frames.some((frame) => frame.includes('node:internal/streams/writable'));
    // Node ends the process if an inner async scope is never left.
    const isInLoop = this.#loop?.asyncId === executionAsyncId();
    findings.isTerminated = !isWriting && isInLoop && call.onInterrupted !== undefined;
    return findings.isTerminated;
  }
}

function warn(error: unknown): void {
  process.emitWarning(`lol cannot interrupt endless calls: ${errorMessage(error)}`, { code: 'NO_WATCHDOG' });
}

/** The milliseconds that a call gets beyond its limit, because V8 may collect the whole heap during any call. */
function collectionTime(heapBytes: number): number {
  return Math.min(Math.max(0, heapBytes - SMALL_HEAP) * COLLECTION_TIME, STUCK_GRACE / 2);
}

/** The young generation is mostly garbage. */
function lastingBytes(): number {
  return getHeapSpaceStatistics().reduce(
    (sum, space) => sum + (space.space_name.startsWith('new_') ? 0 : space.space_used_size),
    0,
  );
}

/** The frames that a probe has interrupted. */
function framesBelow(probe: () => void): string[] {
  // The frames of a library may hide those of the app.
  const { stackTraceLimit } = Error;
  const holder: { stack?: unknown } = {};
  Reflect.set(Error, 'stackTraceLimit', 32);
  Error.captureStackTrace(holder, probe);
  Reflect.set(Error, 'stackTraceLimit', stackTraceLimit);
  // The second line is the inspector's expression.
  return String(holder.stack).split('\n').slice(2);
}
