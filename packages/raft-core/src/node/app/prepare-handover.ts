import { RaftError } from '../../model/errors.js';
import type { RaftApp } from '../../ports/app.js';
import type { Clock, Timer } from '../../ports/clock.js';

/** Waits for `RaftApp.prepareHandover`, for at most `timeout` milliseconds. */
export async function prepareHandover(app: RaftApp, clock: Clock, timeout: number): Promise<void> {
  let timer: Timer | undefined;
  const timedOut = new Promise<void>((resolve) => {
    timer = clock.setTimer(timeout, resolve);
  });
  try {
    await Promise.race([app.prepareHandover?.(), timedOut]);
  } catch (error) {
    // A write that fails must not keep a leader from leaving: a full disk may be the reason for both.
    if (!(error instanceof RaftError)) throw error;
  } finally {
    timer?.cancel();
  }
}
