/** Work that can pause between two steps, for `RaftApp.applyInSteps` and `queryInSteps`. */
export type Stepwise<T> = Generator<undefined, T, undefined>;

/** Does all steps without a pause. */
export function complete<T>(work: Stepwise<T>): T {
  for (;;) {
    const step = work.next();
    if (step.done === true) return step.value;
  }
}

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
