import { RaftError } from '../../model/errors.js';
import type { RaftApp } from '../../ports/app.js';
import type { Clock } from '../../ports/clock.js';
import { waitAtMost } from '../wait-for.js';

/** Waits for `RaftApp.prepareHandover`, for at most `timeout` milliseconds. */
export async function prepareHandover(app: RaftApp, clock: Clock, timeout: number): Promise<void> {
  try {
    await waitAtMost(clock, app.prepareHandover?.(), timeout);
  } catch (error) {
    // A write that fails must not keep a leader from leaving: a full disk may be the reason for both.
    if (!(error instanceof RaftError)) throw error;
  }
}
