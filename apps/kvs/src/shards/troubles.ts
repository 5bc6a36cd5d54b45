/** How long a task must keep failing before a warning, and between warnings. A new group needs a moment to start. */
const PATIENCE = 10_000;

interface Trouble {
  /** Time of the last warning, or else of the first failure. */
  since: number;
  last: number;
}

/** Warns about persistent failures, and ignores transient ones. */
export class Troubles {
  readonly #warn: (text: string) => void;
  readonly #now: () => number;
  readonly #all = new Map<string, Trouble>();

  constructor(warn: (text: string) => void, now: () => number = () => performance.now()) {
    this.#warn = warn;
    this.#now = now;
  }

  /** Records a failure of a task that will be retried. */
  add(what: string, error: unknown): void {
    const now = this.#now();
    for (const [name, { last }] of this.#all) if (now - last >= PATIENCE) this.#all.delete(name);
    const trouble = this.#all.get(what) ?? { since: now, last: now };
    this.#all.set(what, trouble);
    trouble.last = now;
    if (now - trouble.since < PATIENCE) return;
    trouble.since = now;
    this.#warn(`${what}: ${error instanceof Error ? error.message : String(error)}; it is tried again`);
  }
}
