import type { PlaygroundErrorCode } from '../model.js';

/** Its message is written for the user. */
export class PlaygroundError extends Error {
  readonly code: PlaygroundErrorCode;

  constructor(code: PlaygroundErrorCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = 'PlaygroundError';
    this.code = code;
  }
}

export function badLink(problem: string, options?: ErrorOptions): PlaygroundError {
  const message = `This link cannot be opened: ${problem}. Check that it was copied completely.`;
  return new PlaygroundError('BAD_LINK', message, options);
}
