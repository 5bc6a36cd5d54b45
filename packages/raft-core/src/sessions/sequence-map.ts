/**
 * A map keyed by a session's sequence numbers. Like a `Map`, it iterates in insertion order.
 *
 * It is a sorted array, because nearly all keys are added at the top and removed at the bottom. Under that pattern a
 * `Map` rehashes repeatedly, and its old tables retain removed values until a full garbage collection.
 */
export class SequenceMap<V> implements ReadonlyMap<number, V> {
  /** Sorted by sequence number. The first `#first` slots are unused. */
  #slots: Slot<V>[] = [];
  #first = 0;
  #arrivals = 0;
  /** All keys above this one were added in ascending order. */
  #orderedAbove = -1;

  /** @param entries Must have unique keys. */
  constructor(entries: Iterable<readonly [number, V]> = []) {
    for (const [sequence, value] of entries) this.add(sequence, value);
  }

  get size(): number {
    return this.#slots.length - this.#first;
  }

  /** The position of the key, or its insertion point. */
  #positionOf(sequence: number): number {
    let low = this.#first;
    let high = this.#slots.length;
    if (low === high || this.#at(high - 1).sequence < sequence) return high;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#at(middle).sequence < sequence) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #at(position: number): Slot<V> {
    return this.#slots[position] as Slot<V>;
  }

  get(sequence: number): V | undefined {
    const position = this.#positionOf(sequence);
    return position < this.#slots.length && this.#at(position).sequence === sequence
      ? this.#at(position).value
      : undefined;
  }

  has(sequence: number): boolean {
    return this.get(sequence) !== undefined;
  }

  /** @param sequence Must not be in the map. */
  add(sequence: number, value: V): void {
    const slot = { sequence, value, arrival: this.#arrivals++ };
    const position = this.#positionOf(sequence);
    if (this.#slots.length === 0) {
      // The first `push` would allocate 17 slots, and most sessions have one command at a time.
      this.#slots = [slot];
    } else if (position === this.#slots.length) {
      this.#slots.push(slot);
    } else {
      this.#orderedAbove = this.#at(this.#slots.length - 1).sequence;
      this.#slots.splice(position, 0, slot);
    }
  }

  /** Removes the entry with the lowest key, if that is at most `sequence`. */
  takeUpTo(sequence: number): V | undefined {
    if (this.size === 0 || this.#at(this.#first).sequence > sequence) return undefined;
    const slot = this.#at(this.#first++);
    const { value } = slot;
    slot.value = undefined;
    if (this.#first >= this.size) {
      this.#slots = this.#slots.slice(this.#first);
      this.#first = 0;
    }
    return value;
  }

  /** Removes the entry that was added first. */
  takeOldest(): V | undefined {
    let oldest = this.#first;
    for (let at = oldest + 1; at < this.#slots.length && this.#at(at).sequence <= this.#orderedAbove; at++)
      if (this.#at(at).arrival < this.#at(oldest).arrival) oldest = at;
    return oldest === this.#first ? this.takeUpTo(Infinity) : this.#slots.splice(oldest, 1)[0]?.value;
  }

  #toMap(): Map<number, V> {
    const slots = this.#slots.slice(this.#first).sort((a, b) => a.arrival - b.arrival);
    return new Map(slots.map(({ sequence, value }) => [sequence, value as V]));
  }

  [Symbol.iterator](): MapIterator<[number, V]> {
    return this.entries();
  }

  entries(): MapIterator<[number, V]> {
    return this.#toMap().entries();
  }

  keys(): MapIterator<number> {
    return this.#toMap().keys();
  }

  values(): MapIterator<V> {
    return this.#toMap().values();
  }

  forEach(visit: (value: V, sequence: number, map: ReadonlyMap<number, V>) => void, self?: unknown): void {
    this.#toMap().forEach(visit, self);
  }
}

interface Slot<V> {
  readonly sequence: number;
  /** Undefined once removed. */
  value: V | undefined;
  /** Position in insertion order. */
  readonly arrival: number;
}
