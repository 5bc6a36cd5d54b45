import { RaftError } from '@lolraft/raft-core';

/** Whether an error concerns one host or group, so that others may still respond. Auth errors apply to all. */
export function isRemoteFailure(error: unknown): error is RaftError {
  return error instanceof RaftError && error.code !== 'UNAUTHENTICATED' && error.code !== 'PERMISSION_DENIED';
}
