import type {
  AnyRequest,
  CallOptions,
  ClientConnection,
  InvokeDuplexRequest,
  InvokeItem,
  RaftError,
  ResponseEnd,
  ServiceRequest,
  ServiceResponse,
  StreamItem,
  StreamRequest,
} from '@lolraft/raft-core';
import {
  AwakeClock,
  AbortedError,
  ClosedError,
  copyRequest,
  DeadlineExceededError,
  InvalidArgumentError,
  MethodNotFoundError,
  OverloadedError,
  ProtocolError,
  settleEnd,
  UnavailableError,
} from '@lolraft/raft-core/client/internal';
import { decodeServerFrame, type ClientMessage, type FrameType } from '@lolraft/raft-wire';
import { writeClientFrame } from '@lolraft/raft-wire/internal';
import { BATCH_LIMITS, encodeBatches } from '../connection/batching.js';
import { CallTable } from '../call-table.js';
import { rejectSoon, UnaryCall, type ClientCall } from './client-call.js';
import { ClientDuplex, type DuplexDeps } from './client-duplex.js';
import { ClientStream } from './client-stream.js';
import type { Channel } from '../connection/channel.js';
import { CloseCode } from '../connection/close-codes.js';
import type { Connection, ConnectionOwner } from '../connection/connection.js';
import { DeadlineScanner } from '../deadline-scanner.js';
import { ENVELOPE_RESERVE, tickPeriod, type TransportLimits, type TransportTimings } from '../limits.js';
import type { EarlyCalls } from './early-calls.js';

/** Limit on encoded calls that wait for the socket. Further calls stay unencoded, and so are known to be unsent. */
const MAX_ENCODED_BYTES = 256 * 1024;

export type ClientLimits = Pick<TransportLimits, 'maxQueuedBytes' | 'maxMessageBytes'>;

/** The features that the node announced in the handshake. */
export interface NodeFeatures {
  /** Whether the node supports duplex calls. */
  readonly duplex?: boolean;
}

