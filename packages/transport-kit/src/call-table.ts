const FIRST_BITS = 6;
/** 2^32 divided by the golden ratio (Knuth, The Art of Computer Programming, section 6.4). */
const GOLDEN = 0x9e37_79b1;

/**
 * A hash table of calls by id, with linear probing. Fibonacci hashing spreads consecutive ids, which keeps probes
 * short. A `Map` under constant churn keeps allocating new tables, and each old table retains the next one, with its
 * calls, until a major garbage collection.
 */
export class CallTable<T extends { readonly id: number }> {
  /** The length is a power of two, and at least half of the slots are free. */
  #slots: (T | undefined)[] = emptySlots(FIRST_BITS);
  /** The number of slots is 2 to this power. */
  #bits = FIRST_BITS;
  #size = 0;

  get size(): number {
    return this.#size;
  }

  /** @param call Its id must not be in the table. */
  add(call: T): void {
    if (this.#size * 2 >= this.#slots.length) this.#grow();
    this.#slots[this.#slotOf(call.id)] = call;
    this.#size++;
  }

  get(id: number): T | undefined {
    return this.#slots[this.#slotOf(id)];
  }

  #homeSlotOf(id: number): number {
    return Math.imul(id, GOLDEN) >>> (32 - this.#bits);
  }

  /** The slot that has the call, or would have it. */
  #slotOf(id: number): number {
    const mask = this.#slots.length - 1;
    for (let slot = this.#homeSlotOf(id); ; slot = (slot + 1) & mask) {
      const call = this.#slots[slot];
      if (call === undefined || call.id === id) return slot;
    }
  }

  /** @returns whether the call was in the table. */
  delete(id: number): boolean {
    let free = this.#slotOf(id);
    if (this.#slots[free] === undefined) return false;
    const mask = this.#slots.length - 1;
    for (let slot = (free + 1) & mask; ; slot = (slot + 1) & mask) {
      const call = this.#slots[slot];
      if (call === undefined) break;
      // Backward-shift deletion: move a call into the gap, unless that would put it before its home slot.
      const canShift = ((slot - this.#homeSlotOf(call.id)) & mask) >= ((slot - free) & mask);
      if (!canShift) continue;
      this.#slots[free] = call;
      free = slot;
    }
    this.#slots[free] = undefined;
    this.#size--;
    return true;
  }

  /** All calls, sorted by id. */
  values(): T[] {
    return this.#slots.filter((call) => call !== undefined).sort((a, b) => a.id - b.id);
  }

  clear(): void {
    this.#slots = emptySlots(FIRST_BITS);
    this.#bits = FIRST_BITS;
    this.#size = 0;
  }

  #grow(): void {
    const calls = this.#slots;
    this.#slots = emptySlots(++this.#bits);
    for (const call of calls) if (call !== undefined) this.#slots[this.#slotOf(call.id)] = call;
  }
}

function emptySlots(bits: number): undefined[] {
  return new Array<undefined>(2 ** bits).fill(undefined);
}
