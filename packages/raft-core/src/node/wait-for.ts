import { onAbort } from '../internal/abort.js';
import type { Clock } from '../ports/clock.js';

/** Resolves after the delay or when the signal aborts. Never rejects, and leaves no timer or listener behind. */
export function waitFor(clock: Clock, milliseconds: number, signal?: AbortSignal): Promise<void> {
  if (signal?.aborted === true) return Promise.resolve();
  return new Promise((resolve) => {
    const end = (): void => {
      timer.cancel();
      stopListening();
      resolve();
    };
    const timer = clock.setTimer(milliseconds, end);
    const stopListening = onAbort(signal, end);
  });
}
