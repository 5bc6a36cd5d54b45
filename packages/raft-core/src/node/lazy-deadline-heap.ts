import { DeadlineHeap } from '../internal/deadline-heap.js';

/** An item with a deadline. */
export interface Timed {
  /** In the clock's milliseconds; `Infinity` for never. */
  readonly deadline: number;
}

interface HeapEntry<T> {
  readonly member: T;
  readonly order: number;
  /** The heap key, at most the member's deadline. A postponement is noticed when the entry reaches the top. */
  at: number;
  slot: number;
}

/**
 * A min-heap of deadlines. Postponing a deadline, as every heartbeat does, costs nothing. Only a deadline that moves
 * earlier needs a call of `update`.
 */
export class LazyDeadlineHeap<T extends Timed> {
  readonly #entries = new Map<T, HeapEntry<T>>();
  readonly #heap = new DeadlineHeap<HeapEntry<T>>();
  #count = 0;

  add(member: T): void {
    const entry = { member, order: this.#count++, at: member.deadline, slot: -1 };
    this.#entries.set(member, entry);
    this.#heap.put(entry, entry.at);
  }

  delete(member: T): void {
    const entry = this.#entries.get(member);
    if (entry === undefined) return;
    this.#entries.delete(member);
    this.#heap.remove(entry);
  }

  /** Call this if the member's deadline may have moved earlier. */
  update(member: T): void {
    const entry = this.#entries.get(member);
    if (entry === undefined) return;
    // Read it once: it may be a costly getter.
    const { deadline } = member;
    if (deadline < entry.at) this.#heap.put(entry, deadline);
  }

  /** The member with the earliest deadline. */
  get first(): T | undefined {
    return this.next === Infinity ? undefined : this.#heap.first?.member;
  }

  /** The earliest deadline, or `Infinity` if there is none. */
  get next(): number {
    for (;;) {
      const { first } = this.#heap;
      if (first === undefined) return Infinity;
      const { deadline } = first.member;
      if (deadline === first.at) return deadline;
      this.#heap.put(first, deadline);
    }
  }

  /** The members that are due, in the order in which they were added. */
  due(now: number): T[] {
    const due = this.#heap.due(now).filter(({ member }) => member.deadline <= now);
    return due.sort((a, b) => a.order - b.order).map(({ member }) => member);
  }
}
