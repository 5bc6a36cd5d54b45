import { errorMessage } from '@lolraft/raft-core/internal';

/**
 * A command cannot read or write a local file. The cluster is not at fault, and a retry fails until the file problem
 * is fixed.
 */
export class LocalFileError extends Error {
  readonly code = 'LOCAL_FILE';
  /** The same fields as in `RaftError`. */
  readonly outcome = 'not_applied';
  readonly retryable = false;

  constructor(what: string, cause: unknown) {
    super(`${what}: ${errorMessage(cause)}`, { cause });
    this.name = 'LocalFileError';
  }
}
