import {
  RaftClient,
  type AnswerEnd,
  type CallerOptions,
  type RaftClientOptions,
  type ReadOptions,
  type ServiceCallOptions,
  type WriteOptions,
} from '@lolraft/raft-client';
import { AbortedError, PermissionDeniedError, RaftError, type RaftHost, RemovedError } from '@lolraft/raft-core';
import { raceAbort } from '@lolraft/raft-core/client/internal';
import { onlyClusterWithId } from '@lolraft/raft-client/client/internal';
import { hasPortZero, type Network, ownClientTransport } from './network.js';
import type { CheckedOptions } from './options.js';

/** Milliseconds; the longest that timers can wait. */
const NO_TIMEOUT = 2 ** 31 - 1;
/** The most writes that wait for the node to be added. The limits of the client do not count them. */
const MAX_WAITING = 100;

/** What the group of a node shows of its start. */
export interface Standing {
  readonly hasLeader: boolean;
  /** Whether its store has ever had a leader, also before this start. */
  readonly hasHadLeader: boolean;
  readonly isMember: boolean;
  /** Why the group has stopped. */
  readonly failure: RaftError | undefined;
}

/**
 * The client of a node. A call without a timeout of its own may wait for the start of the node in two ways:
 *
 * - The first members of a cluster may start minutes apart. So a call has no timeout if it begins while the node's
 *   store has never had a leader.
 * - The certificate of a new node may write only once the node is a member. So a refused write waits for that.
 *
 * A removed node sees no leader and is never added, so its removal ends both waits.
 */
export class NodeClient extends RaftClient {
  /** Whether calls treat the node as starting. Until the node sees a leader, it may yet learn of its removal. */
  #isStarting: boolean;
  #hasHadLeader = false;
  /** Resolves once the node is a member or has stopped, or the client closes. Undefined if no write waits for that. */
  #added: Promise<void> | undefined;
  #resolveAdded: (() => void) | undefined;
  #waiting = 0;
  /** Aborts the calls of a starting node. Its reason is the `RemovedError`. */
  readonly #removal = new AbortController();

  constructor(options: RaftClientOptions) {
    super(options);
    this.#isStarting = options.timeout === undefined;
    if (this.#isStarting && options.credential === undefined)
      this.#added = new Promise((resolve) => (this.#resolveAdded = resolve));
  }

  /** Updates the waits from the state of the node's group. Call it at the start, and after each change. */
  updateStanding({ hasLeader, hasHadLeader, isMember, failure }: Standing): void {
    this.#hasHadLeader ||= hasHadLeader;
    if (failure instanceof RemovedError) this.#removal.abort(failure);
    else if (hasLeader) this.#isStarting = false;
    if (isMember || failure !== undefined) this.#releaseWrites();
  }

  /** Whether a call that begins now, and has no timeout of its own, gets none. */
  get hasNoTimeout(): boolean {
    return this.#isStarting && !this.#hasHadLeader;
  }

  override close(): Promise<void> {
    this.#releaseWrites();
    return super.close();
  }

  override writeThen(payload: Uint8Array, options: WriteOptions | undefined, end: AnswerEnd): void {
    const added = options?.timeout === undefined ? this.#added : undefined;
    const retrying = added ? this.#retryAfter(added, options, end) : end;
    super.writeThen(payload, this.#withTimeout(options), this.#withRemoval(retrying));
  }

  override readThen(payload: Uint8Array, options: ReadOptions | undefined, end: AnswerEnd): void {
    super.readThen(payload, this.#withTimeout(options), this.#withRemoval(end));
  }

  override call(
    service: string,
    method: string,
    payload: Uint8Array,
    options?: ServiceCallOptions,
  ): Promise<Uint8Array> {
    return super.call(service, method, payload, this.#withTimeout(options)).catch((error: unknown) => {
      throw removalOr(error);
    });
  }

  /** Retries the writes that were refused because the node was not a member. */
  #releaseWrites(): void {
    this.#added = undefined;
    this.#resolveAdded?.();
  }

  #withRemoval(end: AnswerEnd): AnswerEnd {
    if (!this.#isStarting) return end;
    return {
      resolve: (answer) => end.resolve(answer),
      reject: (error, request) => end.reject(removalOr(error), request),
    };
  }

  #retryAfter(added: Promise<void>, options: WriteOptions | undefined, end: AnswerEnd): AnswerEnd {
    return {
      resolve: (answer) => end.resolve(answer),
      reject: (error, request) => {
        if (error instanceof PermissionDeniedError && error.outcome === 'not_applied' && this.#waiting++ < MAX_WAITING)
          raceAbort(added, options?.signal)
            .then(() => this.writeThen(request.payload, options, end))
            .catch((failure: unknown) => end.reject(failure, request));
        else end.reject(error, request);
      },
    };
  }

  #withTimeout<O extends CallerOptions>(options: O | undefined): O | CallerOptions | undefined {
    if (!this.#isStarting || options?.timeout !== undefined) return options;
    const signal = AbortSignal.any([this.#removal.signal, ...(options?.signal === undefined ? [] : [options.signal])]);
    return this.#hasHadLeader ? { ...options, signal } : { ...options, timeout: NO_TIMEOUT, signal };
  }
}

/** Reports an abort by the removal as that removal. It keeps the outcome, since another member may have the write. */
function removalOr(error: unknown): unknown {
  if (!(error instanceof AbortedError && error.cause instanceof RemovedError)) return error;
  const { outcome, cause } = error;
  return outcome === cause.outcome ? cause : new RaftError(cause.code, cause.message, { outcome, cause });
}

/** How a node calls its own cluster. */
export function ownClientOptions(
  { address, clusterId, copyGuard }: RaftHost,
  network: Network,
  options: CheckedOptions,
  others: readonly string[] = network.members.map((member) => member.address),
): RaftClientOptions {
  const { timeout, attemptTimeout, credential } = options;
  return {
    transport: onlyClusterWithId(clusterId, copyGuard.ownTransport(ownClientTransport(network, options)), {
      credential,
    }),
    endpoints: [address, ...others.filter((each) => !hasPortZero(each))],
    timeout,
    attemptTimeout,
    credential,
  };
}
