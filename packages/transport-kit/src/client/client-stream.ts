import type { CallOptions, StreamItem, StreamRequest } from '@lolraft/raft-core';
import { ProtocolError, AsyncQueue } from '@lolraft/raft-core/client/internal';
import type { ServerMessage } from '@lolraft/raft-wire';
import { ClientCall } from './client-call.js';

/**
 * The client side of a server stream. Each `next` gives the server credit for one item, so items are produced only on
 * demand, and do not go stale in a buffer.
 */
export class ClientStream extends ClientCall implements AsyncIterator<StreamItem> {
  readonly #cancel: (stream: ClientStream) => void;
  readonly #queue: AsyncQueue<StreamItem>;

  constructor(
    id: number,
    request: StreamRequest,
    options: CallOptions,
    pull: (stream: ClientStream) => void,
    cancel: (stream: ClientStream) => void,
  ) {
    super(id, request, options);
    this.#queue = new AsyncQueue({ onWait: () => pull(this) });
    this.#cancel = cancel;
  }

  next(): Promise<IteratorResult<StreamItem>> {
    return this.#queue.next();
  }

  return(): Promise<IteratorResult<StreamItem>> {
    if (this.finish()) this.#cancel(this);
    return this.#queue.return();
  }

  override onServerMessage(message: ServerMessage): void {
    if (message.type === 'end') {
      if (message.error !== undefined) this.fail(message.error);
      else if (this.finish()) this.#queue.end();
      return;
    }
    if (message.type !== 'item' || !this.#queue.hasWaitingReader) {
      throw new ProtocolError(`a stream received a ${message.type} that it did not request`);
    }
    this.#queue.push(message.item);
  }

  override fail(error: Error): void {
    if (this.finish()) this.#queue.fail(error);
  }
}
