/** What is left of a task, by the name of each measure, such as bytes or entries. Undefined if it is not known now. */
export type Remaining = Readonly<Record<string, number | undefined>>;

interface Task {
  readonly minimums: Map<string, number>;
  progressAt: number;
}

/**
 * Tracks when tasks last made progress. Only a new minimum of a measure counts, because client writes change sizes and
 * indexes all the time. It forgets a task that a round does not record.
 */
export class Progress {
  #previous = new Map<string, Task>();
  #current = new Map<string, Task>();
  #now = 0;

  /** Begins a round. @param now Monotonic milliseconds. */
  advance(now: number): void {
    this.#previous = this.#current;
    this.#current = new Map();
    this.#now = now;
  }

  /** Returns the milliseconds since the task's last progress. The first value of a measure is progress too. */
  record(name: string, remaining: Remaining): number {
    const task = this.#previous.get(name) ?? { minimums: new Map<string, number>(), progressAt: this.#now };
    this.#current.set(name, task);
    for (const [measure, value = Infinity] of Object.entries(remaining)) {
      if (value >= (task.minimums.get(measure) ?? Infinity)) continue;
      task.minimums.set(measure, value);
      task.progressAt = this.#now;
    }
    return this.#now - task.progressAt;
  }

  /** Whether a task of this round has ever had a value of the measure. */
  hasMeasured(name: string, measure: string): boolean {
    return this.#current.get(name)?.minimums.has(measure) === true;
  }
}
