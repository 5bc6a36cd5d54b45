export type BenchErrorCode = 'INVALID_MODULE' | 'INVALID_PROFILE' | 'INVALID_FOLDER' | 'LOAD_FAILED';

/** A failure that the user can correct. The command prints its message without a stack. */
export class BenchError extends Error {
  readonly code: BenchErrorCode;

  constructor(code: BenchErrorCode, message: string) {
    super(message);
    this.code = code;
  }
}

/** The text to show for a failure: the message of a `BenchError`, and the stack of any other error. */
export function failureText(error: unknown): string {
  if (error instanceof BenchError) return error.message;
  // After a failure, the disposal of a cluster may fail too, with the log of the node that has exited.
  if (error instanceof Error && 'suppressed' in error && 'error' in error)
    return `${failureText(error.suppressed)}\n${failureText(error.error)}`;
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
