import type {
  CallOptions,
  GroupId,
  InvokeDuplexRequest,
  InvokeRequest,
  InvokeStreamRequest,
  RaftError,
  StreamItem,
  ToLeader,
} from '@lolraft/raft-core';
import {
  AbortedError,
  CancellableGenerator,
  ClosedError,
  InternalError,
  NotLeaderError,
  OverloadedError,
  UnavailableError,
  backoff,
  onAbort,
  timeoutError,
} from '@lolraft/raft-core/client/internal';
import type { AddressBook } from '../leader/address-book.js';
import type { Call } from './call.js';
import type { CallerOptions, Calls } from './calls.js';
import { OutgoingMessages } from './outgoing-messages.js';
import type { LeaderCalls } from '../leader/leader-calls.js';
import type { LeaderSearch } from '../leader/leader-search.js';
import { asRaftError, type Link } from '../connections/link.js';
import type { Links } from '../connections/links.js';
import type { NodeCalls } from './node-calls.js';
import type { CheckedOptions } from '../options.js';
import { decide } from './retry.js';
import type { LeaderRequest } from '../leader/stand-in.js';

/** The node that a service call goes to, and how often it is tried. */
export interface ServiceCallOptions extends CallerOptions {
  /**
   * True (default): call the leader or, if it cannot be dialled, a node that is connected to it. False: try the nodes
   * in turn until one responds.
   */
  readonly leader?: boolean;
  /** The address of the one node to call, leader or not. The call is not retried. */
  readonly node?: string;
  /** The call is safe to repeat, so it is retried even if an attempt may have had an effect. Default: false. */
  readonly idempotent?: boolean;
  /**
   * The call may block for a long time, as when acquiring a lock. Such calls count against `maxWaiting` instead of
   * `maxInFlight`, so they do not hold up others. Default: false.
   */
  readonly waits?: boolean;
}

/**
 * The options of a stream. `timeout` covers the entire stream, and is unlimited by default. Finding a node is limited
 * by the client's timeout.
 */
export type ServiceStreamOptions = Omit<ServiceCallOptions, 'waits'>;

interface StreamOpener {
  readonly request: InvokeStreamRequest | InvokeDuplexRequest;
  /** Begins the stream at a node. */
  readonly begin: (
    link: Link,
    options: CallOptions,
    target: { readonly toLeader?: ToLeader },
  ) => AsyncIterable<StreamItem>;
}

interface ServiceCallsDeps {
  readonly links: Links;
  readonly search: LeaderSearch;
  readonly addresses: AddressBook;
  readonly nodes: NodeCalls;
  readonly calls: Calls;
  /** Sends ordinary calls to the leader. */
  readonly ordinary: LeaderCalls;
  /** Sends long-running calls to the leader. */
  readonly longRunning: LeaderCalls;
}

type ServiceCallsOptions = Pick<CheckedOptions, 'clock' | 'backoff' | 'timeout' | 'maxWaiting'> & {
  readonly group: GroupId;
};

/** Calls and streams of services that an app has mounted on its nodes. */
export class ServiceCalls {
  readonly #options: ServiceCallsOptions;
  readonly #deps: ServiceCallsDeps;
  /** The number of open streams and long-running calls. */
  #waiting = 0;
  #closed = false;
  readonly #pauses = new Set<() => void>();

  constructor(options: ServiceCallsOptions, deps: ServiceCallsDeps) {
    this.#options = options;
    this.#deps = deps;
  }

  async call(request: InvokeRequest, options: ServiceCallOptions): Promise<Uint8Array> {
    const { leader = true, node, idempotent = false, waits = false } = options;
    const { calls, nodes, search, ordinary, longRunning } = this.#deps;
    const release = waits ? this.#acquireSlot() : undefined;
    try {
      if (leader) search.refresh();
      const toLeader = waits ? longRunning : ordinary;
      const toNode = node === undefined ? nodes : { dispatch: (call: Call) => nodes.sendOnce(call, node) };
      const response = await calls.make(request, options, idempotent, leader && node === undefined ? toLeader : toNode);
      return response.value;
    } finally {
      release?.();
    }
  }

  /** Takes one of the `maxWaiting` slots. @returns a function that releases it. */
  #acquireSlot(): () => void {
    const { maxWaiting } = this.#options;
    if (this.#waiting >= maxWaiting)
      throw new OverloadedError(`${maxWaiting} waiting calls and streams of this client are still open`);
    this.#waiting++;
    return () => {
      this.#waiting--;
    };
  }

  stream(request: InvokeStreamRequest, options: ServiceStreamOptions): AsyncGenerator<Uint8Array, void, undefined> {
    const begin: StreamOpener['begin'] = (link, caller, target) => link.stream({ ...request, ...target }, caller);
    return this.#open({ request, begin }, undefined, options);
  }

  duplex(
    request: InvokeDuplexRequest,
    messages: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
    options: ServiceStreamOptions,
  ): AsyncGenerator<Uint8Array, void, undefined> {
    const outgoing = new OutgoingMessages(messages);
    const begin: StreamOpener['begin'] = (link, caller, target) =>
      link.duplex({ ...request, ...target }, outgoing, caller);
    return this.#open({ request, begin }, outgoing, options);
  }

