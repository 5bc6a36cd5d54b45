import { randomUUID } from 'node:crypto';
import type { Clock, Timer } from '@lolraft/raft-core';

/** Ids that are kept for readers. A reader that is further behind checks all its leases. */
const MAX_IDS = 16_384;
/** Milliseconds after which a request gets its response, though no lease has ended. */
export const MAX_WAIT_MS = 20_000;

/** A reader's position in `EndedLeases`. */
export interface EndCursor {
  /** Changes whenever ends may be missing from the list. */
  readonly generation: string;
  readonly count: number;
}

export interface LeaseEnds extends EndCursor {
  /** The leases that have ended since the cursor. Absent if unknown. */
  readonly ids?: readonly number[];
}

/** An in-memory list of a shard's recently ended leases. Reading it does not wake a resting group. */
export class EndedLeases {
  readonly #clock: Clock;
  #generation = randomUUID();
  #ids: number[] = [];
  /** The number of ids dropped from the front of `#ids`. */
  #dropped = 0;
  readonly #waiters = new Set<() => void>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  add(id: number): void {
    if (this.#ids.push(id) > MAX_IDS) this.#dropped += this.#ids.splice(0, MAX_IDS / 2).length;
    this.#wake();
  }

  /** Ends may be missing from the list: the leader, the state or the served keys have changed. */
  reset(): void {
    this.#generation = randomUUID();
    this.#ids = [];
    this.#dropped = 0;
    this.#wake();
  }

  /** Long poll: resolves when the list differs from the cursor, after `MAX_WAIT_MS`, or on abort. */
  async after(cursor: EndCursor | undefined, signal: AbortSignal): Promise<LeaseEnds> {
    if (this.#since(cursor)?.length === 0 && !signal.aborted) await this.#nextChange(signal);
    const ids = this.#since(cursor);
    return { generation: this.#generation, count: this.#dropped + this.#ids.length, ...(ids && { ids }) };
  }

  #since(cursor: EndCursor | undefined): number[] | undefined {
    if (cursor?.generation !== this.#generation || cursor.count < this.#dropped) return undefined;
    return this.#ids.slice(cursor.count - this.#dropped);
  }

  #nextChange(signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const wake = (): void => {
        timer.cancel();
        signal.removeEventListener('abort', wake);
        this.#waiters.delete(wake);
        resolve();
      };
      const timer: Timer = this.#clock.setTimer(MAX_WAIT_MS, wake);
      signal.addEventListener('abort', wake);
      this.#waiters.add(wake);
    });
  }

  #wake(): void {
    for (const wake of this.#waiters) wake();
  }
}
