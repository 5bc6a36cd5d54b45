import {
  type Compare,
  type CompareTarget,
  type DeleteRangeRequest,
  MAX_TXN_OPERATIONS,
  type Operation,
  type PutRequest,
  type Relation,
  type TxnRequest,
} from '@lolraft/kvs-client';
import { findTxnExcess } from '@lolraft/kvs-client/internal';
import { scalars } from '@lolraft/proto-kit/internal';
import { findConflict } from '../../../machine/state/conflicts.js';
import { EtcdError, etcdError } from '../errors.js';
import { nativeId } from '../leases/lease-ids.js';
import { EtcdRange } from './range.js';
import { type Int64, proto } from '../wire.js';

/** The query for the revision and size of a store. */
export const STATS = { type: 'stats' } as const;

const { CompareResult, CompareTarget: Target } = proto.Compare;

/** A number that no version of a key and no revision of a store reaches. */
const UNREACHABLE = Number.MAX_SAFE_INTEGER;

const RELATIONS: Readonly<Record<proto.Compare.CompareResult, Relation>> = {
  [CompareResult.EQUAL]: '=',
  [CompareResult.GREATER]: '>',
  [CompareResult.LESS]: '<',
  [CompareResult.NOT_EQUAL]: '!=',
};

/** @throws {EtcdError} */
function keyOf({ key }: { readonly key?: Uint8Array | null }): Uint8Array {
  if (!key || key.length === 0) throw etcdError('emptyKey');
  return key;
}

/** @throws {EtcdError} */
export function putOf(request: proto.PutRequest.$Properties): PutRequest {
  const { value, prev_kv, ignore_value, ignore_lease } = scalars(request);
  const lease = nativeId(request.lease ?? 0);
  const key = keyOf(request);
  if (ignore_value && value.length > 0) throw etcdError('valueProvided');
  if (ignore_lease && lease !== 0) throw etcdError('leaseProvided');
  const kept = { ...(ignore_value && { keepValue: true }), ...(ignore_lease && { keepLease: true }) };
  return { type: 'put', key, value, prevKv: prev_kv, ...(lease > 0 && { lease }), ...kept };
}

/** @throws {EtcdError} */
export function deletionOf(request: proto.DeleteRangeRequest.$Properties): DeleteRangeRequest {
  const { range_end, prev_kv } = scalars(request);
  return { type: 'deleteRange', key: keyOf(request), rangeEnd: range_end, prevKv: prev_kv };
}

/** @throws {EtcdError} */
export function txnOf(request: proto.TxnRequest.$Properties): TxnRequest {
  const txn = convert(request);
  const excess = findTxnExcess(txn);
  if (excess !== undefined) throw excessRefusal(txn, excess);
  if (findConflict(txn) !== undefined) throw etcdError('duplicateKey');
  return txn;
}

/** The error for too large a transaction. It names only a limit of kvs: clients compare the text for etcd's limit. */
function excessRefusal({ compare, success, failure }: TxnRequest, excess: string): EtcdError {
  const plain = etcdError('tooManyOperations');
  if (Math.max(compare.length, success.length, failure.length) > MAX_TXN_OPERATIONS) return plain;
  return new EtcdError(plain.code, `${plain.message}: ${excess}`, undefined, '');
}

function convert({ compare, success, failure }: proto.TxnRequest.$Properties): TxnRequest {
  return {
    type: 'txn',
    compare: (compare ?? []).map(compareOf),
    success: (success ?? []).map(operationOf),
    failure: (failure ?? []).map(operationOf),
  };
}

function compareOf(request: proto.Compare.$Properties): Compare {
  const { range_end, result } = scalars(request);
  const relation = RELATIONS[result];
  const compare = { key: keyOf(request), rangeEnd: range_end, relation, target: targetOf(request, relation) };
  if (compare.target.field === 'value') return compare;
  const { number } = compare.target;
  if (number >= 0 && number <= UNREACHABLE) return compare;
  // No field of a key is outside the native numbers, so the comparison holds for every key or for none.
  const holds = relation === '!=' || relation === (number < 0 ? '>' : '<');
  return { ...compare, relation: '<', target: { field: 'version', number: holds ? UNREACHABLE : 0 } };
}

/** The target of a comparison. Of the request's fields, only the one that `target` names is used. */
function targetOf(
  { target, version, create_revision, mod_revision, value, lease }: proto.Compare.$Properties,
  relation: Relation,
): CompareTarget {
  switch (target ?? Target.VERSION) {
    case Target.VERSION:
      return { field: 'version', number: version ?? 0 };
    case Target.CREATE:
      return { field: 'createRevision', number: create_revision ?? 0 };
    case Target.MOD:
      return { field: 'modRevision', number: mod_revision ?? 0 };
    case Target.LEASE:
      return { field: 'lease', number: comparedLease(lease ?? 0, relation) };
    case Target.VALUE:
      return { field: 'value', value: value ?? new Uint8Array(0) };
  }
}

/** `LeaseIds.checkTxn` refuses a comparison by order that aliases would make wrong. */
function comparedLease(id: Int64, relation: Relation): number {
  return relation === '<' || relation === '>' ? Number(id) : nativeId(id);
}

/** @throws {EtcdError} */
function operationOf(request: proto.RequestOp.$Properties): Operation {
  const { request_range, request_put, request_delete_range, request_txn } = request;
  if (request_range) return new EtcdRange(request_range).request;
  if (request_put) return putOf(request_put);
  if (request_delete_range) return deletionOf(request_delete_range);
  if (request_txn) return convert(request_txn);
  throw etcdError('keyNotFound');
}

/** Whether no branch of a transaction writes. */
export function isReadOnly({ success, failure }: proto.TxnRequest.$Properties): boolean {
  return [...(success ?? []), ...(failure ?? [])].every(
    ({ request_put, request_delete_range, request_txn }) =>
      !request_put && !request_delete_range && (!request_txn || isReadOnly(request_txn)),
  );
}

/** Whether a transaction has ranges, all of them serializable, and no other operation. */
export function isSerializable({ success, failure }: proto.TxnRequest.$Properties): boolean {
  const operations = [...(success ?? []), ...(failure ?? [])];
  return operations.length > 0 && operations.every(({ request_range }) => request_range?.serializable === true);
}
