/** Ends a wait. Its argument says whether the task may run. */
type Settle = (mayRun: boolean) => void;

/** Runs one task at a time, the oldest first. */
export class Mutex {
  readonly #waiting = new Set<Settle>();
  /** Makes `cancel` linear in one owner's tasks, rather than in all tasks. */
  readonly #ofOwner = new WeakMap<object, Set<Settle>>();
  #isLocked = false;

  /** @returns undefined if `cancel` was called for the owner before the task began. */
  async run<T>(owner: object, task: () => Promise<T> | T): Promise<T | undefined> {
    if (this.#isLocked && !(await this.#wait(owner))) return undefined;
    this.#isLocked = true;
    try {
      return await task();
    } finally {
      const [next] = this.#waiting;
      this.#isLocked = next !== undefined;
      next?.(true);
    }
  }

  #wait(owner: object): Promise<boolean> {
    const own = this.#ofOwner.get(owner) ?? new Set();
    this.#ofOwner.set(owner, own);
    return new Promise((resolve) => {
      const settle: Settle = (mayRun) => {
        own.delete(settle);
        this.#waiting.delete(settle);
        resolve(mayRun);
      };
      own.add(settle);
      this.#waiting.add(settle);
    });
  }

  /** Drops the waiting tasks of an owner, so that they keep no memory. */
  cancel(owner: object): void {
    for (const settle of this.#ofOwner.get(owner) ?? []) settle(false);
  }
}
