import { systemClock } from '@lolraft/raft-core/client/internal';

/** The response to a command, or a result of a watch. An older node reports no index for the latter. */
export interface Positioned {
  readonly value: Uint8Array;
  readonly index?: number | undefined;
  /** On shards: identifies the group. Indexes are comparable only within one. */
  readonly group?: object | undefined;
}

/** Milliseconds for which responses may be held back. */
export const MAX_HOLD = 1_000;
/** After a hold, responses pass freely for this multiple of its duration. */
const FREE_FACTOR = 4;
const clock = systemClock();

/**
 * The commands that a client has resolved while it watches; on shards, those of one key.
 *
 * If a client writes without a pause, each result is outdated when it arrives. A watch then requests a hold: commands
 * do not resolve until the watch has read again.
 */
export class OwnWrites {
  count = 0;
  /** Set during a hold. Await it before `add`. */
  hold: Promise<void> | undefined;
  /** The commands after the first `#earlier` were all in `#group`, at `#index` or before. */
  #earlier = 0;
  #group: object | undefined;
  #index = 0;
  #waiting = new Set<() => void>();
  #holders = new Set<() => void>();
  #endHold: (() => void) | undefined;
  #nextHold: { cancel(): void } | undefined;
  #freeUntil = 0;

  add({ group, index = Infinity }: Positioned): void {
    if (group !== this.#group) {
      this.#earlier = this.count;
      this.#group = group;
      this.#index = 0;
    }
    this.#index = Math.max(this.#index, index);
    this.count++;
  }

  /** Whether a result includes all commands. `known` was their count when its read or stream began. */
  areIn({ group, index = -1 }: Positioned, known: number): boolean {
    return known === this.count || (known >= this.#earlier && group === this.#group && index >= this.#index);
  }

  /** Calls `begin` when the next hold begins. That lasts until each such function is passed to `release`. */
  requestHold(begin: () => void): void {
    this.#waiting.add(begin);
    this.#schedule();
  }

  release(begin: () => void): void {
    if (this.#waiting.delete(begin) && this.#waiting.size === 0) {
      this.#nextHold?.cancel();
      this.#nextHold = undefined;
    }
    if (this.#holders.delete(begin) && this.#holders.size === 0) this.#endHold?.();
  }

  #schedule(): void {
    if (this.hold !== undefined || this.#waiting.size === 0) return;
    this.#nextHold ??= clock.setTimer(Math.max(0, this.#freeUntil - clock.now()), () => this.#beginHold());
  }

  #beginHold(): void {
    const startedAt = clock.now();
    const timeout = clock.setTimer(MAX_HOLD, () => this.#endHold?.());
    this.#nextHold = undefined;
    this.#holders = this.#waiting;
    this.#waiting = new Set();
    this.hold = new Promise((resolve) => {
      this.#endHold = () => {
        timeout.cancel();
        this.#holders.clear();
        this.hold = undefined;
        this.#freeUntil = clock.now() + FREE_FACTOR * (clock.now() - startedAt);
        this.#schedule();
        resolve();
      };
    });
    for (const begin of this.#holders) begin();
  }
}
