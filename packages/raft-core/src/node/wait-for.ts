import { onAbort } from '../internal/abort.js';
import type { Clock, Timer } from '../ports/clock.js';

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

/** Waits for `work`, but only for this many milliseconds, and until the signal aborts. Rejects with `work`. */
export async function waitAtMost(
  clock: Clock,
  work: unknown,
  milliseconds: number,
  signal?: AbortSignal,
): Promise<void> {
  let timer: Timer | undefined;
  let stopListening: (() => void) | undefined;
  const limit = new Promise<void>((resolve) => {
    if (Number.isFinite(milliseconds)) timer = clock.setTimer(milliseconds, resolve);
    stopListening = onAbort(signal, resolve);
  });
  try {
    await Promise.race([work, limit]);
  } finally {
    timer?.cancel();
    stopListening?.();
  }
}
