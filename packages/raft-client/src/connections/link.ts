import type {
  CallOptions,
  ClientConnection,
  Clock,
  ErrorCode,
  GroupId,
  InvokeDuplexRequest,
  Outcome,
  ServiceRequest,
  ServiceResponse,
  StatusRequest,
  StatusResponse,
  StreamItem,
  StreamRequest,
  Timer,
} from '@lolraft/raft-core';
import {
  DeadlineExceededError,
  InternalError,
  MethodNotFoundError,
  RaftError,
  settleEnd,
  UnavailableError,
  errorMessage,
} from '@lolraft/raft-core/client/internal';
import { Attempt, type AttemptLink } from '../calls/attempt.js';
import { StallDetector } from './stall-detector.js';

export interface LinkOptions {
  readonly clock: Clock;
  readonly group: GroupId;
  readonly credential: string | undefined;
  /** Milliseconds without a response until the node is suspected. After twice that time, the link may be closed. */
  readonly silence: number;
  /** The node is suspected, so new calls should go elsewhere. */
  readonly onSuspect: (link: Link) => void;
  /** A suspected node has responded. */
  readonly onCleared: (link: Link) => void;
  /** The connection has ended. */
  readonly onEnd: (link: Link) => void;
}

/** Errors that a transport may raise locally: they do not prove that the node is alive. */
const MAY_BE_LOCAL: ReadonlySet<ErrorCode> = new Set<ErrorCode>([
  'ABORTED',
  'CLOSED',
  'DEADLINE_EXCEEDED',
  'INTERNAL',
  'INVALID_ARGUMENT',
  'OVERLOADED',
  'PROTOCOL',
  'UNAVAILABLE',
]);

/** The timeout of the status probe to a suspected node, as a multiple of `silence`. */
const PROBE_TIMEOUT_FACTOR = 30;
/** Concurrent status requests of groups that search for their leaders on one link. */
const MAX_SEARCHES = 32;

/**
 * A connection with a liveness check. A paused process keeps its connections open but never responds. So if a response
 * is overdue, the link requests the node's status, which a live node returns quickly. If none arrives, the link closes
 * and its calls fail.
 *
 * If the transport has received any data meanwhile, the node is merely busy. The link then stays open, because
 * resending all calls would add to the load.
 */
export class Link implements AttemptLink {
  readonly address: string;
  readonly #connection: ClientConnection;
  readonly #options: LinkOptions;
  /** Whether the transport counts received bytes, so that a transfer can be told from a stall. */
  readonly detectsStalls: boolean;
  readonly #stalls: StallDetector;
  /** The responses to early calls that no attempt has taken yet. */
  #early: Map<ServiceRequest, Promise<ServiceResponse>> | undefined;
  /** Each attempt stores its position here. Not a `Set`, for the same reason as in `Session`. */
  #attempts: Attempt[] = [];
  /** Since when a response has been outstanding. Each response resets it. */
  #waitingSince: number | undefined;
  #timer: Timer | undefined;
  #suspect = false;
  #isProbing = false;
  /** The connection's `received` counter at the last liveness check. */
  #received: number | undefined;
  #streams = 0;
  /** The calls of `statusInTurn` in flight, and those that wait. */
  #searches = 0;
  readonly #waitingSearches: (() => void)[] = [];
  /** Whether a newer connection has replaced this one. */
  #isRetired = false;
  /** Why the connection has ended; undefined while it is open. */
  #closeReason: string | undefined;

  constructor(address: string, connection: ClientConnection, options: LinkOptions) {
    this.address = address;
    this.#connection = connection;
    this.#options = options;
    this.detectsStalls = connection.received !== undefined;
    this.#stalls = new StallDetector(connection, options.clock, () => this.#attempts);
    this.#early = connection.early && new Map(connection.early);
    connection.closed.then(
      () => this.#end('the connection has ended'),
      (error: unknown) => this.#end(errorMessage(error)),
    );
  }

  /** Whether new calls may use this link. */
  get isUsable(): boolean {
    return this.isOpen && !this.#suspect && !this.#isRetired;
  }

  get isOpen(): boolean {
    return this.#closeReason === undefined;
  }

  /** Whether the node has responded to any recent request. */
  get isResponsive(): boolean {
    return this.#stalls.isResponsive;
  }

