import type { AnyRequest, CallOptions, Outcome, ResponseEnd, ServiceRequest } from '@lolraft/raft-core';
import { AbortedError, mayHaveEffect, ProtocolError } from '@lolraft/raft-core/client/internal';
import type { CallMessage, ServerMessage } from '@lolraft/raft-wire';
import type { HasDeadline } from '../deadline-scanner.js';

/** The longest timeout on the wire. Longer ones are clamped to it. */
const MAX_TIMEOUT = 2 ** 31 - 1;

/** The memory of a request in addition to its payload. */
const CALL_BYTES = 256;

/** The client's state of one call or stream. It also serves as the request message. */
export abstract class ClientCall implements HasDeadline, CallMessage {
  readonly type = 'call';
  readonly id: number;
  readonly request: AnyRequest;
  readonly deadline: number;
  readonly traceparent: string | undefined;
  readonly tracestate: string | undefined;
  readonly credential: string | undefined;
  readonly forwarded?: true;
  /** The bytes that the call occupies in the send queue. */
  readonly size: number;
  readonly #signal: AbortSignal | undefined;
  #timeout: number | undefined;
  #onAbort: (() => void) | undefined;
  #state: 'waiting' | 'sent' | 'over' = 'waiting';

  /** @param request Must not be modified afterwards. */
  constructor(id: number, request: AnyRequest, options: CallOptions) {
    this.id = id;
    this.request = request;
    this.size = CALL_BYTES + ('payload' in request ? request.payload.length : 0);
    this.traceparent = options.traceparent;
    this.tracestate = options.tracestate;
    this.credential = options.credential;
    if (options.forwarded === true) this.forwarded = true;
    this.#signal = options.signal;
    this.deadline =
      options.timeout === undefined ? Infinity : performance.now() + Math.min(options.timeout, MAX_TIMEOUT);
  }

  get isOver(): boolean {
    return this.#state === 'over';
  }

  get isSent(): boolean {
    return this.#state === 'sent';
  }

  /** The time that remained when the call was sent. */
  get timeout(): number | undefined {
    return this.#timeout;
  }

  /** The outcome if the call fails locally now. Only a request that was sent may have been applied. */
  get outcome(): Outcome {
    return this.#state === 'sent' && mayHaveEffect(this.request) ? 'unknown' : 'not_applied';
  }

  /** Listens to the caller's signal, if there is one. */
  watch(onAbort: (call: ClientCall, error: AbortedError) => void): void {
    const signal = this.#signal;
    if (signal === undefined) return;
    this.#onAbort = () => onAbort(this, new AbortedError(this.outcome, signal.reason));
    signal.addEventListener('abort', this.#onAbort, { once: true });
  }

  /** Marks the call as sent, just before it is encoded. @param now `performance.now()` */
  sent(now: number): void {
    if (this.#state !== 'waiting') return;
    this.#state = 'sent';
    if (this.deadline !== Infinity) this.#timeout = Math.min(MAX_TIMEOUT, Math.max(1, Math.ceil(this.deadline - now)));
  }

  /** @returns false if the call had already ended. */
  protected finish(): boolean {
    if (this.#state === 'over') return false;
    this.#state = 'over';
    if (this.#onAbort !== undefined) this.#signal?.removeEventListener('abort', this.#onAbort);
    return true;
  }

  /** Handles a message from the server. @throws {ProtocolError} if it does not match the request. */
  abstract onServerMessage(message: ServerMessage): void;
  abstract fail(error: Error): void;
}

/** Rejects in a microtask: the callback may start another call, and must not re-enter the connection. */
export function rejectSoon(end: ResponseEnd, error: Error): void {
  queueMicrotask(() => end.reject(error));
}

/** A call with one response. */
export class UnaryCall extends ClientCall {
  readonly #end: ResponseEnd;

  constructor(id: number, request: ServiceRequest, options: CallOptions, end: ResponseEnd) {
    super(id, request, options);
    this.#end = end;
  }

  override onServerMessage(message: ServerMessage): void {
    if (message.type === 'failure') this.fail(message.error);
    else if (message.type !== 'reply' || message.response.type !== this.request.type) {
      throw new ProtocolError(`a ${this.request.type} received a ${message.type} of another kind`);
    } else if (this.finish()) this.#end.resolve(message.response);
  }

  override fail(error: Error): void {
    if (this.finish()) rejectSoon(this.#end, error);
  }
}
