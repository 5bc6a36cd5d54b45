import { decodeWith, encodeWith, lendEncoded, ownBytes, scalars } from '@lolraft/proto-kit/internal';
import { ProtocolError } from '@lolraft/raft-core';
import type { KeyValue } from '../model/key-value.js';
import type { Failure, FailureCode, LeaseInfo, OperationResult, Response, Result } from '../model/responses.js';
import { proto } from './generated.js';
import { decodePutResponse, encodePutResponse } from './put-codec.js';

/** The limit of fields in a response: far more than a range page or a transaction's response has. */
const MAX_FIELDS = 4_000_000;

const CODES: Readonly<Record<FailureCode, proto.FailureCode>> = {
  INVALID: proto.FailureCode.FAILURE_CODE_INVALID,
  COMPACTED: proto.FailureCode.FAILURE_CODE_COMPACTED,
  FUTURE_REVISION: proto.FailureCode.FAILURE_CODE_FUTURE_REVISION,
  TOO_MANY_KEYS: proto.FailureCode.FAILURE_CODE_TOO_MANY_KEYS,
  RESPONSE_TOO_LARGE: proto.FailureCode.FAILURE_CODE_RESPONSE_TOO_LARGE,
  STALE_TOKEN: proto.FailureCode.FAILURE_CODE_STALE_TOKEN,
  TOO_MANY_GUARDS: proto.FailureCode.FAILURE_CODE_TOO_MANY_GUARDS,
  LEASE_NOT_FOUND: proto.FailureCode.FAILURE_CODE_LEASE_NOT_FOUND,
  LEASE_EXISTS: proto.FailureCode.FAILURE_CODE_LEASE_EXISTS,
  KEY_NOT_FOUND: proto.FailureCode.FAILURE_CODE_KEY_NOT_FOUND,
  MOVED: proto.FailureCode.FAILURE_CODE_MOVED,
};
const CODE_NAMES = new Map(Object.entries(CODES).map(([name, value]) => [value, name as FailureCode]));

export function encodeResponse({ revision, result }: Response): Uint8Array {
  if (result.type === 'put' && result.prevKv === undefined && revision > 0 && Number.isSafeInteger(revision))
    return encodePutResponse(revision);
  return encodeWith(writing({ revision, result }));
}

/** Calls `use` with the encoded response. The bytes are valid only during that call. */
export function lendResponse<T>(response: Response, use: (bytes: Uint8Array) => T): T {
  return lendEncoded(writing(response), use);
}

function writing({ revision, result }: Response): Parameters<typeof encodeWith>[0] {
  return (writer) => {
    // Protobuf fields can be concatenated, so the common field is encoded separately.
    proto.Response.encode({ revision }, writer);
    proto.Response.encode(toProto(result), writer);
  };
}

function toProto(result: Result | Failure): proto.Response.$Properties {
  switch (result.type) {
    case 'failure':
      return {
        failure: {
          code: CODES[result.code],
          message: result.message,
          ...(result.tokens && { token: result.tokens.token, newestToken: result.tokens.newest }),
        },
      };
    case 'compact':
      return { compact: {} };
    case 'setRetention':
      return { setRetention: {} };
    case 'stats': {
      const { retention, ...rest } = result;
      return { stats: { ...rest, retentionRevisions: retention.revisions, retentionBytes: retention.bytes } };
    }
    case 'leaseGrant':
      return { leaseGrant: {} };
    case 'leaseRevoke':
      return { leaseRevoke: { deleted: result.deleted } };
    case 'leaseExpire':
      return { leaseExpire: { expired: result.expired } };
    case 'leaseCheckpoint':
      return { leaseCheckpoint: {} };
    case 'lease': {
      const { lease, keys, more } = result;
      return { lease: { ...(lease && { lease }), keys: [...keys], more } };
    }
    case 'leases':
      return { leases: { leases: [...result.leases], more: result.more } };
    default:
      return operationToProto(result);
  }
}

function operationToProto(result: OperationResult): proto.OperationResult.$Properties {
  switch (result.type) {
    case 'put':
      return { put: result.prevKv === undefined ? {} : { prevKv: result.prevKv } };
    case 'deleteRange':
      return { deleteRange: { deleted: result.deleted, prevKvs: result.prevKvs as KeyValue[] } };
    case 'range':
      return { range: { kvs: result.kvs as KeyValue[], more: result.more, count: result.count } };
    case 'txn':
      return { txn: { succeeded: result.succeeded, results: result.results.map(operationToProto) } };
  }
}

