import { errorMessage } from '../../internal/error-message.js';
import {
  AbortedError,
  ClosedError,
  DeadlineExceededError,
  InternalError,
  type LeaderHint,
  NotLeaderError,
  OverloadedError,
  UnavailableError,
  type Outcome,
  type RaftError,
} from '../../model/errors.js';
import type { GroupId, NodeId } from '../../model/ids.js';
import type {
  ChangeMembershipRequest,
  InvokeRequest,
  ServiceResponse,
  SessionRequest,
  TransferLeadershipRequest,
  WriteRequest,
} from '../../model/service.js';
import type { Clock, Timer } from '../../ports/clock.js';
import type { CallContext, ClientConnection, ClientTransport } from '../../ports/transport.js';
import { errorBeforeStart } from './bounded-call.js';
import { asRaftError, notApplied } from './call-errors.js';
import type { CallerOptions } from './call-options.js';
import type { HostLimits } from '../limits.js';
import { Dialler, SlowDialError } from './dialler.js';

export interface ForwardOptions {
  /** Dials the leader at its address in the configuration, with this transport's credentials and certificates. */
  readonly transport: ClientTransport;
  /** Milliseconds that connecting may take. Default: until the deadline of a write, and otherwise 2,000. */
  readonly connectTimeout?: number;
  /** Whether to forward the calls of remote clients as well as those of this process. Default: true. */
  readonly clients?: boolean;
  /**
   * Whether a forwarded write ends only when this node has applied it too, so that its local reads show it: false.
   * Writes with `acknowledge: 'commit'` do not wait.
   */
  readonly readYourWrites?: boolean;
}

/** The requests that can be forwarded to the leader. */
type Request = WriteRequest | SessionRequest | ChangeMembershipRequest | TransferLeadershipRequest | InvokeRequest;
type ResponseTo<R extends Request> = Extract<ServiceResponse, { readonly type: R['type'] }>;
export type Forward = <R extends Request>(request: R, options: CallerOptions) => Promise<ResponseTo<R>>;

interface ForwardedCall {
  /** Undefined for a service call, which a leader change does not end. */
  readonly group: GroupId | undefined;
  readonly leader: string;
  readonly fail: (errorOf: (outcome: Outcome) => RaftError) => void;
  readonly timeOut: (errorOf: (outcome: Outcome) => RaftError) => void;
  /** Set once the call's target no longer seems to be the leader. The call fails when it fires. */
  graceTimer: Timer | undefined;
}

/** A connection and its number of pending calls. */
interface PooledConnection {
  readonly connection: Promise<ClientConnection>;
  calls: number;
  /** When the last response arrived. */
  lastResponseAt: number;
  /** A retired connection takes no new calls, and closes after its last one. */
  retired: boolean;
}

/**
 * Forwards calls from a follower to the leader. A forwarded call is never forwarded again, so there are no loops. A
 * call that was sent but got no response has the outcome `unknown`.
 *
 * The limits are those of a group's writes. A call ends at its deadline, on abort, or soon after its target is known
 * to have lost leadership.
 */
export class Forwarder {
  readonly readYourWrites: boolean;
  readonly #dialler: Dialler;
  readonly #clients: boolean;
  readonly #limits: () => HostLimits;
  readonly #clock: Clock;
  readonly #pool = new Map<string, PooledConnection>();
  readonly #calls = new Set<ForwardedCall>();
  #isClosed = false;
  #bytes = 0;

  constructor(options: ForwardOptions, limits: () => HostLimits, clock: Clock) {
    const { transport, connectTimeout, clients = true } = options;
    this.readYourWrites = options.readYourWrites === true;
    const onLate = (address: string, connection: ClientConnection): void =>
      void this.#add(address, Promise.resolve(connection));
    this.#dialler = new Dialler({ transport, clock, connectTimeout, owner: 'the node', onLate });
    this.#clients = clients;
    this.#limits = limits;
    this.#clock = clock;
  }

  get count(): number {
    return this.#calls.size;
  }

