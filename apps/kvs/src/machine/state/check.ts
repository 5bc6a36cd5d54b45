import {
  type Command,
  type Compare,
  type Guard,
  type KeyRange,
  type LeaseGrantRequest,
  MAX_GUARD_NAME_BYTES,
  MAX_KEPT_LEASES,
  MAX_KEY_BYTES,
  MAX_LEASE_TTL,
  MIN_LEASE_TTL,
  type Operation,
  type PutRequest,
  type Query,
  type TxnRequest,
} from '@lolraft/kvs-client';
import { findTxnExcess } from '@lolraft/kvs-client/internal';
import { findConflict } from './conflicts.js';
import { isAlias, leaseIdOf } from '../leases/lease-aliases.js';

/**
 * Describes why a request is invalid in any state; undefined if it is valid. The limits are not configurable, so that
 * all members get the same result.
 */
export function findFault(request: Command | Query): string | undefined {
  switch (request.type) {
    case 'put':
      return faultOfPut(request);
    case 'deleteRange':
      return faultOfRange(request);
    case 'range':
      return request.shardRevision !== undefined && request.revision !== 0
        ? 'a range is read at one revision, and two are given'
        : faultOfRange(request);
    case 'txn':
      return faultOfTxn(request);
    case 'guarded':
      return faultOfGuard(request.guard) ?? findFault(request.change);
    case 'leaseGrant':
      return faultOfId(request.id) ?? faultOfTtl(request.ttl) ?? faultOfAlias(request);
    case 'leaseRevoke':
    case 'lease':
      return faultOfId(request.id);
    case 'leaseExpire':
      return request.leases.length > MAX_KEPT_LEASES ? `at most ${MAX_KEPT_LEASES} leases end at once` : undefined;
    case 'leaseCheckpoint':
      return faultOfCheckpoints(Math.max(request.leases.length, request.cleared.length));
    case 'setRetention':
    case 'compact':
    case 'stats':
    case 'leases':
      return undefined;
  }
}

function faultOfPut({ key, value, lease = 0, keepValue = false, keepLease = false }: PutRequest): string | undefined {
  if (keepValue && value.length > 0) return 'a value is given for a key that is to keep its own';
  if (keepLease && lease !== 0) return 'a lease is given for a key that is to keep its own';
  return faultOfKey(key);
}

function faultOfId(id: number): string | undefined {
  return id > 0 ? undefined : 'the id of a lease is a whole number from 1';
}

function faultOfAlias({ id, alias }: LeaseGrantRequest): string | undefined {
  if (alias === undefined) return undefined;
  const isValid = /^-?[1-9]\d{0,18}$/.test(alias) && isAlias(BigInt(alias)) && leaseIdOf(BigInt(alias)) === id;
  return isValid ? undefined : 'the alias of a lease does not belong to its id: leave the alias out';
}

function faultOfTtl(ttl: number): string | undefined {
  if (ttl >= MIN_LEASE_TTL && ttl <= MAX_LEASE_TTL) return undefined;
  return `the time to live of a lease must be ${MIN_LEASE_TTL} to ${MAX_LEASE_TTL} milliseconds, not ${ttl}`;
}

function faultOfCheckpoints(count: number): string | undefined {
  return count > MAX_KEPT_LEASES ? `at most ${MAX_KEPT_LEASES} checkpoints are set or cleared at once` : undefined;
}

function faultOfGuard({ name, token }: Guard): string | undefined {
  const size = Buffer.byteLength(name);
  if (size === 0 || size > MAX_GUARD_NAME_BYTES)
    return `the name of a guard must be 1 to ${MAX_GUARD_NAME_BYTES} bytes, not ${size}`;
  return token > 0 ? undefined : 'the token of a guard is a whole number from 1';
}

function faultOfKey(key: Uint8Array): string | undefined {
  if (key.length === 0) return 'the key is empty';
  return key.length > MAX_KEY_BYTES ? `a key of ${key.length} bytes is over the limit of ${MAX_KEY_BYTES}` : undefined;
}

function faultOfRange({ key, rangeEnd }: KeyRange): string | undefined {
  if (rangeEnd.length <= MAX_KEY_BYTES) return faultOfKey(key);
  return `the end of a range of ${rangeEnd.length} bytes is over the limit of ${MAX_KEY_BYTES}`;
}

function faultOfTxn(txn: TxnRequest): string | undefined {
  return findTxnExcess(txn) ?? firstFault(txn) ?? findConflict(txn);
}

function firstFault({ compare, success, failure }: TxnRequest): string | undefined {
  for (const step of [...compare, ...success, ...failure]) {
    const fault = faultOfStep(step);
    if (fault !== undefined) return fault;
  }
  return undefined;
}

function faultOfStep(step: Compare | Operation): string | undefined {
  if (!('type' in step)) return faultOfRange(step);
  if (step.type === 'range' && step.shardRevision !== undefined)
    return 'a transaction does not go on with the pages of a range';
  return step.type === 'txn' ? firstFault(step) : findFault(step);
}

/** Whether a transaction could change anything. */
export function writes({ success, failure }: TxnRequest): boolean {
  return [...success, ...failure].some(
    (operation) => operation.type !== 'range' && (operation.type !== 'txn' || writes(operation)),
  );
}
