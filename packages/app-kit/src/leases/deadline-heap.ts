/**
 * An item with the deadline `at`. `DeadlineHeap` maintains `slot`, the item's heap index: -1 while it is in no heap.
 */
export interface DeadlineItem {
  at: number;
  slot: number;
}

/** An indexed binary min-heap, ordered by deadline. Each change takes O(log n). */
export class DeadlineHeap<T extends DeadlineItem> {
  readonly #heap: T[] = [];

  get size(): number {
    return this.#heap.length;
  }

  /** The item with the earliest deadline. */
  get first(): T | undefined {
    return this.#heap[0];
  }

  /** Inserts the item, or updates its deadline. */
  put(item: T, at: number): void {
    item.at = at;
    if (item.slot < 0) {
      item.slot = this.#heap.length;
      this.#heap.push(item);
    }
    this.#siftUp(item);
    this.#siftDown(item);
  }

  /** Does nothing if the item is in no heap. */
  remove(item: T): void {
    if (item.slot < 0) return;
    const last = this.#heap.pop();
    const { slot } = item;
    item.slot = -1;
    if (last === undefined || last === item) return;
    this.#setSlot(last, slot);
    this.#siftUp(last);
    this.#siftDown(last);
  }

  #setSlot(item: T, slot: number): void {
    this.#heap[slot] = item;
    item.slot = slot;
  }

  #siftUp(item: T): void {
    for (;;) {
      const { slot } = item;
      const parent = this.#heap[(slot - 1) >> 1];
      if (slot === 0 || parent === undefined || parent.at <= item.at) return;
      this.#setSlot(item, parent.slot);
      this.#setSlot(parent, slot);
    }
  }

  #siftDown(item: T): void {
    for (;;) {
      const { slot } = item;
      const left = this.#heap[2 * slot + 1];
      if (left === undefined) return;
      const right = this.#heap[2 * slot + 2];
      const child = right !== undefined && right.at < left.at ? right : left;
      if (child.at >= item.at) return;
      this.#setSlot(item, child.slot);
      this.#setSlot(child, slot);
    }
  }
}
