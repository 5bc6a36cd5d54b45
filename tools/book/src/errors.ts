type BookErrorCode = 'BROKEN_LINK' | 'UNLISTED_PAGE' | 'NO_PROGRAM' | 'UNDOCUMENTED' | 'FOLDER_IN_USE' | 'PORT_IN_USE';

/** A failure that the user can fix. The command prints its message without a stack trace. */
export class BookError extends Error {
  override readonly name = 'BookError';
  readonly code: BookErrorCode;

  constructor(code: BookErrorCode, message: string, details: readonly string[] = []) {
    super([message, ...details].join('\n  '));
    this.code = code;
  }
}