  #open(
    opener: StreamOpener,
    outgoing: OutgoingMessages | undefined,
    options: ServiceStreamOptions,
  ): CancellableGenerator<Uint8Array> {
    return new CancellableGenerator(
      (signal) => this.#withSlot(opener, outgoing, { ...options, signal }),
      options.signal,
    );
  }

  async *#withSlot(
    opener: StreamOpener,
    outgoing: OutgoingMessages | undefined,
    options: ServiceStreamOptions,
  ): AsyncGenerator<Uint8Array, void, undefined> {
    if (this.#closed) throw new ClosedError('the client');
    const release = this.#acquireSlot();
    try {
      yield* this.#stream(opener, outgoing, options);
    } finally {
      release();
    }
  }

  /**
   * Runs a stream. It retries only until the first item has arrived or the first outgoing message was consumed. After
   * that, only the reader knows where to resume.
   */
  async *#stream(
    { request, begin }: StreamOpener,
    outgoing: OutgoingMessages | undefined,
    { leader = true, node, idempotent = false, ...caller }: ServiceStreamOptions,
  ): AsyncGenerator<Uint8Array, void, undefined> {
    const { clock, timeout, group } = this.#options;
    const needsLeader = leader && node === undefined;
    const invalid = timeoutError(caller.timeout);
    if (invalid !== undefined) throw invalid;
    const end = caller.timeout === undefined ? Infinity : clock.now() + caller.timeout;
    const beginBy = Math.min(end, clock.now() + timeout);
    const method = { type: 'invoke', service: request.service, method: request.method } as const;
    let appFailedAt: string | undefined;
    for (let failures = 1; ; failures++) {
      const link = await this.#link(node, leader ? method : undefined, { ...caller, timeout: beginBy - clock.now() });
      let hasBegun = false;
      try {
        const left = end === Infinity ? undefined : { timeout: end - clock.now() };
        const target = needsLeader ? { toLeader: { group, standIn: this.#deps.search.isStandIn(link) } } : {};
        for await (const item of begin(link, { ...caller, ...left } as CallOptions, target)) {
          if (item.type !== 'invokeItem') throw new InternalError('unexpected item in a service stream');
          hasBegun = true;
          yield item.bytes;
        }
        return;
      } catch (thrown) {
        if (outgoing?.failure !== undefined) throw outgoing.failure.error;
        const error = asRaftError(thrown);
        const decision = decide(error, idempotent);
        if (needsLeader && decision === 'elsewhere') this.#onWrongNode(link, method, error);
        if (outgoing?.hasBegun === true) throw error;
        if (hasBegun || node !== undefined || decision === 'fail') throw error;
        // An app that fails twice on the same node would fail again.
        if (error.code === 'APP_FAILED' && appFailedAt === link.address) throw error;
        if (error.code === 'APP_FAILED') appFailedAt = link.address;
        const delay = backoff(this.#options.backoff, failures, () => clock.random());
        if (clock.now() + delay >= beginBy) throw error;
        await this.#pause(delay, caller.signal);
      }
    }
  }

  #onWrongNode(link: Link, method: LeaderRequest, error: RaftError): void {
    const { search, addresses } = this.#deps;
    const hint = error instanceof NotLeaderError ? error.leader?.address : undefined;
    if (hint === undefined || !search.refused(link, method)) search.lost(link);
    if (hint !== undefined) addresses.learn(hint);
  }

  /** Finds the link for a stream. @param leaderMethod the stream's method, if it must go to the leader. */
  async #link(node: string | undefined, leaderMethod: LeaderRequest | undefined, caller: CallerOptions): Promise<Link> {
    const { calls, links, nodes, search, ordinary } = this.#deps;
    if (caller.signal?.aborted === true) throw new AbortedError('not_applied', caller.signal.reason);
    if (node !== undefined) return links.connectWithin(node, caller.timeout ?? this.#options.timeout, caller.signal);
    const request = { type: 'status', group: this.#options.group } as const;
    if (leaderMethod === undefined) {
      let responder: Link | undefined;
      await calls.make(request, caller, true, {
        dispatch: (call) => nodes.sendToAny(call, (link) => (responder = link)),
      });
      if (responder !== undefined) return responder;
    } else {
      search.refresh();
      // The node that responds is the leader or its stand-in.
      await calls.make(request, caller, true, ordinary.as(leaderMethod));
      const link = search.leader ?? search.standInFor(leaderMethod);
      if (link !== undefined) return link;
    }
    throw new UnavailableError('the selected node has disconnected', 'not_applied');
  }

  #pause(delay: number, signal: AbortSignal | undefined): Promise<void> {
    if (signal?.aborted === true) return Promise.reject(new AbortedError('not_applied', signal.reason));
    return new Promise((resolve, reject) => {
      const end = (settle: () => void): void => {
        timer.cancel();
        this.#pauses.delete(onClose);
        stopListening();
        settle();
      };
      const onClose = (): void => end(() => reject(new ClosedError('the client')));
      const timer = this.#options.clock.setTimer(delay, () => end(resolve));
      this.#pauses.add(onClose);
      const stopListening = onAbort(signal, () => end(() => reject(new AbortedError('not_applied', signal?.reason))));
    });
  }

  /** Refuses new streams, and ends those that wait for a retry. Open streams end with their connections. */
  close(): void {
    this.#closed = true;
    for (const end of [...this.#pauses]) end();
  }
}
