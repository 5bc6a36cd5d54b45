import { BUFFER_OVERHEAD_BYTES, retainable } from '../memory/memory-budget.js';
import { GrpcError, GrpcStatus } from './status.js';

/** Before each message: a byte that says whether it is compressed, and its length. */
const PREFIX_BYTES = 5;

/** The limits of a reader. The stream counts the memory. */
export interface MessageBudget {
  /** The largest message (bytes). */
  readonly maxBytes: number;
}

type MessageCallback = (message: Buffer, isCompressed: boolean) => void;

/** Reassembles the messages of one stream from chunks. */
export class MessageReader {
  readonly #budget: MessageBudget;
  readonly #allowsCompressed: boolean;
  #parts: Buffer[] = [];
  #bytes = 0;
  /** The bytes of the message with its prefix; of the prefix alone until that is complete. */
  #wanted = PREFIX_BYTES;

  constructor(budget: MessageBudget, allowsCompressed = false) {
    this.#allowsCompressed = allowsCompressed;
    this.#budget = budget;
  }

  /** @throws {GrpcError} */
  push(chunk: Buffer, onMessage: MessageCallback): void {
    let used = this.read(chunk, onMessage);
    while (used < chunk.length) used += this.read(chunk.subarray(used), onMessage);
  }

  /**
   * Reads no further than to the end of one message.
   * @returns how many bytes it has used.
   * @throws {GrpcError}
   */
  read(chunk: Buffer, onMessage: MessageCallback): number {
    if (this.#bytes === 0 && chunk.length >= PREFIX_BYTES) {
      const end = PREFIX_BYTES + this.#lengthOf(chunk);
      if (chunk.length >= end) {
        onMessage(chunk.subarray(PREFIX_BYTES, end), chunk[0] === 1);
        return end;
      }
      this.#wanted = end;
    }
    const used = Math.min(chunk.length, this.#wanted - this.#bytes);
    this.#parts.push(retainable(chunk.subarray(0, used)));
    this.#bytes += used;
    if (this.#bytes < this.#wanted) return used;
    const joined = Buffer.concat(this.#parts);
    this.clear();
    this.read(joined, onMessage);
    return used;
  }

  #lengthOf(bytes: Buffer): number {
    if (bytes[0] !== 0 && !(bytes[0] === 1 && this.#allowsCompressed))
      throw new GrpcError(GrpcStatus.UNIMPLEMENTED, 'a compressed message needs grpc-encoding: gzip');
    const length = bytes.readUInt32BE(1);
    const { maxBytes } = this.#budget;
    if (length > maxBytes)
      throw new GrpcError(
        GrpcStatus.RESOURCE_EXHAUSTED,
        `grpc: received message larger than max (${length} vs. ${maxBytes})`,
      );
    return length;
  }

  /** The memory of the unfinished message. */
  get bufferedBytes(): number {
    return this.#bytes + this.#parts.length * BUFFER_OVERHEAD_BYTES;
  }

  /** The length of the unfinished message, with its prefix. */
  get wantedBytes(): number {
    return this.#wanted;
  }

  get hasPartialMessage(): boolean {
    return this.#bytes > 0;
  }

  /** Discards the partial message. */
  clear(): void {
    this.#parts = [];
    this.#bytes = 0;
    this.#wanted = PREFIX_BYTES;
  }
}

/** Adds gRPC's length prefix to a message. */
export function withPrefix(message: Uint8Array): Buffer {
  const bytes = Buffer.allocUnsafe(PREFIX_BYTES + message.length);
  bytes[0] = 0;
  bytes.writeUInt32BE(message.length, 1);
  bytes.set(message, PREFIX_BYTES);
  return bytes;
}
