import { GrpcStatus } from '../grpc/status.js';
import { KvsError, type KvsErrorCode } from '@lolraft/kvs-client';
import { asKvsError } from '@lolraft/kvs-client/internal';
import { type ErrorCode, NotLeaderError, RaftError } from '@lolraft/raft-core';
import { DamagedValueError, isResponseLost } from '../../machine/values/salvage.js';
import { EtcdError, etcdError, type EtcdErrorName } from './errors.js';

const STORE_ERRORS: Partial<Readonly<Record<KvsErrorCode, EtcdErrorName>>> = {
  COMPACTED: 'compacted',
  FUTURE_REVISION: 'futureRevision',
  QUOTA_EXCEEDED: 'noSpace',
  LEASE_NOT_FOUND: 'leaseNotFound',
  LEASE_EXISTS: 'leaseExists',
  KEY_NOT_FOUND: 'keyNotFound',
};

/** As in etcd, a call that timed out is "unavailable" but may have taken effect. Clients do not retry such writes. */
const CLUSTER_ERRORS: Partial<Readonly<Record<ErrorCode, EtcdErrorName>>> = {
  ENTRY_TOO_LARGE: 'requestTooLarge',
  OVERLOADED: 'tooManyRequests',
  LEADERSHIP_LOST: 'leaderChanged',
  DEADLINE_EXCEEDED: 'timedOut',
  UNAVAILABLE: 'timedOut',
  CLOSED: 'stopped',
  // These errors stop one node, which logs the reason. etcd's clients try another node only after "unavailable".
  STORAGE_FAILED: 'stopped',
  STORE_REFUSED: 'stopped',
  CORRUPTION: 'stopped',
  DATA_LOSS: 'stopped',
  REMOVED: 'stopped',
  UNKNOWN_ENTRY: 'stopped',
  APP_FAILED: 'stopped',
  STORAGE_FULL: 'noSpace',
  UNAUTHENTICATED: 'invalidToken',
  PERMISSION_DENIED: 'permissionDenied',
};

/** Converts any failure to the error that etcd would return. Internal errors are not described to the caller. */
export function asEtcdError(error: unknown): EtcdError {
  if (error instanceof EtcdError) return error;
  const known = asKvsError(error);
  if (known instanceof KvsError) {
    const name = STORE_ERRORS[known.code];
    if (name !== undefined) return etcdError(name, error);
    // etcd has no such limits, so no client compares these texts, and they can name the limit.
    const isLimit = known.code === 'TOO_MANY_KEYS' || known.code === 'RESPONSE_TOO_LARGE';
    const text = isLimit ? `request is too large: ${known.message}` : known.message;
    return new EtcdError(GrpcStatus.INVALID_ARGUMENT, text, { cause: error });
  }
  if (isResponseLost(error)) return new EtcdError(GrpcStatus.DATA_LOSS, error.message, { cause: error });
  if (error instanceof DamagedValueError)
    return new EtcdError(GrpcStatus.UNAVAILABLE, 'a stored value is damaged: see the log of the node', {
      cause: error,
    });
  if (error instanceof NotLeaderError)
    return etcdError(error.leader === undefined ? 'noLeader' : 'leaderChanged', error);
  if (error instanceof RaftError) {
    const name = CLUSTER_ERRORS[error.code];
    if (name !== undefined) return etcdError(name, error);
    const isInvalid = error.code === 'INVALID_ARGUMENT' || error.code === 'PROTOCOL';
    if (isInvalid) return new EtcdError(GrpcStatus.INVALID_ARGUMENT, error.message, { cause: error });
    if (error.code !== 'INTERNAL')
      return new EtcdError(GrpcStatus.FAILED_PRECONDITION, error.message, { cause: error });
  }
  return new EtcdError(GrpcStatus.INTERNAL, 'an internal error: see the log of the node', { cause: error });
}
