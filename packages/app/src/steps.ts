/** Long work, which yields whenever the event loop may run. */
export type Work<T = void> = Generator<undefined, T, undefined>;

/** Runs all remaining steps at once. */
export function finish<T>(work: Work<T>): T {
  for (let step = work.next(); ; step = work.next()) if (step.done === true) return step.value;
}
