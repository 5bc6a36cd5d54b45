import { AppError, CorruptionError } from '@lolraft/raft-core';

/** A read has found a damaged value while the file `salvage` exists, so the node keeps running. */
export class DamagedValueError extends CorruptionError {}

export const RESPONSE_LOST = 'RESPONSE_LOST';

/** A command was applied, but its response would contain a damaged value. */
export class ResponseLostError extends AppError {
  constructor() {
    const message = 'the command was applied, but a value in its response is damaged on this node: do not repeat it';
    super(RESPONSE_LOST, message, { outcome: 'unknown' });
  }
}

/** Names a key for the log. */
export function describeKey(bytes: Uint8Array): string {
  const key = Buffer.from(bytes);
  return `${JSON.stringify(key.toString())} (hex ${key.toString('hex')})`;
}
