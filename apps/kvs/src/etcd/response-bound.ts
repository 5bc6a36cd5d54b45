import { MAX_RESPONSE_BYTES, PAGE_BYTES } from '@lolraft/kvs-client';
import type { proto } from './wire.js';

/**
 * The most bytes of keys and values that the response to a request can hold at once; 0 if it has none. A connection
 * reserves them before the request runs, because a write cannot be repeated if its response does not fit.
 * @param maxEntryBytes The most that one key and its value take.
 */
export function responseBound(method: string, request: object, maxEntryBytes: number): number {
  const operation = operationOf(method, request);
  return operation === undefined ? 0 : Math.min(boundOf(operation, maxEntryBytes), MAX_RESPONSE_BYTES);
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

function boundOf(operation: proto.RequestOp.$Properties, entryBytes: number): number {
  const { request_put: put, request_range: range, request_delete_range: deletion, request_txn: txn } = operation;
  if (put) return put.prev_kv ? entryBytes : 0;
  // What is beyond the first page is sent with backpressure.
  if (range) return range.count_only ? 0 : entryBytes + (range.range_end?.length ? PAGE_BYTES : 0);
  if (deletion?.prev_kv) return deletion.range_end?.length ? MAX_RESPONSE_BYTES : entryBytes;
  if (!txn) return 0;
  const sum = (branch: typeof txn.success): number =>
    (branch ?? []).reduce((bytes, each) => bytes + boundOf(each, entryBytes), 0);
  return Math.max(sum(txn.success), sum(txn.failure));
}
