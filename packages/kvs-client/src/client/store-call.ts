import type { Answer, AnswerEnd } from '@lolraft/raft-client';
import { copyBytes, unwrapResponse } from '@lolraft/raft-core';
import type { ShardClient } from '@lolraft/sharding/client';
import { asKvsError } from './kvs-error.js';

/** What a call needs of `KnownShards`. */
interface ShardFinder {
  readonly known: ShardClient | undefined;
  after(error: unknown): Promise<ShardClient>;
}

/** How to send one kind of request, to an unsharded store and to shards. */
export interface Route<O> {
  atStore(payload: Uint8Array, options: O | undefined, end: AnswerEnd): void;
  atShards(shards: ShardClient, payload: Uint8Array, options: O | undefined): Promise<Answer>;
}

/** One command or query. It goes to the store, and on to the shards if the store says that there are some. */
export class StoreCall<T, O> implements AnswerEnd {
  readonly #shards: ShardFinder;
  readonly #route: Route<O>;
  readonly #options: O | undefined;
  readonly #read: (response: Answer) => T;
  readonly #resolve: (result: T) => void;
  readonly #reject: (error: unknown) => void;

  /** @param read Converts the response to the value for `resolve`. */
  constructor(
    shards: ShardFinder,
    route: Route<O>,
    options: O | undefined,
    read: (response: Answer) => T,
    resolve: (result: T) => void,
    reject: (error: unknown) => void,
  ) {
    this.#shards = shards;
    this.#route = route;
    this.#options = options;
    this.#read = read;
    this.#resolve = resolve;
    this.#reject = reject;
  }

  /** The payload is copied before this returns. */
  begin(payload: Uint8Array): void {
    const { known } = this.#shards;
    if (known === undefined) this.#route.atStore(payload, this.#options, this);
    else this.#settle(this.#route.atShards(known, copyBytes(payload), this.#options));
  }

  /** Called with the store's response. */
  resolve(response: Answer): void {
    // Throws if the response encodes an app error, as that of a write can.
    unwrapResponse(response.value);
    this.#resolve(this.#read(response));
  }

  /** Called if the call fails. Retries at the shards if the error shows that there are some. */
  reject(error: unknown, { payload }: { readonly payload: Uint8Array }): void {
    this.#settle(this.#shards.after(error).then((shards) => this.#route.atShards(shards, payload, this.#options)));
  }

  #settle(response: Promise<Answer>): void {
    response
      .then((received) => this.#resolve(this.#read(received)))
      .catch((error: unknown) => this.#reject(asKvsError(error)));
  }
}
