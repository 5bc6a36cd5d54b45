import { DeadlineExceededError, RaftError, UnavailableError } from '@lolraft/raft-core';

/**
 * Adds to an error of a backup which group is not available. Other errors stay as they are.
 * @param group such as `shard main`.
 */
export function nameGroup(error: unknown, group: string, advice = 'Start enough of its nodes for a leader'): unknown {
  if (!(error instanceof RaftError) || error.code === 'ABORTED') return error;
  const message = `${group} cannot be saved: ${error.message}. ${advice}`;
  if (error.code === 'DEADLINE_EXCEEDED') return new DeadlineExceededError('not_applied', message);
  return error.retryable ? new UnavailableError(message, 'not_applied', error) : error;
}
