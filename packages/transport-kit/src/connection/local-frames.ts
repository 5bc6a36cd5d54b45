// Passes writes, queries and their responses within the process without encoding them.
//
// 1. A batch travels beside a frame of zeros that has about its encoded size. So it keeps its order among encoded
//    batches, and counts towards the same limits and backpressure.
// 2. The receiver gets what it would have decoded. Only the payload of a write is shared, which the node copies at
//    once.
// 3. A batch with any other message is encoded, and so is one that is large, or has a number out of range.
import { copyBytes } from '@lolraft/raft-core/internal';
import type { ClientMessage, ServerMessage } from '@lolraft/raft-wire';
import { checkedCall } from '@lolraft/raft-wire/internal';
import { BATCH_LIMITS } from './batching.js';

/** The encoded size of a message without its bytes, roughly. */
const MESSAGE_BYTES = 32;
const ZEROS = new Uint8Array(BATCH_LIMITS.bytes);

const isCount = (value: number): boolean => Number.isSafeInteger(value) && value >= 0;

/** The batches of one direction. */
class Batches<T> {
  readonly #byFrame = new WeakMap<Uint8Array, readonly T[]>();
  readonly #copy: (message: T) => T | undefined;
  readonly #bytesOf: (message: T) => number;

  constructor(copy: (message: T) => T | undefined, bytesOf: (message: T) => number) {
    this.#copy = copy;
    this.#bytesOf = bytesOf;
  }

  /** The frame that stands for the messages, or undefined if they must be encoded. */
  pack(messages: readonly T[]): Uint8Array | undefined {
    let size = 0;
    for (const message of messages) size += MESSAGE_BYTES + this.#bytesOf(message);
    if (size > ZEROS.length) return undefined;
    const copies: T[] = [];
    for (const message of messages) {
      const copy = this.#copy(message);
      if (copy === undefined) return undefined;
      copies.push(copy);
    }
    const frame = ZEROS.subarray(0, size);
    this.#byFrame.set(frame, copies);
    return frame;
  }

  /** The messages that a frame stands for. Undefined for an encoded frame. */
  unpack(frame: Uint8Array): readonly T[] | undefined {
    return this.#byFrame.get(frame);
  }
}

/** The unencoded batches of a local connection. Both ends share one instance. */
export class LocalFrames {
  readonly calls = new Batches(copyCall, payloadBytes);
  readonly responses = new Batches(copyReply, valueBytes);
}

function copyCall(message: ClientMessage): ClientMessage | undefined {
  if (message.type !== 'call') return undefined;
  const { request } = message;
  if (request.type === 'write')
    return isCount(request.session) && isCount(request.sequence) ? checkedCall(message) : undefined;
  if (request.type !== 'query') return undefined;
  if (request.level.type === 'local' && !isCount(request.level.minIndex)) return undefined;
  const call = checkedCall(message);
  // The app may keep or change a query, and the client may send it again.
  const isShared = call.request.type === 'query' && call.request.payload.buffer === request.payload.buffer;
  return isShared ? { ...call, request: { ...call.request, payload: copyBytes(request.payload) } } : call;
}

function copyReply(message: ServerMessage): ServerMessage | undefined {
  if (message.type !== 'reply') return undefined;
  const { id, response } = message;
  if ((response.type !== 'write' && response.type !== 'query') || response.value === undefined) return undefined;
  return { type: 'reply', id, response: { ...response, value: copyBytes(response.value) } };
}

function payloadBytes(message: ClientMessage): number {
  return message.type === 'call' && 'payload' in message.request ? message.request.payload.length : 0;
}

function valueBytes(message: ServerMessage): number {
  return message.type === 'reply' && 'value' in message.response ? (message.response.value?.length ?? 0) : 0;
}