  /** Sends a request. The attempt is notified of the result, even if the connection closes first. Never throws. */
  send(request: ServiceRequest, options: CallOptions, attempt: Attempt): void {
    if (!this.isOpen) {
      attempt.fail(this.#unavailable('the connection has ended', 'not_applied'));
      return;
    }
    attempt.position = this.#attempts.push(attempt) - 1;
    attempt.sentAt = this.#options.clock.now();
    this.#waitingSince ??= attempt.sentAt;
    if (attempt.onStall !== undefined) this.#stalls.start();
    if (this.#timer === undefined) this.#scheduleCheck(this.#options.silence);
    const connection = this.#connection;
    const early = this.#early?.get(request);
    this.#early?.delete(request);
    if (early !== undefined) settleEnd(early, attempt);
    else if (connection.callThen !== undefined) connection.callThen(request, this.#withCredential(options), attempt);
    else settleEnd(connection.call(request, this.#withCredential(options)), attempt);
  }

  /** Drops the early responses that are left. A session among them is closed; if that fails, it expires. */
  dropEarly(): void {
    const close = async (response: ServiceResponse): Promise<void> => {
      if (response.type !== 'session') return;
      const { group } = this.#options;
      const request = {
        type: 'session',
        group,
        operation: 'close',
        session: response.session,
        acknowledged: 0,
      } as const;
      await this.#connection.call(request, this.#withCredential({}));
    };
    for (const response of this.#early?.values() ?? []) response.then(close).catch(ignoreError);
    this.#early = undefined;
  }

  failure(thrown: unknown, attempt: Attempt): RaftError {
    const error = asRaftError(thrown);
    if (!MAY_BE_LOCAL.has(error.code)) this.onResponse(attempt);
    return this.#withAddress(error);
  }

  /**
   * Requests the node's status. Times out after `timeout` milliseconds, even if the transport hangs.
   * @throws {RaftError}
   */
  status(
    timeout: number,
    request: StatusRequest = { type: 'status', group: this.#options.group },
  ): Promise<StatusResponse> {
    return new Promise((resolve, reject) => {
      const attempt = new Attempt(this, {
        attemptEnded: (response, error) => {
          timer.cancel();
          if (response?.type === 'status') resolve(response);
          else reject(error ?? new InternalError('unexpected response to a status request'));
        },
      });
      const timer = this.#options.clock.setTimer(timeout, () => {
        attempt.fail(new DeadlineExceededError('not_applied', `${this.address} did not report its status in time`));
      });
      this.send(request, { timeout }, attempt);
    });
  }

  /**
   * `status` for the searches of many groups. Sent all at once, their requests would time out at a busy node, and be
   * repeated. So only a few are in flight, and the timeout begins when the request is sent.
   */
  async statusInTurn(timeout: number, request: StatusRequest): Promise<StatusResponse> {
    if (this.#searches < MAX_SEARCHES) this.#searches++;
    else await new Promise<void>((resolve) => this.#waitingSearches.push(resolve));
    try {
      return await this.status(timeout, request);
    } finally {
      const next = this.#waitingSearches.shift();
      if (next === undefined) this.#searches--;
      else next();
    }
  }

  stream(request: StreamRequest, options: CallOptions): AsyncGenerator<StreamItem, void, undefined> {
    return this.#trackStream(() => this.#connection.stream(request, this.#withCredential(options)));
  }

  duplex(
    request: InvokeDuplexRequest,
    messages: AsyncIterable<Uint8Array>,
    options: CallOptions,
  ): AsyncGenerator<StreamItem, void, undefined> {
    return this.#trackStream(() => {
      const responses = this.#connection.duplex?.(request, messages, this.#withCredential(options));
      if (responses !== undefined) return responses;
      const reason = 'the transport of this client does not support duplex calls';
      throw new MethodNotFoundError(request.service, request.method, reason);
    });
  }

  async *#trackStream(begin: () => AsyncIterable<StreamItem>): AsyncGenerator<StreamItem, void, undefined> {
    this.#streams++;
    try {
      yield* begin();
    } finally {
      this.#streams--;
      this.#closeIfDrained();
    }
  }

  /** Takes the link out of use for new calls, and closes it after its last call ends. */
  retire(): void {
    this.#isRetired = true;
    this.#closeIfDrained();
  }

  #closeIfDrained(): void {
    if (this.#isRetired && this.#attempts.length === 0 && this.#streams === 0)
      this.#end('replaced by a new connection');
  }

  #withCredential(options: CallOptions): CallOptions {
    const { credential } = this.#options;
    return credential === undefined ? options : { ...options, credential };
  }

  /** Stops tracking an attempt. A late response to it still shows that the node is alive. */
  forget(attempt: Attempt): void {
    const { position } = attempt;
    if (this.#attempts[position] === attempt) {
      const last = this.#attempts.pop() as Attempt;
      last.position = position;
      if (last !== attempt) this.#attempts[position] = last;
    }
    if (this.#isRetired) this.#closeIfDrained();
  }

  onResponse(attempt: Attempt): void {
    this.#stalls.onResponse(attempt);
    this.#waitingSince = this.#attempts.length > 0 ? this.#options.clock.now() : undefined;
    if (!this.#suspect) return;
    this.#suspect = false;
    this.#options.onCleared(this);
  }

  /** Adds the address to a connection error. If this link has ended, reports its reason instead of the transport's. */
  #withAddress(error: RaftError): RaftError {
    if (this.#closeReason !== undefined && (error.code === 'CLOSED' || error.code === 'UNAVAILABLE')) {
      return this.#unavailable(this.#closeReason, error.outcome);
    }
    return error.code === 'UNAVAILABLE' ? this.#unavailable(error.message, error.outcome, error) : error;
  }

  #unavailable(reason: string, outcome: Outcome, cause?: RaftError): UnavailableError {
    return new UnavailableError(`${this.address}: ${reason}`, outcome, cause);
  }

  #scheduleCheck(delay: number): void {
    const { clock } = this.#options;
    this.#timer = clock.setTimer(delay, () => {
      // Deliver responses that arrived while the event loop was blocked before checking liveness.
      clock.defer(() => {
        this.#timer = undefined;
        this.#checkLiveness();
      });
    });
  }

