import { isDiskError, isOpenError } from '../sql/errors.js';

/** Milliseconds for which a transaction waits for a free descriptor. */
const DESCRIPTOR_TIMEOUT = 10_000;

export interface DescriptorWait {
  /** Set while SQLite cannot open a temporary file: the node stops retrying at this time of `performance.now`. */
  openDeadline?: number | undefined;
}

/** A statement that changes many pages needs a temporary file, and a burst of connections can take all descriptors. */
export function waitsForDescriptor(wait: DescriptorWait, error: unknown): boolean {
  if (!isDiskError(error) || !isOpenError(error)) return false;
  wait.openDeadline ??= performance.now() + DESCRIPTOR_TIMEOUT;
  return performance.now() < wait.openDeadline;
}
