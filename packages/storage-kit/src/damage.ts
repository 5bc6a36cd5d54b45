import { CorruptionError, DamagedDirectoryError } from '@lolraft/raft-core';

/** `what` describes the damage, as a sentence without a full stop. The error adds the remedy. */
export function damage(what: string, cause?: unknown): DamagedDirectoryError {
  return new DamagedDirectoryError(what, cause);
}

/** The error for a directory that has files of two stores. */
export function mixed(what: string): CorruptionError {
  return new CorruptionError(`${what}: the files of two directories were mixed. Put each back where it was.`);
}
