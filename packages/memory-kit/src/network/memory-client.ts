import {
  AbortedError,
  ClosedError,
  DeadlineExceededError,
  MethodNotFoundError,
  UnavailableError,
  type AnyRequest,
  type CallOptions,
  type ClientConnection,
  type ClientTransport,
  type InvokeDuplexRequest,
  type InvokeItem,
  type Outcome,
  type RaftError,
  type ServiceRequest,
  type ServiceResponse,
  type StreamItem,
  type StreamRequest,
} from '@lolraft/raft-core';
import { copyBytes, copyRequest } from '@lolraft/raft-core/internal';
import { copyResponse } from './copy.js';
import type { Endpoint, Exchange } from './exchange.js';
import { toClientError, MemoryCall } from './memory-call.js';
import { MemoryStream } from './memory-stream.js';

/** Messages that a duplex call buffers in each direction. */
const DUPLEX_BUFFER_SIZE = 16;

/** The client side of a `MemoryNetwork`. */
export class MemoryClientTransport implements ClientTransport {
  readonly #network: Exchange;

  constructor(network: Exchange) {
    this.#network = network;
  }

  async connect(address: string, options: { readonly signal?: AbortSignal } = {}): Promise<ClientConnection> {
    if (options.signal?.aborted === true) throw new AbortedError('not_applied', options.signal.reason);
    const server = this.#network.at(address);
    if (server === undefined) throw new UnavailableError(`nothing is listening at ${address}`, 'not_applied');
    return new MemoryClientConnection(this.#network, server);
  }
}

class MemoryClientConnection implements ClientConnection {
  readonly closed: Promise<void>;
  readonly #network: Exchange;
  readonly #server: Endpoint;
  readonly #calls = new Set<MemoryCall>();
  readonly #unsubscribe: () => void;
  #markClosed: () => void = () => undefined;
  /** Set when the connection ends. Builds the error for pending and later calls. */
  #ended: ((outcome: Outcome) => RaftError) | undefined;

  constructor(network: Exchange, server: Endpoint) {
    this.#network = network;
    this.#server = server;
    this.closed = new Promise((resolve) => {
      this.#markClosed = resolve;
    });
    this.#unsubscribe = server.onClose(() => {
      this.#end((outcome) => new UnavailableError(`the connection to ${server.address} has closed`, outcome));
    });
  }

  call(request: ServiceRequest, options: CallOptions = {}): Promise<ServiceResponse> {
    return new Promise((resolve, reject) => {
      const call = this.#open(request, options, reject);
      const copy = copyRequest(request);
      this.#send(call, options, () => {
        const { handlers } = this.#server;
        const handle = async (): Promise<ServiceResponse> => handlers.onCall(copy, call);
        handle().then(
          (response) => {
            if (this.#finish(call)) resolve(copyResponse(response));
          },
          (error: unknown) => {
            const failure = toClientError(error, this.#server);
            if (this.#finish(call)) reject(failure);
          },
        );
      });
    });
  }

  stream(request: StreamRequest, options: CallOptions = {}): AsyncIterable<StreamItem> {
    return {
      [Symbol.asyncIterator]: () => {
        const call = this.#open(request, options, (error) => stream.fail(error));
        const copy = copyRequest(request);
        const onOver = (isEarly: boolean): void => {
          this.#calls.delete(call);
          if (isEarly) call.cancel();
          else call.finish();
        };
        const stream: MemoryStream<StreamItem> = new MemoryStream({
          onOver,
          onFault: (error) => toClientError(error, this.#server),
          copy: (item) => structuredClone(item),
        });
        this.#send(call, options, () => stream.open(() => this.#server.handlers.onStream(copy, call)));
        return stream;
      },
    };
  }

  duplex(
    request: InvokeDuplexRequest,
    messages: AsyncIterable<Uint8Array>,
    options: CallOptions = {},
  ): AsyncIterable<InvokeItem> {
    return {
      [Symbol.asyncIterator]: () => {
        const call = this.#open(request, options, (error) => stream.fail(error));
        const copy = copyRequest(request);
        const input = new MemoryStream<Uint8Array>({
          onOver: () => undefined,
          onFault: (error) => {
            // The caller's own iterable threw, so the caller gets that error unchanged.
            stream.fail(error instanceof Error ? error : new Error(String(error)));
            return new AbortedError('unknown', error);
          },
          copy: copyBytes,
          ahead: DUPLEX_BUFFER_SIZE,
        });
        const stream = new MemoryStream<InvokeItem>({
          onOver: (isEarly) => {
            this.#calls.delete(call);
            if (isEarly) call.cancel();
            else call.finish();
            if (isEarly) input.fail(new AbortedError('unknown'));
            else void input.return();
          },
          onFault: (error) => toClientError(error, this.#server),
          copy: (item) => structuredClone(item),
          ahead: DUPLEX_BUFFER_SIZE,
        });
        this.#send(call, options, () => {
          input.open(() => messages);
          stream.open(() => {
            const responses = this.#server.handlers.onDuplex?.(copy, input, call);
            if (responses === undefined) throw new MethodNotFoundError(request.service, request.method);
            return responses;
          });
        });
        return stream;
      },
    };
  }

  #open(request: AnyRequest, options: CallOptions, onFailure: (error: RaftError) => void): MemoryCall {
    const call: MemoryCall = new MemoryCall(this.#network.clock, request, options, (error) => {
      this.#calls.delete(call);
      onFailure(error);
    });
    this.#calls.add(call);
    return call;
  }

  /** Sends the call, or fails it if the connection is closed, the signal aborted or the timeout expired. */
  #send(call: MemoryCall, { signal, timeout }: CallOptions, arrive: () => void): void {
    if (this.#ended !== undefined) call.failWith(this.#ended);
    else if (signal?.aborted === true) call.failWith((outcome) => new AbortedError(outcome, signal.reason));
    else if (timeout !== undefined && timeout <= 0) call.failWith((outcome) => new DeadlineExceededError(outcome));
    else call.send(arrive);
  }

  #finish(call: MemoryCall): boolean {
    this.#calls.delete(call);
    return call.finish();
  }

  #end(errorOf: (outcome: Outcome) => RaftError): void {
    if (this.#ended !== undefined) return;
    this.#ended = errorOf;
    this.#unsubscribe();
    for (const call of [...this.#calls]) call.failWith(errorOf);
    this.#markClosed();
  }

  close(): Promise<void> {
    this.#end((outcome) => new ClosedError('the connection', outcome));
    return Promise.resolve();
  }
}
