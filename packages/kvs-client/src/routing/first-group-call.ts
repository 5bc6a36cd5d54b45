import type { Answer, AnswerEnd } from '@lolraft/raft-client';
import { unwrapResponse } from '@lolraft/raft-core/internal';
import { asKvsError } from '../client/kvs-error.js';

/** Sends a failed request to the shards, or rejects with the error if that does not show that there are some. */
type Reroute<T, O> = (
  error: unknown,
  payload: Uint8Array,
  options: O | undefined,
  read: (response: Answer) => T,
) => Promise<T>;

/** A command or query in flight at the first group. */
export class FirstGroupCall<T, O> implements AnswerEnd {
  readonly #reroute: Reroute<T, O>;
  readonly #options: O | undefined;
  readonly #read: (response: Answer) => T;
  readonly #resolve: (result: T) => void;
  readonly #reject: (error: unknown) => void;

  /** @param read Converts the response to the value for `resolve`. */
  constructor(
    reroute: Reroute<T, O>,
    options: O | undefined,
    read: (response: Answer) => T,
    resolve: (result: T) => void,
    reject: (error: unknown) => void,
  ) {
    this.#reroute = reroute;
    this.#options = options;
    this.#read = read;
    this.#resolve = resolve;
    this.#reject = reject;
  }

  /** Called with the store's response. */
  resolve(response: Answer): void {
    // Throws if the response encodes an app error, as that of a write can.
    unwrapResponse(response.value);
    this.#resolve(this.#read(response));
  }

  /** Called if the call fails. Retries at the shards if the error shows that there are some. */
  reject(error: unknown, { payload }: { readonly payload: Uint8Array }): void {
    this.#reroute(error, payload, this.#options, this.#read)
      .then(this.#resolve)
      .catch((failure: unknown) => this.#reject(asKvsError(failure)));
  }
}
