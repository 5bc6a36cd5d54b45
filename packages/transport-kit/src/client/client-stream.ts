import { ProtocolError, type CallOptions, type StreamItem, type StreamRequest } from '@lolraft/raft-core';
import type { ServerMessage } from '@lolraft/raft-wire';
import { ClientCall } from './client-call.js';

interface Waiter {
  resolve(result: IteratorResult<StreamItem>): void;
  reject(error: Error): void;
}

const DONE: IteratorResult<StreamItem> = { done: true, value: undefined };

/**
 * The client side of a server stream. Each `next` gives the server credit for one item, so items are produced only on
 * demand, and do not go stale in a buffer.
 */
export class ClientStream extends ClientCall implements AsyncIterator<StreamItem> {
  readonly #pull: (stream: ClientStream) => void;
  readonly #cancel: (stream: ClientStream) => void;
  readonly #waiters: Waiter[] = [];
  /** The error that the next call of `next` throws. */
  #failure: Error | undefined;

  constructor(
    id: number,
    request: StreamRequest,
    options: CallOptions,
    pull: (stream: ClientStream) => void,
    cancel: (stream: ClientStream) => void,
  ) {
    super(id, request, options);
    this.#pull = pull;
    this.#cancel = cancel;
  }

  next(): Promise<IteratorResult<StreamItem>> {
    const failure = this.#failure;
    if (failure !== undefined) {
      this.#failure = undefined;
      return Promise.reject(failure);
    }
    if (this.isOver) return Promise.resolve(DONE);
    return new Promise((resolve, reject) => {
      this.#waiters.push({ resolve, reject });
      this.#pull(this);
    });
  }

  return(): Promise<IteratorResult<StreamItem>> {
    this.#failure = undefined;
    if (this.finish()) {
      this.#cancel(this);
      this.#endWaiters();
    }
    return Promise.resolve(DONE);
  }

  override onServerMessage(message: ServerMessage): void {
    if (message.type === 'end') {
      if (message.error !== undefined) this.fail(message.error);
      else if (this.finish()) this.#endWaiters();
      return;
    }
    const waiter = message.type === 'item' ? this.#waiters.shift() : undefined;
    if (message.type !== 'item' || waiter === undefined) {
      throw new ProtocolError(`a stream received a ${message.type} that it did not request`);
    }
    waiter.resolve({ done: false, value: message.item });
  }

  override fail(error: Error): void {
    if (!this.finish()) return;
    const waiter = this.#waiters.shift();
    if (waiter === undefined) this.#failure = error;
    else waiter.reject(error);
    this.#endWaiters();
  }

  #endWaiters(): void {
    for (const waiter of this.#waiters.splice(0)) waiter.resolve(DONE);
  }
}
