/**
 * The terms of consecutive entries, as flat pairs of first index and term. Terms rarely change, so the list is short
 * even for millions of entries, and looking up a term needs no disk read.
 */
export type TermList = readonly number[];

export class Terms {
  #pairs: number[] = [];

  get list(): TermList {
    return this.#pairs;
  }

  /** The term of the entry at `index`, or 0 if it precedes the first known term. */
  at(index: number): number {
    const pairs = this.#pairs;
    for (let i = pairs.length - 2; i >= 0; i -= 2) {
      if ((pairs[i] as number) <= index) return pairs[i + 1] as number;
    }
    return 0;
  }

  append(list: TermList): void {
    const pairs = this.#pairs;
    if (pairs.length === 0) {
      // Copy instead: the first `push` would allocate capacity for 17 numbers.
      this.reset(list);
      return;
    }
    for (let i = 0; i < list.length; i += 2) {
      if (pairs.at(-1) !== list[i + 1]) pairs.push(list[i] as number, list[i + 1] as number);
    }
  }

  /** Forgets the entries after `last`. */
  truncateAfter(last: number): void {
    const pairs = this.#pairs;
    while (pairs.length > 0 && (pairs.at(-2) as number) > last) pairs.length -= 2;
  }

  /** Forgets the entries before `first`. */
  dropBefore(first: number): void {
    const pairs = this.#pairs;
    let dropped = 0;
    while (dropped + 2 < pairs.length && (pairs[dropped + 2] as number) <= first) dropped += 2;
    if (dropped > 0) pairs.splice(0, dropped);
  }

  reset(list: TermList): void {
    this.#pairs = [...list];
  }
}
