/** Work that can pause between two steps, for `RaftApp.applyInSteps` and `queryInSteps`. */
export type Stepwise<T> = Generator<undefined, T, undefined>;

/** Does all steps without a pause. */
export function complete<T>(work: Stepwise<T>): T {
  for (;;) {
    const step = work.next();
    if (step.done === true) return step.value;
  }
}
