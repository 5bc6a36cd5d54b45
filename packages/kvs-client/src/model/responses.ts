import type { KeyValue } from './key-value.js';
import type { Retention } from './requests.js';

/** What the store answers, with its revision at that moment. */
export interface Response {
  readonly revision: number;
  readonly result: Result | Failure;
}

export type Result =
  | OperationResult
  | CompactResult
  | SetRetentionResult
  | StatsResult
  | LeaseGrantResult
  | LeaseRevokeResult
  | LeaseExpireResult
  | LeaseCheckpointResult
  | LeaseResult
  | LeasesResult;
export type OperationResult = PutResult | DeleteRangeResult | RangeResult | TxnResult;

/**
 * Why nothing was changed or read:
 * - `INVALID`: the request breaks a documented rule.
 * - `COMPACTED`: the revision that it asks for is given up.
 * - `FUTURE_REVISION`: the store has not come to that revision yet.
 * - `TOO_MANY_KEYS`: it would change or compare more keys than a transaction may.
 * - `RESPONSE_TOO_LARGE`: the answer would be larger than an answer may be.
 * - `STALE_TOKEN`: a newer token was seen under the guard's name.
 * - `TOO_MANY_GUARDS`: it would be one name of a guard more than there may be.
 * - `LEASE_NOT_FOUND`: there is no such lease, or not any more.
 * - `LEASE_EXISTS`: there is a lease with this id.
 * - `KEY_NOT_FOUND`: a key that should keep its value or its lease does not exist.
 * - `MOVED`: keys of the shard have come or gone since the revision that it asks for, so that is not there to be read.
 */
export type FailureCode =
  | 'INVALID'
  | 'COMPACTED'
  | 'FUTURE_REVISION'
  | 'TOO_MANY_KEYS'
  | 'RESPONSE_TOO_LARGE'
  | 'STALE_TOKEN'
  | 'TOO_MANY_GUARDS'
  | 'LEASE_NOT_FOUND'
  | 'LEASE_EXISTS'
  | 'KEY_NOT_FOUND'
  | 'MOVED';

export interface StaleTokens {
  /** The one that was refused. */
  readonly token: number;
  /** The newest that was seen. */
  readonly newest: number;
}

export interface Failure {
  readonly type: 'failure';
  readonly code: FailureCode;
  /** For people. */
  readonly message: string;
  /** Of `STALE_TOKEN`. */
  readonly tokens?: StaleTokens;
}

export interface PutResult {
  readonly type: 'put';
  /** The previous value, if the request asked for it and the key existed. */
  readonly prevKv: KeyValue | undefined;
}

export interface DeleteRangeResult {
  readonly type: 'deleteRange';
  readonly deleted: number;
  /** The deleted keys in order, if the request asked for them; else empty. */
  readonly prevKvs: readonly KeyValue[];
}

export interface RangeResult {
  readonly type: 'range';
  /** In the order of keys. There may be fewer than the limit, because the size of an answer is limited too. */
  readonly kvs: readonly KeyValue[];
  /** Whether the range has more keys after the last of these. */
  readonly more: boolean;
  /** Keys in the range, whatever the limit. */
  readonly count: number;
}

export interface TxnResult {
  readonly type: 'txn';
  readonly succeeded: boolean;
  /** One for each operation that was done. */
  readonly results: readonly OperationResult[];
}

export interface CompactResult {
  readonly type: 'compact';
}

export interface SetRetentionResult {
  readonly type: 'setRetention';
}

export interface StatsResult {
  readonly type: 'stats';
  /** Reads of earlier revisions fail. */
  readonly compactRevision: number;
  readonly keys: number;
  /** Of keys and values. */
  readonly bytes: number;
  /** Changes that are kept for reads of the past. */
  readonly historyChanges: number;
  readonly historyBytes: number;
  readonly retention: Retention;
  /** Always there in answers of the client. */
  readonly leases?: number;
}

export interface LeaseGrantResult {
  readonly type: 'leaseGrant';
}

export interface LeaseRevokeResult {
  readonly type: 'leaseRevoke';
  /** Keys that were attached to it. */
  readonly deleted: number;
}

export interface LeaseExpireResult {
  readonly type: 'leaseExpire';
  /** Leases that have ended. */
  readonly expired: number;
}

export interface LeaseCheckpointResult {
  readonly type: 'leaseCheckpoint';
}

/** A lease as the store has it. How long it still lives is known to the leader alone. */
export interface LeaseInfo {
  readonly id: number;
  /** Milliseconds that it was granted. */
  readonly ttl: number;
  /** Log index of its grant. */
  readonly epoch: number;
  /** How many are attached to it. */
  readonly keys: number;
}

export interface LeaseResult {
  readonly type: 'lease';
  /** Undefined if there is none. */
  readonly lease: LeaseInfo | undefined;
  /** Some of its keys, in their order. */
  readonly keys: readonly Uint8Array[];
  /** Whether there are further keys behind the last of these. */
  readonly more: boolean;
}

export interface LeasesResult {
  readonly type: 'leases';
  readonly leases: readonly LeaseInfo[];
  /** Whether there are further leases behind the last of these. */
  readonly more: boolean;
}
