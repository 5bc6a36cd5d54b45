// A node's own commands and queries wait for the end of its takeover, so that they meet no old code: see `Takeover`.
//
// The rules:
// 1. A held call is not sent, so its failure has the outcome `not_applied`. The calls of a key keep their order.
// 2. The timeout of a call includes the wait. A call without one waits for the client's timeout at most, and then has
//    that timeout again. If the client sets no timeout yet, it waits until the takeover ends.
import type { CallerOptions } from '@lolraft/raft-client';
import {
  AbortedError,
  ClosedError,
  DeadlineExceededError,
  systemClock,
  waitAtMost,
  waitFor,
} from '@lolraft/raft-core/client/internal';
import { versionPending } from '../errors.js';
import type { CallHold } from '../status.js';

/** @internal The node whose calls a client makes. */
export interface OwnNode {
  /** @param key the shard key, or undefined without shards. */
  readonly callHold: (key: string | undefined) => CallHold | undefined;
  /** Whether a call that begins now has no default timeout. */
  readonly hasNoTimeout: () => boolean;
}

/** Milliseconds between two looks at a hold, while calls wait. */
const POLL_INTERVAL = 5;
const clock = systemClock();

export class HeldCalls {
  readonly #node: OwnNode;
  readonly #timeout: number;
  /** By key: resolves at the end of its hold. */
  readonly #ends = new Map<string | undefined, Promise<void>>();
  readonly #closed = new AbortController();

  constructor(node: OwnNode, timeout: number) {
    this.#node = node;
    this.#timeout = timeout;
  }

  holds(key: string | undefined): boolean {
    return this.#ends.has(key) || this.#node.callHold(key) !== undefined;
  }

  /** Resolves with the options of the call that may now be sent. @throws {RaftError} */
  async wait<O extends CallerOptions>(key: string | undefined, options: O): Promise<O> {
    const { signal, timeout } = options;
    const startedAt = clock.now();
    const end = this.#ends.get(key) ?? this.#poll(key);
    this.#ends.set(key, end);
    await waitAtMost(clock, end, timeout ?? (this.#node.hasNoTimeout() ? Infinity : this.#timeout), signal);
    if (this.#closed.signal.aborted) throw new ClosedError('the node');
    if (signal?.aborted === true) throw new AbortedError('not_applied', signal.reason);
    const hold = this.#node.callHold(key);
    if (hold === 'asking')
      throw versionPending('the leader has older commands, and this node has not taken over yet: retry the call');
    if (hold !== undefined) throw new DeadlineExceededError('not_applied', hold.obstacle);
    return timeout === undefined ? options : { ...options, timeout: timeout - (clock.now() - startedAt) };
  }

  close(): void {
    this.#closed.abort();
  }

  async #poll(key: string | undefined): Promise<void> {
    const { signal } = this.#closed;
    do await waitFor(clock, POLL_INTERVAL, signal);
    while (!signal.aborted && this.#node.callHold(key) !== undefined);
    this.#ends.delete(key);
  }
}
