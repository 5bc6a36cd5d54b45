import { StorageFailedError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import { isDiskFull, isOutOfDescriptors } from '@lolraft/storage-kit';
import { LockRemovedError } from './files/directory-lock.js';

/**
 * Remembers the first failed write or sync. Nothing is written after it, because the state on disk is unknown: a
 * retried sync may succeed without writing the data that the first one lost (rule 17 of docs/reference/safety.md).
 */
export class Failure {
  readonly #path: string;
  #error: StorageFailedError | undefined;

  constructor(path: string) {
    this.#path = path;
  }

  get error(): StorageFailedError | undefined {
    return this.#error;
  }

  /** Records a failure, and returns the first one recorded. */
  note(cause: unknown): StorageFailedError {
    this.#error ??= new StorageFailedError(
      `${this.#path} has failed, and nothing more is written to it: ${errorMessage(cause)}. ` +
        `${adviceFor(cause)}, then start again.`,
      cause,
    );
    return this.#error;
  }

  /** @throws {StorageFailedError} the first failure, if there was one. */
  check(): void {
    if (this.#error !== undefined) throw this.#error;
  }
}

export function adviceFor(cause: unknown): string {
  if (cause instanceof LockRemovedError) return 'Make sure that no other process has the directory open';
  if (isOutOfDescriptors(cause)) return 'Raise the limit of open files';
  return isDiskFull(cause) ? 'Free some space' : 'Check the disk';
}
