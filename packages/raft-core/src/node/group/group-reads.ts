import type { Consensus } from '../../consensus/consensus.js';
import { readLevelOf, timeoutError } from '../../model/call-input.js';
import { isBytes } from '../../internal/is-bytes.js';
import { bytesError, copyBytes } from '../../model/copy-bytes.js';
import {
  AbortedError,
  InvalidArgumentError,
  NotLeaderError,
  OverloadedError,
  type RaftError,
} from '../../model/errors.js';
import type { GroupId } from '../../model/ids.js';
import type { ReadLevel } from '../../model/service.js';
import type { RaftApp, Steps } from '../../ports/app.js';
import type { Applier } from './applier.js';
import { bounded } from '../calls/bounded-call.js';
import { notApplied, queryFailed } from '../calls/call-errors.js';
import { CallMeter } from '../calls/call-meter.js';
import type { ReadOptions } from '../calls/call-options.js';
import type { Comparison } from '../comparison/comparison.js';
import type { HostServices } from '../host/host-services.js';
import { ReadQueue, type PendingRead, type ReadCaller, type RoundLevel } from './read-queue.js';
import { SLICE_MS, stepUntil } from '../app/steps.js';
import { ownResponse } from '../app/own-response.js';
import { runCalls } from '../app/run-calls.js';

/** The dependencies that a group provides to `GroupReads`. */
export interface ReadDeps {
  readonly group: GroupId;
  readonly host: HostServices;
  readonly app: RaftApp;
  readonly consensus: Consensus;
  readonly applier: Applier;
  readonly comparison: Pick<Comparison, 'refusal' | 'isVerifying'>;
  /** Schedules the group for the end of the turn, and updates its deadline. */
  wake(): void;
}

/** A query that is running in steps. */
interface SteppingRead {
  readonly read: PendingRead;
  readonly steps: Steps<Uint8Array>;
  /** The applied index of the state that the query reads. */
  readonly index: number;
}

/** Lets the app release what an unfinished query holds, such as the files of its view. */
function abandon(steps: Steps<Uint8Array>): void {
  try {
    steps.return?.();
  } catch {
    // A throw fails only its query, and the caller of an abandoned query has an error already.
  }
}

/** See `RaftApp.queryWithDeadline`. */
function timeLeft({ signal, caller, deadline }: PendingRead, now: number): number {
  return (signal ?? caller.signal)?.aborted === true ? 0 : deadline - now;
}

/**
 * The reads of one group. Queries the app as soon as the requested consistency level allows. Queries run in time
 * slices, as applying does, so that quick reads do not wait for slow ones.
 */
export class GroupReads {
  readonly #deps: ReadDeps;
  readonly #queue = new ReadQueue();
  readonly #meters = new Map<ReadLevel['type'], CallMeter>();
  /** Reads that may run now. The queue counts these, and those in `#stepping`, as running. */
  #ready: PendingRead[] = [];
  #stepping: SteppingRead[] = [];

  constructor(deps: ReadDeps) {
    this.#deps = deps;
  }

  /** Queries the app at the consistency level `options.level`. `caller` may be notified before this returns. */
  read(payload: Uint8Array, options: ReadOptions, failure: RaftError | undefined, caller: ReadCaller): void {
    const { host, applier } = this.#deps;
    const level = readLevelOf(options);
    if (level instanceof InvalidArgumentError) {
      caller.reject(level);
      return;
    }
    const refusal = bytesError(payload) ?? timeoutError(options.timeout) ?? this.#refuse(level, options, failure);
    // The node's own reads are no calls.
    const meter = caller.isProbe === true || caller.readState !== undefined ? undefined : this.#meter(level.type);
    if (refusal !== undefined) {
      meter?.failed(refusal);
      caller.reject(refusal);
      return;
    }
    const read: PendingRead = {
      // Copy the payload: the query may run later, and the caller may reuse its buffer at once.
      payload: copyBytes(payload),
      caller,
      isLocal: level.type === 'local' && caller.readState === undefined,
      // A read needs no timer: the queue tracks the deadlines of all reads.
      settle: bounded(host.clock, { signal: options.signal }, 'not_applied', meter?.begin(caller) ?? caller),
      deadline: host.now() + (options.timeout ?? host.limits.readTimeout),
      signal: options.signal,
      position: 0,
    };
    if (level.type !== 'local') {
      this.#queue.queue(read, level.type);
      this.#deps.wake();
    } else if (level.minIndex <= applier.applied && this.#mayQuery && !this.#isBatched(read)) {
      meter?.flushSoon();
      this.#queryOrDefer(read);
    } else {
      this.#queue.wait(read, level.minIndex);
      this.#deps.wake();
    }
  }

