import {
  AbortedError,
  type AnyRequest,
  AppError,
  type CallContext,
  type CallOptions,
  type ClientConnection,
  type Clock,
  ClosedError,
  DeadlineExceededError,
  InternalError,
  type InvokeDuplexRequest,
  type InvokeItem,
  MethodNotFoundError,
  type Outcome,
  RaftError,
  type ServiceRequest,
  type ServiceResponse,
  type StreamItem,
  type StreamRequest,
  type TransportHandlers,
  UnavailableError,
} from '@lolraft/raft-core';
import { copyResponse, MemoryStream } from '@lolraft/memory-kit/internal';
import { onAbort, copyBytes, copyRequest, mayHaveEffect } from '@lolraft/raft-core/internal';
import type { Kernel } from '../kernel/kernel.js';
import type { SimProcess } from '../kernel/process.js';
import type { ServingTransport } from './serving-transport.js';

/** Begins a stream at the node. */
type Serve<T> = (handlers: TransportHandlers, served: ServedCall) => AsyncIterable<T>;

interface Side {
  readonly process: SimProcess;
  readonly clock: Clock;
  /** Delivers an input to this side's process. */
  input(run: () => void): void;
}

/** @internal The request or the response of a unary call, as it sets out. */
export interface CallMessage {
  readonly call: ServiceRequest['type'];
  readonly part: 'request' | 'response' | 'error';
  readonly arrivesAt: number;
}

/** The network path from a client to one incarnation of a node. */
export interface Path {
  readonly kernel: Kernel;
  readonly address: string;
  readonly client: Side;
  readonly node: Side & { readonly serving: ServingTransport };
  isCut(): boolean;
  /** Draws the one-way delay of a message, in simulated milliseconds. */
  delay(): number;
  readonly silence: number;
  onMessage(message: CallMessage): void;
}

/**
 * A simulated client connection. Messages arrive in order, after a delay, in the process of the other end. As with
 * TCP, nothing arrives after a loss, and both ends time out.
 */
export class SimClientConnection implements ClientConnection {
  readonly closed: Promise<void>;
  readonly #path: Path;
  readonly #onEnd: () => void;
  readonly #calls = new Set<ClientCall>();
  readonly #served = new Set<ServedCall>();
  readonly #unsubscribe: () => void;
  #markClosed: () => void = () => undefined;
  /** When the last message of each direction arrives. */
  readonly #last = { client: 0, node: 0 };
  #lost = false;
  /** Set once the connection has ended. Creates the error for further calls. */
  #ended: ((outcome: Outcome) => RaftError) | undefined;

