import { decodeMessage, encodeMessage } from '@lolraft/proto-kit';
import { InvalidArgumentError } from '@lolraft/raft-core';
import type { RaftClient, ServiceCallOptions } from '@lolraft/raft-client';
import { proto } from '../codec/generated.js';
import type { Method } from '../codec/methods.js';
import { MAX_REQUEST_BYTES, requestTooLong } from '../protocol/limits.js';
import { LOCK_SERVICE } from '../protocol/service.js';
import type { EndSignal } from './end-signal.js';
import { asLockError } from './lock-error.js';

export type LockEvent = proto.WatchEvent & proto.WatchEvent.$Shape;

/** Calls the lock service with typed protobuf messages. */
export class LockCalls {
  readonly #raft: RaftClient;
  /** Fires when the client closes. */
  readonly closed: EndSignal;

  constructor(raft: RaftClient, closed: EndSignal) {
    this.#raft = raft;
    this.closed = closed;
  }

  /**
   * Calls a unary method. Most are idempotent, so calls are retried until the timeout unless `idempotent` is false.
   * @throws {LockError} if the service rejects the request.
   * @throws {InvalidArgumentError} if the request exceeds `MAX_REQUEST_BYTES`.
   * @throws {RaftError} on any other failure.
   */
  async call<Q, A>(
    { name, request, response }: Method<Q, A>,
    message: Q,
    options: ServiceCallOptions = {},
  ): Promise<A> {
    const payload = encodeMessage(request, message);
    // Reject locally: sending an oversized request would delay the keep-alives behind it.
    if (payload.length > MAX_REQUEST_BYTES) throw new InvalidArgumentError(requestTooLong(payload.length));
    let responseBytes: Uint8Array;
    try {
      responseBytes = await this.#raft.call(LOCK_SERVICE, name, payload, { idempotent: true, ...options });
    } catch (error) {
      throw asLockError(error);
    }
    return decodeMessage(`a response to ${name}`, response, responseBytes);
  }

  /** Streams events from one node, starting with the current state. Throws if the stream from that node breaks. */
  async *watch(
    target: proto.WatchRequest.$Properties,
    signal: AbortSignal | undefined,
  ): AsyncGenerator<LockEvent, void, undefined> {
    const options = { idempotent: true, signal };
    try {
      for await (const bytes of this.#raft.stream(
        LOCK_SERVICE,
        'Watch',
        encodeMessage(proto.WatchRequest, target),
        options,
      ))
        yield decodeMessage('an event', proto.WatchEvent, bytes);
    } catch (error) {
      throw asLockError(error);
    }
  }
}
