import {
  RaftClient,
  type AnswerEnd,
  type CallerOptions,
  type RaftClientOptions,
  type ReadOptions,
  type ServiceCallOptions,
  type WriteOptions,
} from '@lolraft/raft-client';
import type { RaftHost } from '@lolraft/raft-core';
import { onlyClusterWithId } from '@lolraft/raft-client/client/internal';
import { hasPortZero, type Network, ownClientTransport } from './network.js';
import type { CheckedOptions } from './options.js';

/** Milliseconds; the longest that timers can wait. */
const NO_TIMEOUT = 2 ** 31 - 1;

/**
 * The client of a node. The first members of a cluster may start minutes apart, so the default timeout does not apply
 * to writes, reads and service calls that begin before the node has seen a leader.
 */
export class NodeClient extends RaftClient {
  #isStarting: boolean;

  constructor(options: RaftClientOptions) {
    super(options);
    this.#isStarting = options.timeout === undefined;
  }

  leaderSeen(): void {
    this.#isStarting = false;
  }

  override writeThen(payload: Uint8Array, options: WriteOptions | undefined, end: AnswerEnd): void {
    super.writeThen(payload, this.#withTimeout(options), end);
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
