import { AppError, CorruptionError } from '@lolraft/raft-core';

/** A read has found a damaged value while the file `salvage` exists, so the node keeps running. */
export class DamagedValueError extends CorruptionError {}

const RESPONSE_LOST = 'RESPONSE_LOST';

/** A command was applied, but its response would contain a damaged value. */
export class ResponseLostError extends AppError {
  constructor() {
    const message = 'the command has run, but its response has a damaged value: read the keys before you repeat it';
    super(RESPONSE_LOST, message, { outcome: 'unknown' });
  }
}

/** Also true for the error that a response decodes to. */
export function isResponseLost(error: unknown): error is AppError {
  return error instanceof AppError && error.appCode === RESPONSE_LOST;
}

/** Names a key for the log. */
export function describeKey(bytes: Uint8Array): string {
  const key = Buffer.from(bytes);
  return `${JSON.stringify(key.toString())} (hex ${key.toString('hex')})`;
}
