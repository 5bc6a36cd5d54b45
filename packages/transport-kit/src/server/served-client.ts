import {
  AbortedError,
  DeadlineExceededError,
  OverloadedError,
  type Outcome,
  ProtocolError,
  type QueryRequest,
  type RaftError,
  UnavailableError,
  type InvokeDuplexRequest,
  type ServiceRequest,
  type ServiceResponse,
  type StreamItem,
  type StreamRequest,
  type WriteRequest,
} from '@lolraft/raft-core';
import { errorMessage, responderOf, type CallResponder, copyBytes, isStreamRequest } from '@lolraft/raft-core/internal';
import {
  decodeClientFrame,
  encodeServerFrame,
  type CallMessage,
  type ClientMessage,
  type FrameType,
  type ServerMessage,
} from '@lolraft/raft-wire';
import { creditFor, STREAM_WINDOW, writeServerFrame } from '@lolraft/raft-wire/internal';
import { PendingResponse, ResponseQueue } from './pending-response.js';
import { BATCH_LIMITS, encodeBatches } from '../connection/batching.js';
import { type ClientMemory, HeldBytes } from './client-memory.js';
import type { ClientScheduler, IncrementalTask } from './client-scheduler.js';
import { CloseCode } from '../connection/close-codes.js';
import { CallTable } from '../call-table.js';
import type { Connection, ConnectionOwner } from '../connection/connection.js';
import { DeadlineScanner } from '../deadline-scanner.js';
import { Inbox } from '../streams/inbox.js';
import type { TransportLimits } from '../limits.js';
import { costOf, ServedCall } from './served-call.js';
import { duplexResponses, ServedDuplex } from './served-duplex.js';
import { describeFault, toCallerError, tooLarge } from './served-error.js';
import { ServedStream, type StreamSink } from './served-stream.js';
import type { ServiceHandlers } from '../security/gate.js';
import type { KeepAliveOptions } from '../connection/idle-detector.js';
import { WriteReservations } from './write-reservations.js';
import { ArrivalTimer, TOO_SLOW } from './arrival-timer.js';

/** The size of a response in addition to its value. */
const RESPONSE_BYTES = 96;
/** The estimated size of a status, which can list many peers. */
const STATUS_BYTES = 2048;
/** Messages that are handled before another connection gets its turn. */
const MESSAGES_PER_STEP = 16;
/** Responses up to this size are exempt from the budget: backpressure limits them, and a refusal saves little. */
const SMALL_BYTES = 16 * 1024;
const NO_MEMORY = 'the node has no memory left for its clients';

function sizeOf(message: ServerMessage): number {
  if (message.type === 'item')
    return message.item.type === 'status' ? STATUS_BYTES : RESPONSE_BYTES + message.item.bytes.length;
  if (message.type !== 'reply') return RESPONSE_BYTES;
  if (message.response.type === 'status') return STATUS_BYTES;
  return RESPONSE_BYTES + ('value' in message.response ? (message.response.value?.length ?? 0) : 0);
}

