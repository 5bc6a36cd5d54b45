import { constants } from 'node:os';

/**
 * Exit codes of commands that run a child process. They come from sysexits.h, which few programs use, and from shells.
 */
export const RUN_EXIT = {
  /** The cluster was unreachable or rejected the request. */
  unavailable: 69,
  /** Another session held the lock for the entire wait time, which may be zero. */
  notAcquired: 75,
  /** The lock was lost while the command ran, and the command was terminated. */
  lost: 76,
  notExecutable: 126,
  notFound: 127,
} as const;

/** The exit code that a shell reports for a process terminated by `signal`. */
export function exitCodeOf(signal: NodeJS.Signals): number {
  return 128 + constants.signals[signal];
}
