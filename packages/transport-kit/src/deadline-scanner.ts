/** `deadline` is a time of `performance.now()`, or `Infinity` for none. */
export interface HasDeadline {
  readonly deadline: number;
}

/**
 * One timer for the deadlines of all calls of a connection, set to the earliest one. Calls that finish in time cost
 * nothing. The calls in flight are scanned only when the timer fires, not once per call.
 */
export class DeadlineScanner<T extends HasDeadline> {
  readonly #inFlight: () => Iterable<T>;
  readonly #expire: (call: T) => void;
  #timer: NodeJS.Timeout | undefined;
  #due = Infinity;

  constructor(inFlight: () => Iterable<T>, expire: (call: T) => void) {
    this.#inFlight = inFlight;
    this.#expire = expire;
  }

  add(call: T): void {
    if (call.deadline < this.#due) this.#set(call.deadline);
  }

  #set(due: number): void {
    clearTimeout(this.#timer);
    this.#due = due;
    this.#timer =
      due === Infinity ? undefined : setTimeout(this.#scan, Math.max(1, Math.ceil(due - performance.now())));
  }

  readonly #scan = (): void => {
    const now = performance.now();
    const expired: T[] = [];
    let next = Infinity;
    for (const call of this.#inFlight()) {
      if (call.deadline <= now) expired.push(call);
      else if (call.deadline < next) next = call.deadline;
    }
    this.#set(next);
    for (const call of expired) this.#expire(call);
  };

  stop(): void {
    this.#set(Infinity);
  }
}
