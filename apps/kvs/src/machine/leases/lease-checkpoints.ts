import { newTree, type Tree } from '@lolraft/app/parts';

/** The deadlines of idle leases on the lease clock, in milliseconds: see `Checkpointer` of app/parts. */
export class Checkpoints {
  readonly #deadlines: Tree<number, number>;
  #clock: number;

  private constructor(deadlines: Tree<number, number>, clock: number) {
    this.#deadlines = deadlines;
    this.#clock = clock;
  }

  static empty(): Checkpoints {
    return new Checkpoints(
      newTree((a, b) => a - b),
      0,
    );
  }

  clone(): Checkpoints {
    return new Checkpoints(this.#deadlines.clone(), this.#clock);
  }

  get size(): number {
    return this.#deadlines.size;
  }

  /** The lease clock. It is 0 without checkpoints, so that such a state has nothing to store. */
  get clock(): number {
    return this.size === 0 ? 0 : this.#clock;
  }

  set clock(value: number) {
    this.#clock = value;
  }

  /** The highest id; 0 if there is none. */
  get lastId(): number {
    return this.#deadlines.maxKey() ?? 0;
  }

  get(id: number): number | undefined {
    return this.#deadlines.get(id);
  }

  set(id: number, deadline: number): void {
    this.#deadlines.set(id, deadline);
  }

  delete(id: number): void {
    this.#deadlines.delete(id);
  }

  /** Ids and deadlines, in the order of ids. */
  entries(): Iterable<readonly [number, number]> {
    return this.#deadlines.entries();
  }
}
