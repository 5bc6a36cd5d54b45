import { ServerInterceptingCall, type ServerInterceptingCallInterface, type ServerInterceptor } from '@grpc/grpc-js';
import { OverloadedError } from '@lolraft/raft-core';
import type { ClientMemory } from '@lolraft/transport-kit';
import { ArrivalTimer, TOO_SLOW } from '@lolraft/transport-kit/internal';
import { constants, type ServerHttp2Stream } from 'node:http2';
import { CONNECT } from '../methods.js';
import { failureOf } from '../status.js';
import { type CallInternals, internalsOf } from './call-internals.js';
import { MessageBoundaries, PREFIX_BYTES } from './message-boundaries.js';
import { Mutex } from './mutex.js';

/** The memory of a chunk in addition to its bytes. */
const CHUNK_OVERHEAD_BYTES = 256;
const EMPTY = Buffer.alloc(0);
const NO_MEMORY = 'the node has no memory left for this request: send fewer at once, or try again later';
const NO_BUDGET: ClientMemory = { openAccount: () => ({ allows: () => true, add: () => undefined }) };

type Account = ReturnType<ClientMemory['openAccount']>;

interface ArrivalDeps {
  readonly memory: ClientMemory | undefined;
  readonly now: () => number;
}

/** Counts client messages against the node's budget from their first byte. grpc-js exposes only complete messages. */
export class ArrivingRequests {
  readonly #deps: ArrivalDeps;
  readonly #connections = new Map<string, ConnectionMemory>();
  readonly #decompressions = new Mutex();

  constructor(deps: ArrivalDeps) {
    this.#deps = deps;
  }

  readonly interceptor: ServerInterceptor = ({ path, requestStream }, call) => {
    // Replication must not depend on what clients have left of the budget.
    if (path === CONNECT.path) return new ServerInterceptingCall(call);
    const peer = call.getPeer();
    const connection = this.#connections.get(peer) ?? new ConnectionMemory(this.#deps.memory ?? NO_BUDGET);
    this.#connections.set(peer, connection);
    const internals = internalsOf(call);
    const { stream } = internals;
    const input = new CallInput(call, stream, requestStream, connection);
    connection.inputs.add(input);
    if (this.#deps.memory !== undefined) this.#decompressInTurn(internals, input);
    stream.once('close', () => {
      input.release();
      this.#decompressions.cancel(input);
      connection.inputs.delete(input);
      if (connection.inputs.size === 0) this.#connections.delete(peer);
    });
    return new ServerInterceptingCall(call, {
      start: (next) =>
        next({
          onReceiveMessage: (message: unknown, pass) => {
            if (input.deliver(message instanceof Uint8Array ? message.length : 0)) pass(message);
          },
          // grpc-js notices a refusal a tick later. It would run the call if the end of its input came first.
          onReceiveHalfClose: (pass) => {
            if (!input.isReleased) pass();
          },
        }),
    });
  };

  /** The size of a compressed message is known only afterwards. So the node decompresses one at a time. */
  #decompressInTurn(call: CallInternals, input: CallInput): void {
    const decompress = call.decompressMessage.bind(call);
    const inTurn = async (message: Buffer, encoding: string): Promise<Buffer> => {
      const bytes = await this.#decompressions.run(input, () => decompress(message, encoding));
      return bytes !== undefined && input.resize(message.length - PREFIX_BYTES, bytes.length) ? bytes : EMPTY;
    };
    const byEncoding: typeof decompress = (message, encoding) =>
      (encoding === 'identity' ? decompress : inTurn)(message, encoding);
    // Not a function literal: see `ReceiveWindow.add`.
    call.decompressMessage = byEncoding;
  }

  /** Ends the calls whose requests are late. */
  tick(): void {
    const now = this.#deps.now();
    for (const { inputs } of this.#connections.values()) for (const input of inputs) input.checkDeadline(now);
  }
}

/** The accounts of one connection. */
class ConnectionMemory {
  readonly inputs = new Set<CallInput>();
  /** The bytes that its calls have received. */
  received = 0;
  readonly unfinished: Account;
  /** Never evicted: a call that waits for the node is not the client's fault. */
  readonly complete: Account;
  /** A chunk is a view that keeps a whole read of the socket alive. So each read counts once, while it has chunks. */
  readonly #chunkCounts = new Map<ArrayBufferLike, number>();

  constructor(memory: ClientMemory) {
    this.unfinished = memory.openAccount('requests', () => {
      for (const input of this.inputs) if (input.waitsForClient) input.refuse(NO_MEMORY);
    });
    this.complete = memory.openAccount('requests');
  }

