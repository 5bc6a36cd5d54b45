import type { QueryRequest, ResponseEnd, ServiceResponse } from '@lolraft/raft-core';
import { runIsolated } from '../run-isolated.js';
import type { ServedCall } from './served-call.js';

/**
 * The settled calls of a connection. A handler responds in the middle of its own work, so responses are collected and
 * delivered together in a microtask.
 */
export class ResponseQueue {
  readonly #deliver: (pending: PendingResponse) => void;
  #settled: PendingResponse[] = [];

  constructor(deliver: (pending: PendingResponse) => void) {
    this.#deliver = deliver;
  }

  add(pending: PendingResponse): void {
    if (this.#settled.push(pending) === 1) queueMicrotask(this.#deliverAll);
  }

  readonly #deliverAll = (): void => {
    const settled = this.#settled;
    this.#settled = [];
    for (const pending of settled) runIsolated(() => this.#deliver(pending));
  };
}

/** Receives a handler's response to one call. As with a promise, only the first result counts. */
export class PendingResponse implements ResponseEnd {
  readonly call: ServedCall;
  /** Kept because a query may have to run again. Other requests are dropped, since they would retain their frame. */
  readonly query: QueryRequest | undefined;
  /** Undefined if the call has failed. */
  response: ServiceResponse | undefined;
  error: unknown;
  #queue: ResponseQueue | undefined;

  constructor(call: ServedCall, query: QueryRequest | undefined, queue: ResponseQueue) {
    this.call = call;
    this.query = query;
    this.#queue = queue;
  }

  resolve(response: ServiceResponse): void {
    this.#end(response, undefined);
  }

  reject(error: unknown): void {
    this.#end(undefined, error);
  }

  #end(response: ServiceResponse | undefined, error: unknown): void {
    if (this.#queue === undefined) return;
    this.response = response;
    this.error = error;
    this.#queue.add(this);
    this.#queue = undefined;
  }
}
