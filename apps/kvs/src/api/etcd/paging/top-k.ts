/** Keeps the first `limit` items of an order. It is a binary heap, so no call takes long and a sort can pause. */
export class TopK<T> {
  /** The root is the item that comes last. */
  readonly #heap: T[] = [];
  readonly #limit: number;
  readonly #compare: (a: T, b: T) => number;

  constructor(limit: number, compare: (a: T, b: T) => number) {
    this.#limit = limit;
    this.#compare = compare;
  }

  get size(): number {
    return this.#heap.length;
  }

  add(item: T): void {
    const heap = this.#heap;
    if (heap.length >= this.#limit) {
      if (this.#compare(item, heap[0] as T) < 0) this.#replaceRoot(item);
      return;
    }
    let at = heap.length;
    while (at > 0) {
      const parent = (at - 1) >>> 1;
      if (this.#compare(item, heap[parent] as T) <= 0) break;
      heap[at] = heap[parent] as T;
      at = parent;
    }
    heap[at] = item;
  }

  /** Removes the item that comes last. */
  pop(): T | undefined {
    const [root] = this.#heap;
    const leaf = this.#heap.pop();
    if (leaf !== undefined && this.#heap.length > 0) this.#replaceRoot(leaf);
    return root;
  }

  #replaceRoot(item: T): void {
    const heap = this.#heap;
    let at = 0;
    for (let child = 1; child < heap.length; child = 2 * at + 1) {
      if (child + 1 < heap.length && this.#compare(heap[child + 1] as T, heap[child] as T) > 0) child++;
      if (this.#compare(heap[child] as T, item) <= 0) break;
      heap[at] = heap[child] as T;
      at = child;
    }
    heap[at] = item;
  }
}
