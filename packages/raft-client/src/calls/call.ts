import type {
  AnyRequest,
  CallOptions,
  Clock,
  Outcome,
  ServiceRequest,
  ServiceResponse,
  Timer,
} from '@lolraft/raft-core';
import {
  AbortedError,
  AppError,
  InternalError,
  mayHaveEffect,
  RaftError,
  unwrapResponse,
} from '@lolraft/raft-core/client/internal';
import { Attempt, type AttemptOwner } from './attempt.js';
import { isLeaderRefusal } from './retry.js';
import type { Link } from '../connections/link.js';
import type { Session } from '../sessions/session.js';
import type { LeaderRequest } from '../leader/stand-in.js';

export interface CallParams {
  readonly repeatable: boolean;
  readonly signal: AbortSignal | undefined;
  readonly traceparent: string | undefined;
  readonly tracestate?: string | undefined;
}

/** The response type of a request. A write's response has no `value` if it waited only for the commit. */
export type ResponseTo<T extends ServiceRequest> = Extract<ServiceResponse, { type: T['type'] }>;

/** Receives the result of a call, like the resolvers of a promise. */
export interface CallEnd<A = ServiceResponse, R = ServiceRequest> {
  /** Receives the response. If it throws, `reject` gets the error. */
  resolve(response: A): void;
  /** Receives the error. `request` is the client's own copy, unless it was refused before the call began. */
  reject(error: unknown, request: R): void;
}

/** Tracks pending calls. */
export interface CallTracker {
  /** Called before the caller is notified of the result. */
  settled(call: Call): void;
}

/** Routes a call to the node that should serve it. */
export interface Dispatcher {
  dispatch(call: Call): void;
}

/** Called when an attempt ends. `error` is set only if the attempt failed and the call is not settled yet. */
export type AttemptCallback<L = Link> = (call: Call, link: L, error: RaftError | undefined) => void;

/** A caller's request across all its attempts. It is settled once. */
export class Call implements AttemptOwner {
  readonly request: ServiceRequest;
  /** The payload size. */
  readonly bytes: number;
  /** Calls are sent in the order of their numbers. */
  readonly number: number;
  /** When the call times out, on the client's clock. */
  readonly deadline: number;
  readonly signal: AbortSignal | undefined;
  readonly traceparent: string | undefined;
  readonly tracestate: string | undefined;
  /** Whether an attempt whose outcome is unknown may be followed by another. */
  readonly repeatable: boolean;
  readonly #end: CallEnd;
  readonly #tracker: CallTracker;
  /** The call's position in its slot of the tracker's timer wheel. */
  timerPosition = 0;
  /** The request that decides whether a stand-in for the leader may receive the call. Default: `request`. */
  routedAs: LeaderRequest;
  failures = 0;
  lastError: RaftError | undefined;
  /** The address of a node that failed the call for a reason local to that node. */
  failedAt: string | undefined;
  /** The error of a slow dial, if the call is for one node and has waited for that dial. */
  slowDial: RaftError | undefined;
  /** The attempt that is under way, if any. */
  attempt: Attempt | undefined;
  /** The link of the last attempt. */
  #link: Link | undefined;
  #ended: AttemptCallback | undefined;
  #pause: { readonly timer: Timer; readonly resume: () => void } | undefined;
  #session: Session | undefined;
  /** The sequence number in the session. */
  #sequence = 0;
  #mayBeApplied = false;
  #settled = false;
  #onAbort: (() => void) | undefined;

  constructor(
    request: ServiceRequest,
    number: number,
    deadline: number,
    params: CallParams,
    end: CallEnd,
    tracker: CallTracker,
  ) {
    this.request = request;
    this.routedAs = request;
    this.bytes = 'payload' in request ? request.payload.length : 0;
    this.number = number;
    this.deadline = deadline;
    this.repeatable = params.repeatable;
    this.signal = params.signal;
    this.traceparent = params.traceparent;
    this.tracestate = params.tracestate;
    this.#end = end;
    this.#tracker = tracker;
    const { signal } = params;
    if (signal !== undefined) this.#watch(signal);
  }

  #watch(signal: AbortSignal): void {
    this.#onAbort = () => this.reject(new AbortedError(this.outcome, signal.reason));
    signal.addEventListener('abort', this.#onAbort, { once: true });
  }

  get end(): CallEnd {
    return this.#end;
  }

  get isSettled(): boolean {
    return this.#settled;
  }

  /** The session in which the call holds a sequence number. */
  get session(): Session | undefined {
    return this.#session;
  }

  /** Holds a sequence number of the session until the call is settled or leaves. */
  enter(session: Session): void {
    this.#session = session;
    this.#sequence = session.begin(this);
  }

