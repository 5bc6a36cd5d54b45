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

/** A node that does not have what is asked for says nothing of the others. */
const OF_THE_HOST: ReadonlySet<ErrorCode> = new Set<ErrorCode>(['GROUP_NOT_FOUND', 'METHOD_NOT_FOUND']);

/** So many calls go to one node before the next one has its turn: what is asked together goes on its way together. */
const RUN = 32;

const NOBODY: readonly string[] = [];

/** One way through the nodes, for one call. */
interface Search {
  readonly call: Call;
  readonly onAnswer: ((link: Link) => void) | undefined;
  /** The node whose turn it is; counted on and on. */
  readonly from: number;
  /** Those that have failed. */
  asked: readonly string[];
  /** No node that was asked can ever answer it. */
  onlyHopeless: boolean;
}

/** Takes calls to nodes that need not lead. */
export class NodeCalls {
  readonly #options: NodeCallsOptions;
  readonly #links: Links;
  readonly #addresses: AddressBook;
  /** Counts calls: nodes share the work. */
  #turn = 0;

  constructor(options: NodeCallsOptions, links: Links, addresses: AddressBook) {
    this.#options = options;
    this.#links = links;
    this.#addresses = addresses;
  }

  /** Takes a call to any node. */
  dispatch(call: Call): void {
    this.askAnybody(call);
  }

  /** Asks one node, once. */
  askOnce(call: Call, address: string): void {
    this.#ask(call, address, (_call, _link, error) => {
      if (error !== undefined) call.reject(error);
    });
  }

  /**
   * Asks one node after the other, until one answers; those that are connected first.
   * @param onAnswer is told which.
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

  /** Undefined once all are asked. */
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

  /** All have failed: they are asked again after a while, if that may help. */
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
