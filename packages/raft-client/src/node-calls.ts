import type { ErrorCode, RaftError } from '@lolraft/raft-core';
import type { AddressBook } from './address-book.js';
import { backoff } from './backoff.js';
import type { Call, Ended } from './call.js';
import { asRaftError, type Link } from './link.js';
import type { Links } from './links.js';
import type { CheckedOptions } from './options.js';
import { decide } from './retry.js';
import { send } from './send.js';

type NodeCallsOptions = Pick<CheckedOptions, 'clock' | 'attemptTimeout' | 'backoff'>;

/** Errors that concern only one host: another may have the group or method. */
const OF_THE_HOST: ReadonlySet<ErrorCode> = new Set<ErrorCode>(['GROUP_NOT_FOUND', 'METHOD_NOT_FOUND']);

/** The number of consecutive calls that go to the same node, so that calls made together are sent together. */
const RUN = 32;

const NOBODY: readonly string[] = [];

/** One call's pass over the nodes. */
interface Search {
  readonly call: Call;
  readonly onAnswer: ((link: Link) => void) | undefined;
  /** The position of the first node to try, modulo the number of addresses. */
  readonly from: number;
  /** The addresses that have failed. */
  asked: readonly string[];
  /** Whether all errors so far were non-retryable. */
  onlyHopeless: boolean;
}

/** Sends calls that any node can serve. */
export class NodeCalls {
  readonly #options: NodeCallsOptions;
  readonly #links: Links;
  readonly #addresses: AddressBook;
  /** Counts calls, for round-robin load balancing. */
  #turn = 0;

  constructor(options: NodeCallsOptions, links: Links, addresses: AddressBook) {
    this.#options = options;
    this.#links = links;
    this.#addresses = addresses;
  }

  dispatch(call: Call): void {
    this.askAnybody(call);
  }

  /** Sends a call to one node, without retries. */
  askOnce(call: Call, address: string): void {
    this.#ask(call, address, (_call, _link, error) => {
      if (error !== undefined) call.reject(error);
    });
  }

  /**
   * Tries the nodes in turn, connected ones first, until one responds.
   * @param onAnswer receives the link of that node.
   */
  askAnybody(call: Call, onAnswer?: (link: Link) => void): void {
    this.#askNext({ call, onAnswer, from: Math.floor(this.#turn++ / RUN), asked: NOBODY, onlyHopeless: true });
  }

  #askNext(search: Search): void {
    const address = this.#nextOf(search);
    if (address === undefined) this.#pause(search);
    else this.#ask(search.call, address, (_, link, error) => this.#asked(search, address, link, error));
  }

  #asked(search: Search, address: string, link: Link | undefined, error: RaftError | undefined): void {
    const { call, onAnswer } = search;
    if (error === undefined) {
      if (link !== undefined) onAnswer?.(link);
      return;
    }
    if (!OF_THE_HOST.has(error.code) && decide(error, call.repeatable) === 'fail') {
      call.reject(error);
      return;
    }
    if (error.retryable) search.onlyHopeless = false;
    search.asked = [...search.asked, address];
    call.failed(error);
    this.#askNext(search);
  }

  /** The next address to try. Undefined once all have been tried. */
  #nextOf({ from, asked }: Search): string | undefined {
    const { all } = this.#addresses;
    let other: string | undefined;
    for (let i = 0; i < all.length; i++) {
      const address = all[(from + i) % all.length] as string;
      if (asked.includes(address)) continue;
      if (this.#links.get(address) !== undefined) return address;
      other ??= address;
    }
    return other;
  }

  /** After all nodes have failed, backs off and starts over, unless no error was retryable. */
  #pause({ call, onAnswer, onlyHopeless }: Search): void {
    const { clock } = this.#options;
    if (onlyHopeless && call.lastError !== undefined) {
      call.reject(call.lastError);
      return;
    }
    const wait = backoff(this.#options.backoff, call.failures, () => clock.random());
    call.pause(clock, wait, () => this.askAnybody(call, onAnswer));
  }

  /** @param ended has no link if the call was not sent. */
  #ask(call: Call, address: string, ended: Ended<Link | undefined>): void {
    const link = this.#links.get(address);
    if (link === undefined) this.#connectFor(call, address, ended);
    else this.#send(call, link, ended);
  }

  #connectFor(call: Call, address: string, ended: Ended<Link | undefined>): void {
    this.#links.connect(address).then(
      (connected) => this.#send(call, connected, ended),
      (error: unknown) => ended(call, undefined, call.isSettled ? undefined : asRaftError(error)),
    );
  }

  #send(call: Call, link: Link, ended: Ended<Link | undefined>): void {
    if (call.isSettled) ended(call, undefined, undefined);
    else send(call, link, this.#options, ended);
  }
}
