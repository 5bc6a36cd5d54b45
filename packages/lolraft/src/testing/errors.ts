import type { DeclaredApp } from '@lolraft/app';
import { errorMessage } from '@lolraft/app/internal';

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

/** A problem found by a test cluster or a replay. */
export class AppTestError extends Error {
  override readonly name = 'AppTestError';
  readonly code: /** Code that must be deterministic has used the clock, random numbers or a timer of the process. */
    | 'NONDETERMINISTIC'
    /** The result of a watched query has changed, although nothing that it had read has. */
    | 'MISSED_CHANGE'
    /** Two nodes have different results or states. */
    | 'NODES_DIFFER'
    /** The new code gives another result than the old code. */
    | 'REPLAY_DIFFERS'
    /** Nothing is known about the old results. */
    | 'NOTHING_TO_COMPARE'
    | 'MIGRATION_FAILED'
    /** A node cannot run the code, or cannot store the state. */
    | 'NODE_FAILED'
    /** A handler does not end, or timers never stop firing. */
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

export function migrationFailed({ name, version }: DeclaredApp, cause: unknown): AppTestError {
  const message = `${name} cannot migrate to version ${version}: ${errorMessage(cause)}`;
  return new AppTestError('MIGRATION_FAILED', message, { cause });
}
