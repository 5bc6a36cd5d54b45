import {
  AbortedError,
  AppError,
  type AnyRequest,
  InternalError,
  mayHaveEffect,
  type CallOptions,
  type Clock,
  type Outcome,
  RaftError,
  type ServiceRequest,
  type ServiceResponse,
  type Timer,
} from '@lolraft/raft-core';
import { Attempt, type AttemptOwner } from './attempt.js';
import type { Link } from './link.js';
import type { Session } from './session.js';
import type { LeaderRequest } from './stand-in.js';

export interface CallTerms {
  readonly repeatable: boolean;
  readonly signal: AbortSignal | undefined;
  readonly traceparent: string | undefined;
  readonly tracestate?: string | undefined;
}

/** What is answered to a request. Of a write, `value` is missing if only the commit was waited for. */
export type ResponseTo<T extends ServiceRequest> = Extract<ServiceResponse, { type: T['type'] }>;

/** Who hears of the end of a call, as a promise would. */
export interface CallEnd<A = ServiceResponse, R = ServiceRequest> {
  /** If it throws, `reject` gets the error. */
  resolve(answer: A): void;
  /** `request` is the client's own copy, unless it was refused before the call began. */
  reject(error: unknown, request: R): void;
}

/** Keeps count of calls. */
export interface CallKeeper {
  /** Called before its caller hears of the end. */
  settled(call: Call): void;
}

/** Takes a call to whoever is to answer it. */
export interface Dispatcher {
  dispatch(call: Call): void;
}

/** Is told when nothing more will come of an attempt: with the error if it failed and its caller still waits, else without. */
export type Ended<L = Link> = (call: Call, link: L, error: RaftError | undefined) => void;

/** What a caller asked for, through all its attempts. It is settled once. */
export class Call implements AttemptOwner {
  readonly request: ServiceRequest;
  /** Of its payload. */
  readonly bytes: number;
  /** Calls are sent in the order of their numbers. */
  readonly number: number;
  /** When it is over, by the clock of the client. */
  readonly deadline: number;
  readonly signal: AbortSignal | undefined;
  readonly traceparent: string | undefined;
  readonly tracestate: string | undefined;
  /** Whether an attempt whose outcome is unknown may be followed by another. */
  readonly repeatable: boolean;
  readonly #end: CallEnd;
  readonly #keeper: CallKeeper;
  /** Among the deadlines of its keeper. */
  place = 0;
  /** Decides whether a stand-in of the leader may get it. By default its own request. */
  routedAs: LeaderRequest;
  failures = 0;
  lastError: RaftError | undefined;
  /** If a node failed for reasons of its own. */
  failedAt: string | undefined;
  /** Set while an attempt is under way. */
  attempt: Attempt | undefined;
  /** Of the last attempt. */
  #link: Link | undefined;
  #ended: Ended | undefined;
  #pause: { readonly timer: Timer; readonly goOn: () => void } | undefined;
  #session: Session | undefined;
  /** Its number in the session. */
  #sequence = 0;
  #mayBeApplied = false;
  #settled = false;
  #onAbort: (() => void) | undefined;

  constructor(
    request: ServiceRequest,
    number: number,
    deadline: number,
    terms: CallTerms,
    end: CallEnd,
    keeper: CallKeeper,
  ) {
    this.request = request;
    this.routedAs = request;
    this.bytes = 'payload' in request ? request.payload.length : 0;
    this.number = number;
    this.deadline = deadline;
    this.repeatable = terms.repeatable;
    this.signal = terms.signal;
    this.traceparent = terms.traceparent;
    this.tracestate = terms.tracestate;
    this.#end = end;
    this.#keeper = keeper;
    const { signal } = terms;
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

  /** The one that it has a place in. */
  get session(): Session | undefined {
    return this.#session;
  }

  /** Takes a place in a session until it is settled or leaves. */
  enter(session: Session): void {
    this.#session = session;
    this.#sequence = session.begin(this);
  }

  leave(): void {
    const session = this.#session;
    this.#session = undefined;
    session?.end(this.#sequence);
  }

  /** Sends it once. */
  send(link: Link, options: CallOptions, ended: Ended): void {
    const { request } = this;
    const session = this.#session;
    const outgoing =
      session === undefined || request.type !== 'write' ? request : session.stamp(request, this.#sequence);
    this.#link = link;
    this.#ended = ended;
    this.attempt = new Attempt(link, this);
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

  /** What is known of its effect if it ends without an answer. A read has none. */
  get outcome(): Outcome {
    const mayBe = this.#mayBeApplied || this.attempt !== undefined;
    return mayHaveEffect(this.request) && mayBe ? 'unknown' : 'not_applied';
  }

  /** An attempt has failed, and another may follow. */
  failed(error: RaftError): void {
    this.failures++;
    this.lastError = error;
    if (error.outcome === 'unknown') this.#mayBeApplied = true;
  }

  /** Goes on after a pause, unless it is settled meanwhile. */
  pause(clock: Clock, delay: number, goOn: () => void): void {
    const timer = clock.setTimer(delay, () => this.hurry());
    this.#pause = { timer, goOn };
  }

  /** Ends the pause, if there is one. */
  hurry(): void {
    const pause = this.#pause;
    this.#pause = undefined;
    pause?.timer.cancel();
    pause?.goOn();
  }

  resolve(response: ServiceResponse): void {
    if (!this.#settle()) return;
    try {
      if (!isAnswer(response, this.request)) throw misanswered(this.request);
      this.#end.resolve(response);
    } catch (error) {
      this.#end.reject(error, this.request);
    }
  }

  reject(error: RaftError): void {
    if (this.#settle()) this.#end.reject(error, this.request);
  }

  /**
   * Ends it because nobody can answer it. `error` speaks of the last attempt alone: an earlier one may have been applied all the same.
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
    this.#keeper.settled(this);
    this.attempt?.abandon();
    this.leave();
    return true;
  }
}

function isAnswer(response: ServiceResponse, request: ServiceRequest): boolean {
  if (response.type !== 'write' || request.type !== 'write') return response.type === request.type;
  return response.value !== undefined || request.acknowledge === 'commit';
}

export function misanswered({ type }: AnyRequest): InternalError {
  const what = type === 'invoke' ? 'a call of a service was answered' : `a node answered a call of type ${type}`;
  return new InternalError(`${what} with something else`);
}
