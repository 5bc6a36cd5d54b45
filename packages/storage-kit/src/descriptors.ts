import { setTimeout } from 'node:timers/promises';
import { errorCode } from './errors.js';

export const WAIT_MS = 10_000;
export const RETRY_MS = 20;

/** Whether the process, or the system, has too many open files. */
export function isOutOfDescriptors(error: unknown): boolean {
  return ['EMFILE', 'ENFILE'].includes(errorCode(error) ?? '');
}

/**
 * Opens a file, and waits up to ten seconds for a free descriptor. Connections share the limit with files, and a burst
 * of them must not stop the store. An `open` that failed has changed nothing, so it is safe to repeat.
 * @param interval milliseconds between two attempts.
 */
export async function retryOpen<T>(
  open: () => Promise<T>,
  isRetryable = isOutOfDescriptors,
  interval = RETRY_MS,
): Promise<T> {
  const deadline = performance.now() + WAIT_MS;
  for (;;) {
    try {
      return await open();
    } catch (error) {
      if (!isRetryable(error) || performance.now() >= deadline) throw error;
    }
    await setTimeout(interval);
  }
}