  /** The function that forwards a call which failed here with `error`. Undefined if the caller must get the error. */
  target(error: unknown, origin: CallContext | undefined): Forward | undefined {
    return error instanceof NotLeaderError ? this.to(error.leader, origin) : undefined;
  }

  /** Like `target`, but without an error: constructing one takes longer than forwarding the call. */
  to(leader: LeaderHint | undefined, origin: CallContext | undefined): Forward | undefined {
    if (leader === undefined || leader.address === '' || origin?.forwarded === true) return undefined;
    if (!this.#clients && origin !== undefined && origin.isLocal !== true) return undefined;
    return (request, options) => this.#forward(leader, request, options, origin);
  }

  async #forward<R extends Request>(
    leader: LeaderHint,
    request: R,
    options: CallerOptions,
    origin: CallContext | undefined,
  ): Promise<ResponseTo<R>> {
    const signal = origin?.signal ?? options.signal;
    const timeout = origin?.remaining ?? options.timeout;
    const refusal = this.#refusal(request) ?? errorBeforeStart({ signal, timeout });
    if (refusal !== undefined) throw refusal;
    const bytes = bytesOf(request);
    this.#bytes += bytes;
    try {
      const credential = origin?.credential ?? options.credential;
      const response = await this.#call(leader, request, { signal, timeout, credential }, origin);
      if (response.type !== request.type)
        throw new InternalError(`unexpected response to a ${request.type} from ${leader.address}`);
      return response as ResponseTo<R>;
    } finally {
      this.#bytes -= bytes;
    }
  }

