// The entry point for browsers: all exports that do not need Node.

// The client.
export { LockClient, type NamespaceOptions } from './client/lock-client.js';
export type {
  AcquireOptions,
  BarrierOptions,
  CampaignOptions,
  InSession,
  LeadOptions,
  LockClientOptions,
  SemaphoreOptions,
  SessionOptions,
} from './client/options.js';
export type { Session } from './client/sessions/client-session.js';

// Locks, elections and barriers.
export type { Lock, ReleaseOptions } from './client/hold.js';
export type { Held } from './client/work.js';
export type { Leadership } from './client/leadership.js';
export type { Barrier, BarrierWait } from './client/barrier.js';

// Query results and value decoders.
export type {
  Quotas,
  NamespaceView,
  ObjectView,
  StakeView,
  ObjectDetails,
  SessionView,
  Leader,
} from './model/views.js';
export { asJson, asText } from '@lolraft/raft-client';

// Errors.
export {
  LockError,
  KindMismatchError,
  LockLostError,
  NotAcquiredError,
  NotHeldError,
  QuotaExceededError,
  RequestEndedError,
  RequestReusedError,
  SessionExpiredError,
  SizeMismatchError,
  UpgradeRefusedError,
  type LockErrorOptions,
  type LockFailureCode,
  type LossCause,
} from './client/lock-error.js';

// The messages and error codes of the protocol.
export { proto } from './codec/generated.js';
export {
  decodeMessage,
  encodeMessage,
  LOCK_ERROR_CODES,
  LOCK_PROTO,
  type MessageType,
  type LockErrorCode,
  type KindName,
} from './protocol/index.js';