/**
 * Decodes a response. Its keys and values are safe to keep: they pin at most a third more than their own size.
 * @throws {ProtocolError} if the response is malformed or of an unknown kind.
 */
export function decodeResponse(bytes: Uint8Array): Response {
  const put = decodePutResponse(bytes);
  if (put !== undefined) return { revision: put, result: { type: 'put', prevKv: undefined } };
  return decodeWith('a response', bytes, { maxFields: MAX_FIELDS, strict: false }, (reader) => {
    const message = proto.Response.decode(reader);
    return { revision: scalars(message).revision, result: fromProto(message) };
  });
}

function fromProto(message: proto.Response.$Properties): Result | Failure {
  const { failure, compact, setRetention, stats } = message;
  if (failure) {
    const { code: number, message: text, token, newestToken: newest } = scalars(failure);
    const code = CODE_NAMES.get(number);
    if (code === undefined) throw new ProtocolError(`a failure has a code that this build does not know: ${text}`);
    return { type: 'failure', code, message: text, ...(code === 'STALE_TOKEN' && { tokens: { token, newest } }) };
  }
  if (compact) return { type: 'compact' };
  if (setRetention) return { type: 'setRetention' };
  if (stats) {
    const s = scalars(stats);
    return {
      type: 'stats',
      compactRevision: s.compactRevision,
      keys: s.keys,
      bytes: s.bytes,
      historyChanges: s.historyChanges,
      historyBytes: s.historyBytes,
      retention: { revisions: s.retentionRevisions, bytes: s.retentionBytes },
      leases: s.leases,
    };
  }
  return leaseFromProto(message) ?? operationFromProto(message);
}

function leaseFromProto(message: proto.Response.$Properties): Result | undefined {
  const { leaseGrant, leaseRevoke, leaseExpire, lease, leases } = message;
  if (leaseGrant) return { type: 'leaseGrant' };
  if (leaseRevoke) return { type: 'leaseRevoke', deleted: scalars(leaseRevoke).deleted };
  if (leaseExpire) return { type: 'leaseExpire', expired: scalars(leaseExpire).expired };
  if (message.leaseCheckpoint) return { type: 'leaseCheckpoint' };
  if (lease) {
    const keys = (lease.keys ?? []).map(ownBytes);
    return { type: 'lease', lease: lease.lease ? leaseInfo(lease.lease) : undefined, keys, more: scalars(lease).more };
  }
  if (leases) return { type: 'leases', leases: (leases.leases ?? []).map(leaseInfo), more: scalars(leases).more };
  return undefined;
}

function leaseInfo(message: proto.LeaseInfo.$Properties): LeaseInfo {
  const { id, ttl, epoch, keys } = scalars(message);
  return { id, ttl, epoch, keys };
}

/** The results that `Response` and `OperationResult` have in common. */
type OperationFields = Pick<proto.OperationResult.$Properties, 'put' | 'deleteRange' | 'range' | 'txn'>;

export function operationFromProto({ put, deleteRange, range, txn }: OperationFields): OperationResult {
  if (put) return { type: 'put', prevKv: put.prevKv ? keyValue(put.prevKv) : undefined };
  if (deleteRange) {
    const { deleted } = scalars(deleteRange);
    return { type: 'deleteRange', deleted, prevKvs: (deleteRange.prevKvs ?? []).map(keyValue) };
  }
  if (range) {
    const { more, count } = scalars(range);
    return { type: 'range', kvs: (range.kvs ?? []).map(keyValue), more, count };
  }
  if (txn) {
    return {
      type: 'txn',
      succeeded: scalars(txn).succeeded,
      results: (txn.results ?? []).map(operationFromProto),
    };
  }
  throw new ProtocolError('it has no result that this build knows');
}

export function keyValue(message: proto.KeyValue.$Properties): KeyValue {
  const { key, value, createRevision, modRevision, version, lease } = scalars(message);
  return { key: ownBytes(key), value: ownBytes(value), createRevision, modRevision, version, lease };
}
