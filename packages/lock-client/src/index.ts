export * from './portable.js';
export { connect, type ConnectOptions } from './connect.js';

// Former names.
export type {
  /** @deprecated Use `LockErrorOptions`. */
  LockErrorOptions as LockErrorTerms,
} from './client/lock-error.js';
