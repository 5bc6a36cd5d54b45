import { InvalidArgumentError, withDefaults, warnOfUnknownOptions } from '@lolraft/raft-core/client/internal';
import { FRAME_HEADER_BYTES } from './frame-header.js';

export interface FrameLimits {
  /** Largest frame, including headers. The sender's limit must not exceed the receiver's. Default 256 KiB. */
  readonly maxFrameBytes: number;
  /** Largest message, excluding headers. Default 40 MiB, enough for a 32 MiB value and its overhead. */
  readonly maxMessageBytes: number;
  /** Maximum queued outbound messages per class, as `offer` counts them. Default 65,536. */
  readonly maxQueuedMessages: number;
  /** Maximum queued outbound bytes per class. An empty queue accepts any one message. Default 64 MiB. */
  readonly maxQueuedBytes: number;
}

export const DEFAULT_FRAME_LIMITS: FrameLimits = {
  maxFrameBytes: 256 * 1024,
  maxMessageBytes: 40 * 1024 * 1024,
  maxQueuedMessages: 65_536,
  maxQueuedBytes: 64 * 1024 * 1024,
};

/** Largest handshake message. Independent of the limits, because it is read before authentication. */
export const MAX_HELLO_BYTES = 8 * 1024;

/** The smallest allowed frame size limit, so that messages are not split into tiny pieces. */
export const MIN_FRAME_BYTES = 1024;

const MAX_UINT32 = 0xffff_ffff;

/** @throws {InvalidArgumentError} if a limit is not an integer in its range. */
export function frameLimits(limits: Partial<FrameLimits> = {}): FrameLimits {
  warnOfUnknownOptions('frameLimits', limits, DEFAULT_FRAME_LIMITS);
  const merged = withDefaults(DEFAULT_FRAME_LIMITS, limits);
  const check = (name: keyof FrameLimits, min: number, max: number): void => {
    const value = merged[name];
    if (!Number.isSafeInteger(value) || value < min || value > max) {
      throw new InvalidArgumentError(`${name} is ${value}, expected an integer from ${min} to ${max}`);
    }
  };
  check('maxFrameBytes', MIN_FRAME_BYTES, MAX_UINT32);
  check('maxMessageBytes', MIN_FRAME_BYTES - FRAME_HEADER_BYTES, MAX_UINT32);
  check('maxQueuedMessages', 1, Number.MAX_SAFE_INTEGER);
  check('maxQueuedBytes', 1, Number.MAX_SAFE_INTEGER);
  return merged;
}
