import type { Operation } from '@lolraft/kvs-client';
import { DEFAULT_GROUP } from '@lolraft/raft-core';
import type { NodeMemory } from '../node-memory.js';
import type { proto } from './wire.js';

const EMPTY = new Uint8Array(0);

/** The bytes that a connection reserves for the response to a request; 0 if the response has no keys. */
export function responseBound(memory: NodeMemory, method: string, request: object): number {
  const operation = operationOf(method, request);
  return operation === undefined ? 0 : memory.responseBound(DEFAULT_GROUP, outlineOf(operation));
}

function operationOf(method: string, request: object): proto.RequestOp.$Properties | undefined {
  switch (method) {
    case 'Put':
      return { request_put: request };
    case 'Range':
      return { request_range: request };
    case 'DeleteRange':
      return { request_delete_range: request };
    case 'Txn':
      return { request_txn: request };
    default:
      return undefined;
  }
}

/** Keeps only the fields that affect the response size. The method validates the request, after authorization. */
function outlineOf(operation: proto.RequestOp.$Properties): Operation {
  const { request_put: put, request_range: range, request_delete_range: deletion, request_txn: txn } = operation;
  if (put) return { type: 'put', key: put.key ?? EMPTY, value: put.value ?? EMPTY, prevKv: put.prev_kv === true };
  const key = (range ?? deletion)?.key ?? EMPTY;
  const rangeEnd = (range ?? deletion)?.range_end ?? EMPTY;
  if (deletion) return { type: 'deleteRange', key, rangeEnd, prevKv: deletion.prev_kv === true };
  if (range) {
    const [revision, limit] = [Math.max(0, range.revision ?? 0), takesFirstKeys(range) ? (range.limit ?? 0) : 0];
    return {
      type: 'range',
      key,
      rangeEnd,
      revision,
      limit,
      keysOnly: range.keys_only === true,
      countOnly: range.count_only === true,
    };
  }
  const [success, failure] = [txn?.success ?? [], txn?.failure ?? []];
  return { type: 'txn', compare: [], success: success.map(outlineOf), failure: failure.map(outlineOf) };
}

/** With an order or a filter, a limit may select any keys of the range. */
function takesFirstKeys(range: proto.RangeRequest.$Properties): boolean {
  const { min_mod_revision, max_mod_revision, min_create_revision, max_create_revision } = range;
  const filters = [min_mod_revision, max_mod_revision, min_create_revision, max_create_revision];
  return [range.sort_order, range.sort_target, ...filters].every((option) => (option ?? 0) === 0);
}
