import type { sendUnaryData, ServerDuplexStream, ServerUnaryCall, ServerWritableStream } from '@grpc/grpc-js';
import {
  DeadlineExceededError,
  AbortedError,
  OverloadedError,
  ProtocolError,
  type RaftError,
  type StreamItem,
} from '@lolraft/raft-core';
import { isStreamRequest } from '@lolraft/raft-core/internal';
import type { CallMessage } from '@lolraft/raft-wire';
import { creditFor } from '@lolraft/raft-wire/internal';
import type { ListenerContext, ServiceHandlers } from '@lolraft/transport-kit';
import {
  costOf,
  describeFault,
  duplexResponses,
  Inbox,
  ServedCall,
  ServedDuplex,
  ServedStream,
  toCallerError,
  tooLarge,
  type StreamSink,
} from '@lolraft/transport-kit/internal';
import { asUint8Array, type MethodCodec } from '../methods.js';
import { failureOf } from '../status.js';
import { callOf, type AnyCall } from './caller.js';
import { UnreadResponses } from './unread-responses.js';

type WritableCall = ServerWritableStream<Uint8Array, Uint8Array> | ServerDuplexStream<Uint8Array, Uint8Array>;

const EMPTY = new Uint8Array();

/** The calls in flight on one connection, and their request bytes. */
interface Load {
  calls: number;
  bytes: number;
}

/** Serves calls of individual gRPC methods. `ServedClient` serves the calls on a `Pipeline`. */
export class Calls {
  readonly unread: UnreadResponses;
  readonly #context: ListenerContext;
  readonly #handlersOf: (peer: string) => ServiceHandlers;
  readonly #loads = new Map<string, Load>();
  #closing = false;

  /** @param handlersOf Returns the access-checked handlers for a client's connection. */
  constructor(context: ListenerContext, handlersOf: (peer: string) => ServiceHandlers) {
    this.unread = new UnreadResponses(context.clientMemory, () => context.now());
    this.#context = context;
    this.#handlersOf = handlersOf;
  }

  /** Rejects new calls. Calls in flight continue. */
  close(): void {
    this.#closing = true;
  }

