/** Tracks how long conditions have held continuously. It forgets a condition that a round does not check. */
export class Durations {
  #since = new Map<string, number>();
  #checked = new Map<string, number>();
  #now = 0;

  /** Begins a round. @param now Monotonic milliseconds. */
  advance(now: number): void {
    this.#since = this.#checked;
    this.#checked = new Map();
    this.#now = now;
  }

  /** Whether a condition holds now, and has held in every round of the last `duration` milliseconds. */
  hasHeld(name: string, holds: boolean, duration: number): boolean {
    if (!holds) return false;
    const since = this.#since.get(name) ?? this.#now;
    this.#checked.set(name, since);
    return this.#now - since >= duration;
  }
}
