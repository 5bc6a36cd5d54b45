/** @limit Failed commands of one group that a node remembers for `raftctl app log`, with a log of calls. */
const MAX_FAILURES = 10_000;

/** A log of calls does not record failures, so a node remembers those that it has applied. */
export class FailedEntries {
  /** By index, in ascending order. */
  readonly #codes = new Map<number, string>();
  /** The index from which all failures are known. */
  #from = Infinity;

  /** Call it for each command that has run, in the order of the log. */
  add(index: number, code: string | undefined): void {
    if (this.#from === Infinity) this.#from = index;
    if (code === undefined || this.#codes.set(index, code).size <= MAX_FAILURES) return;
    const oldest = this.#codes.keys().next().value as number;
    this.#codes.delete(oldest);
    this.#from = oldest + 1;
  }

  /** A snapshot skips entries, or begins a replay. */
  clear(): void {
    this.#codes.clear();
    this.#from = Infinity;
  }

  knows(index: number): boolean {
    return index >= this.#from;
  }

  codeOf(index: number): string | undefined {
    return this.#codes.get(index);
  }
}
