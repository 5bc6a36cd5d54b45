import type { ConsensusOptions } from '../consensus/options.js';
import { ENTRY_HEADER_BYTES } from '../model/entry.js';
import { InvalidArgumentError } from '../model/errors.js';
import type { HostLimits } from './limits.js';

/**
 * The size of the largest command whose entry fits in a message of `maxMessageBytes`. A larger one could not be
 * replicated, and would block all later entries.
 */
export function largestCommand(maxMessageBytes: number): number {
  return maxMessageBytes - ENTRY_HEADER_BYTES;
}

/**
 * Checks that entries and appends fit in a transport message. Absent settings are skipped.
 * @throws {InvalidArgumentError} that states the maximum.
 */
export function checkFitsInMessage(
  maxMessageBytes: number,
  { maxEntryBytes = 0 }: Partial<Pick<HostLimits, 'maxEntryBytes'>>,
  { maxAppendBytes = 0 }: Partial<Pick<ConsensusOptions, 'maxAppendBytes'>>,
): void {
  const checkAtMost = (name: string, value: number, max: number): void => {
    if (value > max)
      throw new InvalidArgumentError(
        `${name} must be at most ${max}, not ${value}: ` +
          `the transport carries messages of up to ${maxMessageBytes} bytes (its maxMessageBytes)`,
      );
  };
  checkAtMost('maxEntryBytes', maxEntryBytes, largestCommand(maxMessageBytes));
  checkAtMost('maxAppendBytes', maxAppendBytes, maxMessageBytes);
}

/** The largest payload of an entry that a host accepts. */
export function maxPayloadBytes(host: {
  readonly limits: { readonly maxEntryBytes: number };
  readonly maxMessageBytes: Parameters<typeof largestCommand>[0];
}): number {
  return Math.min(host.limits.maxEntryBytes, largestCommand(host.maxMessageBytes));
}
