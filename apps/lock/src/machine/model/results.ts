import type { Kind } from './commands.js';
import type { Token } from './ids.js';
import type { QuotaName } from './quotas.js';

export interface Granted {
  readonly type: 'granted';
  readonly token: Token;
}

/** The request is queued. Position 1 is next. */
export interface Queued {
  readonly type: 'queued';
  readonly position: number;
}

/** The request could not be granted immediately, and `wait` was false. */
export interface Busy {
  readonly type: 'busy';
}

/** How a request that once held or waited has ended. */
export type Ending = 'released' | 'cancelled' | 'broken' | 'left' | 'forgotten';

/**
 * The request has ended, and a retry does not restart it. `token` is the token of its hold, or 0 if it was never
 * granted. `forgotten` means that it is below its client's floor and its outcome is no longer known.
 */
export interface Ended {
  readonly type: 'ended';
  readonly how: Ending;
  readonly token: number;
}

/** The session has no such hold. */
export interface NotHeld {
  readonly type: 'notHeld';
}

/** The session does not exist or has ended. Nothing was changed. */
export interface SessionGone {
  readonly type: 'sessionGone';
}

/** The object is in use with a different kind. */
export interface KindMismatch {
  readonly type: 'kindMismatch';
  readonly kind: Kind;
}

/** The object is in use with a different number of permits or parties, `size`. */
export interface SizeMismatch {
  readonly type: 'sizeMismatch';
  readonly size: number;
}

/** The session holds or awaits a read lock, so waiting for the write lock would deadlock. */
export interface UpgradeRefused {
  readonly type: 'upgradeRefused';
}

/** The request id or session id was already used with different arguments. */
export interface Reused {
  readonly type: 'reused';
}

export interface QuotaExceeded {
  readonly type: 'quotaExceeded';
  readonly which: QuotaName | 'namespaces' | 'stakeRequests';
  readonly limit: number;
}

export type OpenResult =
  /** `epoch`: index of the last command that the session's client has sent. */
  { readonly type: 'opened'; readonly epoch: number } | Reused | QuotaExceeded;

export type CloseResult = { readonly type: 'closed' } | SessionGone;

/** `stale` counts sessions that had already ended, have sent a command since, or were listed by another leader. */
export interface ExpireResult {
  readonly type: 'expired';
  readonly expired: number;
  readonly stale: number;
}

/** The final result of a request that was neither granted nor queued. */
export type Refusal = Busy | KindMismatch | SizeMismatch | UpgradeRefused | QuotaExceeded;

export type AcquireResult = Granted | Queued | Ended | Refusal | SessionGone | Reused;

/** `left`: how many requests still share the hold. */
export interface Released {
  readonly type: 'released';
  readonly token: Token;
  readonly left: number;
}

export interface Cancelled {
  readonly type: 'cancelled';
}

/** `ended`: the request had already ended, and the release changed nothing. */
export type ReleaseResult = Released | Cancelled | Ended | NotHeld | SessionGone | QuotaExceeded;

/** `ended` with `left`: all parties have left. */
export type LeaveResult = Queued | Ended | NotHeld | Refusal | SessionGone | Reused;

/** `granted`: the cancellation came too late, and the client must use or release the hold. */
export type CancelResult = Cancelled | Granted | Ended | NotHeld | Refusal | SessionGone;

export type ProclaimResult = { readonly type: 'proclaimed' } | NotHeld | SessionGone | QuotaExceeded;

/** `notHeld`: nothing is held under that token, and nothing was changed. */
export type BreakResult = { readonly type: 'broken'; readonly holds: number } | NotHeld;

export type SetQuotasResult = { readonly type: 'quotasSet' } | QuotaExceeded;

export interface CheckpointResult {
  readonly type: 'checkpointed';
}

export interface UpgradeResult {
  readonly type: 'upgraded';
}

export type Result =
  | OpenResult
  | CloseResult
  | ExpireResult
  | CheckpointResult
  | UpgradeResult
  | AcquireResult
  | ReleaseResult
  | LeaveResult
  | CancelResult
  | ProclaimResult
  | BreakResult
  | SetQuotasResult;

/** The result of a command, by its type. */
export interface ResultOf {
  readonly openSession: OpenResult;
  readonly closeSession: CloseResult;
  readonly expireSessions: ExpireResult;
  readonly checkpointSessions: CheckpointResult;
  readonly acquire: AcquireResult;
  readonly acquireSeparately: AcquireResult;
  readonly upgrade: UpgradeResult;
  readonly release: ReleaseResult;
  readonly releaseToken: ReleaseResult;
  readonly leave: LeaveResult;
  readonly cancel: CancelResult;
  readonly proclaim: ProclaimResult;
  readonly break: BreakResult;
  readonly setQuotas: SetQuotasResult;
}
