import { TimeSlicer } from '../../internal/time-slicer.js';
import type { SnapshotSource } from '../../ports/app.js';
import type { Clock } from '../../ports/clock.js';
import { StreamHash } from './hashes.js';

/** A larger piece is hashed in parts of this size, so that it does not block the event loop. */
const PART_BYTES = 256 * 1024;

export interface StateDigestOptions {
  readonly clock: Clock;
  /** Whether the work resumes in the next turn of the event loop, rather than after a pause. */
  readonly isUrgent: () => boolean;
  readonly isCancelled: () => boolean;
}

/**
 * Hashes a view of the state in slices, and releases it. The view is taken before this function returns.
 * @returns undefined if it was cancelled.
 * @throws what the app throws.
 */
export async function digestState(
  takeView: () => SnapshotSource,
  { clock, isUrgent, isCancelled }: StateDigestOptions,
): Promise<StreamHash | undefined> {
  const view = takeView();
  try {
    const hash = new StreamHash();
    const slicer = new TimeSlicer(clock, { isUrgent });
    for await (const piece of view.read()) {
      for (let at = 0; at < piece.length; at += PART_BYTES) {
        hash.add(piece.subarray(at, at + PART_BYTES));
        await slicer.yieldIfDue();
        if (isCancelled()) return undefined;
      }
    }
    return hash;
  } finally {
    view.release?.();
  }
}
