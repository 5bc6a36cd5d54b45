import { AppError } from '@lolraft/raft-core';
import type { Failure, FailureCode, StaleTokens } from '../model/responses.js';

/** The `appCode` with which a leader rejects a put over the quota, before it enters the log. */
export const QUOTA_EXCEEDED = 'QUOTA_EXCEEDED';

/** The `appCode` with which a sharded store rejects a request that needs an unsharded one. */
export const NOT_ON_SHARDS = 'NOT_ON_SHARDS';

/**
 * The `code` of a `KvsError`. The store has changed nothing, and would reject a retry too.
 *
 * - `QUOTA_EXCEEDED`: The store is full. Delete keys and compact, or raise the quota.
 * - `COMPACTED`: The revision is no longer kept. For a watch, `oldestRevision` is the earliest valid start, or 0 if it
 *   must start now.
 * - `LEASE_NOT_FOUND`: The lease has ended, or never existed. It is a `LeaseLostError` if this client held it.
 * - `STALE_TOKEN`: A newer fencing token was seen under the guard's name.
 * - `INVALID`: The request breaks a rule or a limit, which the message names.
 * - `RESPONSE_TOO_LARGE`: Request less data at a time.
 * - `TOO_MANY_KEYS`: The transaction would change or compare too many keys.
 * - `FUTURE_REVISION`: The store has not reached this revision.
 * - `KEY_NOT_FOUND`: A put was to keep the value or lease of a key that does not exist.
 * - `LEASE_EXISTS`: The lease id is in use.
 * - `TOO_MANY_GUARDS`: The limit on guard names is reached.
 * - `MOVED`: Keys have moved between shards since this revision.
 * - `NOT_ON_SHARDS`: A store with shards cannot do this.
 * - `RESPONSE_LOST`: Not a `KvsError`, but the `appCode` of an `AppError`. The command has run, but its response has a
 *   damaged value. Read the keys to learn its effect.
 */
export type KvsErrorCode = FailureCode | typeof QUOTA_EXCEEDED | typeof NOT_ON_SHARDS;

/** The store rejected the request. Nothing was changed, and a retry will be rejected too. */
export class KvsError extends Error {
  readonly code: KvsErrorCode;
  /** The same fields as in `RaftError`. */
  readonly outcome = 'not_applied';
  readonly retryable = false;

  constructor(code: KvsErrorCode, message: string, cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause });
    this.name = 'KvsError';
    this.code = code;
  }
}

/** A newer token was seen under this name, so another client holds the lock now. */
export class StaleTokenError extends KvsError {
  /** The token that was refused. */
  readonly token: number;
  /** The newest token that was seen. */
  readonly newest: number;

  constructor(message: string, { token, newest }: StaleTokens) {
    super('STALE_TOKEN', message);
    this.name = 'StaleTokenError';
    this.token = token;
    this.newest = newest;
  }
}

/**
 * The store is full. Reads, deletes and compaction still work: delete keys and compact, or raise the quota of all
 * nodes.
 */
export class QuotaExceededError extends KvsError {
  constructor(message: string) {
    super(QUOTA_EXCEEDED, message);
    this.name = 'QuotaExceededError';
  }
}

/** The store has shards, and no shard can do this by itself: see docs/reference/sharding.md. */
export class NotOnShardsError extends KvsError {
  constructor(message: string) {
    super(NOT_ON_SHARDS, message);
    this.name = 'NotOnShardsError';
  }
}

/** The lease has ended, or may have. Its keys are deleted, or will be. */
export class LeaseLostError extends KvsError {
  readonly lease: number;

  constructor(lease: number, why: string, cause?: unknown) {
    super('LEASE_NOT_FOUND', `lease ${lease} is lost: ${why}`, cause);
    this.name = 'LeaseLostError';
    this.lease = lease;
  }
}

/** Converts an `AppError` of the store to a `KvsError`. Returns other errors unchanged. */
export function asKvsError(error: unknown): unknown {
  // A `KvsError` promises that nothing was changed, but an earlier attempt may have been applied.
  if (!(error instanceof AppError) || error.outcome === 'unknown') return error;
  if (error.appCode === QUOTA_EXCEEDED) return new QuotaExceededError(error.message);
  return error.appCode === NOT_ON_SHARDS ? new NotOnShardsError(error.message) : error;
}

export function kvsError({ code, message, tokens }: Failure): KvsError {
  return tokens === undefined ? new KvsError(code, message) : new StaleTokenError(message, tokens);
}
