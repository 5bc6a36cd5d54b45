// An entry with changes does not say whether it was applied. But a later one names its base, so none between them was.
import { readEntry } from './logged-command.js';

/** Far above the entries that a leader has in flight. Only those can become stale. */
const MAX_IN_FLIGHT = 1_000_000;

/** `failed`: SQLite has refused the commit. Undefined if nothing contradicts the entry. */
export type EntryOutcome = 'stale' | 'failed' | undefined;

/** @param base a later value of `Meta.base`. */
export function outcomeBy(base: string | undefined, index: number): EntryOutcome {
  const [, last, failure] = base?.split(' ') ?? [];
  if (index > Number(last)) return 'stale';
  return index === Number(last) && failure !== undefined ? 'failed' : undefined;
}

/** Whether a leader has computed this entry from the state that all earlier entries have left. */
export function dependsOnState(payload: Uint8Array): boolean {
  const entry = readEntry(payload);
  return entry?.changes?.base !== undefined || entry?.header.type === 'commitMigration';
}

/** Finds the outcomes in a first pass over a log. Its last entries may be stale without a sign. */
export class EntryOutcomes {
  readonly #outcomes = new Map<number, EntryOutcome>();
  /** The latest entries that were applied, as far as is known. */
  readonly #applied: number[] = [];

  /** Call it for the commands, in their order. */
  add(index: number, payload: Uint8Array): void {
    const entry = readEntry(payload);
    const base = entry?.changes?.base;
    if (base === undefined && entry?.header.type !== 'commitMigration') return;
    for (let last = this.#applied.at(-1); last !== undefined; last = this.#applied.at(-1)) {
      const outcome = outcomeBy(base, last);
      if (outcome === undefined) break;
      this.#outcomes.set(last, outcome);
      this.#applied.pop();
    }
    if (this.#applied.push(index) > 2 * MAX_IN_FLIGHT) this.#applied.splice(0, MAX_IN_FLIGHT);
  }

  of(index: number): EntryOutcome {
    return this.#outcomes.get(index);
  }
}
