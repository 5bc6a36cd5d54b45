// Keeps a client's leases alive.
export { KeepAlive, type KeptLease, type KeepAliveSender } from './keep-alive.js';

// For lol's own packages, tools and tests.
/** @internal */
export { DRIFT_MARGIN, LeaseTime } from './lease-time.js';

// Former names.
export type {
  /** @deprecated Use `KeepAliveSender`. */
  KeepAliveSender as SignsOfLife,
} from './keep-alive.js';
