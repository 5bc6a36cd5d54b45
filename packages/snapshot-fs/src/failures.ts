import { RaftError, SnapshotStoreError, StorageFullError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import { errorCode } from '@lolraft/storage-kit';

const FULL = new Set(['ENOSPC', 'EDQUOT']);
/** Errors that may clear up without intervention. */
const TRANSIENT = new Set(['EMFILE', 'ENFILE', 'EAGAIN', 'EINTR', 'EBUSY', 'ENOMEM', 'ESTALE', 'ETIMEDOUT']);

/** Converts a file system error to a snapshot store error. Returns a `RaftError` unchanged. */
export function failure(error: unknown, action: string, file: string): Error {
  if (error instanceof RaftError) return error;
  const code = errorCode(error) ?? '';
  if (FULL.has(code)) return new StorageFullError(`no space is left (${code}) for ${action} of ${file}`);
  const reason = errorMessage(error);
  return new SnapshotStoreError(`${action} of ${file} failed: ${reason}`, {
    retryable: TRANSIENT.has(code),
    cause: error,
  });
}
