import type { FailureCode, StaleTokens } from '@lolraft/kvs-client';
import type { Failure } from '@lolraft/kvs-client/internal';

/** Ends a request with a failure as its result. The code that catches it undoes the request's changes. */
export class Refusal extends Error {
  readonly failure: Failure;

  constructor(code: FailureCode, message: string, tokens?: StaleTokens) {
    super(message);
    this.name = 'Refusal';
    this.failure = { type: 'failure', code, message, ...(tokens && { tokens }) };
  }
}
