/** An item with a deadline. */
export interface Timed {
  /** In the clock's milliseconds; `Infinity` for never. */
  readonly deadline: number;
}

interface Place<T> {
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
export class Deadlines<T extends Timed> {
  readonly #places = new Map<T, Place<T>>();
  readonly #heap: Place<T>[] = [];
  #count = 0;

  add(member: T): void {
    const place = { member, order: this.#count++, at: member.deadline, position: this.#heap.length };
    this.#places.set(member, place);
    this.#heap.push(place);
    this.#rise(place);
  }

  delete(member: T): void {
    const place = this.#places.get(member);
    if (place === undefined) return;
    this.#places.delete(member);
    const last = this.#heap.pop();
    if (last === undefined || last === place) return;
    this.#put(last, place.position);
    this.#sink(last);
    this.#rise(last);
  }

  /** Call this if the member's deadline may have moved earlier. */
  update(member: T): void {
    const place = this.#places.get(member);
    if (place === undefined) return;
    // Read it once: it may be a costly getter.
    const { deadline } = member;
    if (deadline >= place.at) return;
    place.at = deadline;
    this.#rise(place);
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
      this.#sink(first);
    }
  }

  /** The members that are due, in the order in which they were added. */
  due(now: number): T[] {
    const due: Place<T>[] = [];
    const look = (position: number): void => {
      const place = this.#heap[position];
      if (place === undefined || place.at > now) return;
      if (place.member.deadline <= now) due.push(place);
      look(2 * position + 1);
      look(2 * position + 2);
    };
    look(0);
    return due.sort((a, b) => a.order - b.order).map(({ member }) => member);
  }

  #put(place: Place<T>, position: number): void {
    this.#heap[position] = place;
    place.position = position;
  }

  #swap(a: Place<T>, b: Place<T>): void {
    const { position } = a;
    this.#put(a, b.position);
    this.#put(b, position);
  }

  #rise(place: Place<T>): void {
    while (place.position > 0) {
      const parent = this.#heap[(place.position - 1) >> 1];
      if (parent === undefined || parent.at <= place.at) return;
      this.#swap(place, parent);
    }
  }

  #sink(place: Place<T>): void {
    for (;;) {
      const left = this.#heap[2 * place.position + 1];
      const right = this.#heap[2 * place.position + 2];
      const child = right !== undefined && left !== undefined && right.at < left.at ? right : left;
      if (child === undefined || child.at >= place.at) return;
      this.#swap(place, child);
    }
  }
}
