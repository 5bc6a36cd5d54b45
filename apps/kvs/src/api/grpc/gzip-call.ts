import { promisify } from 'node:util';
import { gunzip } from 'node:zlib';
import { retainable } from '../memory/memory-budget.js';
import type { Http2Stream, StreamHandler } from '../http2/stream.js';
import { GrpcResponse } from './response.js';
import type { FailureOf } from './contract.js';
import { type MessageBudget, MessageReader, withPrefix } from './messages.js';
import { GrpcError, GrpcStatus } from './status.js';
import { StreamCall } from './stream-call.js';
import type { UnaryCall } from './unary-call.js';

/** Runs tasks one after the other. A task must not reject. */
export class SerialQueue {
  #last = Promise.resolve();

  run(task: () => Promise<void>): Promise<void> {
    this.#last = this.#last.then(task);
    return this.#last;
  }
}

interface GzipCallDeps {
  readonly budget: MessageBudget;
  readonly failureOf: FailureOf;
  /** Queues a decompression. */
  readonly schedule: (task: () => Promise<void>) => void;
}

/** Decompresses the messages of a call with `grpc-encoding: gzip`, off the event loop, and forwards them in order. */
export class GzipCall implements StreamHandler {
  readonly #stream: Http2Stream;
  readonly #call: UnaryCall | StreamCall;
  readonly #deps: GzipCallDeps;
  readonly #reader: MessageReader;
  /** The message that waits for its decompression. */
  #compressed: Buffer | undefined;
  /** Bytes that a unary call retains until it ends. Starts at 1, so that the request timeout runs from the start. */
  #keptBytes: number;

  constructor(stream: Http2Stream, call: UnaryCall | StreamCall, deps: GzipCallDeps) {
    this.#stream = stream;
    this.#call = call;
    this.#deps = deps;
    this.#reader = new MessageReader(deps.budget, true);
    this.#keptBytes = call instanceof StreamCall ? 0 : 1;
  }

  get bufferedBytes(): number {
    return this.#reader.bufferedBytes + (this.#compressed?.length ?? 0) + this.#keptBytes;
  }

  get requestBytes(): number | undefined {
    return this.#call instanceof StreamCall ? undefined : this.#deps.budget.maxBytes;
  }

  get isBusy(): boolean {
    return this.#compressed !== undefined;
  }

  read(bytes: Buffer): number {
    try {
      return this.#reader.read(bytes, this.#onMessage);
    } catch (error) {
      this.#fail(error);
      return bytes.length;
    }
  }

  readonly #onMessage = (message: Buffer, isCompressed: boolean): void => {
    if (!isCompressed) {
      this.#forward(message);
      return;
    }
    this.#compressed = retainable(message);
    this.#deps.schedule(() => this.#decompress());
  };

  async #decompress(): Promise<void> {
    if (this.#compressed === undefined) return;
    try {
      const message = await decompress(this.#compressed, this.#deps.budget.maxBytes);
      if (!this.#stream.isClosed) this.#forward(message);
    } catch (error) {
      this.#fail(error);
    }
    this.#compressed = undefined;
    this.#stream.resumeInput();
  }

  #forward(message: Uint8Array): void {
    const bytes = withPrefix(message);
    if (this.#call instanceof StreamCall) this.#call.read(bytes);
    else {
      this.#keptBytes += bytes.length;
      this.#call.data(bytes);
    }
  }

  #fail(error: unknown): void {
    this.#reader.clear();
    if (this.#call instanceof StreamCall) this.#call.fail(error);
    else {
      // A unary call has sent nothing before its request is complete.
      new GrpcResponse(this.#stream, new Map(), () => undefined).fail(this.#deps.failureOf(error));
      this.#call.closed();
    }
  }

  inputEnded(): void {
    if (this.#reader.hasPartialMessage) this.#fail(new GrpcError(GrpcStatus.INTERNAL, 'the request is incomplete'));
    else this.#call.inputEnded();
  }

  drained(): void {
    this.#call.drained();
  }

  closed(): void {
    this.#reader.clear();
    this.#compressed = undefined;
    this.#call.closed();
  }

  stopping(): void {
    this.#call.stopping();
  }
}

const gunzipAsync = promisify(gunzip);

/** @throws {GrpcError} */
async function decompress(message: Buffer, maxBytes: number): Promise<Buffer> {
  try {
    return await gunzipAsync(message, { maxOutputLength: maxBytes });
  } catch (error) {
    if (error instanceof RangeError)
      throw new GrpcError(
        GrpcStatus.RESOURCE_EXHAUSTED,
        `grpc: received message after decompression larger than max (${maxBytes})`,
      );
    throw new GrpcError(GrpcStatus.INTERNAL, `a compressed message is not valid gzip: ${String(error)}`);
  }
}
