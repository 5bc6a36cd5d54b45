import { complete, type Stepwise } from '@lolraft/raft-core/internal';

export { complete, type Stepwise };

/** Wraps a value as work that is already complete. */
export function* ended<T>(value: T): Stepwise<T> {
  return value;
}

/** The cost of visiting one item, as the number of bytes that could be copied or compared in the same time. */
const VISIT_BYTES = 256;
/** The budget of one step: roughly a tenth of a millisecond. */
const STEP_BYTES = 64 * 1024;

/** Decides when stepwise work should yield. For each item visited, write `if (budget.spend(bytes)) yield;`. */
export class WorkBudget {
  #spent = 0;

  /** @param bytes The number of bytes copied or compared. */
  spend(bytes = 0): boolean {
    this.#spent += VISIT_BYTES + bytes;
    if (this.#spent < STEP_BYTES) return false;
    this.#spent = 0;
    return true;
  }
}
