import type { KeeperOptions } from '@lolraft/app/parts';

export interface LockServiceOptions {
  /**
   * The maximum number of requests waiting on this node. Further requests that may wait are rejected as overloaded.
   */
  readonly maxWaiting: number;
  /** The maximum number of concurrent watches on this node. */
  readonly maxWatches: number;
  /** The maximum number of buffered events per watch. Beyond that, the reader gets the state instead. */
  readonly maxWatchEvents: number;
  /** The maximum number of concurrent non-blocking calls. */
  readonly maxCalls: number;
  /** How often the leader checks for expired sessions, and what delay counts as a stall. */
  readonly sessions: Partial<KeeperOptions>;
}

export const DEFAULT_LOCK_SERVICE_OPTIONS: LockServiceOptions = {
  maxWaiting: 100_000,
  maxWatches: 10_000,
  maxWatchEvents: 256,
  maxCalls: 16_384,
  sessions: {},
};
