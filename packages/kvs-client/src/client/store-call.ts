import type { Answer, AnswerEnd } from '@lolraft/raft-client';
import { copyBytes, readAnswer } from '@lolraft/raft-core';
import type { ShardClient } from '@lolraft/sharding/client';
import { asKvsError } from './kvs-error.js';

/** What a call needs of `KnownShards`. */
interface ShardFinder {
  readonly known: ShardClient | undefined;
  after(error: unknown): Promise<ShardClient>;
}

/** How to send one kind of request, to an unsharded store and to shards. */
export interface Way<O> {
  atStore(payload: Uint8Array, options: O | undefined, end: AnswerEnd): void;
  atShards(shards: ShardClient, payload: Uint8Array, options: O | undefined): Promise<Answer>;
}

/** One command or query. It goes to the store, and on to the shards if the store says that there are some. */
export class StoreCall<T, O> implements AnswerEnd {
  readonly #shards: ShardFinder;
  readonly #way: Way<O>;
  readonly #options: O | undefined;
  readonly #read: (answer: Answer) => T;
  readonly #resolve: (result: T) => void;
  readonly #reject: (error: unknown) => void;

  /** @param read Converts the response to the value for `resolve`. */
  constructor(
    shards: ShardFinder,
    way: Way<O>,
    options: O | undefined,
    read: (answer: Answer) => T,
    resolve: (result: T) => void,
    reject: (error: unknown) => void,
  ) {
    this.#shards = shards;
    this.#way = way;
    this.#options = options;
    this.#read = read;
    this.#resolve = resolve;
    this.#reject = reject;
  }

  /** The payload is copied before this returns. */
  begin(payload: Uint8Array): void {
    const { known } = this.#shards;
    if (known === undefined) this.#way.atStore(payload, this.#options, this);
    else this.#settle(this.#way.atShards(known, copyBytes(payload), this.#options));
  }

  /** Called with the store's response. */
  resolve(answer: Answer): void {
    // Throws if the response encodes an app error, as that of a write can.
    readAnswer(answer.value);
    this.#resolve(this.#read(answer));
  }

  /** Called if the call fails. Retries at the shards if the error shows that there are some. */
  reject(error: unknown, { payload }: { readonly payload: Uint8Array }): void {
    this.#settle(this.#shards.after(error).then((shards) => this.#way.atShards(shards, payload, this.#options)));
  }

  #settle(answer: Promise<Answer>): void {
    answer.then((given) => this.#resolve(this.#read(given))).catch((error: unknown) => this.#reject(asKvsError(error)));
  }
}
