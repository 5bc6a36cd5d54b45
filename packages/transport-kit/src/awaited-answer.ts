import type { QueryRequest, ResponseEnd, ServiceResponse } from '@lolraft/raft-core';
import { loudly } from './fail-loudly.js';
import type { ServedCall } from './served-call.js';

const SETTLED = Promise.resolve();

/**
 * The calls of a connection that have got their answers. A handler answers in the middle of its own work, so they are
 * collected, and handed on together in a microtask.
 */
export class GivenAnswers {
  readonly #handOn: (answer: AwaitedAnswer) => void;
  #given: AwaitedAnswer[] = [];

  constructor(handOn: (answer: AwaitedAnswer) => void) {
    this.#handOn = handOn;
  }

  add(answer: AwaitedAnswer): void {
    // `queueMicrotask` of Node costs several times as much.
    if (this.#given.push(answer) === 1) void SETTLED.then(this.#handOnAll);
  }

  readonly #handOnAll = (): void => {
    const given = this.#given;
    this.#given = [];
    for (const answer of given) loudly(() => this.#handOn(answer));
  };
}

/** Takes the answer of a handler to one call. As with a promise, only the first one counts. */
export class AwaitedAnswer implements ResponseEnd {
  readonly call: ServedCall;
  /** It may have to be asked again. Other requests are not kept: they would keep the frame that they came in. */
  readonly query: QueryRequest | undefined;
  /** Undefined if it has failed. */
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
