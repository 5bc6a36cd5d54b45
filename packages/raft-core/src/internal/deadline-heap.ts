/** An item with the deadline `at`. `DeadlineHeap` maintains `slot`, its heap index: -1 while it is in no heap. */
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

  /** The items with a deadline of `now` or earlier, in no particular order. They stay in the heap. */
  due(now: number): T[] {
    const due: T[] = [];
    const visit = (slot: number): void => {
      const item = this.#heap[slot];
      if (item === undefined || item.at > now) return;
      due.push(item);
      visit(2 * slot + 1);
      visit(2 * slot + 2);
    };
    visit(0);
    return due;
  }

  #setSlot(item: T, slot: number): void {
    this.#heap[slot] = item;
    item.slot = slot;
  }

  #siftUp(item: T): void {
    while (item.slot > 0) {
      const { slot } = item;
      const parent = this.#heap[(slot - 1) >> 1];
      if (parent === undefined || parent.at <= item.at) return;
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
