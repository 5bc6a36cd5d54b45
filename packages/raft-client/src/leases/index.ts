export { KeepAlive, type KeptLease, type KeepAliveSender } from './keep-alive.js';
export { DRIFT_MARGIN, LeaseTime } from './lease-time.js';

// Former names.
export type {
  /** @deprecated Use `KeepAliveSender`. */
  KeepAliveSender as SignsOfLife,
} from './keep-alive.js';
