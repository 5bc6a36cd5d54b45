import type { RaftError, ResponseEnd, ServiceResponse } from '@lolraft/raft-core';

/** An attempt's view of the link that it is sent on. */
export interface AttemptLink {
  forget(attempt: Attempt): void;
  /** Called when the node responds, even to an abandoned attempt. */
  onResponse(attempt: Attempt): void;
  /** Called when the transport fails a call. @returns the error to report to the caller. */
  failure(thrown: unknown, attempt: Attempt): RaftError;
}

/** Receives the result of an attempt. */
export interface AttemptOwner {
  /** Both arguments are undefined if the attempt was abandoned. */
  attemptEnded(response: ServiceResponse | undefined, error: RaftError | undefined): void;
}

/** One transmission of a request. It ends once: with a response, with an error, or by being abandoned. */
export class Attempt implements ResponseEnd {
  /** The position in the link's list of attempts. */
  position = -1;
  /** When the link took it, on the client's clock. */
  sentAt = -Infinity;
  /** Called repeatedly while the attempt is stalled: see `StallDetector`. */
  onStall: (() => void) | undefined;
  readonly #link: AttemptLink;
  #owner: AttemptOwner | undefined;

  constructor(link: AttemptLink, owner: AttemptOwner) {
    this.#link = link;
    this.#owner = owner;
  }

  /** Called by the transport. */
  resolve(response: ServiceResponse): void {
    this.#link.forget(this);
    this.#link.onResponse(this);
    this.#finish(response, undefined);
  }

  /** Called by the transport. */
  reject(thrown: unknown): void {
    this.#link.forget(this);
    this.#finish(undefined, this.#link.failure(thrown, this));
  }

  fail(error: RaftError): void {
    this.#link.forget(this);
    this.#finish(undefined, error);
  }

  /** Ends the attempt and ignores any later result. */
  abandon(): void {
    this.#link.forget(this);
    this.#finish(undefined, undefined);
  }

  #finish(response: ServiceResponse | undefined, error: RaftError | undefined): void {
    const owner = this.#owner;
    this.#owner = undefined;
    this.onStall = undefined;
    owner?.attemptEnded(response, error);
  }
}
