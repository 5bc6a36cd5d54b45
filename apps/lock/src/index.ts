// The server, as an app for `serveCommand`.
export { LOCK } from './node-app.js';
export type { LockSettings } from './lock-settings.js';

// The state machine.
export { LockApp, type LockAppOptions } from './machine/index.js';

// The service on each node, with its HTTP routes and metrics.
export {
  LockService,
  LockFeed,
  lockRoutes,
  lockMetricSource,
  type LockGroup,
  type LockServiceDeps,
  type LockServiceStatus,
  type LockMethods,
  type LockServiceOptions,
  type KeeperOptions,
  type LockHttpOptions,
  type LockHttpResponse,
  type LockHttpRequest,
  type LockRoute,
} from './service/index.js';

// The commands, results and events of the state machine.
export type {
  RwMode,
  Want,
  Kind,
  OpenSession,
  CloseSession,
  ExpireSessions,
  CheckpointSessions,
  Acquire,
  Release,
  ReleaseToken,
  Leave,
  Cancel,
  Proclaim,
  Break,
  SetQuotas,
  Command,
  ReleaseCause,
  SessionEnding,
  LockEvent,
  LockListener,
  SessionId,
  RequestId,
  Token,
  SessionInfo,
  Quotas,
  QuotaName,
  Granted,
  Queued,
  Busy,
  Ending,
  Ended,
  NotHeld,
  SessionGone,
  KindMismatch,
  SizeMismatch,
  UpgradeRefused,
  Reused,
  QuotaExceeded,
  OpenResult,
  CloseResult,
  ExpireResult,
  Refusal,
  AcquireResult,
  Released,
  Cancelled,
  ReleaseResult,
  LeaveResult,
  CancelResult,
  ProclaimResult,
  BreakResult,
  SetQuotasResult,
  CheckpointResult,
  Result,
  ResultOf,
} from './machine/index.js';

// For lol's own packages, tools and tests.
/** @internal */
export {
  decodeCommand,
  encodeCommand,
  decodeResult,
  encodeResult,
  decodeQuery,
  encodeQuery,
  decodeQueryResponse,
  encodeQueryResponse,
  isSessionId,
  isNamespace,
  isPositive,
  MAX_LIST,
  DEFAULT_QUOTAS,
  MAX_QUOTAS,
  QUOTA_NAMES,
  MAX_NAMESPACES,
  MAX_STAKE_REQUESTS,
  MAX_EXPIRY_BATCH,
  MAX_PERMITS,
  MAX_PARTIES,
  MIN_TTL_MS,
  MAX_TTL_MS,
  type Query,
  type StakeInfo,
  type ObjectInfo,
  type QueryResponse,
} from './machine/index.js';
/** @internal */
export {
  DEFAULT_LOCK_SERVICE_OPTIONS,
  DEFAULT_KEEPER_OPTIONS,
  MAX_HTTP_WAIT,
  LOCK_METRICS,
  type LockMetric,
} from './service/index.js';

// Former names.
export {
  /** @deprecated Use `encodeQueryResponse`. */
  encodeQueryResponse as encodeAnswer,
  /** @deprecated Use `decodeQueryResponse`. */
  decodeQueryResponse as decodeAnswer,
} from './machine/codec/query-response-codec.js';
export type {
  /** @deprecated Use `QueryResponse`. */
  QueryResponse as Answer,
} from './machine/model/queries.js';
export type {
  /** @deprecated Use `LockHttpResponse`. */
  LockHttpResponse as LockHttpAnswer,
} from './service/http/route.js';
export type {
  /** @deprecated Use `LockServiceDeps`. */
  LockServiceDeps as LockServiceSite,
} from './service/lock-service.js';