  /** `runCalls` costs more than a small query, so the queries of a turn share it. */
  #isBatched({ isLocal }: PendingRead): boolean {
    return isLocal && this.#deps.app.runCalls !== undefined;
  }

  #meter(level: ReadLevel['type']): CallMeter {
    let meter = this.#meters.get(level);
    if (meter === undefined) {
      const { group, host } = this.#deps;
      meter = new CallMeter(() => host.now(), {
        isWatched: () => host.events.isWatched('readsDone') || host.events.isWatched('readFailed'),
        onDone: (milliseconds) => {
          host.events.emit('readsDone', { group, level, milliseconds });
        },
        onFailed: (error) => {
          host.events.emit('readFailed', { group, level, code: error.code, error });
        },
      });
      this.#meters.set(level, meter);
    }
    return meter;
  }

  /** Reports the latencies of completed reads. */
  #flush(): void {
    for (const meter of this.#meters.values()) meter.flush();
  }

  /** Reads that are not settled. */
  get count(): number {
    return this.#queue.count;
  }

  /** See `ReadQueue.bytes`. */
  get bytes(): number {
    return this.#queue.bytes;
  }

  #refuse(level: ReadLevel, options: ReadOptions, failure: RaftError | undefined): RaftError | undefined {
    const { host, consensus } = this.#deps;
    if (failure !== undefined) return notApplied(failure);
    const refusal = this.#deps.comparison.refusal;
    if (refusal !== undefined) return refusal;
    if (options.signal?.aborted === true) return new AbortedError('not_applied', options.signal.reason);
    if (this.#queue.count >= host.limits.maxPendingReads) return new OverloadedError('too many reads are waiting');
    // A follower that knows the leader requests a read index from it, and serves the read itself.
    if (level.type !== 'local' && consensus.state.leader === undefined) return new NotLeaderError(undefined);
    return undefined;
  }

  get deadline(): number {
    return this.#queue.deadline;
  }

  expire(now: number): void {
    this.#queue.expire(now);
  }

  get hasQueued(): boolean {
    return this.#queue.hasQueued;
  }

  /** All queued reads of a level become one round, which the core confirms or fails under its number. */
  startRounds(): { readonly id: number; readonly level: RoundLevel }[] {
    return this.#queue.startRounds();
  }

  confirmed(id: number, index: number): void {
    this.#queue.confirmed(id, index);
  }

  failRound(id: number, error: RaftError): void {
    this.#queue.failRound(id, error);
  }

  failAll(error: () => RaftError): void {
    this.#ready = [];
    const abandoned = this.#stepping;
    this.#stepping = [];
    this.#queue.failAll(error);
    for (const { steps } of abandoned) abandon(steps);
  }

  /** Serves reads whose index is applied, for one time slice. The others continue in later turns. */
  answer(): void {
    const { host } = this.#deps;
    if (this.#queue.count === 0 && this.#stepping.length === 0) return;
    if (this.#mayQuery) this.#queryReady(host.now() + SLICE_MS);
    this.#continueStepping(host.now() + SLICE_MS);
    if (this.#stepping.length > 0 || (this.#ready.length > 0 && this.#mayQuery)) this.#deps.wake();
    this.#flush();
  }

  get #mayQuery(): boolean {
    const { app, applier, comparison } = this.#deps;
    return (!applier.busy || app.durableState?.isReadable?.() === true) && !comparison.isVerifying;
  }

  #queryReady(sliceEnd: number): void {
    const { app, host, applier } = this.#deps;
    for (const read of this.#queue.takeReady(applier.applied)) {
      this.#queue.addRunning(read);
      this.#ready.push(read);
    }
    const ready = this.#ready;
    if (ready.length === 0) return;
    let started = 0;
    let taken: PendingRead | undefined;
    runCalls(app, 'query', () => {
      for (let read = ready[started]; read !== undefined; read = ready[started]) {
        if (read === taken || this.#queue.takeRunning(read)) this.#queryOrDefer((taken = read));
        taken = undefined;
        started++;
        if (host.now() >= sliceEnd) break;
      }
    });
    this.#ready = this.#ready.slice(started);
  }

  /**
   * Runs the query, unless the app defers it or the caller applies backpressure. It then becomes ready again later.
   */
  #queryOrDefer(read: PendingRead): void {
    const wait = (read.isLocal ? this.#deps.app.beforeLocalRead?.(read.payload) : undefined) ?? read.caller.room?.();
    if (wait === undefined) {
      this.#query(read);
      return;
    }
    this.#queue.addRunning(read);
    this.#deps.wake();
    wait.then(
      () => {
        if (!this.#queue.isRunning(read)) return;
        this.#ready.push(read);
        this.#deps.wake();
      },
      (error: unknown) => {
        if (this.#queue.takeRunning(read)) read.settle.reject(queryFailed(error));
      },
    );
  }

  /** Continues stepwise queries one after the other, so that few partial results exist at a time. */
  #continueStepping(sliceEnd: number): void {
    const { host } = this.#deps;
    let done = 0;
    for (const { read, steps, index } of this.#stepping) {
      if (this.#queue.isRunning(read)) {
        try {
          const value = stepUntil(steps, host.clock, sliceEnd);
          if (value === undefined) break;
          if (this.#queue.takeRunning(read)) this.#respond(read, index, value);
        } catch (error) {
          if (this.#queue.takeRunning(read)) read.settle.reject(queryFailed(error));
        }
      } else abandon(steps);
      done++;
      if (host.now() >= sliceEnd) break;
    }
    this.#stepping = this.#stepping.slice(done);
  }

  #respond(read: PendingRead, index: number, value: Uint8Array): void {
    if (isBytes(value)) read.settle.resolve({ index, value: ownResponse(this.#deps.app, value) });
    else read.settle.reject(queryFailed('it must return a Uint8Array: encode the value, or use typedApp'));
  }

  #query(read: PendingRead): void {
    const { app, applier, host } = this.#deps;
    const index = applier.applied;
    try {
      if (read.caller.readState !== undefined) {
        read.caller.readState(index);
        read.settle.resolve({ index, value: read.payload });
        return;
      }
      if (app.queryInSteps !== undefined) {
        const steps = app.queryInSteps(read.payload);
        const first = steps.next();
        if (first.done === true) this.#respond(read, index, first.value);
        else {
          this.#queue.addRunning(read);
          this.#stepping.push({ read, steps, index });
          this.#deps.wake();
        }
        return;
      }
      const value = app.queryWithDeadline?.(read.payload, () => timeLeft(read, host.now())) ?? app.query(read.payload);
      if (value instanceof Promise) {
        this.#queue.addRunning(read);
        // Makes the scheduler track the read's deadline.
        this.#deps.wake();
        value.then(
          (v) => {
            if (!this.#queue.takeRunning(read)) return;
            this.#respond(read, index, v);
            this.#flush();
          },
          (error: unknown) => {
            if (this.#queue.takeRunning(read)) read.settle.reject(queryFailed(error));
          },
        );
      } else {
        this.#respond(read, index, value);
      }
    } catch (error) {
      read.settle.reject(queryFailed(error));
    }
  }
}
