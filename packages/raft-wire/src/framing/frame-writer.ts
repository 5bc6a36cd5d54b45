import { InvalidArgumentError } from '@lolraft/raft-core/client/internal';
import { type Allocate, allocateNew } from '../allocate.js';
import {
  checkClass,
  FRAME_CLASSES,
  FRAME_HEADER_BYTES,
  type FrameClass,
  type FrameType,
  writeFrameHeader,
} from './frame-header.js';
import { frameLimits, MAX_HELLO_BYTES, MIN_FRAME_BYTES, type FrameLimits } from './frame-limits.js';
import { FrameQueue, type QueuedMessage } from './frame-queue.js';

/**
 * After this many bulk frames, one background frame is sent: 1/17 of a saturated link. Within one group the two rarely
 * compete, because a follower that needs a snapshot gets no entries. But all groups share a connection, so a busy
 * group could starve another group's snapshot.
 */
const BULK_PER_BACKGROUND = 16;

/**
 * The sending half of one connection: splits encoded messages into frames. The priority is `control`, `bulk`,
 * `background`, so a heartbeat overtakes partly sent entries, and both overtake snapshot data.
 */
export class FrameWriter {
  readonly limits: FrameLimits;
  readonly #queues: readonly FrameQueue[];
  /** Bulk frames that have overtaken queued background data since its last frame. */
  #overtaken = 0;
  #dropped = 0;

  /** @throws {InvalidArgumentError} on a limit out of its range. */
  constructor(limits: Partial<FrameLimits> = {}) {
    this.limits = frameLimits(limits);
    this.#queues = FRAME_CLASSES.map(() => new FrameQueue());
  }

  /**
   * Queues a message and takes ownership of `bytes`. `count` is the number of logical messages in it, for the queue
   * limit and `dropped`.
   *
   * Returns false and drops the message if the class's queue is full.
   * @throws {InvalidArgumentError} on an empty or oversized message, a wrong class for the type, or a count below 1.
   */
  offer(type: FrameType, cls: FrameClass, bytes: Uint8Array, count = 1): boolean {
    checkClass(type, cls);
    const limit = type === 'hello' || type === 'helloReply' ? MAX_HELLO_BYTES : this.limits.maxMessageBytes;
    if (bytes.length === 0) throw new InvalidArgumentError('an empty message cannot be framed');
    if (bytes.length > limit) {
      throw new InvalidArgumentError(`a ${type} message of ${bytes.length} bytes is over the limit of ${limit} bytes`);
    }
    if (!Number.isSafeInteger(count) || count < 1)
      throw new InvalidArgumentError(`count is ${count}, expected 1 or more`);
    const queue = this.#queue(cls);
    const full =
      queue.messages + count > this.limits.maxQueuedMessages || queue.bytes + bytes.length > this.limits.maxQueuedBytes;
    if (full && queue.messages > 0) {
      this.#dropped += count;
      return false;
    }
    queue.push({ type, bytes, count });
    return true;
  }

  /**
   * Returns the next frame, of one class and limited by both `maxBytes` and `maxFrameBytes`. The caller owns the
   * array, which comes from `allocate`. Returns undefined if nothing is queued or `maxBytes` is under 1 KiB.
   */
  nextFrame(maxBytes: number = this.limits.maxFrameBytes, allocate: Allocate = allocateNew): Uint8Array | undefined {
    const capacity = Math.min(maxBytes, this.limits.maxFrameBytes);
    if (capacity < MIN_FRAME_BYTES) return undefined;
    const cls = this.#next();
    return cls === undefined ? undefined : buildFrame(this.#queue(cls), cls, capacity, allocate);
  }

  #next(): FrameClass | undefined {
    const first = FRAME_CLASSES.find((cls) => this.#queue(cls).messages > 0);
    if (first === 'bulk' && this.#queue('background').messages > 0) {
      if (this.#overtaken++ < BULK_PER_BACKGROUND) return first;
      this.#overtaken = 0;
      return 'background';
    }
    if (first === 'background') this.#overtaken = 0;
    return first;
  }

  /** Queued messages, including partly sent ones. Default: all classes. */
  pendingMessages(cls?: FrameClass): number {
    return cls === undefined ? this.#queues.reduce((sum, q) => sum + q.messages, 0) : this.#queue(cls).messages;
  }

  /** Queued bytes, excluding headers. Default: all classes. */
  pendingBytes(cls?: FrameClass): number {
    return cls === undefined ? this.#queues.reduce((sum, q) => sum + q.bytes, 0) : this.#queue(cls).bytes;
  }

  /** Messages that `offer` has refused so far. */
  get dropped(): number {
    return this.#dropped;
  }

  #queue(cls: FrameClass): FrameQueue {
    return this.#queues[FRAME_CLASSES.indexOf(cls)] as FrameQueue;
  }
}

/** Builds a frame from a non-empty queue: as many messages as fit in `capacity`, or a piece of the first. */
function buildFrame(queue: FrameQueue, cls: FrameClass, capacity: number, allocate: Allocate): Uint8Array {
  const pieces: { message: QueuedMessage; from: number; to: number }[] = [];
  let size = 0;
  for (;;) {
    const message = queue.head;
    if (message === undefined) break;
    const from = queue.sent;
    const left = message.bytes.length - from;
    const space = capacity - size - FRAME_HEADER_BYTES;
    // A message is split only at the start of a frame.
    if (left > space && size > 0) break;
    const to = from + Math.min(left, space);
    pieces.push({ message, from, to });
    size += FRAME_HEADER_BYTES + (to - from);
    queue.take(to - from);
  }
  const frame = allocate(size);
  const view = new DataView(frame.buffer, frame.byteOffset, size);
  let at = 0;
  for (const { message, from, to } of pieces) {
    const total = message.bytes.length;
    const header = { type: message.type, class: cls, first: from === 0, last: to === total, length: to - from, total };
    writeFrameHeader(view, at, header);
    frame.set(from === 0 && to === total ? message.bytes : message.bytes.subarray(from, to), at + FRAME_HEADER_BYTES);
    at += FRAME_HEADER_BYTES + (to - from);
  }
  return frame;
}
