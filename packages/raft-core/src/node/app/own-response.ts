import { copyBytes } from '../../model/copy-bytes.js';
import { AppError } from '../../model/errors.js';
import type { RaftApp } from '../../ports/app.js';

/**
 * A response that belongs to its caller. The app may reuse its buffer before the response is sent. And it may return a
 * part of its state or of the log, which a caller in this process must not be able to change.
 */
export function ownResponse(app: RaftApp, response: Uint8Array): Uint8Array {
  return app.hasNewResponses === true ? response : copyBytes(response);
}

/** The error for a call that has run, but has no valid response. To stop the group would repeat at every start. */
export function badResponse(message: string): AppError {
  return new AppError('BAD_ANSWER', message, { outcome: 'unknown' });
}
