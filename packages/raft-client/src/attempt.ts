import type { RaftError, ResponseEnd, ServiceResponse } from '@lolraft/raft-core';

/** What an attempt needs of the link that it is sent on. */
export interface AttemptLink {
  forget(attempt: Attempt): void;
  /** The node has answered, whether anybody still waits or not. */
  heard(): void;
  /** The transport has failed a call. @returns what its caller is to be told. */
  failure(thrown: unknown): RaftError;
}

/** Who has made an attempt. */
export interface AttemptOwner {
  /** Both are undefined if nobody waits for it any more. */
  attemptEnded(response: ServiceResponse | undefined, error: RaftError | undefined): void;
}

/** One sending of a request. It ends once: with an answer, with an error, or because nobody waits for it any more. */
export class Attempt implements ResponseEnd {
  /** Among those of its link. */
  place = -1;
  readonly #link: AttemptLink;
  #owner: AttemptOwner | undefined;

  constructor(link: AttemptLink, owner: AttemptOwner) {
    this.#link = link;
    this.#owner = owner;
  }

  /** For the transport. */
  resolve(response: ServiceResponse): void {
    this.#link.forget(this);
    this.#link.heard();
    this.#finish(response, undefined);
  }

  /** For the transport. */
  reject(thrown: unknown): void {
    this.#link.forget(this);
    this.#finish(undefined, this.#link.failure(thrown));
  }

  fail(error: RaftError): void {
    this.#link.forget(this);
    this.#finish(undefined, error);
  }

  /** Whatever still comes is ignored. */
  abandon(): void {
    this.#link.forget(this);
    this.#finish(undefined, undefined);
  }

  #finish(response: ServiceResponse | undefined, error: RaftError | undefined): void {
    const owner = this.#owner;
    this.#owner = undefined;
    owner?.attemptEnded(response, error);
  }
}
