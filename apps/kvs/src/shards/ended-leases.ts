import { randomUUID } from 'node:crypto';
import type { Clock, Timer } from '@lolraft/raft-core';

/** Ids that are kept for readers. A reader that is further behind checks all its leases. */
const MAX_IDS = 16_384;
/** Milliseconds after which a request gets its response, though no lease has ended. */
export const MAX_WAIT_MS = 20_000;

/** How far a reader of `EndedLeases` is. */
export interface EndCursor {
  /** Changes whenever ends may be missing from the list. */
  readonly generation: string;
  readonly count: number;
}

export interface LeaseEnds extends EndCursor {
  /** Those that have ended since the cursor. Absent: that is not known. */
  readonly ids?: readonly number[];
}

/** The leases that have lately ended in one shard, in memory. To read it costs the group nothing, so it can rest. */
export class EndedLeases {
  readonly #clock: Clock;
  #generation = randomUUID();
  #ids: number[] = [];
  /** Ends before those in `#ids`. */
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

  /** Resolves when there is news for the reader, after `MAX_WAIT_MS`, or when the signal fires. */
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
