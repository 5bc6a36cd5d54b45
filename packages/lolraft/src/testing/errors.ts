import { errorMessage } from '@lolraft/app/internal';

/**
 * `testCluster` and `replay` report a fault in the app by an `AppTestError` with one of these codes.
 *
 * - `NODES_DIFFER`: Two nodes have different results or states. The message names the command and both values. Or a
 *   `RaftApp` differs after it has installed its own snapshot.
 * - `MISSED_CHANGE`: The result of a watched query depends on something outside the state.
 * - `LATE_WORK`: After a command had ended, its state was used, or its promise was rejected and had no handler.
 * - `TIMEOUT`: A handler does not finish, or a timer keeps firing.
 * - `MIGRATION_FAILED`: The migration has thrown the `cause`, or the new or the old build does not fit the data.
 * - `NODE_FAILED`: A node cannot run the code, or cannot store the state.
 * - `LIMIT_EXCEEDED`: In a log of calls from before 0.5.0, a command or the state exceeds a limit of time, size or
 *   memory. The message names each, and says what to set.
 */
export class AppTestError extends Error {
  override readonly name = 'AppTestError';
  readonly code:
    | 'MISSED_CHANGE'
    | 'LATE_WORK'
    | 'NODES_DIFFER'
    | 'MIGRATION_FAILED'
    | 'NODE_FAILED'
    | 'LIMIT_EXCEEDED'
    | 'TIMEOUT';

  /** @internal */
  constructor(code: AppTestError['code'], message: string, options: { readonly cause?: unknown } = {}) {
    super(message, options);
    this.code = code;
  }
}

export function cannotRun(cause: unknown): never {
  throw new AppTestError('NODE_FAILED', `a node with this code would stop: ${errorMessage(cause)}`, { cause });
}
