import { type FrameType } from './frame-header.js';

export interface QueuedMessage {
  readonly type: FrameType;
  readonly bytes: Uint8Array;
  /** The number of logical messages in `bytes`. */
  readonly count: number;
}

/** A FIFO queue with amortized constant cost. The first message may be partly sent. */
export class FrameQueue {
  #messages: (QueuedMessage | undefined)[] = [];
  #first = 0;
  #sent = 0;
  #count = 0;
  #bytes = 0;

  /** The summed `count` of all messages that are not completely sent. */
  get messages(): number {
    return this.#count;
  }

  /** Unsent bytes. */
  get bytes(): number {
    return this.#bytes;
  }

  /** The message to send next. */
  get head(): QueuedMessage | undefined {
    return this.#messages[this.#first];
  }

  /** Bytes of the first message that are sent already. */
  get sent(): number {
    return this.#sent;
  }

  push(message: QueuedMessage): void {
    this.#messages.push(message);
    this.#count += message.count;
    this.#bytes += message.bytes.length;
  }

  /** Marks `bytes` of the first message as sent, and removes the message once it is complete. */
  take(bytes: number): void {
    const head = this.head;
    if (head === undefined) return;
    this.#sent += bytes;
    this.#bytes -= bytes;
    if (this.#sent < head.bytes.length) return;
    this.#count -= head.count;
    this.#sent = 0;
    this.#messages[this.#first++] = undefined;
    if (this.#first === this.#messages.length) {
      this.#messages = [];
      this.#first = 0;
    } else if (this.#first >= 1024 && this.#first * 2 >= this.#messages.length) {
      this.#messages = this.#messages.slice(this.#first);
      this.#first = 0;
    }
  }
}
