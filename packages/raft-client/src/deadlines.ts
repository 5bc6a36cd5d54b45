import type { Clock, Timer } from '@lolraft/raft-core';

/** Milliseconds by which a deadline may be late; none is early. */
const SLOT = 4;

interface Slot<T> {
  /** Undefined in the place of one that is removed. */
  readonly items: (T | undefined)[];
  /** Such places: calls without a deadline share one slot for ever. */
  readonly free: number[];
  size: number;
}

/**
 * Items that have deadlines, with one timer for all. Those that fall into the same few milliseconds share a slot, because nearly all
 * are taken out again long before they are due.
 */
export class Deadlines<T> {
  readonly #clock: Clock;
  readonly #expired: (item: T) => void;
  readonly #slots = new Map<number, Slot<T>>();
  #timer: Timer | undefined;
  #timerSlot = Infinity;
  #size = 0;

  constructor(clock: Clock, expired: (item: T) => void) {
    this.#clock = clock;
    this.#expired = expired;
  }

  /** Items that are neither removed nor due. */
  get size(): number {
    return this.#size;
  }

  *[Symbol.iterator](): IterableIterator<T> {
    for (const { items } of this.#slots.values()) for (const item of items) if (item !== undefined) yield item;
  }

  /** `at` in the clock's milliseconds. @returns its place, for `remove`. */
  add(item: T, at: number): number {
    const slot = Math.ceil(at / SLOT);
    let due = this.#slots.get(slot);
    if (due === undefined) {
      due = { items: [], size: 0, free: [] };
      this.#slots.set(slot, due);
    }
    const place = due.free.pop() ?? due.items.length;
    due.items[place] = item;
    due.size++;
    this.#size++;
    if (slot < this.#timerSlot) this.#arm(slot);
    return place;
  }

  /** With the same `at` as it was added. */
  remove(item: T, at: number, place: number): void {
    const slot = Math.ceil(at / SLOT);
    const due = this.#slots.get(slot);
    if (due === undefined || due.items[place] !== item) return;
    due.items[place] = undefined;
    due.free.push(place);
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
    // At least one: what rounding leaves of a wait would pass in no time, again and again.
    this.#timer = this.#clock.setTimer(Math.max(1, slot * SLOT - this.#clock.now()), () => {
      // What arrived while the loop was blocked is delivered before it is judged late.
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
      if (slot * SLOT > now) {
        next = Math.min(next, slot);
        continue;
      }
      this.#slots.delete(slot);
      this.#size -= size;
      for (const item of items) if (item !== undefined) this.#expired(item);
    }
    if (next < this.#timerSlot) this.#arm(next);
  }
}
