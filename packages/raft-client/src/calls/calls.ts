import type { RaftError, ServiceRequest } from '@lolraft/raft-core';
import {
  AbortedError,
  bytesError,
  ClosedError,
  copyRequest,
  DeadlineExceededError,
  OverloadedError,
  timeoutError,
  DEADLINE_PASSED,
  groundsOf,
} from '@lolraft/raft-core/client/internal';
import { Call, type CallEnd, type CallTracker, type CallParams, type Dispatcher, type ResponseTo } from './call.js';
import { TimerWheel } from './timer-wheel.js';
import type { CheckedOptions } from '../options.js';

export interface CallerOptions {
  /** Aborts the call. The outcome of a write that was already sent is then unknown. */
  readonly signal?: AbortSignal | undefined;
  /** Milliseconds for all attempts together. */
  readonly timeout?: number | undefined;
  /** W3C `traceparent`. */
  readonly traceparent?: string | undefined;
  /** W3C `tracestate`, sent along with `traceparent`. */
  readonly tracestate?: string | undefined;
}

export type CallSelector = (request: ServiceRequest, end: object) => boolean;

type CallsOptions = Pick<CheckedOptions, 'clock' | 'timeout' | 'maxPending' | 'maxPendingBytes'>;

/** The pending calls of a client. Limits their number and size, and enforces their deadlines. */
export class Calls implements CallTracker {
  readonly #options: CallsOptions;
  readonly #waitReason: () => RaftError | undefined;
  readonly #pending: TimerWheel<Call>;
  readonly #mayStayOpen: boolean;
  #bytes = 0;
  /** The number of pending calls that the client made for itself. */
  #internalCount = 0;
  #lastNumber = 0;
  #closed = false;

  /**
   * @param waitReason returns the reason why unsent calls are waiting, if known.
   * @param mayStayOpen `close` may never be called, so no timer may outlast the calls and keep the process alive.
   */
  constructor(options: CallsOptions, waitReason: () => RaftError | undefined, mayStayOpen = false) {
    this.#mayStayOpen = mayStayOpen;
    this.#options = options;
    this.#waitReason = waitReason;
    this.#pending = new TimerWheel(options.clock, (call) => call.reject(this.#timeoutError(call)));
  }

  /** Creates a call and hands it to `dispatcher` synchronously. Rejects if the call cannot start. */
  make<T extends ServiceRequest>(
    request: T,
    options: CallerOptions,
    repeatable: boolean,
    dispatcher: Dispatcher,
  ): Promise<ResponseTo<T>> {
    return new Promise((resolve, reject) => this.begin(request, options, repeatable, dispatcher, { resolve, reject }));
  }

  /** Like `make`, but with callbacks, for a caller that creates its own promise. */
  begin<T extends ServiceRequest>(
    request: T,
    { signal, timeout = this.#options.timeout, traceparent, tracestate }: CallerOptions,
    repeatable: boolean,
    dispatcher: Dispatcher,
    end: CallEnd<ResponseTo<T>, T>,
  ): void {
    const refusal = this.#refusal(request, signal, timeout);
    if (refusal !== undefined) {
      end.reject(refusal, request);
      return;
    }
    const params = { repeatable, signal, traceparent, tracestate };
    // Copy the request: the caller may reuse its buffer while the call is queued or retried.
    this.#begin(copyRequest(request), timeout, params, dispatcher, end);
  }

  #begin(request: ServiceRequest, timeout: number, params: CallParams, dispatcher: Dispatcher, end: CallEnd): void {
    const deadline = this.#options.clock.now() + timeout;
    const call = new Call(request, ++this.#lastNumber, deadline, params, end, this);
    call.timerPosition = this.#pending.add(call, deadline);
    this.#bytes += call.bytes;
    dispatcher.dispatch(call);
  }

  settled(call: Call): void {
    this.#pending.remove(call, call.deadline, call.timerPosition);
    this.#bytes -= call.bytes;
    if (this.#mayStayOpen && this.#pending.size === 0) this.#pending.stop();
  }

  /** Makes an internal call, which is exempt from the limits on pending calls. */
  makeInternal<T extends ServiceRequest>(request: T, timeout: number, dispatcher: Dispatcher): Promise<ResponseTo<T>> {
    if (this.#closed) return Promise.reject(new ClosedError('the client'));
    this.#internalCount++;
    return new Promise<ResponseTo<T>>((resolve, reject) => {
      const params = { repeatable: true, signal: undefined, traceparent: undefined };
      this.#begin(request, timeout, params, dispatcher, { resolve, reject } as CallEnd);
    }).finally(() => {
      this.#internalCount--;
    });
  }

  #refusal(request: ServiceRequest, signal: AbortSignal | undefined, timeout: number): RaftError | undefined {
    if (this.#closed) return new ClosedError('the client');
    if (signal?.aborted === true) return new AbortedError('not_applied', signal.reason);
    const invalid = timeoutError(timeout) ?? ('payload' in request ? bytesError(request.payload) : undefined);
    if (invalid !== undefined) return invalid;
    if (timeout <= 0) return new DeadlineExceededError('not_applied');
    const { maxPending, maxPendingBytes } = this.#options;
    if (this.#pending.size - this.#internalCount >= maxPending)
      return new OverloadedError(`${maxPending} calls of this client are not settled`);
    const bytes = 'payload' in request ? request.payload.length : 0;
    if (this.#bytes > 0 && this.#bytes + bytes > maxPendingBytes) {
      return new OverloadedError(`calls of this client with ${this.#bytes} bytes are not settled`);
    }
    return undefined;
  }

  #timeoutError(call: Call): RaftError {
    // Callers take this error, and not a timeout, as the sign that one node cannot be reached.
    if (call.slowDial !== undefined && call.attempt === undefined) return call.slowDial;
    const cause = call.lastError ?? (call.attempt === undefined ? this.#waitReason() : undefined);
    const message = DEADLINE_PASSED;
    const before =
      cause?.message === message ? 'an attempt got no response in time (see attemptTimeout)' : cause?.message;
    const text = before === undefined ? message : `${message}; before it: ${before}`;
    return Object.assign(new DeadlineExceededError(call.outcome, text), groundsOf(cause));
  }

  /** Rejects the selected calls that have had no effect, and will have none. */
  withdraw(error: RaftError, selects: CallSelector): void {
    const calls = [...this.#pending].filter(
      (call) => call.outcome === 'not_applied' && selects(call.request, call.end),
    );
    for (const call of calls.sort((a, b) => a.number - b.number)) call.reject(error);
  }

  /** Rejects all pending and future calls. */
  close(): void {
    this.#closed = true;
    for (const call of [...this.#pending]) call.reject(new ClosedError('the client', call.outcome));
    this.#pending.stop();
  }
}
