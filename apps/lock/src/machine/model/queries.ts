import type { Kind, RwMode } from './commands.js';
import type { RequestId, SessionId, Token } from './ids.js';
import type { Quotas } from './quotas.js';
import type { AcquireResult, LeaveResult } from './results.js';

export type Query =
  /** Whether the object is currently held under this token. */
  | { readonly type: 'check'; readonly namespace: string; readonly name: string; readonly token: Token }
  /** An object with its first `limit` holders and first `limit` waiters. The holder of an election is its leader. */
  | { readonly type: 'object'; readonly namespace: string; readonly name: string; readonly limit: number }
  | { readonly type: 'session'; readonly session: SessionId }
  /** The state of a request. */
  | { readonly type: 'request'; readonly session: SessionId; readonly request: RequestId }
  /** Up to `limit` objects after the name `after` ('' to start), ordered by name. */
  | { readonly type: 'objects'; readonly namespace: string; readonly after: string; readonly limit: number }
  /** Up to `limit` sessions after the id `after` ('' to start), ordered by id. */
  | { readonly type: 'sessions'; readonly namespace: string; readonly after: string; readonly limit: number }
  | { readonly type: 'namespace'; readonly namespace: string };

/** The maximum length of a list in a response. */
export const MAX_LIST = 1_000;

export interface SessionInfo {
  readonly session: SessionId;
  readonly namespace: string;
  readonly owner: string;
  readonly ttlMs: number;
  /** Index of the last command that its client has sent. */
  readonly epoch: number;
  /** The number of stored request records. */
  readonly requests: number;
}

export interface StakeInfo {
  readonly session: SessionId;
  readonly owner: string;
  readonly requests: readonly RequestId[];
  /** The token of a holder; 0 for a waiter. */
  readonly token: number;
  readonly mode: RwMode | undefined;
  /** 1 unless the object is a semaphore. */
  readonly weight: number;
  /** The value of a candidate or leader. */
  readonly value: Uint8Array | undefined;
  /** Whether this barrier party is waiting for the others to leave. */
  readonly isLeaving: boolean;
}

export interface ObjectInfo {
  readonly name: string;
  readonly kind: Kind;
  /** The number of permits or parties; 1 for other kinds. */
  readonly size: number;
  readonly holds: number;
  readonly waiters: number;
}

export type QueryResponse =
  /** `newest` is the largest token of the current holds, or 0 if there are none. */
  | { readonly type: 'checked'; readonly isCurrent: boolean; readonly newest: number }
  | {
      readonly type: 'object';
      readonly object: ObjectInfo | undefined;
      readonly holders: readonly StakeInfo[];
      readonly waiting: readonly StakeInfo[];
    }
  | { readonly type: 'session'; readonly session: SessionInfo | undefined }
  /** `unknown`: never seen by this session, or forgotten. */
  | { readonly type: 'request'; readonly state: AcquireResult | LeaveResult | { readonly type: 'unknown' } }
  | { readonly type: 'objects'; readonly objects: readonly ObjectInfo[]; readonly more: boolean }
  | { readonly type: 'sessions'; readonly sessions: readonly SessionInfo[]; readonly more: boolean }
  | {
      readonly type: 'namespace';
      readonly quotas: Quotas;
      /** Whether the namespace has custom quotas. */
      readonly isOwn: boolean;
      readonly sessions: number;
      readonly objects: number;
      readonly waiters: number;
      readonly requests: number;
    };
