import type { RequestId, SessionId, Token } from './ids.js';
import type { Quotas } from './quotas.js';

export type RwMode = 'read' | 'write';

/**
 * The type of access requested. The first request fixes an object's kind, and the size of a barrier, for as long as the
 * object has holders or waiters. Before `Upgrade`, it also fixes the size of a semaphore.
 */
export type Want =
  | { readonly kind: 'mutex' }
  | { readonly kind: 'rwlock'; readonly mode: RwMode }
  /** Takes `weight` permits out of `permits`. `weight` is 1 to `permits`. */
  | { readonly kind: 'semaphore'; readonly permits: number; readonly weight: number }
  /** A mutex that carries a value, which others may observe. */
  | { readonly kind: 'election'; readonly value: Uint8Array }
  /** Granted to all sessions at once, when `parties` of them have arrived. */
  | { readonly kind: 'barrier'; readonly parties: number };

export type Kind = Want['kind'];

/** Fields common to all client requests. */
interface Request {
  readonly session: SessionId;
  readonly request: RequestId;
  /**
   * The client will not retry any request below this id, so their outcomes may be forgotten. Their holds remain. 0
   * means no floor.
   */
  readonly floor: number;
}

/** Opens a session. Idempotent. */
export interface OpenSession {
  readonly type: 'openSession';
  readonly session: SessionId;
  readonly namespace: string;
  /** A human-readable label for the client. */
  readonly owner: string;
  /** The leader may expire the session after this many milliseconds without a keep-alive. */
  readonly ttlMs: number;
}

/** Ends a session, releasing its holds and withdrawing its waiters. */
export interface CloseSession {
  readonly type: 'closeSession';
  readonly session: SessionId;
}

/**
 * The leader of `term` has received no keep-alive for these sessions. A session is removed only if the entry has that
 * term and the session still has the epoch that the leader saw, which means that its client has sent no command since.
 */
export interface ExpireSessions {
  readonly type: 'expireSessions';
  readonly term: number;
  /** The sessions to expire: no duplicates, and at most `MAX_EXPIRY_BATCH`. */
  readonly sessions: readonly { readonly session: SessionId; readonly epoch: number }[];
}

/**
 * The leader of `term` records the deadlines of idle sessions, so that the next leader does not restart their TTL.
 * Times are milliseconds on the lease clock, which runs while a leader can accept renewals.
 */
export interface CheckpointSessions {
  readonly type: 'checkpointSessions';
  readonly term: number;
  /** The new value of the lease clock. */
  readonly clock: number;
  /** The checkpoints to set; at most 1,024. Each counts only if its session still has this epoch. */
  readonly sessions: readonly { readonly session: SessionId; readonly epoch: number; readonly deadline: number }[];
  /** Sessions that lose their checkpoints; at most 1,024. */
  readonly cleared: readonly SessionId[];
}

/** Acquires a lock, campaigns in an election, or enters a barrier. */
export interface Acquire extends Request {
  readonly type: 'acquire';
  readonly name: string;
  readonly want: Want;
  /** Whether to join the queue if the request cannot be granted immediately. */
  readonly wait: boolean;
}

/** Like `Acquire`, but the request never shares the hold or the queue position of another one in its session. */
export interface AcquireSeparately extends Omit<Acquire, 'type'> {
  readonly type: 'acquireSeparately';
}

/** Puts the rules of cluster version 11 in force: see `Store.isUpgraded`. Idempotent. */
export interface Upgrade {
  readonly type: 'upgrade';
}

/** The cluster version that `Upgrade` and `AcquireSeparately` need. */
export const UPGRADE_VERSION = 11;

/** Releases one request's share of its hold. A request that is still waiting is withdrawn. */
export interface Release extends Request {
  readonly type: 'release';
}

/** Releases everything that the session holds of an object under this token. */
export interface ReleaseToken {
  readonly type: 'releaseToken';
  readonly session: SessionId;
  readonly floor: number;
  readonly name: string;
  readonly token: Token;
}

/** Waits at a barrier that the session has entered, until all parties of the same round have left. */
export interface Leave extends Request {
  readonly type: 'leave';
  readonly name: string;
}

/** Withdraws a waiting request. A granted request stays granted. */
export interface Cancel extends Request {
  readonly type: 'cancel';
}

/** Changes the value of an election's leader. */
export interface Proclaim {
  readonly type: 'proclaim';
  readonly session: SessionId;
  readonly name: string;
  readonly token: Token;
  readonly value: Uint8Array;
}

/** Forcibly releases all holds with this token, in any session. For administrators. */
export interface Break {
  readonly type: 'break';
  readonly namespace: string;
  readonly name: string;
  readonly token: Token;
}

/** Sets a namespace's quotas for future requests. Undefined restores the defaults. */
export interface SetQuotas {
  readonly type: 'setQuotas';
  readonly namespace: string;
  readonly quotas: Quotas | undefined;
}

export type Command =
  | OpenSession
  | CloseSession
  | ExpireSessions
  | CheckpointSessions
  | Acquire
  | AcquireSeparately
  | Upgrade
  | Release
  | ReleaseToken
  | Leave
  | Cancel
  | Proclaim
  | Break
  | SetQuotas;
