import type { EtcdConversation, EtcdReader } from './contract.js';

/** Sends the responses to one request. */
export interface Listener {
  /** Aborts when the client has gone. */
  readonly gone: AbortSignal;
  /** Resolves when the client has capacity for more. Rejects if the client has gone. */
  tell(response: object): Promise<void>;
}

/** Responds to the first request of a stream with many messages. It follows backpressure, and buffers none of them. */
export class LongAnswer<Q extends object> implements EtcdConversation, Listener {
  readonly #reader: EtcdReader;
  readonly #answer: (request: Q, listener: Listener) => Promise<void>;
  readonly #ended = new AbortController();
  #hasBegun = false;
  /** Called when the backpressure ends, or the client has gone. */
  #go: (() => void) | undefined;

  /** @param answer Sends all responses, and then resolves. */
  constructor(reader: EtcdReader, answer: (request: Q, listener: Listener) => Promise<void>) {
    this.#reader = reader;
    this.#answer = answer;
  }

  receive(request: object): void {
    if (this.#hasBegun) return;
    this.#hasBegun = true;
    void this.#tellAll(request as Q);
  }

  /** A stream without a request, which the gateway allows, counts as having an empty one. */
  heardAll(): void {
    this.receive({});
  }

  async #tellAll(request: Q): Promise<void> {
    try {
      await this.#answer(request, this);
      if (!this.gone.aborted) this.#reader.end();
    } catch (error) {
      if (!this.gone.aborted) this.#reader.fail(error instanceof Error ? error : new Error(String(error)));
    }
  }

  get gone(): AbortSignal {
    return this.#ended.signal;
  }

  async tell(response: object): Promise<void> {
    if (!this.#reader.send(response)) await new Promise<void>((resolve) => (this.#go = resolve));
    this.gone.throwIfAborted();
  }

  drained(): void {
    this.#go?.();
  }

  end(): void {
    this.#ended.abort();
    this.#go?.();
  }
}
