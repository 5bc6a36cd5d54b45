/**
 * The caller's messages in a duplex call. They can be consumed only once, so the caller's iterator is created only
 * when a node requests the first message. Until then the call can be retried.
 */
export class OutgoingMessages implements AsyncIterable<Uint8Array> {
  readonly #messages: AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
  #source: AsyncIterator<Uint8Array> | Iterator<Uint8Array> | undefined;
  #failure: { readonly error: unknown } | undefined;

  constructor(messages: AsyncIterable<Uint8Array> | Iterable<Uint8Array>) {
    this.#messages = messages;
  }

  /** Whether a node may have received a message. */
  get hasBegun(): boolean {
    return this.#source !== undefined;
  }

  /** The error that the caller's iterator threw, unchanged. */
  get failure(): { readonly error: unknown } | undefined {
    return this.#failure;
  }

  [Symbol.asyncIterator](): AsyncIterator<Uint8Array> {
    return {
      next: async () => {
        try {
          this.#source ??= iteratorOf(this.#messages);
          return await this.#source.next();
        } catch (error) {
          this.#failure = { error };
          throw error;
        }
      },
      return: async () => {
        await this.#source?.return?.();
        return { done: true, value: undefined };
      },
    };
  }
}

function iteratorOf(
  messages: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
): AsyncIterator<Uint8Array> | Iterator<Uint8Array> {
  return Symbol.asyncIterator in messages ? messages[Symbol.asyncIterator]() : messages[Symbol.iterator]();
}
