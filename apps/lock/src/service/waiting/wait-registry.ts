import { AbortedError, type Clock, OverloadedError, type Timer } from '@lolraft/raft-core';
import { onAbort, DeadlineHeap } from '@lolraft/raft-core/internal';
import type { AcquireResult, LeaveResult, LockEvent, RequestId, SessionId } from '../../machine/index.js';

/** The state of a request, according to the state machine. */
export type RequestState = AcquireResult | LeaveResult | { readonly type: 'unknown' };

/** A request that is in a queue, and the calls that wait for it. */
interface Wait {
  readonly key: string;
  readonly session: SessionId;
  readonly request: RequestId;
  readonly calls: Set<Call>;
  /** When the request is withdrawn. A wait without a deadline is not in `#deadlines`. */
  at: number;
  slot: number;
}

interface Call {
  settle(state: RequestState): void;
  fail(error: Error): void;
}

export interface WaitOptions {
  /** The clock time, in milliseconds, at which the request is withdrawn, even if its caller has aborted. */
  readonly until: number | undefined;
  readonly signal: AbortSignal;
}

export interface WaitRegistryDeps {
  readonly clock: Clock;
  /** The maximum number of concurrently waiting requests. */
  readonly maxWaiting: number;
  /** The request's state as of the last command applied on this node. */
  stateOf(session: SessionId, request: RequestId): RequestState;
  /** Withdraws a request whose deadline has passed. The state machine's events report the outcome. */
  withdraw(session: SessionId, request: RequestId): Promise<unknown>;
}

/** How many requests `failAll` fails per event loop turn. */
const FAIL_BATCH_SIZE = 256;
/** The delay before a failed withdrawal is retried. */
const WITHDRAW_RETRY_MS = 1_000;

/**
 * Tracks the calls that wait for a request to be granted or to end. Events wake the affected calls by session and
 * request id, without a scan. All deadlines share one timer.
 */
export class WaitRegistry {
  readonly #deps: WaitRegistryDeps;
  readonly #waits = new Map<string, Wait>();
  readonly #deadlines = new DeadlineHeap<Wait>();
  #reserved = 0;
  #timer: Timer | undefined;
  #timerAt = Infinity;

  constructor(deps: WaitRegistryDeps) {
    this.#deps = deps;
  }

  /** The number of requests with a waiting call or a deadline. */
  get size(): number {
    return this.#waits.size;
  }

  /**
   * Reserves capacity for a call that may have to wait, before any work is done for it.
   * @returns the reservation; dispose it to free the capacity.
   * @throws {OverloadedError} if there is no capacity.
   */
  reserve(): Disposable {
    if (this.#waits.size + this.#reserved >= this.#deps.maxWaiting)
      throw new OverloadedError(`${this.#deps.maxWaiting} requests wait at this node`);
    this.#reserved++;
    let isReserved = true;
    return {
      [Symbol.dispose]: () => {
        if (isReserved) this.#reserved--;
        isReserved = false;
      },
    };
  }

  /**
   * Waits for a queued request. Call this synchronously after checking that this node is the leader.
   * @returns the request's new state, which is never `queued`.
   * @throws {RaftError} `NotLeaderError` if leadership is lost, or `AbortedError` if the caller aborts. The request
   * stays queued.
   */
  wait(session: SessionId, request: RequestId, { until, signal }: WaitOptions): Promise<RequestState> {
    const state = this.#deps.stateOf(session, request);
    if (state.type !== 'queued') return Promise.resolve(state);
    if (signal.aborted && until === undefined) return Promise.reject(new AbortedError('unknown', signal.reason));
    const wait = this.#waitOf(session, request);
    // The most recent call sets the deadline.
    if (until === undefined) this.#deadlines.remove(wait);
    else this.#deadlines.put(wait, until);
    this.#setTimer();
    return new Promise((resolve, reject) => {
      const call: Call = {
        settle: (result) => {
          stopListening();
          resolve(result);
        },
        fail: (error) => {
          stopListening();
          reject(error);
        },
      };
      wait.calls.add(call);
      const stopListening = onAbort(signal, () => {
        wait.calls.delete(call);
        if (wait.calls.size === 0 && wait.slot < 0) this.#waits.delete(wait.key);
        reject(new AbortedError('unknown', signal.reason));
      });
    });
  }

  #waitOf(session: SessionId, request: RequestId): Wait {
    const key = keyOf(session, request);
    let wait = this.#waits.get(key);
    if (wait === undefined) {
      wait = { key, session, request, calls: new Set(), at: 0, slot: -1 };
      this.#waits.set(key, wait);
    }
    return wait;
  }

  /** Handles the events of a command, before the next command is applied. */
  applied(events: readonly LockEvent[]): void {
    if (this.#waits.size === 0) return;
    for (const event of events) {
      if (event.type === 'reset') for (const wait of [...this.#waits.values()]) this.#settleIfDone(wait);
      if (!('requests' in event)) continue;
      for (const request of event.requests) {
        const wait = this.#waits.get(keyOf(event.session, request));
        if (wait !== undefined) this.#settleIfDone(wait);
      }
    }
  }

  #settleIfDone(wait: Wait): void {
    const state = this.#deps.stateOf(wait.session, wait.request);
    if (state.type === 'queued') return;
    this.#forget(wait);
    for (const call of wait.calls) call.settle(state);
  }

  #forget(wait: Wait): void {
    this.#deadlines.remove(wait);
    this.#waits.delete(wait.key);
  }

  /** Fails all waiting calls, on loss of leadership or on close. Their requests stay queued for the next leader. */
  failAll(error: () => Error): void {
    const waits = [...this.#waits.values()];
    for (const wait of waits) this.#forget(wait);
    this.#timer?.cancel();
    this.#timerAt = Infinity;
    this.#failBatch(waits, error());
  }

  /** Fails the calls of `waits` in batches, because a response is written for each call. */
  #failBatch(waits: Wait[], error: Error): void {
    for (const { calls } of waits.splice(0, FAIL_BATCH_SIZE)) for (const call of calls) call.fail(error);
    if (waits.length > 0) this.#deps.clock.defer(() => this.#failBatch(waits, error));
  }

  /** Ensures that the timer fires no later than the earliest deadline. A timer that fires early is set again. */
  #setTimer(): void {
    const at = this.#deadlines.first?.at ?? Infinity;
    if (at >= this.#timerAt) return;
    this.#timer?.cancel();
    this.#timerAt = at;
    this.#timer = this.#deps.clock.setTimer(at - this.#deps.clock.now(), () => {
      this.#timerAt = Infinity;
      this.#withdrawDue();
      this.#setTimer();
    });
  }

  #withdrawDue(): void {
    const now = this.#deps.clock.now();
    for (let next = this.#deadlines.first; next !== undefined && next.at <= now; next = this.#deadlines.first) {
      const wait = next;
      this.#deadlines.put(wait, now + WITHDRAW_RETRY_MS);
      this.#deps.withdraw(wait.session, wait.request).then(
        () => {
          // There may have been no event, for example if the session is gone.
          if (this.#waits.get(wait.key) === wait) this.#settleIfDone(wait);
        },
        (error: unknown) => {
          // Fail the calls so that none waits past its deadline. The withdrawal is retried if the request is still
          // queued.
          const calls = [...wait.calls];
          wait.calls.clear();
          const reason = error instanceof Error ? error : new Error(String(error));
          for (const call of calls) call.fail(reason);
        },
      );
    }
  }
}

function keyOf(session: SessionId, request: RequestId): string {
  return `${session}/${String(request)}`;
}
