import type { ErrorCode, RaftError } from '@lolraft/raft-core';

/**
 * What to do after a failed attempt:
 * - `fail`: report the error to the caller.
 * - `again`: retry at the same node after a backoff.
 * - `elsewhere`: find the leader, and retry there.
 */
export type Decision = 'fail' | 'again' | 'elsewhere';

/** Refusals of a leader that remains the leader. */
const RETRY_AT_SAME_NODE: ReadonlySet<ErrorCode> = new Set<ErrorCode>([
  'OVERLOADED',
  'STORAGE_FULL',
  'CHANGE_IN_PROGRESS',
  'TOO_MANY_SESSIONS',
]);

/**
 * Errors whose retry is left to the operator: each attempt is costly for the cluster, and its partial effects remain.
 */
const MANUAL_RETRY: ReadonlySet<ErrorCode> = new Set<ErrorCode>(['LEARNER_BEHIND', 'TRANSFER_FAILED']);

/** Failures of one node, not of the call: no retry there helps, but another node may lead soon. */
const NODE_FAILURES: ReadonlySet<ErrorCode> = new Set<ErrorCode>([
  'CLOSED',
  'CORRUPTION',
  'STORAGE_FAILED',
  'STORE_REFUSED',
  'REMOVED',
  'UNKNOWN_ENTRY',
  'APP_FAILED',
  // A group may leave a host, and live on elsewhere.
  'GROUP_NOT_FOUND',
  'INTERNAL',
]);

export function isLeaderRefusal(error: RaftError | undefined): boolean {
  return error !== undefined && RETRY_AT_SAME_NODE.has(error.code);
}

export function isNodeFailure(error: RaftError): boolean {
  return NODE_FAILURES.has(error.code);
}

/** @param repeatable whether an attempt whose outcome is unknown may be followed by another. */
export function decide(error: RaftError, repeatable: boolean): Decision {
  if (error.outcome === 'unknown' && !repeatable) return 'fail';
  if (MANUAL_RETRY.has(error.code)) return 'fail';
  if (RETRY_AT_SAME_NODE.has(error.code)) return 'again';
  // The node is still the leader: otherwise the app would have thrown `NotLeaderError`.
  if (error.code === 'APP_ERROR') return error.retryable ? 'again' : 'fail';
  return error.retryable || isNodeFailure(error) ? 'elsewhere' : 'fail';
}
