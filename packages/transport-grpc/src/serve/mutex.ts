/** Runs one task at a time, the oldest first. */
export class Mutex {
  /** Each function ends a wait. Its argument says whether the task may run. */
  readonly #waiting = new Map<(mayRun: boolean) => void, object>();
  #isLocked = false;

  /** @returns undefined if `cancel` was called for the owner before the task began. */
  async run<T>(owner: object, task: () => Promise<T> | T): Promise<T | undefined> {
    if (this.#isLocked && !(await new Promise<boolean>((settle) => this.#waiting.set(settle, owner)))) return undefined;
    this.#isLocked = true;
    try {
      return await task();
    } finally {
      const [next] = this.#waiting.keys();
      this.#isLocked = next !== undefined && this.#waiting.delete(next);
      next?.(true);
    }
  }

  /** Drops the waiting tasks of an owner, so that they keep no memory. */
  cancel(owner: object): void {
    for (const [settle, each] of this.#waiting) {
      if (each !== owner) continue;
      this.#waiting.delete(settle);
      settle(false);
    }
  }
}
