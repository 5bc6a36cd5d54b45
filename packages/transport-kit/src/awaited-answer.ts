import type { QueryRequest, ResponseEnd, ServiceResponse } from '@lolraft/raft-core';
import { loudly } from './fail-loudly.js';
import type { ServedCall } from './served-call.js';

const SETTLED = Promise.resolve();

/**
 * The settled calls of a connection. A handler responds in the middle of its own work, so responses are collected and
 * delivered together in a microtask.
 */
export class GivenAnswers {
  readonly #handOn: (answer: AwaitedAnswer) => void;
  #given: AwaitedAnswer[] = [];

  constructor(handOn: (answer: AwaitedAnswer) => void) {
    this.#handOn = handOn;
  }

  add(answer: AwaitedAnswer): void {
    // Node's `queueMicrotask` costs several times as much.
    if (this.#given.push(answer) === 1) void SETTLED.then(this.#handOnAll);
  }

  readonly #handOnAll = (): void => {
    const given = this.#given;
    this.#given = [];
    for (const answer of given) loudly(() => this.#handOn(answer));
  };
}

/** Receives a handler's response to one call. As with a promise, only the first result counts. */
export class AwaitedAnswer implements ResponseEnd {
  readonly call: ServedCall;
  /** Kept because a query may have to run again. Other requests are dropped, since they would retain their frame. */
  readonly query: QueryRequest | undefined;
  /** Undefined if the call has failed. */
  response: ServiceResponse | undefined;
  error: unknown;
  #given: GivenAnswers | undefined;

  constructor(call: ServedCall, query: QueryRequest | undefined, given: GivenAnswers) {
    this.call = call;
    this.query = query;
    this.#given = given;
  }

  resolve(response: ServiceResponse): void {
    this.#end(response, undefined);
  }

  reject(error: unknown): void {
    this.#end(undefined, error);
  }

  #end(response: ServiceResponse | undefined, error: unknown): void {
    if (this.#given === undefined) return;
    this.response = response;
    this.error = error;
    this.#given.add(this);
    this.#given = undefined;
  }
}
