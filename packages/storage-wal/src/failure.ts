import { StorageFailedError } from '@lolraft/raft-core';
import { isOutOfDescriptors } from './files/descriptors.js';
import { LockRemovedError } from './files/directory-lock.js';
import { isDiskFull } from './files/durable.js';

/**
 * The first write or sync that failed. From then on nothing is written any more, for nobody knows what is on the disk: a sync that
 * is tried again may succeed, and not have brought there what the first one lost (rule 17 of docs/safety.md).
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

  /** Takes note of a failure; returns the first one. */
  note(cause: unknown): StorageFailedError {
    this.#error ??= new StorageFailedError(
      `${this.#path} has failed, and nothing more is written to it: ${cause instanceof Error ? cause.message : String(cause)}. ` +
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
