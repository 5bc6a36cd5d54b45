import { CapacityQueue } from '../memory/capacity-queue.js';
import type { FrameWriter } from './frame-writer.js';
import { MemoryAccount, type MemoryBudget } from '../memory/memory-budget.js';

/** After this many deliveries to handlers, the event loop gets a turn. */
const DELIVERIES_PER_TURN = 1024;
/** Starting a request counts as one more delivery for each multiple of this size. */
const DELIVERY_BYTES = 4 * 1024;
/** Bytes that one stream may send in each round if several streams are waiting. */
const SLICE_BYTES = 64 * 1024;

/** The part of an `Http2Stream` that sends queued output. */
export interface StreamOutput {
  readonly id: number;
  readonly isWaiting: boolean;
  resume(maxBytes: number): boolean;
}

interface BackpressureDeps {
  readonly memory: MemoryBudget;
  /** Closes the connection, which holds memory that others need. */
  readonly evict: () => void;
  readonly writer: Pick<FrameWriter, 'capacity'>;
  /** The stream has no more queued output. */
  readonly drained: (stream: StreamOutput) => void;
  /** The connection may take the input that it has held back. */
  readonly resumeInput: () => void;
}

/** Counts the responses that wait on a connection, sends them in turn, and says when input and output must wait. */
export class Backpressure {
  readonly #deps: BackpressureDeps;
  readonly #waiting = new Set<StreamOutput>();
  readonly #awaitingCapacity = new CapacityQueue();
  /**
   * Responses that have begun. They do not queue behind reservations, whose calls may need the view that they hold.
   */
  readonly #paused = new Map<number, () => void>();
  readonly #responseMemory: MemoryAccount;
  /** With more bytes of responses waiting, the connection takes no input. */
  readonly #backpressureBytes: number;
  #deliveries = 0;
  #isTurnScheduled = false;
  /** Whether input or credit was held back because of backpressure. */
  #hasHeldBack = false;

  constructor(deps: BackpressureDeps) {
    this.#deps = deps;
    this.#responseMemory = new MemoryAccount(deps.memory, 'responses', deps.evict);
    this.#backpressureBytes = deps.memory.share / 2;
  }

  /** Registers a stream, whose `resume` is called when there may be capacity again. */
  addWaiting(stream: StreamOutput): void {
    this.#waiting.add(stream);
  }

  /** Whether the connection may buffer this many additional response bytes. */
  mayQueue(stream: StreamOutput, bytes: number): boolean {
    if (this.#responseMemory.allows(bytes)) return true;
    // Reads may have filled the share since the reservation. A reservation can be too low, so there is a limit still.
    const { free, share } = this.#deps.memory;
    return this.#awaitingCapacity.hasReserved(stream.id) && free > 0 && this.#responseMemory.bytes < 2 * share;
  }

  /** See `Http2Stream.reserve`. */
  reserve(stream: StreamOutput, bytes: number, wake: () => void): void {
    this.#awaitingCapacity.reserve(stream.id, { bytes, wake }, this.#backpressureBytes - this.#responseMemory.bytes);
  }

  /** Whether the connection holds its share of responses. */
  get isFull(): boolean {
    // Without responses of its own, nothing that this client reads would wake a stream.
    return this.#responseMemory.bytes > 0 && !this.#responseMemory.allows(Infinity);
  }

  /** See `Http2Stream.defer`. */
  defer(stream: StreamOutput, bytes: number, wake: () => void): void {
    if (bytes === 0) this.#paused.set(stream.id, wake);
    else this.#awaitingCapacity.add(stream.id, { bytes, wake });
  }

  /** Adjusts the count of queued response bytes. `bytes` is negative for output that leaves a queue. */
  queued(bytes: number): void {
    this.#responseMemory.add(bytes);
    if (bytes < 0 && (this.#hasHeldBack || this.#paused.size > 0 || !this.#awaitingCapacity.isEmpty))
      this.#scheduleTurn();
  }

  /** The stream sends nothing more. */
  abandon(stream: StreamOutput): void {
    this.#waiting.delete(stream);
  }

  /** The stream has ended, and its reservation with it. */
  release(stream: StreamOutput): void {
    this.#waiting.delete(stream);
    this.#paused.delete(stream.id);
    this.#awaitingCapacity.remove(stream.id);
    if (!this.#awaitingCapacity.isEmpty) this.#scheduleTurn();
  }

  /** Sends queued output round-robin, so that a long response does not block a short one. */
  resume(): void {
    for (const stream of this.#waiting) {
      if (this.#deps.writer.capacity <= 0) return;
      if (!stream.resume(SLICE_BYTES)) continue;
      this.#waiting.delete(stream);
      if (stream.isWaiting) this.#waiting.add(stream);
      else this.#deps.drained(stream);
    }
  }

  /** Whether backpressure applies. A single long response does not block other calls. */
  get isActive(): boolean {
    return this.#waiting.size > 1 && this.#responseMemory.bytes > this.#backpressureBytes;
  }

  /** Whether the connection takes input now. If not, `resumeInput` is called when it may again. */
  acceptsInput(): boolean {
    if (this.isActive) this.#hasHeldBack = true;
    else if (this.#deliveries >= DELIVERIES_PER_TURN) this.#scheduleTurn();
    else return true;
    return false;
  }

  /**
   * @param bytes The size of the request that this delivery starts. Interleaved long requests all complete at once.
   */
  countDelivery(bytes: number): void {
    this.#deliveries += 1 + Math.floor(bytes / DELIVERY_BYTES);
  }

  #scheduleTurn(): void {
    if (!this.#isTurnScheduled) setImmediate(this.#nextTurn);
    this.#isTurnScheduled = true;
  }

  readonly #nextTurn = (): void => {
    this.#isTurnScheduled = this.#hasHeldBack = false;
    this.#deliveries = 0;
    for (const [id, wake] of [...this.#paused]) {
      if (this.isFull) break;
      if (this.#paused.delete(id)) wake();
    }
    this.#awaitingCapacity.wake(() => this.#backpressureBytes - this.#responseMemory.bytes);
    this.#deps.resumeInput();
  };
}
