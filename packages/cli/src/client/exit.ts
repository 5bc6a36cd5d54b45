import { describeFailure, isUserFacing } from './failure.js';

/** The exit codes of all commands. `no` means that the command worked with a negative result; see its help. */
export const EXIT = { ok: 0, failed: 1, usage: 2, no: 3 } as const;

/**
 * Runs a command, and resolves with its exit code. A user-facing error is reported and gives exit code 1, or 2 for an
 * invalid argument. Any other error is rethrown.
 */
export async function runToExit(
  program: string,
  json: boolean,
  report: (line: string) => void,
  run: () => Promise<number>,
): Promise<number> {
  try {
    return await run();
  } catch (error) {
    if (!isUserFacing(error)) throw error;
    report(describeFailure(program, error, json));
    return error.code === 'INVALID_ARGUMENT' ? EXIT.usage : EXIT.failed;
  }
}
