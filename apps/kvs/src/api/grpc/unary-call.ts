import { STALL_MS } from '../memory/memory-budget.js';
import type { Http2Stream, StreamHandler } from '../http2/stream.js';
import { GrpcResponse } from './response.js';
import type { SocketCaller } from './caller.js';
import type { FailureOf, GrpcMethod, LongMessage } from './contract.js';
import { type MessageBudget, MessageReader } from './messages.js';
import { GrpcError, GrpcStatus } from './status.js';

/** The largest message that gRPC clients accept. */
const MAX_MESSAGE_BYTES = 0x7fff_ffff;

/** A call with one request and one response. */
export class UnaryCall implements StreamHandler {
  readonly #stream: Http2Stream;
  readonly #method: GrpcMethod;
  readonly #caller: SocketCaller;
  readonly #failureOf: FailureOf;
  readonly #reader: MessageReader;
  readonly #response: GrpcResponse;
  #request: Uint8Array | undefined;
  #isRunning = false;
  /** Continues a long response that waits because of backpressure. */
  #resume: (() => void) | undefined;

  constructor(
    stream: Http2Stream,
    method: GrpcMethod,
    caller: SocketCaller,
    { budget, failureOf }: { readonly budget: MessageBudget; readonly failureOf: FailureOf },
  ) {
    this.#stream = stream;
    this.#method = method;
    this.#caller = caller;
    this.#failureOf = failureOf;
    this.#reader = new MessageReader(budget);
    this.#response = new GrpcResponse(stream, caller.headers, () => {
      this.#fail(new GrpcError(GrpcStatus.DEADLINE_EXCEEDED, 'context deadline exceeded'));
      caller.cancel();
      this.#resume?.();
    });
  }

  #fail(error: unknown): void {
    this.#reader.clear();
    this.#response.fail(this.#failureOf(error));
  }

  get requestBytes(): number {
    return this.#request?.length ?? this.#reader.wantedBytes;
  }

  data(bytes: Buffer): void {
    if (this.#response.hasEnded) return;
    try {
      this.#reader.push(bytes, this.#onMessage);
    } catch (error) {
      this.#fail(error);
    }
  }

  readonly #onMessage = (message: Uint8Array): void => {
    if (this.#request !== undefined) throw new GrpcError(GrpcStatus.INTERNAL, 'more than one request in a call');
    this.#request = message;
  };

  inputEnded(): void {
    const request = this.#request;
    if (request === undefined || this.#reader.hasPartialMessage) {
      this.#fail(new GrpcError(GrpcStatus.INTERNAL, 'the request is incomplete'));
      return;
    }
    this.#run(request);
  }

  #run(request: Uint8Array): void {
    this.#isRunning = true;
    this.#method
      .handle(request, this.#caller, (bytes) => this.#reserve(bytes))
      .then(
        (response) => {
          if (!(response instanceof Uint8Array)) void this.#sendLong(response);
          else if (!this.#repeatsLater(request, response.length)) {
            this.#response.send(response);
            this.#response.succeed();
          }
        },
        (error: unknown) => this.#fail(error),
      );
  }

  async #reserve(bytes: number): Promise<void> {
    if (!(await this.#stream.reserve(bytes))) throw new GrpcError(GrpcStatus.CANCELLED, 'the caller has gone');
  }

  /** A burst of reads can have more responses than a connection may hold. Those are dropped, and read again later. */
  #repeatsLater(request: Uint8Array, bytes: number): boolean {
    if (this.#response.hasEnded || this.#method.isRepeatable === undefined) return false;
    const repeat = (): void => {
      if (!this.#response.hasEnded) this.#run(request);
    };
    if (!this.#stream.mustDefer(bytes) || !this.#method.isRepeatable(request)) return false;
    this.#stream.defer(bytes, repeat);
    this.#isRunning = false;
    return true;
  }

  async #sendLong({ length, chunks, close }: LongMessage): Promise<void> {
    try {
      if (length > MAX_MESSAGE_BYTES)
        throw new GrpcError(GrpcStatus.RESOURCE_EXHAUSTED, `a response of ${length} bytes is too large: set a limit`);
      this.#stream.limitStall(STALL_MS);
      if (!this.#response.sendLength(length)) await this.#drain();
      for await (const chunk of chunks()) {
        while (!this.#caller.gone.aborted && this.#stream.mustDefer(0)) {
          this.#stream.defer(0, () => this.#resume?.());
          await this.#drain();
        }
        if (this.#caller.gone.aborted) throw new GrpcError(GrpcStatus.CANCELLED, 'the caller has gone');
        if (!this.#response.sendChunk(chunk)) await this.#drain();
      }
      this.#response.succeed();
    } catch (error) {
      this.#fail(error);
    } finally {
      close();
    }
  }

  /** Resolves when the backpressure has ended, or the caller has gone. */
  #drain(): Promise<void> {
    return new Promise((resolve) => (this.#resume = resolve));
  }

  drained(): void {
    this.#resume?.();
  }

  closed(): void {
    this.#caller.cancel();
    this.#resume?.();
    // A running method continues, and counts towards the connection's stream limit until it finishes.
    if (!this.#isRunning) this.#fail(new GrpcError(GrpcStatus.CANCELLED, 'the caller has gone'));
  }

  stopping(): void {}
}
