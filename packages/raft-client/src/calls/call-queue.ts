import type { Call } from './call.js';

const MIN_PRUNE_LENGTH = 1024;

/** Calls waiting to be sent, in the order they were made. A retried call returns to its original position. */
export class CallQueue {
  #calls: Call[] = [];
  #first = 0;
  /** The length at which settled calls are pruned, which keeps the array proportional to the waiting calls. */
  #pruneAt = MIN_PRUNE_LENGTH;

  get isEmpty(): boolean {
    while (this.#first < this.#calls.length && this.#calls[this.#first]?.isSettled === true) this.#first++;
    return this.#first === this.#calls.length;
  }

  add(call: Call): void {
    let at = this.#calls.length;
    while (at > this.#first && (this.#calls[at - 1] as Call).number > call.number) at--;
    if (at === this.#calls.length) this.#calls.push(call);
    else this.#calls.splice(at, 0, call);
    if (this.#calls.length >= this.#pruneAt) this.#prune();
  }

  #prune(): void {
    this.#calls = this.#calls.slice(this.#first).filter((call) => !call.isSettled);
    this.#first = 0;
    this.#pruneAt = Math.max(MIN_PRUNE_LENGTH, 2 * this.#calls.length);
  }

  /** Removes and returns the first unsettled call. */
  shift(): Call | undefined {
    if (this.isEmpty) return undefined;
    // Usually there is only one call. Pop it, so that it does not stay in memory until the next pruning.
    return this.#first === this.#calls.length - 1 ? this.#calls.pop() : this.#calls[this.#first++];
  }

  /** Removes and returns all unsettled calls. */
  drain(): Call[] {
    this.#prune();
    const calls = this.#calls;
    this.#calls = [];
    return calls;
  }
}
