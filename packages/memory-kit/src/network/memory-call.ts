import {
  AbortedError,
  AppError,
  DeadlineExceededError,
  InternalError,
  RaftError,
  type AnyRequest,
  type CallContext,
  type CallOptions,
  type Clock,
  type Outcome,
} from '@lolraft/raft-core';
import type { Endpoint } from './exchange.js';
import { detachedClock, mayHaveEffect } from '@lolraft/raft-core/internal';

/**
 * A client's call or stream, which is also the node's `CallContext`. It ends with the response, or as soon as it is
 * aborted, times out or loses its connection.
 */
export class MemoryCall implements CallContext {
  readonly request: AnyRequest;
  readonly traceparent: string | undefined;
  readonly tracestate: string | undefined;
  readonly credential: string | undefined;
  readonly forwarded: boolean;
  readonly remote = 'a client in memory';
  readonly #clock: Clock;
  readonly #deadline: number;
  readonly #controller = new AbortController();
  readonly #onFailure: (error: RaftError) => void;
  readonly #release: () => void;
  #state: 'waiting' | 'sent' | 'over' = 'waiting';

  /** @param onFailure is called at most once, and not within the constructor. */
  constructor(clock: Clock, request: AnyRequest, options: CallOptions, onFailure: (error: RaftError) => void) {
    const { signal, timeout, traceparent, tracestate, credential, forwarded = false } = options;
    this.request = request;
    this.traceparent = traceparent;
    this.tracestate = tracestate;
    this.credential = credential;
    this.forwarded = forwarded;
    this.#clock = detachedClock(clock);
    this.#onFailure = onFailure;
    this.#deadline = timeout === undefined ? Infinity : clock.now() + timeout;
    const onAbort = (): void => this.fail(new AbortedError(this.#outcome, signal?.reason));
    signal?.addEventListener('abort', onAbort, { once: true });
    const timer =
      timeout === undefined
        ? undefined
        : clock.setTimer(timeout, () => this.fail(new DeadlineExceededError(this.#outcome)));
    this.#release = () => {
      signal?.removeEventListener('abort', onAbort);
      timer?.cancel();
    };
  }

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  get remaining(): number | undefined {
    if (this.#deadline === Infinity) return undefined;
    return this.isOver ? 0 : Math.max(0, this.#deadline - this.#clock.now());
  }

  get isOver(): boolean {
    return this.#state === 'over';
  }

  /** The outcome to report on failure. Only a request that reached the node can have been applied. */
  get #outcome(): Outcome {
    return this.#state === 'sent' && mayHaveEffect(this.request) ? 'unknown' : 'not_applied';
  }

  /** Delivers the call to the node in a later turn, unless it has ended by then. */
  send(arrive: () => void): void {
    this.#clock.defer(() => {
      if (this.isOver) return;
      this.#state = 'sent';
      arrive();
    });
  }

  /** Ends the call. Returns false if it had already ended. */
  finish(): boolean {
    if (this.isOver) return false;
    this.#state = 'over';
    this.#release();
    return true;
  }

  fail(error: RaftError): void {
    if (!this.cancel()) return;
    this.#onFailure(error);
  }

  /** Fails with the error that `errorOf` builds for the current outcome. */
  failWith(errorOf: (outcome: Outcome) => RaftError): void {
    this.fail(errorOf(this.#outcome));
  }

  /** Ends the call and aborts the node's signal. */
  cancel(): boolean {
    if (!this.finish()) return false;
    this.#controller.abort();
    return true;
  }
}

/**
 * Maps a handler's error to the error for the client. A `RaftError` passes through. Any other error is reported on the
 * node and becomes an `InternalError`.
 */
export function toClientError(error: unknown, server: Endpoint): RaftError {
  // Like a real transport, drop the app's subclass and share no bytes.
  if (error instanceof AppError) {
    const { appCode, message, outcome, retryable, details } = error;
    return new AppError(appCode, message, { outcome, retryable, details });
  }
  if (error instanceof RaftError) return error;
  const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
  server.report((handlers) => handlers.onRefused(`a call met an unexpected error: ${text}`, 'a client'));
  return new InternalError('the node met an unexpected error; its log says more');
}