  leave(): void {
    const session = this.#session;
    this.#session = undefined;
    session?.end(this.#sequence);
  }

  /** Starts one attempt. */
  send(link: Link, options: CallOptions, ended: AttemptCallback, onStall?: () => void): void {
    const { request } = this;
    const session = this.#session;
    const outgoing =
      session === undefined || request.type !== 'write' ? request : session.stamp(request, this.#sequence);
    this.#link = link;
    this.#ended = ended;
    this.attempt = new Attempt(link, this);
    this.attempt.onStall = onStall;
    link.send(outgoing, options, this.attempt);
  }

  attemptEnded(response: ServiceResponse | undefined, error: RaftError | undefined): void {
    this.attempt = undefined;
    if (response !== undefined) this.resolve(response);
    this.#ended?.(this, this.#link as Link, this.#settled ? undefined : error);
  }

  /** Whether an attempt that has ended may have been applied. */
  get isInDoubt(): boolean {
    return this.#mayBeApplied;
  }

  /** The outcome to report if the call ends without a response. Always `not_applied` for a read. */
  get outcome(): Outcome {
    const mayBeApplied = this.#mayBeApplied || this.attempt !== undefined;
    return mayHaveEffect(this.request) && mayBeApplied ? 'unknown' : 'not_applied';
  }

  /** Records a failed attempt. Another may follow. */
  failed(error: RaftError): void {
    this.failures++;
    // A refusal, as for a full disk, explains the timeouts that follow it.
    if (error.code !== 'DEADLINE_EXCEEDED' || !isLeaderRefusal(this.lastError)) this.lastError = error;
    if (error.outcome === 'unknown') this.#mayBeApplied = true;
  }

  /** Calls back after `delay`, unless the call is settled first. */
  pause(clock: Clock, delay: number, resume: () => void): void {
    const timer = clock.setTimer(delay, () => this.resume());
    this.#pause = { timer, resume };
  }

  /** Ends the pause, if there is one. */
  resume(): void {
    const pause = this.#pause;
    this.#pause = undefined;
    pause?.timer.cancel();
    pause?.resume();
  }

  resolve(response: ServiceResponse): void {
    const refusal = refusalIn(response);
    if (refusal !== undefined) {
      // A session's response covers all attempts. Without one, an earlier attempt may have succeeded.
      const hasSession = this.#session !== undefined || (this.request.type === 'write' && this.request.session !== 0);
      if (hasSession) this.reject(refusal);
      else this.giveUp(refusal);
      return;
    }
    if (!this.#settle()) return;
    try {
      if (!matchesRequest(response, this.request)) throw unexpectedResponse(this.request);
      this.#end.resolve(response);
    } catch (error) {
      this.#end.reject(error, this.request);
    }
  }

  reject(error: RaftError): void {
    if (this.#settle()) this.#end.reject(error, this.request);
  }

  /**
   * Fails the call without further retries. `error` describes only the last attempt, so its outcome becomes `unknown`
   * if an earlier attempt may have been applied.
   */
  giveUp(error: RaftError): void {
    const { code, message, retryable, outcome } = error;
    const isKnown = outcome === 'unknown' || this.outcome === 'not_applied';
    const options = { outcome: 'unknown', retryable, cause: error } as const;
    if (isKnown) this.reject(error);
    else if (error instanceof AppError)
      this.reject(new AppError(error.appCode, message, { ...options, details: error.details }));
    else this.reject(new RaftError(code, message, options));
  }

  #settle(): boolean {
    if (this.#settled) return false;
    this.#settled = true;
    if (this.#onAbort !== undefined) this.signal?.removeEventListener('abort', this.#onAbort);
    this.#pause?.timer.cancel();
    this.#pause = undefined;
    this.#tracker.settled(this);
    this.attempt?.abandon();
    this.leave();
    return true;
  }
}

/** The error of a write that the node has marked as refused. Bytes without the mark are never an error. */
function refusalIn(response: ServiceResponse): RaftError | undefined {
  if (response.type !== 'write' || response.refused !== true || response.value === undefined) return undefined;
  try {
    unwrapResponse(response.value);
  } catch (error) {
    if (error instanceof RaftError) return error;
  }
  return new InternalError('a node has marked a response as refused, but it encodes no error');
}

function matchesRequest(response: ServiceResponse, request: ServiceRequest): boolean {
  if (response.type !== 'write' || request.type !== 'write') return response.type === request.type;
  return response.value !== undefined || request.acknowledge === 'commit';
}

export function unexpectedResponse({ type }: AnyRequest): InternalError {
  const what = type === 'invoke' ? 'a service call' : `a call of type ${type}`;
  return new InternalError(`unexpected response to ${what}`);
}
