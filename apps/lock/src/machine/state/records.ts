import type { Kind, Want } from '../model/commands.js';
import type { RequestId, SessionId } from '../model/ids.js';
import type { Quotas } from '../model/quotas.js';
import type { Result } from '../model/results.js';

// Records are immutable, because clones of the store share them.

/** A namespace exists while it has sessions or custom quotas. */
export interface Namespace {
  readonly name: string;
  /** The custom quotas, or undefined for the defaults. */
  readonly quotas: Quotas | undefined;
  readonly sessions: number;
  readonly objects: number;
  readonly waiters: number;
  readonly requests: number;
}

export interface Session {
  readonly id: SessionId;
  /** The log position at which the session was opened. Identifies it in composite keys. */
  readonly no: number;
  readonly namespace: string;
  readonly owner: string;
  readonly ttlMs: number;
  /** The index of the last command that the session's client has sent. */
  readonly epoch: number;
  /** Requests below this id are not retried. */
  readonly floor: number;
  /** The number of stored claims. */
  readonly requests: number;
}

/** An object exists while it has holders or waiters. */
export interface LockObject {
  /** The log position at which the object was created. Identifies it in composite keys. */
  readonly no: number;
  readonly namespace: string;
  readonly name: string;
  readonly kind: Kind;
  /** Permits of a semaphore as its holders have named them, parties of a barrier; else 1. */
  readonly size: number;
  readonly holds: number;
  /** Sum of the holders' weights; see `weightOf`. */
  readonly used: number;
  readonly waiters: number;
  /** Holds of a barrier that wait to leave. */
  readonly leaving: number;
}

/**
 * A holder or waiter of an object. A session has at most one stake per object, shared by its requests. There are two
 * exceptions: each semaphore request and each separate request has its own stake, and a session that is leaving a
 * barrier may have a second one for the next round.
 */
export interface Stake {
  /** The log position at which the stake was created. Identifies it and determines its queue order. */
  readonly no: number;
  /** `objectKey` of the object. */
  readonly object: string;
  readonly objectNo: number;
  readonly session: SessionId;
  readonly sessionNo: number;
  readonly want: Want;
  /** The fencing token, or 0 while the stake waits. */
  readonly token: number;
  /** The requests that share the stake; at least one. */
  readonly requests: readonly RequestId[];
  /** Requests that wait to leave the barrier. */
  readonly leaves: readonly RequestId[];
}

/** The stored state of a request, for deduplicating retries. */
export type Claim =
  /** The request is in the `requests` or `leaves` of a stake. */
  | { readonly type: 'live'; readonly stake: number }
  /** The request has finished, and a retry gets the same result. */
  | { readonly type: 'settled'; readonly result: Result };

/** How much of an object's size a hold takes. */
export function weightOf(want: Want): number {
  switch (want.kind) {
    case 'semaphore':
      return want.weight;
    case 'rwlock':
      return want.mode === 'write' ? 1 : 0;
    case 'mutex':
    case 'election':
      return 1;
    case 'barrier':
      return 0;
  }
}

/** The size of an object created by this request. */
export function sizeOfObject(want: Want): number {
  return want.kind === 'semaphore' ? want.permits : want.kind === 'barrier' ? want.parties : 1;
}