  unary(codec: MethodCodec, call: ServerUnaryCall<Uint8Array, Uint8Array>, callback: sendUnaryData<Uint8Array>): void {
    const fail = (error: RaftError): void => callback(failureOf(error));
    const message = this.#read(codec, call, fail);
    if (message === undefined) return;
    const { request } = message;
    if (request.type === 'invokeDuplex' || isStreamRequest(request)) {
      fail(new ProtocolError(`a ${request.type} has a streaming response`));
      return;
    }
    const served = new ServedCall(message, performance.now(), call.getPeer());
    const end = this.#begin(call, served);
    // The async wrapper turns a synchronous throw into a rejection.
    const result = (async () => this.#handlersOf(call.getPeer()).onCall(request, served))();
    result
      .then((response) => {
        if (call.cancelled) return;
        const bytes = codec.response(response);
        // grpc-js emits `cancelled` at the end of every call, also of one that has succeeded.
        const onEnd = (release: () => void): void => void call.once('cancelled', release);
        if (bytes.length > this.#context.limits.maxMessageBytes)
          fail(tooLarge(response, `a response of ${String(bytes.length)} bytes is over the limit`));
        else if (this.unread.hold(call.getPeer(), bytes.length, onEnd)) callback(null, bytes);
        else fail(tooLarge(response, 'the node has no memory left for its clients'));
      })
      .catch((error: unknown) => fail(this.#toError(error, served, call)))
      .finally(end);
  }

  stream(codec: MethodCodec, call: ServerWritableStream<Uint8Array, Uint8Array>): void {
    const fail = (error: RaftError): void => void call.emit('error', failureOf(error));
    const message = this.#read(codec, call, fail);
    if (message === undefined) return;
    const { request } = message;
    if (request.type === 'invokeDuplex' || !isStreamRequest(request)) {
      fail(new ProtocolError(`a ${request.type} has a single response`));
      return;
    }
    const served = new ServedStream(message, performance.now(), call.getPeer());
    const end = this.#begin(call, served);
    // Buffer one item at a time, so that a slow reader gets fresh items.
    const sink = this.#sink(codec, call, end, () => 1);
    void served.run(() => this.#handlersOf(call.getPeer()).onStream(request, served), sink);
    served.pull(1);
  }

  /**
   * HTTP/2 flow control bounds the data in flight, per stream and direction. In addition, a duplex call buffers one
   * client message and one window of responses.
   */
  duplex(codec: MethodCodec, call: ServerDuplexStream<Uint8Array, Uint8Array>): void {
    const fail = (error: RaftError): void => void call.emit('error', failureOf(error));
    const message = this.#read(codec, call, fail);
    if (message === undefined) return;
    const { request } = message;
    if (request.type !== 'invokeDuplex') {
      fail(new ProtocolError(`a ${request.type} is one message`));
      return;
    }
    const messages = new Inbox<Uint8Array>({ window: 1, grant: () => call.resume() });
    const served = new ServedDuplex(message, performance.now(), call.getPeer(), messages);
    const end = this.#begin(call, served);
    call.on('data', (bytes: Uint8Array) => {
      call.pause();
      messages.push(asUint8Array(bytes), creditFor(bytes));
    });
    // Clients on node:http2 half-close before they cancel, so `end` may be the first sign of a cancellation.
    call.on('end', () => messages.finish());
    const sink = this.#sink(codec, call, end, (item) => (item.type === 'invokeItem' ? creditFor(item.bytes) : 1));
    void served.run(() => duplexResponses(this.#handlersOf(call.getPeer()), request, messages, served), sink);
  }

  /** @param creditOf The credit that an item returns to its stream once it has been written. */
  #sink(codec: MethodCodec, call: WritableCall, end: () => void, creditOf: (item: StreamItem) => number): StreamSink {
    const fail = (error: RaftError): void => void call.emit('error', failureOf(error));
    return {
      hasRoom: () => true,
      item: (stream, item) => this.#item(codec, call, stream, item, creditOf(item)),
      end: (stream, error) => {
        end();
        if (stream.isOver()) return;
        if (error === undefined) call.end();
        else fail(this.#toError(error, stream, call));
      },
      fault: (error) => this.#context.onRefused(describeFault(error), call.getPeer()),
    };
  }

  #item(codec: MethodCodec, call: WritableCall, stream: ServedStream, item: StreamItem, credit: number): void {
    const bytes = codec.item(item);
    if (bytes.length <= this.#context.limits.maxMessageBytes) {
      call.write(bytes, () => stream.pull(credit));
      return;
    }
    const outcome = item.type === 'invokeItem' ? 'unknown' : 'not_applied';
    const error = new OverloadedError(`an item of ${String(bytes.length)} bytes is over the limit`, outcome);
    call.emit('error', failureOf(error));
    stream.end(error);
  }

  #read(
    codec: MethodCodec,
    call: AnyCall & { readonly request?: Uint8Array },
    fail: (error: RaftError) => void,
  ): CallMessage | undefined {
    try {
      const message = callOf(call, codec.request(call.request ?? EMPTY));
      const problem = this.#overload(call, message);
      if (problem === undefined) return message;
      fail(new OverloadedError(problem));
    } catch (error) {
      fail(this.#toError(error, undefined, call));
    }
    return undefined;
  }

  #overload(call: AnyCall, message: CallMessage): string | undefined {
    if (this.#closing) return 'the node is closing';
    const { maxCalls, maxCallBytes } = this.#context.limits;
    const { calls, bytes } = this.#loads.get(call.getPeer()) ?? { calls: 0, bytes: 0 };
    if (calls >= maxCalls) return `more than ${String(maxCalls)} calls in flight on one connection`;
    if (calls > 0 && bytes + costOf(message) > maxCallBytes)
      return `more than ${String(maxCallBytes)} bytes of requests in flight on one connection`;
    return undefined;
  }

  /** Counts a call towards its connection's limits. @returns a function that releases it. */
  #begin(call: AnyCall, served: ServedCall): () => void {
    const peer = call.getPeer();
    const load = this.#loads.get(peer) ?? { calls: 0, bytes: 0 };
    this.#loads.set(peer, load);
    load.calls++;
    load.bytes += served.cost;
    // grpc-js emits the same event for a cancellation, a deadline and a lost connection.
    call.once('cancelled', () => {
      const isLate = served.deadline <= performance.now();
      served.end(isLate ? new DeadlineExceededError('unknown') : new AbortedError('unknown'));
    });
    return () => {
      load.calls--;
      load.bytes -= served.cost;
      if (load.calls === 0) this.#loads.delete(peer);
    };
  }

  #toError(error: unknown, served: ServedCall | undefined, call: AnyCall): RaftError {
    return toCallerError(error, served, (fault) => this.#context.onRefused(describeFault(fault), call.getPeer()));
  }
}
