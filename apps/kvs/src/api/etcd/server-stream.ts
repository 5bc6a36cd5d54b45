import type { EtcdStreamHandler, EtcdSink } from './contract.js';

/** Sends the responses to one request. */
export interface ResponseWriter {
  /** Aborts when the client has gone. */
  readonly gone: AbortSignal;
  /** Resolves when the client has capacity for more. Rejects if the client has gone. */
  send(response: object): Promise<void>;
}

/** Responds to the first request of a stream with many messages. It follows backpressure, and buffers none of them. */
export class ServerStream<Q extends object> implements EtcdStreamHandler, ResponseWriter {
  readonly #sink: EtcdSink;
  readonly #respond: (request: Q, writer: ResponseWriter) => Promise<void>;
  readonly #ended = new AbortController();
  #hasBegun = false;
  /** Called when the backpressure ends, or the client has gone. */
  #resume: (() => void) | undefined;

  /** @param respond Sends all responses, and then resolves. */
  constructor(sink: EtcdSink, respond: (request: Q, writer: ResponseWriter) => Promise<void>) {
    this.#sink = sink;
    this.#respond = respond;
  }

  receive(request: object): void {
    if (this.#hasBegun) return;
    this.#hasBegun = true;
    void this.#run(request as Q);
  }

  /** A stream without a request, which the gateway allows, counts as having an empty one. */
  inputEnded(): void {
    this.receive({});
  }

  async #run(request: Q): Promise<void> {
    try {
      await this.#respond(request, this);
      if (!this.gone.aborted) this.#sink.end();
    } catch (error) {
      if (!this.gone.aborted) this.#sink.fail(error instanceof Error ? error : new Error(String(error)));
    }
  }

  get gone(): AbortSignal {
    return this.#ended.signal;
  }

  async send(response: object): Promise<void> {
    if (!this.#sink.send(response)) await new Promise<void>((resolve) => (this.#resume = resolve));
    this.gone.throwIfAborted();
  }

  drained(): void {
    this.#resume?.();
  }

  end(): void {
    this.#ended.abort();
    this.#resume?.();
  }
}
