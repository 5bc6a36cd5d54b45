import { setImmediate } from 'node:timers/promises';

/** Bytes that are hashed at a time. */
export const SLICE_BYTES = 256 * 1024;
/** Short, because several slices may run in one event loop iteration: the writer's, and one per part in flight. */
const SLICE_MS = 4;

/** Keeps long work from holding up the event loop. */
export class TimeSlicer {
  #since = performance.now();

  /** Yields to the event loop if the time slice is used up. */
  async yieldIfDue(): Promise<void> {
    if (performance.now() - this.#since < SLICE_MS) return;
    await setImmediate();
    this.#since = performance.now();
  }
}
