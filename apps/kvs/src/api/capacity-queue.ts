interface Waiter {
  /** What its request or response will take, if that is known. */
  readonly bytes: number;
  readonly wake: () => void;
}

/** The streams of a connection that wait for memory, the oldest first. */
export class CapacityQueue {
  readonly #waiting = new Map<number, Waiter>();
  /** The bytes that woken streams have reserved, by stream id. */
  readonly #reserved = new Map<number, number>();
  #reservedBytes = 0;

  get isEmpty(): boolean {
    return this.#waiting.size === 0;
  }

  add(id: number, waiter: Waiter): void {
    this.remove(id);
    this.#waiting.set(id, waiter);
  }

  /** Wakes the stream at once if none waits before it and there is capacity. Otherwise it waits. */
  reserve(id: number, waiter: Waiter, freeBytes: number): void {
    const isFirst = this.isEmpty;
    this.add(id, waiter);
    if (isFirst) this.wake(() => freeBytes);
  }

  hasReserved(id: number): boolean {
    return (this.#reserved.get(id) ?? 0) > 0;
  }

  /** Lowers a reservation, also one that still waits. @returns whether that has freed capacity. */
  shrink(id: number, bytes: number): boolean {
    const waiter = this.#waiting.get(id);
    if (waiter !== undefined && waiter.bytes > bytes) this.#waiting.set(id, { ...waiter, bytes });
    const freed = (this.#reserved.get(id) ?? 0) - bytes;
    if (freed <= 0) return false;
    this.#reserved.set(id, bytes);
    this.#reservedBytes -= freed;
    return true;
  }

  remove(id: number): void {
    this.#waiting.delete(id);
    this.#reservedBytes -= this.#reserved.get(id) ?? 0;
    this.#reserved.delete(id);
  }

  /** Wakes as many streams as fit. One that waits again at once is not woken twice. */
  wake(freeBytes: () => number): void {
    let left = this.#waiting.size;
    for (const [id, { bytes, wake }] of this.#waiting) {
      if (left-- === 0 || freeBytes() <= this.#reservedBytes) return;
      this.#waiting.delete(id);
      this.#reserved.set(id, bytes);
      this.#reservedBytes += bytes;
      wake();
    }
  }
}
