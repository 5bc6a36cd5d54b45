import { checkedBytes, warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import type { Compare, DeleteRangeRequest, PutRequest, RangeRequest, TxnRequest } from '../model/requests.js';
import { type Bytes, copyOf, copyRange, type Range, rangeOf, singleKey, toBytes } from './keys.js';

/** Builds a comparison for `KvsClient.txn`. The functions below build its operations. All copy their bytes. */

export function compareKey(key: Bytes, relation: Compare['relation'], target: Compare['target']): Compare {
  const own = target.field === 'value' ? { ...target, value: toBytes(copyOf(target.value)) } : target;
  return { ...singleKey(copyOf(key)), relation, target: own };
}

/** @param options A lease for the key, or whether it keeps its current lease or value. */
export function putKey(
  key: Bytes,
  value: Bytes,
  prevKv = false,
  options?: Pick<PutRequest, 'lease' | 'keepLease' | 'keepValue'>,
): PutRequest {
  warnOfUnknownOptions('putKey', options, { lease: true, keepLease: true, keepValue: true });
  const put = { type: 'put', key: toBytes(copyOf(key)), value: toBytes(copyOf(value)), prevKv } as const;
  return options === undefined ? put : { ...put, ...options };
}

export function getKey(key: Bytes): RangeRequest {
  const { key: bytes, rangeEnd } = singleKey(copyOf(key));
  return { type: 'range', key: bytes, rangeEnd, limit: 1, revision: 0, keysOnly: false, countOnly: false };
}

export function getRange(range: Range, limit = 0): RangeRequest {
  return { type: 'range', ...rangeOf(copyRange(range)), limit, revision: 0, keysOnly: false, countOnly: false };
}

export function deleteKey(key: Bytes, prevKv = false): DeleteRangeRequest {
  return { type: 'deleteRange', ...singleKey(copyOf(key)), prevKv };
}

export function deleteKeys(range: Range, prevKv = false): DeleteRangeRequest {
  return { type: 'deleteRange', ...rangeOf(copyRange(range)), prevKv };
}

/**
 * Checks a transaction that was built without these functions. The encoder would take any value, and send other bytes.
 * @throws {InvalidArgumentError} if a key or a value is no `Uint8Array`.
 */
export function checkTxnBytes({ compare, success, failure }: TxnRequest): void {
  const check = (bytes: Uint8Array): unknown => checkedBytes(bytes, 'a key or value of a transaction');
  for (const part of [...compare, ...success, ...failure]) {
    if ('compare' in part) {
      checkTxnBytes(part);
      continue;
    }
    check(part.key);
    if ('rangeEnd' in part) check(part.rangeEnd);
    else check(part.value);
    if ('target' in part && part.target.field === 'value') check(part.target.value);
  }
}
