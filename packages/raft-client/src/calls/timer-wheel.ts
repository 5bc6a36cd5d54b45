import type { Clock, Timer } from '@lolraft/raft-core';

/** The width of a slot. A deadline may fire this much late, but never early. */
const SLOT_MS = 4;

interface Slot<T> {
  /** A removed item leaves `undefined`. */
  readonly items: (T | undefined)[];
  /** Positions to reuse. Calls without a deadline share one slot forever, which would otherwise keep growing. */
  readonly free: number[];
  size: number;
}

/**
 * Tracks many deadlines with one timer. Deadlines within the same few milliseconds share a slot, because nearly all
 * are removed long before they are due.
 */
export class TimerWheel<T> {
  readonly #clock: Clock;
  readonly #onExpired: (item: T) => void;
  readonly #slots = new Map<number, Slot<T>>();
  #timer: Timer | undefined;
  #timerSlot = Infinity;
  #size = 0;

  constructor(clock: Clock, onExpired: (item: T) => void) {
    this.#clock = clock;
    this.#onExpired = onExpired;
  }

  /** Items that are neither removed nor due. */
  get size(): number {
    return this.#size;
  }

  *[Symbol.iterator](): IterableIterator<T> {
    for (const { items } of this.#slots.values()) for (const item of items) if (item !== undefined) yield item;
  }

  /** `at` is in the clock's milliseconds. @returns the item's position, for `remove`. */
  add(item: T, at: number): number {
    const slot = Math.ceil(at / SLOT_MS);
    let due = this.#slots.get(slot);
    if (due === undefined) {
      due = { items: [], size: 0, free: [] };
      this.#slots.set(slot, due);
    }
    const position = due.free.pop() ?? due.items.length;
    due.items[position] = item;
    due.size++;
    this.#size++;
    if (slot < this.#timerSlot) this.#arm(slot);
    return position;
  }

  /** `at` must be the value that was passed to `add`. */
  remove(item: T, at: number, position: number): void {
    const slot = Math.ceil(at / SLOT_MS);
    const due = this.#slots.get(slot);
    if (due === undefined || due.items[position] !== item) return;
    due.items[position] = undefined;
    due.free.push(position);
    this.#size--;
    if (--due.size === 0) this.#slots.delete(slot);
  }

  stop(): void {
    this.#timer?.cancel();
    this.#slots.clear();
    this.#timerSlot = Infinity;
  }

  #arm(slot: number): void {
    this.#timer?.cancel();
    this.#timerSlot = slot;
    // At least 1 ms: a rounding remainder would fire without advancing the clock, in an endless loop.
    this.#timer = this.#clock.setTimer(Math.max(1, slot * SLOT_MS - this.#clock.now()), () => {
      // Deliver responses that arrived while the event loop was blocked before timing their calls out.
      this.#clock.defer(() => {
        this.#timerSlot = Infinity;
        this.#expire();
      });
    });
  }

  #expire(): void {
    const now = this.#clock.now();
    let next = Infinity;
    for (const [slot, { items, size }] of [...this.#slots]) {
      if (slot * SLOT_MS > now) {
        next = Math.min(next, slot);
        continue;
      }
      this.#slots.delete(slot);
      this.#size -= size;
      for (const item of items) if (item !== undefined) this.#onExpired(item);
    }
    if (next < this.#timerSlot) this.#arm(next);
  }
}
