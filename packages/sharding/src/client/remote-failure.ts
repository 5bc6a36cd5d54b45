import { RaftError } from '@lolraft/raft-core';

/** Whether a request to one host or group has failed, so that others may still respond. All refuse a wrong token. */
export function isRemoteFailure(error: unknown): error is RaftError {
  return error instanceof RaftError && error.code !== 'UNAUTHENTICATED' && error.code !== 'PERMISSION_DENIED';
}
