import { onAbort } from '@lolraft/raft-core/internal';
import type { Lock } from './hold.js';
import { LinkedSignal } from './linked-signal.js';
import { LockLostError, RequestEndedError } from './lock-error.js';

/** The argument of a function that runs under a lock. */
export interface Held {
  /** The fencing token. A later holder of the same name has a larger one. */
  readonly token: number;
  /** Fires when the lock is lost, or the caller's signal fires. End the work within the session's `grace`. */
  readonly signal: AbortSignal;
}

/** Runs the work, and releases the lock after it. @throws {LockLostError} if the lock did not outlast the work. */
export async function workUnder<T>(
  acquired: Lock,
  work: (held: Held) => T,
  signal: AbortSignal | undefined,
): Promise<Awaited<T>> {
  await using lock = acquired;
  using linked = new LinkedSignal(signal);
  onAbort(lock.signal, () => linked.abort(lock.signal.reason));
  let result: Awaited<T>;
  try {
    result = await work({ token: lock.token, signal: linked.signal });
  } catch (error) {
    // Work that has passed the signal on fails with the error of whatever it has called.
    throw lock.isHeld ? error : lock.signal.reason;
  }
  if (!lock.isHeld) throw lock.signal.reason;
  return result;
}

/** See `LockClient.lead`. @param isStopped whether the caller has aborted, or has closed the client. */
export async function leadUntilDone(
  term: () => Promise<unknown>,
  name: string,
  isStopped: () => boolean,
): Promise<void> {
  for (;;) {
    try {
      await term();
      return;
    } catch (error) {
      if (isStopped()) return;
      // An administrator may break a hold before its grant has arrived.
      if (!(error instanceof LockLostError && error.lock === name) && !(error instanceof RequestEndedError))
        throw error;
    }
  }
}
