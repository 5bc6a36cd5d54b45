import type { Writable } from 'node:stream';
import { STALL_MS } from './memory/memory-budget.js';
import type { Reservation } from './node-memory.js';

export type Chunks = Iterable<string | Uint8Array> | AsyncIterable<string | Uint8Array>;

/**
 * Writes the body of an HTTP response in slices and with backpressure. After a failure it closes the connection, so
 * that the caller does not mistake a partial body for a complete one.
 */
export async function writeChunks(
  chunks: Chunks,
  reservation: Reservation,
  to: Writable,
  onFailure: (error: unknown) => void,
): Promise<void> {
  try {
    await reservation.pause();
    for await (const chunk of chunks) {
      if (to.destroyed) return;
      if (!to.write(chunk)) await drained(to);
      await reservation.pause();
    }
    to.end();
  } catch (error) {
    onFailure(error);
    to.destroy();
  } finally {
    reservation.close();
  }
}

/** Resolves when the backpressure ends, or the connection closes. Closes it if the caller reads nothing for long. */
function drained(to: Writable): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => to.destroy(), STALL_MS).unref();
    const done = (): void => {
      clearTimeout(timer);
      to.off('drain', done).off('close', done);
      resolve();
    };
    to.on('drain', done).on('close', done);
  });
}
