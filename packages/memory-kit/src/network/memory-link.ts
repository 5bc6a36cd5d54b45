import { classOf, type Clock, type MessageClass, type PeerEnvelope, type ReceivedEnvelope } from '@lolraft/raft-core';
import { copyEnvelope, sizeOf } from './copy.js';

/** Bulk and background bytes delivered per turn. Control messages can overtake the remainder. */
const BULK_PER_TURN = 256 * 1024;

/** Maximum payload of a message, in bytes. */
export const MAX_MESSAGE_BYTES = 64 * 1024 * 1024;

/** Allowance for the fields around a payload. */
const OVERHEAD = 64 * 1024;

export interface LinkLimits {
  readonly maxQueuedMessages: number;
  readonly maxQueuedBytes: number;
}

interface Queue {
  envelopes: ReceivedEnvelope[];
  bytes: number;
}

/**
 * One direction of a connection: a bounded queue for each class, `control` first, then `bulk`, then `background`; one
 * delivery per turn.
 */
export class MemoryLink {
  readonly #clock: Clock;
  readonly #limits: LinkLimits;
  readonly #deliver: (envelopes: readonly ReceivedEnvelope[]) => void;
  readonly #queues: Record<MessageClass, Queue> = {
    control: { envelopes: [], bytes: 0 },
    bulk: { envelopes: [], bytes: 0 },
    background: { envelopes: [], bytes: 0 },
  };
  #scheduled = false;
  #open = true;

  constructor(clock: Clock, limits: LinkLimits, deliver: (envelopes: readonly ReceivedEnvelope[]) => void) {
    this.#clock = clock;
    this.#limits = limits;
    this.#deliver = deliver;
  }

  /** Copies and queues the messages. Returns the number dropped. */
  send(envelopes: readonly PeerEnvelope[]): number {
    let dropped = 0;
    for (const envelope of envelopes) {
      const queue = this.#queues[classOf(envelope.message)];
      const size = sizeOf(envelope);
      // An empty queue ignores its byte limit, so that a large message is not rejected forever.
      const full =
        size > MAX_MESSAGE_BYTES + OVERHEAD ||
        queue.envelopes.length >= this.#limits.maxQueuedMessages ||
        (queue.envelopes.length > 0 && queue.bytes + size > this.#limits.maxQueuedBytes);
      if (!this.#open || full) {
        dropped++;
        continue;
      }
      queue.envelopes.push(copyEnvelope(envelope));
      queue.bytes += size;
    }
    this.#schedule();
    return dropped;
  }

  /** Whether everything that was sent has been delivered. */
  get isIdle(): boolean {
    return Object.values(this.#queues).every((queue) => queue.envelopes.length === 0);
  }

  #schedule(): void {
    if (this.#scheduled || !this.#open || this.isIdle) return;
    this.#scheduled = true;
    this.#clock.defer(() => {
      this.#scheduled = false;
      if (!this.#open) return;
      const batch = this.#take();
      this.#schedule();
      this.#deliver(batch);
    });
  }

  #take(): ReceivedEnvelope[] {
    const { control, bulk, background } = this.#queues;
    const batch = control.envelopes;
    control.envelopes = [];
    control.bytes = 0;
    let budget = BULK_PER_TURN;
    for (const queue of [bulk, background]) {
      let bytes = 0;
      let count = 0;
      // Take at least one of each class, so that bulk traffic cannot starve background traffic.
      while (count < queue.envelopes.length && (count === 0 || bytes < budget)) {
        bytes += sizeOf(queue.envelopes[count] as ReceivedEnvelope);
        count++;
      }
      queue.bytes -= bytes;
      budget -= bytes;
      batch.push(...queue.envelopes.splice(0, count));
    }
    return batch;
  }

  /** Queued messages are lost. */
  close(): void {
    this.#open = false;
    for (const queue of Object.values(this.#queues)) queue.envelopes = [];
  }
}
