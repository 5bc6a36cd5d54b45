interface Waiter {
  /** The size of the waiter's request or response in bytes, if known. */
  readonly bytes: number;
  readonly wake: () => void;
}

/** Calls that wait for a number of bytes, the oldest first. Each has an id, such as that of its stream. */
export class CapacityQueue {
  readonly #waiting = new Map<number, Waiter>();
  /** The bytes that woken calls have reserved, by id. */
  readonly #reserved = new Map<number, number>();
  #reservedBytes = 0;

  get isEmpty(): boolean {
    return this.#waiting.size === 0;
  }

  add(id: number, waiter: Waiter): void {
    this.remove(id);
    this.#waiting.set(id, waiter);
  }

  /** Wakes the call at once if none waits before it and there is capacity. Otherwise it waits. */
  reserve(id: number, waiter: Waiter, freeBytes: number): void {
    if (this.tryReserve(id, waiter.bytes, freeBytes)) waiter.wake();
    else this.add(id, waiter);
  }

  /** Replaces an earlier reservation of the call. @returns false if the call would have to wait. */
  tryReserve(id: number, bytes: number, freeBytes: number): boolean {
    this.remove(id);
    if (!this.isEmpty || freeBytes <= this.#reservedBytes) return false;
    this.#take(id, bytes);
    return true;
  }

  #take(id: number, bytes: number): void {
    this.#reserved.set(id, bytes);
    this.#reservedBytes += bytes;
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

  /**
   * Wakes as many calls as fit. One that waits again at once is not woken twice.
   * @param freeBytes Gets the bytes of the next call. That call is woken if less than the result is reserved.
   */
  wake(freeBytes: (bytes: number) => number): void {
    let left = this.#waiting.size;
    for (const [id, { bytes, wake }] of this.#waiting) {
      if (left-- === 0 || freeBytes(bytes) <= this.#reservedBytes) return;
      this.#waiting.delete(id);
      this.#take(id, bytes);
      wake();
    }
  }
}
