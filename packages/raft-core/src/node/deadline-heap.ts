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
  position: number;
}

/**
 * A min-heap of deadlines. Postponing a deadline, as every heartbeat does, costs nothing. Only a deadline that moves
 * earlier needs a call of `update`.
 */
export class DeadlineHeap<T extends Timed> {
  readonly #entries = new Map<T, HeapEntry<T>>();
  readonly #heap: HeapEntry<T>[] = [];
  #count = 0;

  add(member: T): void {
    const entry = { member, order: this.#count++, at: member.deadline, position: this.#heap.length };
    this.#entries.set(member, entry);
    this.#heap.push(entry);
    this.#siftUp(entry);
  }

  delete(member: T): void {
    const entry = this.#entries.get(member);
    if (entry === undefined) return;
    this.#entries.delete(member);
    const last = this.#heap.pop();
    if (last === undefined || last === entry) return;
    this.#put(last, entry.position);
    this.#siftDown(last);
    this.#siftUp(last);
  }

  /** Call this if the member's deadline may have moved earlier. */
  update(member: T): void {
    const entry = this.#entries.get(member);
    if (entry === undefined) return;
    // Read it once: it may be a costly getter.
    const { deadline } = member;
    if (deadline >= entry.at) return;
    entry.at = deadline;
    this.#siftUp(entry);
  }

  /** The member with the earliest deadline. */
  get first(): T | undefined {
    return this.next === Infinity ? undefined : this.#heap[0]?.member;
  }

  /** The earliest deadline, or `Infinity` if there is none. */
  get next(): number {
    for (;;) {
      const [first] = this.#heap;
      if (first === undefined) return Infinity;
      const { deadline } = first.member;
      if (deadline === first.at) return deadline;
      first.at = deadline;
      this.#siftDown(first);
    }
  }

  /** The members that are due, in the order in which they were added. */
  due(now: number): T[] {
    const due: HeapEntry<T>[] = [];
    const visit = (position: number): void => {
      const entry = this.#heap[position];
      if (entry === undefined || entry.at > now) return;
      if (entry.member.deadline <= now) due.push(entry);
      visit(2 * position + 1);
      visit(2 * position + 2);
    };
    visit(0);
    return due.sort((a, b) => a.order - b.order).map(({ member }) => member);
  }

  #put(entry: HeapEntry<T>, position: number): void {
    this.#heap[position] = entry;
    entry.position = position;
  }

  #swap(a: HeapEntry<T>, b: HeapEntry<T>): void {
    const { position } = a;
    this.#put(a, b.position);
    this.#put(b, position);
  }

  #siftUp(entry: HeapEntry<T>): void {
    while (entry.position > 0) {
      const parent = this.#heap[(entry.position - 1) >> 1];
      if (parent === undefined || parent.at <= entry.at) return;
      this.#swap(entry, parent);
    }
  }

  #siftDown(entry: HeapEntry<T>): void {
    for (;;) {
      const left = this.#heap[2 * entry.position + 1];
      const right = this.#heap[2 * entry.position + 2];
      const child = right !== undefined && left !== undefined && right.at < left.at ? right : left;
      if (child === undefined || child.at >= entry.at) return;
      this.#swap(entry, child);
    }
  }
}