  #checkLiveness(): void {
    if (!this.isOpen || this.#waitingSince === undefined) return;
    const { clock, silence } = this.#options;
    const quiet = clock.now() - this.#waitingSince;
    const timeout = this.#suspect ? 2 * silence : silence;
    if (quiet < timeout) {
      // At least 1 ms: a rounding remainder would fire without advancing the clock, in an endless loop.
      this.#scheduleCheck(Math.max(1, timeout - quiet));
    } else if (this.#suspect) {
      const { received } = this.#connection;
      if (received === this.#received) {
        this.#end(`it has been silent for ${Math.round(quiet)} ms`);
        return;
      }
      this.#received = received;
      this.#scheduleCheck(silence);
      this.#probe();
    } else {
      this.#suspect = true;
      this.#received = this.#connection.received;
      this.#scheduleCheck(silence);
      this.#probe();
      this.#options.onSuspect(this);
    }
  }

  /** Requests the node's status. A busy node responds late, which clears the suspicion. */
  #probe(): void {
    if (this.#isProbing) return;
    this.#isProbing = true;
    this.status(PROBE_TIMEOUT_FACTOR * this.#options.silence)
      .catch(ignoreError)
      .finally(() => {
        this.#isProbing = false;
      });
  }

  #end(reason: string): void {
    if (!this.isOpen) return;
    this.#closeReason = reason;
    this.#timer?.cancel();
    this.#stalls.stop();
    // The connection is unusable whether or not closing succeeds.
    this.#connection.close().catch(ignoreError);
    this.#options.onEnd(this);
    // Let the transport fail the calls first: it knows which of them were sent.
    this.#options.clock.defer(() => {
      const attempts = this.#attempts;
      this.#attempts = [];
      for (const attempt of attempts) attempt.fail(this.#unavailable(reason, 'unknown'));
    });
  }

  /** Ends the connection; resolves when it has ended. */
  async close(): Promise<void> {
    this.#end('closed by the client');
    await this.#connection.close().catch(ignoreError);
  }
}

function ignoreError(): void {
  // The failure is reported elsewhere.
}

/** Converts a transport error. An unrecognized error has the outcome `unknown`. */
export function asRaftError(error: unknown): RaftError {
  return error instanceof RaftError ? error : new InternalError(`the transport failed: ${errorMessage(error)}`, error);
}
