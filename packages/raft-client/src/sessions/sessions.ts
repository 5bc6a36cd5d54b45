import type { Clock, GroupId, SessionOperation, SessionRequest, SessionResponse, Timer } from '@lolraft/raft-core';
import { RaftError } from '@lolraft/raft-core/client/internal';
import { Attempt } from '../calls/attempt.js';
import { CallQueue } from '../calls/call-queue.js';
import type { Call } from '../calls/call.js';
import type { Calls } from '../calls/calls.js';
import type { LeaderCalls } from '../leader/leader-calls.js';
import { asRaftError, type Link } from '../connections/link.js';
import { Session } from './session.js';

/** @limit Milliseconds that a closing client waits for its session to close. Then the session is left to expire. */
const CLOSE_TIMEOUT_MS = 500;
/** A keep-alive is sent after this fraction of the session's TTL without a write. */
const KEEP_ALIVE_FRACTION = 1 / 3;

export interface SessionsOptions {
  readonly clock: Clock;
  readonly group: GroupId;
  /** Milliseconds that one call to open a session may take, including retries. */
  readonly timeout: number;
}

/**
 * Gives each write a sequence number in a session, so that it is applied once however often it is sent. All writes
 * share one session. It is opened on the first write, kept alive until the client closes, and replaced if it expires.
 */
export class Sessions {
  readonly #options: SessionsOptions;
  readonly #calls: Calls;
  readonly #leader: LeaderCalls;
  readonly #queue = new CallQueue();
  #current: Session | undefined;
  #opening: Call | undefined;
  #isOpening = false;
  #keepAliveTimer: Timer | undefined;
  /** Whether the window has filled up since the last keep-alive. The next one then checks whether it has grown. */
  #wasFull = false;
  #stopped = false;

  constructor(options: SessionsOptions, calls: Calls, leader: LeaderCalls) {
    this.#options = options;
    this.#calls = calls;
    this.#leader = leader;
  }

  /** The last error of the pending call to open a session. */
  get openError(): RaftError | undefined {
    return this.#opening?.lastError;
  }

  /** The request to open a session, while it waits to be sent. */
  get unsentOpen(): SessionRequest | undefined {
    const call = this.#opening;
    return call?.request.type === 'session' && call.attempt === undefined ? call.request : undefined;
  }

  /** Queues a write. */
  dispatch(call: Call): void {
    this.#queue.add(call);
    this.#pump();
  }

  #pump(): void {
    while (!this.#stopped && !this.#queue.isEmpty) {
      const session = this.#current;
      if (session === undefined) {
        this.#open();
        return;
      }
      if (!session.hasCapacity) {
        this.#wasFull = true;
        return;
      }
      const call = this.#queue.shift();
      if (call === undefined) return;
      call.enter(session);
      this.#leader.dispatch(call);
    }
  }

  /**
   * Handles a call whose session has expired. The call moves to a new session, unless an earlier attempt may have been
   * applied. In that case it fails, and its outcome is unknown.
   */
  expired(call: Call, error: RaftError): void {
    if (call.session === this.#current) this.drop();
    if (call.isInDoubt) {
      call.reject(error);
      return;
    }
    this.#queue.add(call);
    call.leave();
    this.#pump();
  }

  /** Leaves the session to expire. The next write opens a new one. */
  drop(): void {
    this.#current = undefined;
    this.#keepAliveTimer?.cancel();
  }

  #open(): void {
    if (this.#isOpening) return;
    this.#isOpening = true;
    this.#call('open', 0, this.#options.timeout, (call) => {
      this.#opening = call;
    }).then(
      (info) => {
        this.#isOpening = false;
        this.#opening = undefined;
        if (this.#stopped) return;
        this.#current = new Session(info, () => this.#pump());
        this.#scheduleKeepAlive(this.#current);
        this.#pump();
      },
      (thrown: unknown) => {
        const error = asRaftError(thrown);
        this.#isOpening = false;
        this.#opening = undefined;
        // Try again: the queued writes have their own deadlines.
        if (error.code === 'DEADLINE_EXCEEDED') this.#pump();
        else for (const call of this.#queue.drain()) call.reject(notSent(error));
      },
    );
  }

  #request(operation: SessionOperation, session: number, acknowledged: number): SessionRequest {
    return { type: 'session', group: this.#options.group, operation, session, acknowledged };
  }

  #call(
    operation: SessionOperation,
    session: number,
    timeout: number,
    onStart: (call: Call) => void = () => undefined,
  ): Promise<SessionResponse> {
    const request = this.#request(operation, session, this.#current?.floor ?? 0);
    const dispatch = (call: Call): void => {
      onStart(call);
      this.#leader.dispatch(call);
    };
    return this.#calls.makeInternal(request, timeout, { dispatch });
  }

  #scheduleKeepAlive(session: Session): void {
    this.#keepAliveTimer = this.#options.clock.setTimer(session.ttl * KEEP_ALIVE_FRACTION, () => {
      if (session !== this.#current) return;
      const isUsed = session.takeUsed();
      if (!isUsed || this.#wasFull) this.#keepAlive(session);
      this.#wasFull = false;
      this.#scheduleKeepAlive(session);
    });
  }

  #keepAlive(session: Session): void {
    this.#call('keep', session.id, session.ttl * KEEP_ALIVE_FRACTION).then(
      (info) => {
        session.limits = info;
        this.#pump();
      },
      (thrown: unknown) => {
        const error = asRaftError(thrown);
        // After any other error, the next keep-alive is the retry.
        if (error.code === 'SESSION_EXPIRED' && session === this.#current) this.drop();
      },
    );
  }

  /**
   * Stops dispatching. If there is a session and a `leader`, closes the session and waits briefly for the response.
   */
  close(leader: Link | undefined): Promise<void> {
    this.#stopped = true;
    const session = this.#current;
    this.drop();
    if (session === undefined || leader === undefined) return Promise.resolve();
    return new Promise((resolve) => {
      const attempt = new Attempt(leader, {
        attemptEnded: () => {
          timer.cancel();
          resolve();
        },
      });
      const timer = this.#options.clock.setTimer(CLOSE_TIMEOUT_MS, () => attempt.abandon());
      leader.send(this.#request('close', session.id, 0), { timeout: CLOSE_TIMEOUT_MS }, attempt);
    });
  }
}

/** Converts an error to `not_applied`, for a write that was never sent. */
function notSent(error: RaftError): RaftError {
  if (error.outcome === 'not_applied') return error;
  const { code, message, retryable } = error;
  return new RaftError(code, `no session could be opened: ${message}`, { retryable, cause: error });
}
