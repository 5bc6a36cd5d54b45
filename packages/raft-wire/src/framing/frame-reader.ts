import { plainBytes } from '@lolraft/proto-kit/internal';
import { ClosedError, ProtocolError } from '@lolraft/raft-core/client/internal';
import {
  FRAME_HEADER_BYTES,
  type FrameClass,
  type FrameHeader,
  type FrameType,
  readFrameHeader,
} from './frame-header.js';
import { frameLimits, MAX_HELLO_BYTES, type FrameLimits } from './frame-limits.js';
import { PartialMessage } from './partial-message.js';

/** A complete, reassembled message. The receiver owns `bytes`. */
export interface ReceivedMessage {
  readonly type: FrameType;
  readonly class: FrameClass;
  readonly bytes: Uint8Array;
}

/**
 * The receiving half of a connection: reassembles frames into messages.
 *
 * Holds at most one incomplete message per class, in at most about twice the memory of its received bytes. Every size
 * is checked before allocation.
 */
export class FrameReader {
  readonly limits: FrameLimits;
  readonly #partial = new Map<FrameClass, PartialMessage>();
  #accepted: ReadonlySet<FrameType>;
  #failed = false;

  /**
   * `accepted` are the types that the other end may send now; a connection begins with `['hello']` or `['helloReply']`.
   * @throws {InvalidArgumentError} on a limit out of its range.
   */
  constructor(accepted: readonly FrameType[], limits: Partial<FrameLimits> = {}) {
    this.limits = frameLimits(limits);
    this.#accepted = new Set(accepted);
  }

  /** Replaces the accepted types from the next frame on. Call it after the handshake. */
  accept(types: readonly FrameType[]): void {
    this.#accepted = new Set(types);
  }

  /**
   * Reads one frame and returns the messages that it completes, in order.
   *
   * Takes ownership of `frame`, which must not be modified: unfragmented messages are views of it.
   * @throws {ProtocolError} on input that is malformed, too large, not accepted or out of order. Close the connection
   * then, because every later call throws.
   */
  read(frame: Uint8Array): ReceivedMessage[] {
    if (this.#failed) throw new ClosedError('a frame reader that has met a malformed frame');
    this.#failed = true;
    const messages = this.#read(plainBytes(frame));
    this.#failed = false;
    return messages;
  }

  /** Bytes of unfinished messages that are held. */
  get heldBytes(): number {
    let bytes = 0;
    for (const partial of this.#partial.values()) bytes += partial.received;
    return bytes;
  }

  #read(frame: Uint8Array): ReceivedMessage[] {
    if (frame.length === 0) throw new ProtocolError('a frame is empty');
    if (frame.length > this.limits.maxFrameBytes) {
      throw new ProtocolError(
        `a frame of ${frame.length} bytes is over the limit of ${this.limits.maxFrameBytes} bytes`,
      );
    }
    const view = new DataView(frame.buffer, frame.byteOffset, frame.byteLength);
    const messages: ReceivedMessage[] = [];
    let at = 0;
    while (at < frame.length) {
      const header = readFrameHeader(view, at);
      at += FRAME_HEADER_BYTES;
      const bytes = this.#piece(header, frame.subarray(at, at + header.length));
      if (bytes !== undefined) messages.push({ type: header.type, class: header.class, bytes });
      at += header.length;
    }
    return messages;
  }

  /** Returns the message if this piece completes it. */
  #piece(header: FrameHeader, piece: Uint8Array): Uint8Array | undefined {
    const { type, first, last, length, total } = header;
    if (!this.#accepted.has(type)) throw new ProtocolError(`a ${type} message is not expected here`);
    const limit = type === 'hello' || type === 'helloReply' ? MAX_HELLO_BYTES : this.limits.maxMessageBytes;
    if (total > limit)
      throw new ProtocolError(`a ${type} message of ${total} bytes is over the limit of ${limit} bytes`);

    let partial = this.#partial.get(header.class);
    if (first) {
      if (partial !== undefined) throw new ProtocolError(`a ${header.class} message begins within another`);
      if (last) {
        if (length !== total) throw new ProtocolError(`a message of ${total} bytes has only ${length}`);
        return piece;
      }
      partial = new PartialMessage(type, total);
      this.#partial.set(header.class, partial);
    }
    if (partial === undefined) throw new ProtocolError(`a ${header.class} message continues but has not begun`);
    if (partial.type !== type || partial.total !== total) {
      throw new ProtocolError(`a ${header.class} message changes its type or size between its pieces`);
    }
    if (partial.received + length > total) throw new ProtocolError(`a message of ${total} bytes has more`);
    if (last !== (partial.received + length === total)) {
      throw new ProtocolError(`a message of ${total} bytes ends after ${partial.received + length}`);
    }
    partial.add(piece);
    if (!last) return undefined;
    this.#partial.delete(header.class);
    return partial.bytes;
  }
}