/** The client side of a connection. Many calls can be in flight, and those of one event loop turn share a frame. */
export class PipelinedClient implements ClientConnection, ConnectionOwner {
  readonly closed: Promise<void>;
  /** @internal */
  early?: ClientConnection['early'];
  readonly #connection: Connection;
  readonly #limits: ClientLimits;
  readonly #features: NodeFeatures;
  readonly #clock: AwakeClock;
  /** Calls and streams that have not ended. */
  readonly #calls = new CallTable<ClientCall>();
  readonly #deadlines = new DeadlineScanner<ClientCall>(
    () => this.#calls.values(),
    (call) => this.#end(call, new DeadlineExceededError(call.outcome)),
  );
  /** Calls that have not been encoded, oldest first. Some may already have ended. */
  #waiting: ClientCall[] = [];
  #waitingBytes = 0;
  /** Queued `pull`, `window`, `input` and `cancel` messages. */
  #followUps: ClientMessage[] = [];
  #followUpBytes = 0;
  /** Duplex calls that are blocked by backpressure. */
  readonly #blocked = new Set<ClientDuplex>();
  #lastId = 0;
  /** See `handOver`. */
  #isHeld = false;
  #isRetired = false;
  /** Set once the connection is closed. Creates the error for new calls. */
  #closedError: (() => RaftError) | undefined;

  constructor(connection: Connection, limits: ClientLimits, timings: TransportTimings, features: NodeFeatures = {}) {
    this.#connection = connection;
    this.#limits = limits;
    this.#features = features;
    this.closed = connection.ended;
    connection.owner = this;
    connection.accept('server');
    this.#clock = new AwakeClock(tickPeriod(timings), (now) => {
      connection.tick(now, timings.keepAlive);
      if (this.#isRetired && this.#calls.size === 0) void this.close();
    });
  }

  /** @internal Takes over the calls that were sent with the handshake. It must precede all other calls. */
  adopt(early: EarlyCalls | undefined): this {
    this.early = early?.responses;
    for (const call of early?.calls ?? []) {
      this.#calls.add(call);
      this.#lastId = call.id;
      call.sent(performance.now());
    }
    return this;
  }

  /** @internal */
  get channel(): Channel {
    return this.#connection.channel;
  }

  /**
   * Closes this connection after its last call. The successor sends no call until `barrier` has settled.
   * @internal
   */
  handOver(successor: PipelinedClient, barrier: Promise<void>): void {
    this.#isRetired = true;
    successor.#isHeld = true;
    const release = (): void => {
      successor.#isHeld = false;
      successor.#connection.schedule();
    };
    barrier.then(release, release);
  }

  get received(): number {
    return this.#connection.channel.received;
  }

  call(request: ServiceRequest, options: CallOptions = {}): Promise<ServiceResponse> {
    // The request is copied, because the caller may reuse its buffer while the request is queued.
    return new Promise((resolve, reject) => this.#call(copyRequest(request), options, { resolve, reject }));
  }

  callThen(request: ServiceRequest, options: CallOptions, end: ResponseEnd): void {
    // If `call` was overridden, for tracing for example, the override must see every call.
    if (this.call === PipelinedClient.prototype.call) this.#call(request, options, end);
    else settleEnd(this.call(request, options), end);
  }

  #call(request: ServiceRequest, options: CallOptions, end: ResponseEnd): void {
    const problem = this.#problem(request, options);
    if (problem !== undefined) rejectSoon(end, problem);
    else this.#begin(new UnaryCall(++this.#lastId, request, options, end));
  }

  stream(request: StreamRequest, options: CallOptions = {}): AsyncIterable<StreamItem> {
    return { [Symbol.asyncIterator]: () => this.#iterate(request, options) };
  }

  #iterate(request: StreamRequest, options: CallOptions): ClientStream {
    const stream = new ClientStream(
      ++this.#lastId,
      copyRequest(request),
      options,
      ({ id }) => this.#sendFollowUp({ type: 'pull', id, count: 1 }),
      (ended) => this.#cancel(ended),
    );
    const problem = this.#problem(request, options);
    if (problem === undefined) this.#begin(stream);
    else stream.fail(problem);
    return stream;
  }

  duplex(
    request: InvokeDuplexRequest,
    messages: AsyncIterable<Uint8Array>,
    options: CallOptions = {},
  ): AsyncIterable<InvokeItem> {
    return {
      [Symbol.asyncIterator]: () => {
        const call = new ClientDuplex(++this.#lastId, copyRequest(request), messages, options, this.#deps);
        const problem = this.#problem(request, options);
        if (problem === undefined) this.#begin(call);
        else call.fail(problem);
        return call;
      },
    };
  }

  get #deps(): DuplexDeps {
    return {
      maxMessageBytes: this.#limits.maxMessageBytes - ENVELOPE_RESERVE,
      hasCapacity: (call) => {
        if (this.#hasCapacity()) return true;
        this.#blocked.add(call);
        return false;
      },
      send: (message) => this.#sendFollowUp(message),
      fail: (call, error) => this.#end(call, error),
      cancel: (call) => this.#cancel(call),
    };
  }

  #hasCapacity(): boolean {
    return this.#connection.pendingBytes() + this.#followUpBytes <= MAX_ENCODED_BYTES;
  }

  /** The error that prevents a call from starting, if any. */
  #problem(request: AnyRequest, { signal, timeout }: CallOptions): RaftError | undefined {
    if (this.#closedError !== undefined) return this.#closedError();
    if (signal?.aborted === true) return new AbortedError('not_applied', signal.reason);
    if (timeout !== undefined && !(timeout > 0)) return new DeadlineExceededError('not_applied');
    if (request.type === 'invokeDuplex' && this.#features.duplex !== true) {
      const reason = 'its build does not support duplex calls; upgrade it';
      return new MethodNotFoundError(request.service, request.method, reason);
    }
    const bytes = 'payload' in request ? request.payload.length : 0;
    const maxBytes = this.#limits.maxMessageBytes - ENVELOPE_RESERVE;
    if (bytes > maxBytes) {
      return new InvalidArgumentError(
        `a request of ${String(bytes)} bytes exceeds the message size limit: ` +
          `${String(maxBytes)} bytes (see maxMessageBytes)`,
      );
    }
    if (this.#waitingBytes > 0 && this.#waitingBytes + bytes > this.#limits.maxQueuedBytes) {
      return new OverloadedError(
        `more than ${String(this.#limits.maxQueuedBytes)} bytes of requests wait for the connection`,
      );
    }
    return undefined;
  }

  #begin(call: ClientCall): void {
    this.#calls.add(call);
    this.#waiting.push(call);
    this.#waitingBytes += call.size;
    call.watch(this.#end);
    if (call.deadline !== Infinity) this.#deadlines.add(call);
    this.#connection.schedule();
    this.#connection.hasten(this.#waiting.length, this.#calls.size);
  }

  /** Fails a call locally, and cancels it at the node if it was sent. */
  readonly #end = (call: ClientCall, error: Error): void => {
    const wasSent = call.isSent;
    this.#calls.delete(call.id);
    call.fail(error);
    if (wasSent) this.#sendFollowUp({ type: 'cancel', id: call.id });
  };

  /** Cancels a stream whose reader has stopped iterating. */
  #cancel(stream: ClientCall): void {
    if (this.#calls.delete(stream.id)) this.#sendFollowUp({ type: 'cancel', id: stream.id });
  }

  #sendFollowUp(message: ClientMessage): void {
    if (this.#closedError !== undefined) return;
    this.#followUps.push(message);
    this.#followUpBytes += sizeOf(message);
    this.#connection.schedule();
  }

  onFlush(): void {
    if (this.#isHeld) return;
    const messages: ClientMessage[] = [];
    let bytes = this.#connection.pendingBytes();
    const now = performance.now();
    let taken = 0;
    for (const call of this.#waiting) {
      if (bytes > MAX_ENCODED_BYTES) break;
      taken++;
      this.#waitingBytes -= call.size;
      if (call.isOver) continue;
      bytes += call.size;
      messages.push(call);
      call.sent(now);
    }
    this.#waiting = taken === this.#waiting.length ? [] : this.#waiting.slice(taken);
    // A follow-up must come after its call, so it stays queued while the call is unsent.
    this.#followUps = this.#followUps.filter((followUp) => {
      const call = this.#calls.get(followUp.id);
      if (call !== undefined && !call.isSent) return true;
      messages.push(followUp);
      return false;
    });
    this.#followUpBytes = 0;
    for (const note of this.#followUps) this.#followUpBytes += sizeOf(note);
    encodeBatches(
      messages,
      sizeOf,
      BATCH_LIMITS,
      (batch) => this.#connection.local?.calls.pack(batch) ?? writeClientFrame(batch, this.#connection.allocate),
      (encoded) => this.#connection.offer('client', 'service', encoded),
      ({ id }, error) => {
        // The message was not sent, so the node needs no cancellation.
        const call = this.#calls.get(id);
        this.#calls.delete(id);
        call?.fail(error instanceof Error ? error : new InvalidArgumentError(String(error)));
      },
    );
  }

  onDrain(): void {
    if (this.#isHeld) return;
    if (this.#waiting.length > 0 && this.#connection.pendingBytes() <= MAX_ENCODED_BYTES) this.#connection.schedule();
    if (this.#blocked.size === 0 || !this.#hasCapacity()) return;
    const blocked = [...this.#blocked];
    this.#blocked.clear();
    for (const call of blocked) call.wake();
  }

  onMessage(_type: FrameType, bytes: Uint8Array): void {
    for (const message of this.#connection.local?.responses.unpack(bytes) ?? decodeServerFrame(bytes)) {
      const { id } = message;
      const call = this.#calls.get(id);
      if (call === undefined) {
        // A late response to an abandoned call is ignored. An id that was never issued is a protocol error.
        if (id > this.#lastId) throw new ProtocolError(`a response to call ${String(id)}, which has not been made`);
        continue;
      }
      call.onServerMessage(message);
      if (call.isOver) this.#calls.delete(id);
    }
  }

  onClosed(_code: number, reason: string): void {
    this.#clock.stop();
    this.#deadlines.stop();
    this.#closedError ??= () => new UnavailableError(`the connection is gone: ${reason}`, 'not_applied');
    this.#failAll((call) => new UnavailableError(`the connection broke: ${reason}`, call.outcome));
  }

  #failAll(error: (call: ClientCall) => RaftError): void {
    const calls = this.#calls.values();
    this.#calls.clear();
    this.#waiting = [];
    this.#waitingBytes = 0;
    this.#followUps = [];
    this.#followUpBytes = 0;
    this.#blocked.clear();
    for (const call of calls) call.fail(error(call));
  }

  close(): Promise<void> {
    if (this.#closedError === undefined) {
      this.#closedError = () => new ClosedError('the connection');
      this.#failAll((call) => new ClosedError('the connection', call.outcome));
      this.#connection.close(CloseCode.GoingAway, 'closed by the client');
    }
    return this.closed;
  }
}

function sizeOf(message: ClientMessage): number {
  if (message.type === 'input') return 32 + (message.bytes?.length ?? 0);
  if (message.type !== 'call') return 16;
  const { request, traceparent, tracestate, credential } = message;
  const texts = (traceparent?.length ?? 0) + (tracestate?.length ?? 0) + (credential?.length ?? 0);
  return 128 + ('payload' in request ? request.payload.length : 0) + texts;
}
