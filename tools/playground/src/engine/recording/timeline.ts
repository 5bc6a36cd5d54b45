import type { State } from './state.js';

/** Beyond this number, the oldest tenth is forgotten. A state takes about 1 KB. */
const MAX_STATES = 100_000;

/** The states of a run, in the order of time. Going back reads them, and simulates nothing. */
export class Timeline {
  readonly #states: State[];

  constructor(first: State) {
    this.#states = [first];
  }

  get start(): number {
    return this.at(0).at;
  }

  get last(): State {
    return this.#states.at(-1) as State;
  }

  /** Replaces a state of the same time. */
  add(state: State): void {
    if (this.last.at === state.at) this.#states.pop();
    if (this.#states.push(state) > MAX_STATES) this.#states.splice(0, MAX_STATES / 10);
  }

  at(time: number): State {
    return this.#states[this.#indexAt(time)] as State;
  }

  /** The time of the first change after `time`, if one is recorded. */
  after(time: number): number | undefined {
    return this.#states[this.#indexAt(time) + 1]?.at;
  }

  /** The time of the last change before `time`, or the start. */
  before(time: number): number {
    const index = this.#indexAt(time);
    return this.#states[this.#states[index]?.at === time ? index - 1 : index]?.at ?? this.start;
  }

  #indexAt(time: number): number {
    let low = 0;
    let high = this.#states.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if ((this.#states[middle] as State).at <= time) low = middle;
      else high = middle - 1;
    }
    return low;
  }
}
