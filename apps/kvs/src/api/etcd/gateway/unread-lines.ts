import type { Writable } from 'node:stream';
import { CHECK_INTERVAL_MS, RESPONSE_TIMEOUT_CHECKS } from '../../http2/timeouts.js';
import type { Call } from '../../call.js';
import type { NodeMemory, Reservation } from '../../node-memory.js';

/**
 * Writes a stream's text over HTTP/1, and counts the unread bytes against the node's budget. The connection is closed
 * if there is no memory for them, or if the client does not read. A watch can resume from its last revision.
 * @returns a function that writes, and returns false for backpressure.
 */
export function countedWriter(memory: NodeMemory, call: Call, to: Writable): (text: string) => boolean {
  let reservation: Reservation | undefined;
  let timer: NodeJS.Timeout | undefined;
  const release = (): void => {
    clearTimeout(timer);
    reservation?.close();
  };
  to.on('drain', release).on('close', release);
  return (text) => {
    // A string would stay in the heap while it waits.
    if (to.write(Buffer.from(text))) return true;
    release();
    reservation = memory.reserve(call, to.writableLength);
    if (reservation === undefined) to.destroy();
    else timer = setTimeout(() => to.destroy(), CHECK_INTERVAL_MS * RESPONSE_TIMEOUT_CHECKS).unref();
    return false;
  };
}
