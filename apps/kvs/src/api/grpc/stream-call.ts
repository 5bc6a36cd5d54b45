import type { Http2Stream, StreamHandler } from '../http2/stream.js';
import { GrpcResponse } from './response.js';
import type { FailureOf, GrpcCaller, GrpcStreamHandler, GrpcResponseSink, GrpcStreamMethod } from './contract.js';
import { type MessageBudget, MessageReader } from './messages.js';
import { GrpcError, GrpcStatus } from './status.js';

interface StreamCallDeps {
  readonly budget: MessageBudget;
  readonly failureOf: FailureOf;
  /** Creates the error with which the call fails when the server stops. */
  readonly stopped: () => Error;
}

/** A bidirectional streaming call. */
export class StreamCall implements StreamHandler, GrpcResponseSink {
  readonly #stream: Http2Stream;
  readonly #deps: StreamCallDeps;
  readonly #reader: MessageReader;
  readonly #response: GrpcResponse;
  readonly #handler: GrpcStreamHandler | undefined;

  constructor(stream: Http2Stream, method: GrpcStreamMethod, caller: GrpcCaller, deps: StreamCallDeps) {
    this.#stream = stream;
    this.#deps = deps;
    this.#reader = new MessageReader(deps.budget);
    this.#response = new GrpcResponse(stream, caller.headers, () =>
      this.fail(new GrpcError(GrpcStatus.DEADLINE_EXCEEDED, 'context deadline exceeded')),
    );
    try {
      this.#handler = method.open(caller, this);
      this.#response.begin();
    } catch (error) {
      this.fail(error);
    }
  }

  send(message: Uint8Array): boolean {
    return this.#response.send(message);
  }

  pauseIfFull(): boolean {
    const isFull = this.#stream.mustDefer(0);
    if (isFull) this.#stream.defer(0, () => this.drained());
    return isFull;
  }

  end(): void {
    this.#reader.clear();
    this.#response.succeed();
    this.#handler?.end();
  }

  fail(error: unknown): void {
    this.#reader.clear();
    this.#response.fail(this.#deps.failureOf(error));
    this.#handler?.end();
  }

  read(bytes: Buffer): number {
    if (this.#response.hasEnded) return bytes.length;
    try {
      return this.#reader.read(bytes, (message) => this.#handler?.receive(message));
    } catch (error) {
      this.fail(error);
      return bytes.length;
    }
  }

  get bufferedBytes(): number {
    return this.#reader.bufferedBytes;
  }

  inputEnded(): void {
    if (this.#reader.hasPartialMessage) this.fail(new GrpcError(GrpcStatus.INTERNAL, 'the request is incomplete'));
    else this.#handler?.inputEnded();
  }

  drained(): void {
    this.#handler?.drained();
  }

  closed(): void {
    this.fail(new GrpcError(GrpcStatus.CANCELLED, 'the caller has gone'));
  }

  stopping(): void {
    this.fail(this.#deps.stopped());
  }
}
