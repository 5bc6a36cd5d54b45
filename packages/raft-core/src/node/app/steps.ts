import type { Steps } from '../../ports/app.js';
import type { Clock } from '../../ports/clock.js';

/** How long the app may run before the work yields to the event loop until the next turn. */
export const SLICE_MS = 10;

/** Runs at least one step, until there is a result or the clock reaches `end`. Returns undefined if steps remain. */
export function stepUntil<T>(steps: Steps<T>, clock: Clock, end: number): T | undefined {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
    if (clock.now() >= end) return undefined;
  }
}
