import type { CallOptions, InvokeDuplexRequest, InvokeItem } from '@lolraft/raft-core';
import {
  AbortedError,
  checkedBytes,
  copyBytes,
  InternalError,
  InvalidArgumentError,
  ProtocolError,
} from '@lolraft/raft-core/client/internal';
import type { ClientMessage, ServerMessage } from '@lolraft/raft-wire';
import { creditFor, STREAM_WINDOW } from '@lolraft/raft-wire/internal';
import { ClientCall } from './client-call.js';
import { Inbox } from '../streams/inbox.js';
import { Pump } from '../streams/pump.js';

/** The dependencies that a connection provides to a duplex call. */
export interface DuplexDeps {
  readonly maxMessageBytes: number;
  /** Whether the connection accepts more messages now. If not, it wakes the call later. */
  hasCapacity(call: ClientDuplex): boolean;
  /** Sends a follow-up message for the call. */
  send(message: ClientMessage): void;
  /** Fails the call locally, and cancels it at the node. */
  fail(call: ClientDuplex, error: Error): void;
  /** Cancels the call, because its reader has stopped iterating. */
  cancel(call: ClientDuplex): void;
}

/** The client side of a duplex call. `ServedDuplex` is the server side, and describes the data flow. */
export class ClientDuplex extends ClientCall implements AsyncIterator<InvokeItem> {
  readonly #deps: DuplexDeps;
  readonly #messages: AsyncIterable<Uint8Array>;
  readonly #signal: AbortSignal | undefined;
  readonly #responses: Inbox<InvokeItem>;
  readonly #pump: Pump<Uint8Array>;

  constructor(
    id: number,
    request: InvokeDuplexRequest,
    messages: AsyncIterable<Uint8Array>,
    options: CallOptions,
    deps: DuplexDeps,
  ) {
    super(id, request, options);
    this.#deps = deps;
    this.#messages = messages;
    this.#signal = options.signal;
    this.#responses = new Inbox({
      window: STREAM_WINDOW,
      grant: (bytes) => {
        if (!this.isOver) deps.send({ type: 'window', id, bytes });
      },
    });
    this.#pump = new Pump({ hasCapacity: () => deps.hasCapacity(this), put: (bytes) => this.#put(bytes) });
    this.#pump.grant(STREAM_WINDOW);
  }

  override sent(now: number): void {
    if (this.isOver || this.isSent) return;
    super.sent(now);
    // Sending is deferred, because it runs the caller's code, which must not re-enter the connection.
    queueMicrotask(() => void this.#send());
  }

  async #send(): Promise<void> {
    try {
      const hasEnded = await this.#pump.run(() => this.#messages);
      if (hasEnded && !this.isOver) this.#deps.send({ type: 'input', id: this.id, bytes: undefined });
    } catch (error) {
      if (!this.isOver) this.#deps.fail(this, error instanceof Error ? error : new InternalError(String(error)));
    }
  }

  #put(bytes: Uint8Array): number {
    const maxBytes = this.#deps.maxMessageBytes;
    if (checkedBytes(bytes).length > maxBytes) {
      throw new InvalidArgumentError(
        `a message of ${String(bytes.length)} bytes exceeds the message size limit: ` +
          `${String(maxBytes)} bytes (see maxMessageBytes)`,
      );
    }
    // The message is copied, because it is sent at the end of the turn, and the source may reuse its buffer.
    this.#deps.send({ type: 'input', id: this.id, bytes: copyBytes(bytes) });
    return creditFor(bytes);
  }

  /** Checks the connection's capacity again. */
  wake(): void {
    this.#pump.wake();
  }

  next(): Promise<IteratorResult<InvokeItem>> {
    // The abort listener was removed when the node ended the call, but responses may still be unread.
    if (this.isOver && this.#signal?.aborted === true)
      this.#responses.fail(new AbortedError('unknown', this.#signal.reason));
    return this.#responses.next();
  }

  return(): Promise<IteratorResult<InvokeItem>> {
    if (this.finish()) this.#deps.cancel(this);
    return this.#responses.return();
  }

  override onServerMessage(message: ServerMessage): void {
    if (message.type === 'window') this.#pump.grant(message.bytes);
    else if (message.type === 'item' && message.item.type === 'invokeItem')
      this.#responses.push(message.item, creditFor(message.item.bytes));
    else if (message.type !== 'end')
      throw new ProtocolError(`a duplex call received a ${message.type} of another kind`);
    else if (this.finish()) this.#responses.finish(message.error);
  }

  override fail(error: Error): void {
    if (this.finish()) this.#responses.fail(error);
  }

  protected override finish(): boolean {
    if (!super.finish()) return false;
    // The call has ended, so an error from closing the source cannot be reported.
    this.#pump.stop().catch(() => undefined);
    return true;
  }
}
