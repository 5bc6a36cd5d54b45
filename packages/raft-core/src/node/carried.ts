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
export function checkCarried(
  maxMessageBytes: number,
  { maxEntryBytes = 0 }: Partial<Pick<HostLimits, 'maxEntryBytes'>>,
  { maxAppendBytes = 0 }: Partial<Pick<ConsensusOptions, 'maxAppendBytes'>>,
): void {
  const must = (name: string, value: number, most: number): void => {
    if (value > most)
      throw new InvalidArgumentError(
        `${name} must be at most ${most}, not ${value}: ` +
          `the transport carries messages of up to ${maxMessageBytes} bytes (its maxMessageBytes)`,
      );
  };
  must('maxEntryBytes', maxEntryBytes, largestCommand(maxMessageBytes));
  must('maxAppendBytes', maxAppendBytes, maxMessageBytes);
}
