import { setImmediate } from 'node:timers/promises';
import type { Stepwise } from '@lolraft/app/parts';

/** A step takes about a tenth of a millisecond. */
const STEPS_PER_TURN = 8;

/**
 * Runs background work, such as a backup, and yields to the event loop every few steps. Normal time slices are ten
 * times as long, and a call that takes several turns of the event loop would wait for one in each turn.
 */
export async function runInBackground<T>(work: Stepwise<T>): Promise<T> {
  for (let steps = 1; ; steps++) {
    const step = work.next();
    if (step.done === true) return step.value;
    if (steps % STEPS_PER_TURN === 0) await setImmediate();
  }
}
