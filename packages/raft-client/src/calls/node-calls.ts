import type { ErrorCode, RaftError } from '@lolraft/raft-core';
import { backoff, hasReason, SlowDialError } from '@lolraft/raft-core/client/internal';
import type { AddressBook } from '../leader/address-book.js';
import type { Call, AttemptCallback } from './call.js';
import { asRaftError, type Link } from '../connections/link.js';
import { isWorthWaiting, type Links } from '../connections/links.js';
import type { CheckedOptions } from '../options.js';
import { decide } from './retry.js';
import { send } from './send.js';

type NodeCallsOptions = Pick<CheckedOptions, 'clock' | 'attemptTimeout' | 'backoff' | 'timeout'>;

/** Errors that concern only one host: another may have the group or method. */
const HOST_SPECIFIC_ERRORS: ReadonlySet<ErrorCode> = new Set<ErrorCode>(['GROUP_NOT_FOUND', 'METHOD_NOT_FOUND']);

/** The number of consecutive calls that go to the same node, so that calls made together are sent together. */
const CALLS_PER_NODE = 32;

const NO_ADDRESSES: readonly string[] = [];

/** One call's pass over the nodes. */
interface Search {
  readonly call: Call;
  readonly onResponse: ((link: Link) => void) | undefined;
  /** The position of the first node to try, modulo the number of addresses. */
  readonly from: number;
  /** The addresses that have failed. */
  tried: readonly string[];
  /** The addresses whose dial goes on. Each is tried once its dial has succeeded. */
  slow: readonly string[];
  /** Whether all errors so far were non-retryable. */
  allPermanent: boolean;
}

/** Sends calls that any node can serve. */
export class NodeCalls {
  readonly #options: NodeCallsOptions;
  readonly #links: Links;
  readonly #addresses: AddressBook;
  /** Counts calls, for round-robin load balancing. */
  #callCount = 0;

  constructor(options: NodeCallsOptions, links: Links, addresses: AddressBook) {
    this.#options = options;
    this.#links = links;
    this.#addresses = addresses;
  }

  dispatch(call: Call): void {
    this.sendToAny(call);
  }

  /**
   * Sends a call to one node, without retries. It waits for a slow dial, but not beyond the client's `timeout`: a
   * longer one is meant for the node's work.
   */
  sendOnce(call: Call, address: string): void {
    const { clock, timeout } = this.#options;
    this.#sendOnce(call, address, Math.min(timeout, call.deadline - clock.now()));
  }

  #sendOnce(call: Call, address: string, timeout: number): void {
    this.#sendTo(call, address, (_call, link, error) => {
      if (link === undefined && isWorthWaiting(error, timeout)) {
        call.slowDial = error;
        this.#sendOnce(call, address, timeout);
      } else if (error !== undefined) call.reject(error);
    });
  }

  /**
   * Tries the nodes in turn, connected ones first, until one responds.
   * @param onResponse receives the link of that node.
   */
  sendToAny(call: Call, onResponse?: (link: Link) => void): void {
    this.#tryNext({
      call,
      onResponse,
      from: Math.floor(this.#callCount++ / CALLS_PER_NODE),
      tried: NO_ADDRESSES,
      slow: NO_ADDRESSES,
      allPermanent: true,
    });
  }

  #tryNext(search: Search): void {
    const address = this.#nextAddress(search);
    if (address === undefined) this.#retryLater(search);
    else this.#sendTo(search.call, address, (_, link, error) => this.#onAttemptEnded(search, address, link, error));
  }

  #onAttemptEnded(search: Search, address: string, link: Link | undefined, error: RaftError | undefined): void {
    const { call, onResponse } = search;
    if (error === undefined) {
      if (link !== undefined) onResponse?.(link);
      return;
    }
    const isFinal = !HOST_SPECIFIC_ERRORS.has(error.code) && decide(error, call.repeatable) === 'fail';
    if (isFinal || hasReason(error, 'GROUP_DELETED')) {
      call.reject(error);
      return;
    }
    if (error.retryable) search.allPermanent = false;
    if (link === undefined && error instanceof SlowDialError) search.slow = [...search.slow, address];
    else search.tried = [...search.tried, address];
    call.failed(error);
    this.#tryNext(search);
  }

  /** The next address to try. Undefined once all have been tried. */
  #nextAddress({ from, tried, slow }: Search): string | undefined {
    const { all } = this.#addresses;
    let other: string | undefined;
    for (let i = 0; i < all.length; i++) {
      const address = all[(from + i) % all.length] as string;
      if (tried.includes(address)) continue;
      if (this.#links.get(address) !== undefined) return address;
      if (!slow.includes(address)) other ??= address;
    }
    return other;
  }

  /** After all nodes have failed, backs off and starts over, unless no error was retryable. */
  #retryLater({ call, onResponse, allPermanent }: Search): void {
    const { clock } = this.#options;
    const { lastError } = call;
    if (allPermanent && lastError !== undefined) {
      this.#addresses.findMore((hasMore) => (hasMore ? this.sendToAny(call, onResponse) : call.reject(lastError)));
      return;
    }
    const wait = backoff(this.#options.backoff, call.failures, () => clock.random());
    call.pause(clock, wait, () => this.sendToAny(call, onResponse));
  }

  /** @param ended has no link if the call was not sent. */
  #sendTo(call: Call, address: string, ended: AttemptCallback<Link | undefined>): void {
    const link = this.#links.get(address);
    if (link === undefined) this.#connectFor(call, address, ended);
    else this.#send(call, link, ended);
  }

  #connectFor(call: Call, address: string, ended: AttemptCallback<Link | undefined>): void {
    this.#links.connect(address).then(
      (connected) => this.#send(call, connected, ended),
      (error: unknown) => ended(call, undefined, call.isSettled ? undefined : asRaftError(error)),
    );
  }

  #send(call: Call, link: Link, ended: AttemptCallback<Link | undefined>): void {
    if (call.isSettled) ended(call, undefined, undefined);
    else send(call, link, this.#options, ended);
  }
}