  /** @returns false if there is no memory for a chunk of this buffer. */
  hold(buffer: ArrayBufferLike): boolean {
    const count = this.#chunkCounts.get(buffer) ?? 0;
    const bytes = CHUNK_OVERHEAD_BYTES + (count === 0 ? buffer.byteLength : 0);
    if (!this.unfinished.allows(bytes)) return false;
    this.#chunkCounts.set(buffer, count + 1);
    this.unfinished.add(bytes);
    return true;
  }

  release(buffer: ArrayBufferLike): void {
    const count = (this.#chunkCounts.get(buffer) ?? 1) - 1;
    if (count === 0) this.#chunkCounts.delete(buffer);
    else this.#chunkCounts.set(buffer, count);
    this.unfinished.add(-CHUNK_OVERHEAD_BYTES - (count === 0 ? buffer.byteLength : 0));
  }
}

/** Tracks the input that grpc-js buffers for one call. */
class CallInput {
  readonly #call: ServerInterceptingCallInterface;
  readonly #stream: ServerHttp2Stream;
  readonly #isStreaming: boolean;
  readonly #connection: ConnectionMemory;
  readonly #timer = new ArrivalTimer();
  readonly #boundaries = new MessageBoundaries();
  /** For each chunk of the unfinished message, its buffer. */
  #buffers: ArrayBufferLike[] = [];
  #completeBytes = 0;
  /** The connection's `received` at this call's last chunk. Calls share the link, so each only has to move. */
  #progress = 0;
  #isReleased = false;

  constructor(
    call: ServerInterceptingCallInterface,
    stream: ServerHttp2Stream,
    isStreaming: boolean,
    connection: ConnectionMemory,
  ) {
    this.#call = call;
    this.#stream = stream;
    this.#isStreaming = isStreaming;
    this.#connection = connection;
    // Before the listener of grpc-js, which ignores the chunk if the call is refused here.
    stream.prependListener('data', (chunk: Buffer) => {
      if (!this.#isReleased && !this.#count(chunk)) this.refuse(NO_MEMORY);
    });
  }

  /** @returns false if the connection has no memory for the chunk. */
  #count(chunk: Buffer): boolean {
    const { complete } = this.#connection;
    this.#progress = this.#connection.received += chunk.length;
    const bytes = this.#boundaries.read(chunk);
    if (bytes !== undefined) {
      this.#releaseBuffers();
      if (!complete.allows(bytes)) return false;
      this.#addComplete(bytes);
    }
    if (!this.#boundaries.isWithinMessage) return true;
    if (this.#isStreaming && this.#buffers.length === 0) this.#timer.reset();
    if (!this.#connection.hold(chunk.buffer)) return false;
    this.#buffers.push(chunk.buffer);
    return true;
  }

  /**
   * The handler gets a message. A single request counts until its call ends; a stream has its own limits.
   * @returns false if the call was refused. Then it must not run.
   */
  deliver(bytes: number): boolean {
    if (this.#isReleased) return false;
    if (this.#isStreaming) this.#addComplete(-bytes);
    return true;
  }

  /** A message was decompressed. @returns false if the call was refused. */
  resize(bytesBefore: number, bytes: number): boolean {
    if (this.#isReleased) return false;
    this.#addComplete(-bytesBefore);
    const fits = this.#connection.complete.allows(bytes);
    if (fits) this.#addComplete(bytes);
    else this.refuse(NO_MEMORY);
    return fits;
  }

  get isReleased(): boolean {
    return this.#isReleased;
  }

  /** A paused stream waits for the node. */
  get waitsForClient(): boolean {
    if (this.#isReleased || this.#stream.readableEnded || this.#stream.isPaused()) return false;
    return !this.#isStreaming || this.#boundaries.isWithinMessage;
  }

  checkDeadline(now: number): void {
    if (!this.waitsForClient) this.#timer.reset();
    else if (this.#timer.isLate(now, this.#progress)) this.refuse(TOO_SLOW);
  }

  /** Closes the stream too: after a status alone, grpc-js keeps the unfinished message as long as the client likes. */
  refuse(reason: string): void {
    this.release();
    // A status would wait behind unread responses, and earlier messages of a stream may have had an effect.
    if (this.#isStreaming) this.#stream.close(constants.NGHTTP2_ENHANCE_YOUR_CALM);
    else {
      this.#call.sendStatus(failureOf(new OverloadedError(reason)));
      // On Node 26, a reset during a read discards the status, which is not sent yet.
      setImmediate(() => this.#stream.close());
    }
  }

  /** Idempotent. */
  release(): void {
    this.#isReleased = true;
    this.#releaseBuffers();
    this.#addComplete(-this.#completeBytes);
  }

  #addComplete(bytes: number): void {
    this.#completeBytes += bytes;
    this.#connection.complete.add(bytes);
  }

  #releaseBuffers(): void {
    for (const buffer of this.#buffers) this.#connection.release(buffer);
    this.#buffers = [];
  }
}
