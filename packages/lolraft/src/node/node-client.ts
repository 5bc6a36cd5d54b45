import {
  RaftClient,
  type AnswerEnd,
  type CallerOptions,
  type RaftClientOptions,
  type ReadOptions,
  type ServiceCallOptions,
  type WriteOptions,
} from '@lolraft/raft-client';
import { PermissionDeniedError, type RaftHost } from '@lolraft/raft-core';
import { raceAbort } from '@lolraft/raft-core/client/internal';
import { onlyClusterWithId } from '@lolraft/raft-client/client/internal';
import { hasPortZero, type Network, ownClientTransport } from './network.js';
import type { CheckedOptions } from './options.js';

/** Milliseconds; the longest that timers can wait. */
const NO_TIMEOUT = 2 ** 31 - 1;
/** The most writes that wait for the node to be added. The limits of the client do not count them. */
const MAX_WAITING = 100;

/**
 * The client of a node. The first members of a cluster may start minutes apart, so the default timeout does not apply
 * to writes, reads and service calls that begin before the node has seen a leader. Likewise, such a write
 * waits until a new node has been added, because only then does its certificate have the right to write.
 */
export class NodeClient extends RaftClient {
  #isStarting: boolean;
  /** Resolves once the node is a member, or the client closes. Undefined if no write waits for that. */
  #added: Promise<void> | undefined;
  #resolveAdded: (() => void) | undefined;
  #waiting = 0;

  constructor(options: RaftClientOptions) {
    super(options);
    this.#isStarting = options.timeout === undefined;
    if (this.#isStarting && options.credential === undefined)
      this.#added = new Promise((resolve) => (this.#resolveAdded = resolve));
  }

  /** Retries the writes that were refused because the node was not a member. */
  releaseWrites(): void {
    this.#added = undefined;
    this.#resolveAdded?.();
  }

  override close(): Promise<void> {
    this.releaseWrites();
    return super.close();
  }

  leaderSeen(): void {
    this.#isStarting = false;
  }

  override writeThen(payload: Uint8Array, options: WriteOptions | undefined, end: AnswerEnd): void {
    const added = options?.timeout === undefined ? this.#added : undefined;
    super.writeThen(payload, this.#withTimeout(options), added ? this.#retryAfter(added, options, end) : end);
  }

  override readThen(payload: Uint8Array, options: ReadOptions | undefined, end: AnswerEnd): void {
    super.readThen(payload, this.#withTimeout(options), end);
  }

  override call(
    service: string,
    method: string,
    payload: Uint8Array,
    options?: ServiceCallOptions,
  ): Promise<Uint8Array> {
    return super.call(service, method, payload, this.#withTimeout(options));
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
    return this.#isStarting && options?.timeout === undefined ? { ...options, timeout: NO_TIMEOUT } : options;
  }
}

/** How a node calls its own cluster. */
export function ownClientOptions(
  { address, clusterId }: RaftHost,
  network: Network,
  options: CheckedOptions,
  others: readonly string[] = network.members.map((member) => member.address),
): RaftClientOptions {
  const { timeout, attemptTimeout, credential } = options;
  return {
    transport: onlyClusterWithId(clusterId, ownClientTransport(network, options), { credential }),
    endpoints: [address, ...others.filter((each) => !hasPortZero(each))],
    timeout,
    attemptTimeout,
    credential,
  };
}
