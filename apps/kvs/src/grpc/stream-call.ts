import type { Http2Stream, StreamHandler } from '../http2/stream.js';
import { GrpcAnswer } from './answer.js';
import type { FailureOf, GrpcCaller, GrpcConversation, GrpcReader, GrpcStreamMethod } from './contract.js';
import { type MessageBudget, MessageReader } from './messages.js';
import { GrpcError, GrpcStatus } from './status.js';

interface StreamTerms {
  readonly budget: MessageBudget;
  readonly failureOf: FailureOf;
  /** Creates the error with which the call fails when the server stops. */
  readonly stopped: () => Error;
}

/** A bidirectional streaming call. */
export class StreamCall implements StreamHandler, GrpcReader {
  readonly #stream: Http2Stream;
  readonly #terms: StreamTerms;
  readonly #reader: MessageReader;
  readonly #answer: GrpcAnswer;
  readonly #conversation: GrpcConversation | undefined;

  constructor(stream: Http2Stream, method: GrpcStreamMethod, caller: GrpcCaller, terms: StreamTerms) {
    this.#stream = stream;
    this.#terms = terms;
    this.#reader = new MessageReader(terms.budget);
    this.#answer = new GrpcAnswer(stream, caller.headers, () =>
      this.fail(new GrpcError(GrpcStatus.DEADLINE_EXCEEDED, 'context deadline exceeded')),
    );
    try {
      this.#conversation = method.open(caller, this);
      this.#answer.begin();
    } catch (error) {
      this.fail(error);
    }
  }

  send(message: Uint8Array): boolean {
    return this.#answer.send(message);
  }

  pauseIfFull(): boolean {
    const isFull = this.#stream.mustDefer(0);
    if (isFull) this.#stream.defer(0, () => this.drained());
    return isFull;
  }

  end(): void {
    this.#reader.clear();
    this.#answer.succeed();
    this.#conversation?.end();
  }

  fail(error: unknown): void {
    this.#reader.clear();
    this.#answer.fail(this.#terms.failureOf(error));
    this.#conversation?.end();
  }

  read(bytes: Buffer): number {
    if (this.#answer.hasEnded) return bytes.length;
    try {
      return this.#reader.read(bytes, (message) => this.#conversation?.receive(message));
    } catch (error) {
      this.fail(error);
      return bytes.length;
    }
  }

  get bufferedBytes(): number {
    return this.#reader.bufferedBytes;
  }

  heardAll(): void {
    this.#conversation?.heardAll();
  }

  drained(): void {
    this.#conversation?.drained();
  }

  closed(): void {
    this.fail(new GrpcError(GrpcStatus.CANCELLED, 'the caller has gone'));
  }

  stopping(): void {
    this.fail(this.#terms.stopped());
  }
}
