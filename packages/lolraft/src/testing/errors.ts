import type { DeclaredApp } from '@lolraft/app';
import { errorMessage, versionOf } from '@lolraft/app/internal';

/** The command at which a replay differs. If only a digest is recorded: the first command that may differ. */
export interface ReplayDifference {
  readonly index: number;
  readonly command: string;
  readonly input: unknown;
  /** The old result or `AppError`. Absent if it is not known, or if only the state differs. */
  readonly recorded?: unknown;
  /** The new result or `AppError`. */
  readonly replayed?: unknown;
}

/**
 * `testCluster` and `replay` report a fault in the app by an `AppTestError` with one of these codes.
 *
 * - `NONDETERMINISTIC`: With a log of calls, a command, `migrate` or `state` has used `Date.now()`, `new Date()`,
 *   `Math.random()`, random functions of `crypto`, `performance.now()`, `setTimeout`, `fetch` or the like. The message
 *   names the line.
 * - `NODES_DIFFER`: Two nodes have different results or states. The message names the command and both values.
 * - `MISSED_CHANGE`: The result of a watched query depends on something outside the state.
 * - `TIMEOUT`: A handler does not finish, or a timer keeps firing.
 * - `MIGRATION_FAILED`: The migration has thrown the `cause`, or the new or the old build does not fit the data.
 * - `NODE_FAILED`: A node cannot run the code, or cannot store the state.
 * - `REPLAY_DIFFERS`: The new code gives another result than the old code.
 * - `NOTHING_TO_COMPARE`: Nothing is known about the old results.
 */
export class AppTestError extends Error {
  override readonly name = 'AppTestError';
  readonly code:
    | 'NONDETERMINISTIC'
    | 'MISSED_CHANGE'
    | 'NODES_DIFFER'
    | 'REPLAY_DIFFERS'
    | 'NOTHING_TO_COMPARE'
    | 'MIGRATION_FAILED'
    | 'NODE_FAILED'
    | 'TIMEOUT';

  /** With `REPLAY_DIFFERS`. */
  readonly difference: ReplayDifference | undefined;

  /** @internal */
  constructor(
    code: AppTestError['code'],
    message: string,
    { difference, ...options }: { readonly cause?: unknown; readonly difference?: ReplayDifference | undefined } = {},
  ) {
    super(message, options);
    this.code = code;
    this.difference = difference;
  }
}

export function migrationFailed(app: DeclaredApp, cause: unknown): AppTestError {
  const goal =
    versionOf(app).migrations === undefined ? `migrate to version ${app.version}` : 'begin to replicate changes';
  const message = `${app.name} cannot ${goal}: ${errorMessage(cause)}`;
  return new AppTestError('MIGRATION_FAILED', message, { cause });
}

export function cannotRun(cause: unknown): never {
  throw new AppTestError('NODE_FAILED', `a node with this code would stop: ${errorMessage(cause)}`, { cause });
}
