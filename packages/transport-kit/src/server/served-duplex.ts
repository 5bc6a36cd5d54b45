import {
  MethodNotFoundError,
  type CallContext,
  type InvokeDuplexRequest,
  type InvokeItem,
  type StreamItem,
  type TransportHandlers,
} from '@lolraft/raft-core';
import type { CallMessage } from '@lolraft/raft-wire';
import { creditFor, STREAM_WINDOW } from '@lolraft/raft-wire/internal';
import type { Inbox } from '../streams/inbox.js';
import { ServedStream, type StreamSink } from './served-stream.js';

/**
 * The server side of a duplex call. `docs/reference/protocol.md` defines its messages. The data flow in each direction:
 *
 *     source -> Pump -> queue of the connection -> network -> Inbox -> reader
 *                 ^------------------ credit in bytes -----------'
 *
 * Requests go from the `Pump` of a `ClientDuplex` to the `Inbox` here, and responses go the opposite way.
 * A pump pulls only while it has credit, which reading returns. So each direction buffers at most a window plus one
 * message, and a slow reader never blocks the connection. Either half may end first. The call ends when the responses
 * end or the client is gone: the pumps then close their sources, and the inboxes give their readers the reason.
 */
export class ServedDuplex extends ServedStream {
  readonly messages: Inbox<Uint8Array>;

  /** @param now `performance.now()` */
  constructor(message: CallMessage, now: number, remote: string, messages: Inbox<Uint8Array>) {
    super(message, now, remote);
    this.messages = messages;
    this.pull(STREAM_WINDOW);
  }

  protected override creditFor(item: StreamItem): number {
    return item.type === 'invokeItem' ? creditFor(item.bytes) : super.creditFor(item);
  }

  override async run(source: () => AsyncIterable<StreamItem>, sink: StreamSink): Promise<void> {
    await super.run(source, sink);
    if (!this.isOver()) await this.messages.return();
  }

  override end(reason: Error): void {
    if (this.isOver()) return;
    super.end(reason);
    this.messages.fail(reason);
  }
}

/**
 * Starts a duplex call, and returns its responses.
 * @throws {MethodNotFoundError} if the node has no duplex handler.
 */
export function duplexResponses(
  handlers: Pick<TransportHandlers, 'onDuplex'>,
  request: InvokeDuplexRequest,
  messages: AsyncIterable<Uint8Array>,
  context: CallContext,
): AsyncIterable<InvokeItem> {
  const responses = handlers.onDuplex?.(request, messages, context);
  if (responses === undefined) throw new MethodNotFoundError(request.service, request.method);
  return responses;
}
