import type { KeyValue } from './key-value.js';
import type { Retention } from './requests.js';

/** The store's response, with its revision at that moment. */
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

/** Why nothing was changed or read. `KvsErrorCode` describes the codes. */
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
  /** The rejected token. */
  readonly token: number;
  /** The newest token that the store has seen. */
  readonly newest: number;
}

export interface Failure {
  readonly type: 'failure';
  readonly code: FailureCode;
  /** A human-readable description. */
  readonly message: string;
  /** Set for `STALE_TOKEN`. */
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
  /** In key order. There may be fewer than the limit, because the size of a response is limited too. */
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
  /** The total size of keys and values. */
  readonly bytes: number;
  /** The number of changes in the history. */
  readonly historyChanges: number;
  readonly historyBytes: number;
  readonly retention: Retention;
  /** The number of leases. Always set in results that the client returns. */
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

/** A stored lease. Only the leader knows its remaining time. */
export interface LeaseInfo {
  readonly id: number;
  /** The granted time to live, in milliseconds. */
  readonly ttl: number;
  /** Log index of its grant. */
  readonly epoch: number;
  /** The number of attached keys. */
  readonly keys: number;
}

export interface LeaseResult {
  readonly type: 'lease';
  /** Undefined if there is none. */
  readonly lease: LeaseInfo | undefined;
  /** Some of its keys, in their order. */
  readonly keys: readonly Uint8Array[];
  /** Whether more keys follow. */
  readonly more: boolean;
}

export interface LeasesResult {
  readonly type: 'leases';
  readonly leases: readonly LeaseInfo[];
  /** Whether more leases follow. */
  readonly more: boolean;
}
