import type { DeclaredApp } from '@lolraft/app';
import { errorMessage } from '@lolraft/app/internal';

/** What a test cluster or a replay has found. */
export class AppTestError extends Error {
  override readonly name = 'AppTestError';
  readonly code: /** Code that must be deterministic has used the clock, random numbers or a timer of the process. */
    | 'NONDETERMINISTIC'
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

  constructor(code: AppTestError['code'], message: string, cause?: unknown) {
    super(message, cause === undefined ? {} : { cause });
    this.code = code;
  }
}

export function migrationFailed({ name, version }: DeclaredApp, cause: unknown): AppTestError {
  const message = `${name} cannot migrate to version ${version}: ${errorMessage(cause)}`;
  return new AppTestError('MIGRATION_FAILED', message, cause);
}
