interface Task {
  readonly goal: string;
  readonly abort: AbortController;
  readonly ended: Promise<void>;
}

export interface TaskEvents {
  /** A task has succeeded, or was replaced. There may be more to do now. */
  readonly onDone: () => void;
  readonly onFailure: (name: string, error: unknown) => void;
}

/** Runs one task at a time for each name. */
export class Tasks {
  readonly #running = new Map<string, Task>();
  readonly #events: TaskEvents;

  constructor(events: TaskEvents) {
    this.#events = events;
  }

  /**
   * Begins the task, unless one of that name runs. That one is aborted if it has another goal.
   * @param run Resolves with false if it has changed nothing.
   */
  run(name: string, run: (signal: AbortSignal) => Promise<unknown>, goal = ''): void {
    if (this.#running.has(name)) {
      this.abortUnless(name, goal);
      return;
    }
    const abort = new AbortController();
    const ended = run(abort.signal).then(
      (result) => {
        this.#running.delete(name);
        if (result !== false) this.#events.onDone();
      },
      (error: unknown) => {
        this.#running.delete(name);
        if (abort.signal.aborted) this.#events.onDone();
        else this.#events.onFailure(name, error);
      },
    );
    this.#running.set(name, { goal, abort, ended });
  }

  abortUnless(name: string, goal: string): void {
    const task = this.#running.get(name);
    if (task !== undefined && task.goal !== goal) task.abort.abort();
  }

  has(name: string): boolean {
    return this.#running.has(name);
  }

  abortAll(): void {
    for (const { abort } of this.#running.values()) abort.abort();
  }

  async ended(): Promise<void> {
    await Promise.all([...this.#running.values()].map(({ ended }) => ended));
  }
}
