import type { StallDetectionOptions } from './stall-aware-clock.js';

export interface KeeperOptions extends StallDetectionOptions {
  /** The maximum number of expiry commands in flight. */
  readonly expiriesInFlight: number;
  /** The maximum number of leases in one expiry command. */
  readonly expiryBatch: number;
  /** Leases that a new leader takes over in one turn of the event loop. */
  readonly slice: number;
}

export const DEFAULT_KEEPER_OPTIONS: KeeperOptions = {
  beat: 100,
  tolerance: 100,
  expiriesInFlight: 8,
  expiryBatch: 256,
  slice: 5_000,
};