/** The server side of a client connection. */
export class ServedClient implements ConnectionOwner, StreamSink, IncrementalTask {
  readonly connection: Connection;
  readonly #limits: TransportLimits;
  readonly #handlers: ServiceHandlers;
  readonly #dispatch: CallResponder;
  readonly #settled = new ResponseQueue((pending) => this.#onSettled(pending));
  readonly #scheduler: ClientScheduler;
  readonly #onEnd: () => void;
  /** Frames that wait for the scheduler. Reading pauses meanwhile, so they are bounded by one read plus one frame. */
  #frames: { readonly bytes: Uint8Array; readonly at: number }[] = [];
  /** The remaining messages of the current frame. */
  #messages: Iterator<ClientMessage> = [].values();
  /** When the current frame arrived. The deadlines of its calls count from then. */
  #receivedAt = 0;
  #hasBacklog = false;
  readonly #calls = new CallTable<ServedCall>();
  readonly #streams = new Set<ServedStream>();
  readonly #deadlines = new DeadlineScanner<ServedCall>(
    () => this.#calls.values(),
    (call) => call.end(new DeadlineExceededError('unknown')),
  );
  readonly #unfinished: HeldBytes;
  readonly #requests: HeldBytes;
  readonly #responses: HeldBytes;
  readonly #memory: ClientMemory | undefined;
  readonly #writes: WriteReservations;
  /** The bytes of the incomplete message, also without a budget. */
  #arrived = 0;
  readonly #arrival = new ArrivalTimer();
  #cost = 0;
  /** Bytes of input that duplex handlers have not read. */
  #unread = 0;
  /** Calls that are paused until there is capacity for their responses, oldest first. */
  #awaitingCapacity: { readonly call: ServedCall; readonly resolve: () => void }[] = [];
  /** The messages produced in this turn. */
  #outgoing: ServerMessage[] = [];
  #outgoingBytes = 0;
  /** No more calls are passed to the handlers. */
  #closing = false;
  /** The client has half-closed. The connection closes after the last response. */
  #isHalfClosed = false;
  /** No more responses can be sent. */
  #closed = false;

  constructor(
    connection: Connection,
    limits: TransportLimits,
    handlers: ServiceHandlers,
    scheduler: ClientScheduler,
    onEnd: () => void,
    memory?: ClientMemory,
  ) {
    const evict = (): void => connection.fail(CloseCode.GoingAway, NO_MEMORY);
    this.#unfinished = new HeldBytes(memory, 'requests', evict);
    // Calls that wait are not the client's fault.
    this.#requests = new HeldBytes(memory, 'requests');
    this.#responses = new HeldBytes(memory, 'responses', evict);
    this.#memory = memory;
    const maxBytes = limits.maxAnswerBytes / 4;
    this.#writes = new WriteReservations({ memory, scheduler, maxBytes, hasCapacity: () => this.hasRoom() });
    this.connection = connection;
    this.#limits = limits;
    this.#handlers = handlers;
    this.#dispatch = responderOf(handlers);
    this.#scheduler = scheduler;
    this.#onEnd = onEnd;
    connection.owner = this;
    connection.accept('client');
  }

  onMessage(_type: FrameType, bytes: Uint8Array): void {
    if (this.#closing) return;
    this.#frames.push({ bytes, at: performance.now() });
    if (this.#hasBacklog) return;
    this.#hasBacklog = true;
    this.#scheduler.add(this);
    this.#applyBackpressure();
  }

  onUnfinished(bytes: number): void {
    const more = bytes - this.#unfinished.bytes;
    if (bytes < this.#arrived) this.#arrival.reset();
    this.#arrived = bytes;
    // A call cannot be refused before its message is complete, so the connection has to end.
    if (more > 0 && !this.#unfinished.allows(more)) this.connection.fail(CloseCode.GoingAway, NO_MEMORY);
    this.#unfinished.set(bytes);
  }

  /** Disconnects a client that is silent, or does not finish its message. @param now The time of the `AwakeClock`. */
  tick(now: number, keepAlive: KeepAliveOptions): void {
    this.connection.tick(now, keepAlive);
    if (this.#arrived === 0 || this.#hasBacklog || !this.hasRoom()) this.#arrival.reset();
    else if (this.#arrival.isLate(now, this.#arrived)) this.connection.fail(CloseCode.Silent, TOO_SLOW);
  }

  work(): boolean {
    try {
      this.#hasBacklog = this.#handleSome();
    } catch (error) {
      this.#dropBacklog();
      this.connection.fail(CloseCode.Protocol, errorMessage(error));
    }
    if (this.#hasBacklog) return true;
    this.#applyBackpressure();
    if (this.#isHalfClosed) this.connection.schedule();
    return false;
  }

  /** @returns whether more messages may remain. */
  #handleSome(): boolean {
    for (let left = MESSAGES_PER_STEP; left > 0; left--) {
      const next = this.#messages.next();
      if (next.done !== true) {
        this.#onClientMessage(next.value, this.#receivedAt);
        continue;
      }
      const frame = this.#frames.shift();
      if (frame === undefined) return false;
      this.#messages = (this.connection.local?.calls.unpack(frame.bytes) ?? decodeClientFrame(frame.bytes)).values();
      this.#receivedAt = frame.at;
    }
    return true;
  }

  #dropBacklog(): void {
    this.#frames = [];
    this.#messages = [].values();
    this.#hasBacklog = false;
  }

  /** Pauses reading while the client has a backlog of calls, or does not read its responses. */
  #applyBackpressure(): void {
    this.#countResponses();
    this.connection.pause(this.#hasBacklog || !this.hasRoom());
  }

  #onClientMessage(message: ClientMessage, now: number): void {
    switch (message.type) {
      case 'call':
        this.#onCall(message, now);
        break;
      case 'pull': {
        const stream = this.#calls.get(message.id);
        if (stream instanceof ServedStream && !(stream instanceof ServedDuplex)) stream.pull(message.count);
        break;
      }
      case 'window': {
        const stream = this.#calls.get(message.id);
        if (stream instanceof ServedDuplex) stream.pull(message.bytes);
        break;
      }
      case 'input': {
        const stream = this.#calls.get(message.id);
        if (stream instanceof ServedDuplex) this.#input(stream, message.bytes);
        break;
      }
      case 'cancel':
        this.#calls.get(message.id)?.end(new AbortedError('unknown'));
        break;
    }
  }

  #onCall(message: CallMessage, now: number): void {
    const { id, request } = message;
    if (this.#calls.get(id) !== undefined) throw new ProtocolError(`call ${String(id)} is open already`);
    const problem = this.#overload(message);
    if (problem !== undefined) {
      const error = new OverloadedError(problem);
      const isStream = request.type === 'invokeDuplex' || isStreamRequest(request);
      this.#send(isStream ? { type: 'end', id, error } : { type: 'failure', id, error });
    } else if (request.type === 'invokeDuplex') {
      this.#duplex(message, request, now);
    } else if (isStreamRequest(request)) {
      this.#stream(new ServedStream(message, now, this.connection.remote), request);
    } else {
      const call = new ServedCall(message, now, this.connection.remote);
      if (request.type === 'query' || request.type === 'invoke') call.room = () => this.#waitForCapacity(call);
      this.#begin(call);
      if (request.type === 'write') this.#write(call, request);
      else this.#handle(call, request);
    }
  }

  #overload(message: CallMessage): string | undefined {
    const { maxCalls, maxCallBytes } = this.#limits;
    if (this.#calls.size >= maxCalls) return `more than ${String(maxCalls)} calls in flight on one connection`;
    if (this.#calls.size > 0 && this.#cost + this.#unread + costOf(message) > maxCallBytes) {
      return `more than ${String(maxCallBytes)} bytes of requests in flight on one connection`;
    }
    return this.#requests.allows(costOf(message)) ? undefined : NO_MEMORY;
  }

  #begin(call: ServedCall): void {
    this.#calls.add(call);
    this.#cost += call.cost;
    this.#countRequests();
    if (call.deadline !== Infinity) this.#deadlines.add(call);
  }

  #countRequests(): void {
    this.#requests.set(this.#cost + this.#unread);
  }

  /** Bytes of responses that wait for the client. Brings their account up to date. */
  #countResponses(): number {
    const waiting = this.connection.pendingBytes() + this.#outgoingBytes;
    this.#responses.set(waiting);
    return waiting;
  }

  #end(call: ServedCall): boolean {
    // Ids are unique within a connection, but the table is cleared when the connection closes.
    if (this.#calls.get(call.id) !== call) return false;
    this.#calls.delete(call.id);
    this.#cost -= call.cost;
    this.#writes.release(call);
    this.#countRequests();
    if (this.#isHalfClosed) this.connection.schedule();
    return !call.isOver();
  }

  #write(call: ServedCall, request: WriteRequest): void {
    const bytes = this.#memory?.responseBytes?.(request) ?? 0;
    if (this.#writes.reserve(call, bytes)) this.#handle(call, request);
    else
      this.#writes.wait(call, bytes, () => {
        if (call.isOver()) this.#end(call);
        else this.#handle(call, request);
      });
  }

  #handle(call: ServedCall, request: ServiceRequest): void {
    this.#dispatch(
      request,
      call,
      new PendingResponse(call, request.type === 'query' ? request : undefined, this.#settled),
    );
  }

  #onSettled({ call, query, response, error }: PendingResponse): void {
    if (response !== undefined) {
      this.#reply(call, query, response);
      return;
    }
    const failure = this.#toError(error, call);
    if (this.#end(call)) this.#send({ type: 'failure', id: call.id, error: failure });
  }

  /** Queries admitted together may exceed the capacity with their responses. Such a query runs again later. */
  #handleLater(call: ServedCall, request: ServiceRequest): void {
    if (this.#calls.get(call.id) !== call) return;
    this.#awaitingCapacity.push({
      call,
      resolve: () => {
        this.#handle(call, request);
      },
    });
  }

  #reply(call: ServedCall, query: QueryRequest | undefined, response: ServiceResponse): void {
    const { id } = call;
    const reply: ServerMessage = { type: 'reply', id, response };
    const size = sizeOf(reply);
    const { maxMessageBytes, maxAnswerBytes } = this.#limits;
    const waiting = this.#countResponses();
    const isReserved = size <= call.reservedBytes;
    const hasMemory = isReserved || size <= SMALL_BYTES || this.#responses.allows(size);
    let problem: string | undefined;
    if (size > maxMessageBytes) problem = `a response of ${String(size)} bytes is over the limit`;
    else if (!isReserved && waiting > 0 && (waiting + size > maxAnswerBytes || !hasMemory)) {
      if (query !== undefined) {
        this.#handleLater(call, query);
        return;
      }
      problem = 'too many bytes of responses wait to be read on one connection';
    } else if (!hasMemory) problem = NO_MEMORY;
    if (!this.#end(call)) return;
    this.#send(problem === undefined ? reply : { type: 'failure', id, error: tooLarge(response, problem) });
  }

  #toError(error: unknown, call?: ServedCall): RaftError {
    return toCallerError(error, call, (unexpected) => this.fault(unexpected));
  }

  fault(error: unknown): void {
    this.#handlers.onRefused(describeFault(error), this.connection.remote);
  }

  // Streams

  #stream(stream: ServedStream, request: StreamRequest): void {
    this.#begin(stream);
    this.#streams.add(stream);
    void stream.run(() => this.#handlers.onStream(request, stream), this);
  }

  #duplex(message: CallMessage, request: InvokeDuplexRequest, now: number): void {
    const { id } = message;
    const messages = new Inbox<Uint8Array>({
      window: STREAM_WINDOW,
      grant: (bytes) => {
        if (this.#calls.get(id) === stream) this.#send({ type: 'window', id, bytes });
      },
      onFreed: (bytes) => {
        this.#unread -= bytes;
        this.#countRequests();
      },
    });
    const stream = new ServedDuplex(message, now, this.connection.remote, messages);
    this.#begin(stream);
    this.#streams.add(stream);
    void stream.run(() => duplexResponses(this.#handlers, request, messages, stream), this);
  }

  /** Handles the client's next message of a duplex call. Undefined marks the end of its input. */
  #input(stream: ServedDuplex, bytes: Uint8Array | undefined): void {
    if (bytes === undefined) {
      stream.messages.finish();
      return;
    }
    const size = creditFor(bytes);
    const { maxCallBytes } = this.#limits;
    if (this.#unread > 0 && this.#cost + this.#unread + size > maxCallBytes) {
      const problem = `more than ${String(maxCallBytes)} bytes of requests in flight on one connection`;
      this.#abortStream(stream, new OverloadedError(problem, 'unknown'));
      return;
    }
    if (!this.#requests.allows(size)) {
      this.#abortStream(stream, new OverloadedError(NO_MEMORY, 'unknown'));
      return;
    }
    this.#unread += size;
    this.#countRequests();
    stream.messages.push(bytes, size);
  }

  /** Ends a stream from the server side. */
  #abortStream(stream: ServedStream, error: RaftError): void {
    this.#send({ type: 'end', id: stream.id, error });
    stream.end(error);
  }

  hasRoom(): boolean {
    return this.#countResponses() <= this.#limits.maxUnreadBytes && this.#responses.allows(0);
  }

  #waitForCapacity(call: ServedCall): Promise<void> | undefined {
    if (this.hasRoom()) return undefined;
    return new Promise((resolve) => {
      this.#awaitingCapacity.push({ call, resolve });
    });
  }

  /** Resumes one call at a time, since its response may use all capacity. The next follows after the flush. */
  #resumeNext(): void {
    if (!this.hasRoom()) return;
    this.#writes.resume();
    for (let next = this.#awaitingCapacity.shift(); next !== undefined; next = this.#awaitingCapacity.shift()) {
      if (this.#calls.get(next.call.id) !== next.call) continue;
      next.resolve();
      return;
    }
  }

  item(stream: ServedStream, item: StreamItem): void {
    const { id } = stream;
    const size = sizeOf({ type: 'item', id, item });
    if (size > this.#limits.maxMessageBytes) {
      this.#abortStream(
        stream,
        new OverloadedError(`an item of ${String(size)} bytes is over the limit`, outcomeOf(item)),
      );
      return;
    }
    if (size > SMALL_BYTES && !this.#responses.allows(size)) {
      this.#abortStream(stream, new OverloadedError(NO_MEMORY, outcomeOf(item)));
      return;
    }
    // The item is copied, because it is sent at the end of the turn, and the method may reuse its buffer.
    const kept = item.type === 'invokeItem' ? { ...item, bytes: copyBytes(item.bytes) } : item;
    this.#send({ type: 'item', id, item: kept });
  }

  end(stream: ServedStream, error: unknown): void {
    this.#streams.delete(stream);
    const failure = error === undefined ? undefined : this.#toError(error, stream);
    if (this.#end(stream)) this.#send({ type: 'end', id: stream.id, error: failure });
  }

  // Writing

  #send(message: ServerMessage): void {
    if (this.#closed) return;
    this.#outgoing.push(message);
    this.#outgoingBytes += sizeOf(message);
    this.#countResponses();
    this.connection.schedule();
    this.connection.hasten(this.#outgoing.length, this.#calls.size);
  }

  onFlush(): void {
    this.#flushOutgoing();
    if (this.#isHalfClosed && !this.#hasBacklog && this.#calls.size === 0)
      this.close(CloseCode.GoingAway, 'all calls have completed');
  }

  #flushOutgoing(): void {
    if (this.#outgoing.length === 0) return;
    const outgoing = this.#outgoing;
    this.#outgoing = [];
    this.#outgoingBytes = 0;
    encodeBatches(
      outgoing,
      sizeOf,
      BATCH_LIMITS,
      (batch) => this.connection.local?.responses.pack(batch) ?? writeServerFrame(batch, this.connection.allocate),
      (bytes) => this.connection.offer('server', 'service', bytes),
      (message, error) => {
        const failure = this.#toError(error);
        const { id } = message;
        const replacement: ServerMessage =
          message.type === 'item' || message.type === 'end'
            ? { type: 'end', id, error: failure }
            : { type: 'failure', id, error: failure };
        if (message.type === 'item') this.#calls.get(id)?.end(failure);
        this.connection.offer('server', 'service', encodeServerFrame([replacement]));
      },
    );
    this.#applyBackpressure();
    this.#resumeNext();
  }

  onDrain(): void {
    this.#applyBackpressure();
    if (!this.hasRoom()) return;
    this.#resumeNext();
    for (const stream of this.#streams) stream.wake();
  }

  /** Flushes the finished responses, and closes. */
  close(code: CloseCode, reason: string): void {
    this.#closing = true;
    this.#dropBacklog();
    this.#writes.close();
    this.connection.close(code, reason);
  }

  onHalfClosed(): void {
    this.#isHalfClosed = true;
    this.connection.schedule();
  }

  onClosed(_code: number, reason: string): void {
    this.#closing = true;
    this.#closed = true;
    this.#dropBacklog();
    this.#deadlines.stop();
    const calls = this.#calls.values();
    this.#calls.clear();
    this.#awaitingCapacity = [];
    this.#streams.clear();
    this.#cost = 0;
    for (const held of [this.#unfinished, this.#requests, this.#responses, this.#writes]) held.close();
    // All calls share one error, because capturing thousands of stack traces is slow.
    const error = new UnavailableError(`the connection of the caller is gone: ${reason}`, 'unknown');
    this.#scheduler.add({
      work: () => {
        for (const call of calls.splice(0, MESSAGES_PER_STEP)) call.end(error);
        return calls.length > 0;
      },
    });
    this.#onEnd();
  }
}

/** An app's method may already have had an effect by the time it yields an item. */
function outcomeOf(item: StreamItem): Outcome {
  return item.type === 'invokeItem' ? 'unknown' : 'not_applied';
}