  #refusal(request: Request): RaftError | undefined {
    if (this.#isClosed) return new ClosedError('the node');
    const { maxPendingWrites, maxPendingWriteBytes } = this.#limits();
    if (this.#calls.size >= maxPendingWrites || this.#bytes + bytesOf(request) > maxPendingWriteBytes)
      return new OverloadedError('too many forwarded calls are waiting for the leader');
    return undefined;
  }

  #call(
    { id: leader, address }: LeaderHint,
    request: Request,
    { signal, timeout, credential }: CallerOptions,
    origin: CallContext | undefined,
  ): Promise<ServiceResponse> {
    const clock = this.#clock;
    const deadline = timeout === undefined ? undefined : clock.now() + timeout;
    return new Promise((resolve, reject) => {
      const giveUp = new AbortController();
      const pooled = this.#connectionTo(address);
      let sentAt: number | undefined;
      const end = (settle: () => void): void => {
        if (!this.#calls.delete(call)) return;
        timer?.cancel();
        call.graceTimer?.cancel();
        signal?.removeEventListener('abort', onAbort);
        settle();
        pooled.calls--;
        if (pooled.retired && pooled.calls === 0) void pooled.connection.then(closeQuietly, () => undefined);
      };
      const fail: ForwardedCall['fail'] = (errorOf) => {
        end(() => {
          reject(errorOf(sentAt === undefined ? 'not_applied' : 'unknown'));
          giveUp.abort();
        });
      };
      /** Fails the call. Also retires the connection if no response has arrived since the call was sent. */
      const timeOut: ForwardedCall['timeOut'] = (errorOf) => {
        if (sentAt !== undefined && pooled.lastResponseAt < sentAt) this.#retire(address, pooled);
        fail(errorOf);
      };
      const onAbort = (): void => {
        fail((outcome) => new AbortedError(outcome, signal?.reason));
      };
      const call: ForwardedCall = {
        group: request.type === 'invoke' ? undefined : request.group,
        leader,
        fail,
        timeOut,
        graceTimer: undefined,
      };
      this.#calls.add(call);
      pooled.calls++;
      const timer =
        timeout === undefined
          ? undefined
          : clock.setTimer(timeout, () => {
              timeOut((outcome) => new DeadlineExceededError(outcome));
            });
      signal?.addEventListener('abort', onAbort, { once: true });
      pooled.connection.then(
        (connection) => {
          if (!this.#calls.has(call)) return;
          sentAt = clock.now();
          connection
            .call(request, {
              forwarded: true,
              signal: giveUp.signal,
              ...(deadline === undefined ? undefined : { timeout: Math.max(1, deadline - sentAt) }),
              ...(origin?.traceparent === undefined ? undefined : { traceparent: origin.traceparent }),
              ...(origin?.tracestate === undefined ? undefined : { tracestate: origin.tracestate }),
              ...(credential === undefined ? undefined : { credential }),
            })
            .then(
              (response) => {
                pooled.lastResponseAt = clock.now();
                end(() => {
                  resolve(response);
                });
              },
              (error: unknown) => {
                end(() => {
                  reject(asRaftError(error, 'the transport failed'));
                });
              },
            );
        },
        (error: unknown) => {
          end(() => {
            // A call waits for a slow dial only if both its deadline and a leader change would end the wait.
            const mayWait = deadline !== undefined && call.group !== undefined && call.graceTimer === undefined;
            if (error instanceof SlowDialError && mayWait) {
              const rest = { signal, credential, timeout: Math.max(0, deadline - clock.now()) };
              resolve(this.#call({ id: leader, address }, request, rest, origin));
            } else reject(dialFailure(address, error));
          });
        },
      );
    });
  }

  /** One connection for each address, made when it is needed. */
  #connectionTo(address: string): PooledConnection {
    return this.#pool.get(address) ?? this.#add(address, this.#dialler.connect(address));
  }

  #add(address: string, connection: Promise<ClientConnection>): PooledConnection {
    const pooled: PooledConnection = { connection, calls: 0, lastResponseAt: -Infinity, retired: false };
    this.#pool.set(address, pooled);
    const forget = (): void => {
      if (this.#pool.get(address) === pooled) this.#pool.delete(address);
    };
    // A failed dial is forgotten before its calls are notified, because they may dial again.
    connection.then(({ closed }) => closed.then(forget, forget), forget);
    return pooled;
  }

  #retire(address: string, pooled: PooledConnection): void {
    if (this.#pool.get(address) === pooled) this.#pool.delete(address);
    pooled.retired = true;
    if (pooled.calls === 0) void pooled.connection.then(closeQuietly, () => undefined);
  }

  /**
   * Gives calls to any node other than `leader` another `graceTimer` milliseconds, because a former leader can still
   * respond for entries that it committed. If that node turns out to lead after all, the timer is cancelled.
   */
  leaderChanged(group: GroupId, leader: NodeId | undefined, gracePeriod: number): void {
    for (const call of this.#calls) {
      if (call.group !== group) continue;
      if (call.leader === leader) {
        call.graceTimer?.cancel();
        call.graceTimer = undefined;
        continue;
      }
      call.graceTimer ??= this.#clock.setTimer(gracePeriod, () => {
        call.timeOut(
          (outcome) => new UnavailableError('the call was forwarded to a node that is no longer the leader', outcome),
        );
      });
    }
  }

  /** Retires the connections to all other addresses. */
  keep(addresses: ReadonlySet<string>): void {
    for (const [address, pooled] of [...this.#pool]) if (!addresses.has(address)) this.#retire(address, pooled);
  }

  /** Settles every call, and ends every connection. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#dialler.close();
    const pool = [...this.#pool.values()];
    this.#pool.clear();
    for (const call of [...this.#calls]) call.fail((outcome) => new ClosedError('the node', outcome));
    await Promise.all(pool.map(({ connection }) => connection.then(closeQuietly, () => undefined)));
  }
}

function dialFailure(address: string, error: unknown): RaftError {
  return error instanceof Error && 'code' in error
    ? notApplied(asRaftError(error, 'the transport failed'))
    : new UnavailableError(`${address} cannot be reached: ${errorMessage(error)}`, 'not_applied', error);
}

function bytesOf(request: Request): number {
  return request.type === 'write' || request.type === 'invoke' ? request.payload.length : 0;
}

/** Ignores errors: no call depends on the connection any more. */
function closeQuietly(connection: ClientConnection): Promise<void> {
  return connection.close().catch(() => undefined);
}