  constructor(path: Path, onEnd: () => void) {
    this.#path = path;
    this.#onEnd = onEnd;
    this.closed = new Promise((resolve) => {
      this.#markClosed = resolve;
    });
    const gone = (): void => {
      this.#send('client', () => {
        this.#end((outcome) => new UnavailableError(`the connection to ${path.address} has closed`, outcome));
      });
    };
    this.#unsubscribe = path.node.serving.onEnd(gone);
    // The node went away while the response to the dial was in flight.
    if (!path.node.process.alive || path.node.serving.handlers === undefined) gone();
  }

  #send(to: 'client' | 'node', arrive: () => void): void {
    const path = this.#path;
    const { kernel } = path;
    if (this.#lost) return;
    const at = Math.max(this.#last[to], kernel.now + path.delay());
    this.#last[to] = at;
    kernel.queue.add(at, () => {
      if (this.#lost) return;
      if (path.isCut()) this.#lose();
      else path[to].input(arrive);
    });
  }

  #sendOfCall(call: CallMessage['call'], part: CallMessage['part'], arrive: () => void): void {
    const to = part === 'request' ? 'node' : 'client';
    this.#send(to, arrive);
    if (!this.#lost) this.#path.onMessage({ call, part, arrivesAt: this.#last[to] });
  }

  #lose(): void {
    this.#lost = true;
    const { kernel, client, node, silence, address } = this.#path;
    kernel.after(silence, () => {
      client.input(() => {
        this.#end((outcome) => new UnavailableError(`nothing comes through to ${address}`, outcome));
      });
      node.input(() => this.#abortServed());
    });
  }

  /** Aborts the calls at the node, because the client has gone. */
  #abortServed(): void {
    for (const call of [...this.#served]) call.end();
  }

  call(request: ServiceRequest, options: CallOptions = {}): Promise<ServiceResponse> {
    return new Promise((resolve, reject) => {
      const call = this.#begin(request, options, reject);
      if (call === undefined) return;
      const copy = copyRequest(request);
      this.#sendOfCall(copy.type, 'request', () => {
        const { handlers } = this.#path.node.serving;
        if (handlers === undefined) return;
        const served = this.#serve(call, options);
        const handle = async (): Promise<ServiceResponse> => handlers.onCall(copy, served);
        const respond = (part: 'response' | 'error', run: () => void): void => {
          this.#served.delete(served);
          served.finish();
          if (this.#path.node.process.alive)
            this.#sendOfCall(copy.type, part, () => {
              if (call.finish()) run();
            });
        };
        handle().then(
          (response) => {
            // Other responses are freshly created and need no copy.
            const copied = 'value' in response ? copyResponse(response) : response;
            respond('response', () => {
              resolve(copied);
            });
          },
          (error: unknown) => {
            const failure = this.#failure(error, served);
            respond('error', () => {
              reject(failure);
            });
          },
        );
      });
    });
  }

  stream(request: StreamRequest, options: CallOptions = {}): AsyncIterable<StreamItem> {
    const copy = copyRequest(request);
    return this.#responses(request, options, (handlers, served) => handlers.onStream(copy, served));
  }

  /** `duplex` of the port, for a subclass. Each message is a round trip. */
  protected openDuplex(
    request: InvokeDuplexRequest,
    messages: AsyncIterable<Uint8Array>,
    options: CallOptions = {},
  ): AsyncIterable<InvokeItem> {
    const source = messages[Symbol.asyncIterator]();
    const failed = new AbortController();
    let failure: Error | undefined;
    const fail = (error: unknown): void => {
      failure = error instanceof Error ? error : new Error(String(error));
      failed.abort();
    };
    const next = (): Promise<IteratorResult<Uint8Array>> =>
      new Promise((resolve) => {
        this.#send(
          'client',
          () => void source.next().then((result) => this.#send('node', () => resolve(result)), fail),
        );
      });
    const signal = AbortSignal.any([failed.signal, options.signal ?? failed.signal]);
    const responses = this.#responses(request, { ...options, signal }, (handlers, served) => {
      if (handlers.onDuplex === undefined) throw new MethodNotFoundError(request.service, request.method);
      const onFault = (error: unknown): Error => this.#failure(error, served);
      const input = new MemoryStream<Uint8Array>({ onOver: () => undefined, onFault, copy: copyBytes });
      input.open(() => ({ [Symbol.asyncIterator]: () => ({ next }) }));
      onAbort(served.signal, () => input.fail(new AbortedError('unknown')));
      return handlers.onDuplex(copyRequest(request), input, served);
    });
    return (async function* (): AsyncGenerator<InvokeItem> {
      try {
        yield* responses;
      } catch (error) {
        throw failure ?? error;
      } finally {
        source.return?.().catch(fail);
      }
    })();
  }

  #responses<T>(request: AnyRequest, options: CallOptions, serve: Serve<T>): AsyncIterable<T> {
    return {
      [Symbol.asyncIterator]: () => {
        const stream: MemoryStream<T> = new MemoryStream({
          onOver: () => call?.finish(),
          onFault: (error) => this.#failure(error, undefined),
          copy: (item) => structuredClone(item),
        });
        const call = this.#begin(request, options, (error) => {
          stream.fail(error);
        });
        if (call !== undefined) stream.open(() => this.#source(serve, call, options));
        return stream;
      },
    };
  }

  /** A proxy for the node's end of a stream. Each `next` is a round trip. */
  #source<T>(serve: Serve<T>, call: ClientCall, options: CallOptions): AsyncIterable<T> {
    let served: ServedCall | undefined;
    let source: AsyncIterator<T> | undefined;
    const open = (): AsyncIterator<T> | undefined => {
      const { handlers } = this.#path.node.serving;
      if (source !== undefined || handlers === undefined) return source;
      served = this.#serve(call, options);
      source = serve(handlers, served)[Symbol.asyncIterator]();
      return source;
    };
    return {
      [Symbol.asyncIterator]: () => ({
        next: () =>
          new Promise((resolve, reject) => {
            const respond = (run: () => void): void => {
              if (this.#path.node.process.alive) this.#send('client', run);
            };
            this.#send('node', () => {
              const pull = async (): Promise<IteratorResult<T> | undefined> => open()?.next();
              pull().then(
                (result) => {
                  if (result === undefined) return;
                  if (result.done === true) served?.finish();
                  respond(() => {
                    resolve(result);
                  });
                },
                (error: unknown) => {
                  served?.finish();
                  const failure = this.#failure(error, served);
                  respond(() => {
                    reject(failure);
                  });
                },
              );
            });
          }),
        return: () => {
          this.#send('node', () => {
            served?.end();
            source?.return?.().catch((error: unknown) => this.#failure(error, served));
          });
          return Promise.resolve({ done: true, value: undefined });
        },
      }),
    };
  }

  /** Begins the client's side of a call. Returns undefined if the call fails immediately. */
  #begin(request: AnyRequest, options: CallOptions, onFailure: (error: RaftError) => void): ClientCall | undefined {
    const { signal, timeout } = options;
    if (this.#ended !== undefined) onFailure(this.#ended('not_applied'));
    else if (signal?.aborted === true) onFailure(new AbortedError('not_applied', signal.reason));
    else if (timeout !== undefined && timeout <= 0) onFailure(new DeadlineExceededError('not_applied'));
    else {
      const call: ClientCall = new ClientCall(this.#path.client.clock, request, options, {
        onOver: () => this.#calls.delete(call),
        onFailure: (error) => {
          onFailure(error);
          this.#send('node', () => call.served?.end());
        },
      });
      this.#calls.add(call);
      return call;
    }
    return undefined;
  }

  #serve(call: ClientCall, options: CallOptions): ServedCall {
    const served = new ServedCall(this.#path.node.clock, options);
    call.served = served;
    this.#served.add(served);
    served.onOver = () => this.#served.delete(served);
    return served;
  }

  /** Passes expected errors to the client, as a real transport would. Any other error is a bug in the node. */
  #failure(error: unknown, served: ServedCall | undefined): RaftError {
    if (error instanceof AppError) {
      const { appCode, message, outcome, retryable, details } = error;
      return new AppError(appCode, message, { outcome, retryable, details });
    }
    if (error instanceof RaftError) return error;
    // An aborted call may fail with any error.
    if (served?.signal.aborted !== true) this.#path.kernel.escaped(error);
    return new InternalError('the node met an unexpected error');
  }

  #end(errorOf: (outcome: Outcome) => RaftError): void {
    if (this.#ended !== undefined) return;
    this.#ended = errorOf;
    this.#unsubscribe();
    for (const call of [...this.#calls]) call.fail(errorOf(call.outcome));
    this.#onEnd();
    this.#markClosed();
  }

  close(): Promise<void> {
    this.#end((outcome) => new ClosedError('the connection', outcome));
    this.#send('node', () => this.#abortServed());
    return Promise.resolve();
  }

  /** Drops the connection, because the client's process is gone. */
  drop(): void {
    this.#unsubscribe();
    this.#onEnd();
    this.#send('node', () => this.#abortServed());
  }
}

/** The client's side of a call or stream. It ends with the response, or immediately on failure. */
class ClientCall {
  /** The node's side, once the request has arrived. */
  served: ServedCall | undefined;
  /** The outcome to report if the call fails. */
  readonly outcome: Outcome;
  readonly #deps: { onOver(): void; onFailure(error: RaftError): void };
  readonly #release: () => void;
  #isOver = false;

  constructor(
    clock: Clock,
    request: AnyRequest,
    { signal, timeout }: CallOptions,
    deps: { onOver(): void; onFailure(error: RaftError): void },
  ) {
    this.outcome = mayHaveEffect(request) ? 'unknown' : 'not_applied';
    this.#deps = deps;
    const stopListening = onAbort(signal, () => this.fail(new AbortedError(this.outcome, signal?.reason)));
    const timer =
      timeout === undefined || timeout === Infinity
        ? undefined
        : clock.setTimer(timeout, () => {
            this.fail(new DeadlineExceededError(this.outcome));
          });
    this.#release = () => {
      stopListening();
      timer?.cancel();
    };
  }

  /** Ends the call. Returns false if it has already ended. */
  finish(): boolean {
    if (this.#isOver) return false;
    this.#isOver = true;
    this.#release();
    this.#deps.onOver();
    return true;
  }

  fail(error: RaftError): void {
    if (this.finish()) this.#deps.onFailure(error);
  }
}

/** The node's side of a call or stream. */
class ServedCall implements CallContext {
  readonly traceparent: string | undefined;
  readonly tracestate: string | undefined;
  readonly credential: string | undefined;
  readonly forwarded: boolean;
  readonly remote = 'a simulated client';
  onOver: () => void = () => undefined;
  readonly #clock: Clock;
  readonly #deadline: number;
  readonly #controller = new AbortController();
  readonly #release: () => void;

  constructor(clock: Clock, options: CallOptions) {
    const { timeout = Infinity, traceparent, tracestate, credential, forwarded = false } = options;
    this.traceparent = traceparent;
    this.tracestate = tracestate;
    this.credential = credential;
    this.forwarded = forwarded;
    this.#clock = clock;
    this.#deadline = clock.now() + timeout;
    const timer = timeout === Infinity ? undefined : clock.setTimer(timeout, () => this.end());
    this.#release = () => timer?.cancel();
  }

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  get remaining(): number | undefined {
    return this.#deadline === Infinity ? undefined : Math.max(0, this.#deadline - this.#clock.now());
  }

  finish(): void {
    this.#release();
    this.onOver();
  }

  /** Aborts the call. */
  end(): void {
    this.finish();
    this.#controller.abort();
  }
}
