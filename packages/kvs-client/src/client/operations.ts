import { warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import type { Compare, DeleteRangeRequest, PutRequest, RangeRequest } from '../model/requests.js';
import { type Bytes, type Range, rangeOf, singleKey, toBytes } from './keys.js';

/** Builds a comparison for `KvsClient.txn`. The functions below build its operations. */

export function compareKey(key: Bytes, relation: Compare['relation'], target: Compare['target']): Compare {
  return { ...singleKey(key), relation, target };
}

/** @param options A lease for the key, or whether it keeps its current lease or value. */
export function putKey(
  key: Bytes,
  value: Bytes,
  prevKv = false,
  options?: Pick<PutRequest, 'lease' | 'keepLease' | 'keepValue'>,
): PutRequest {
  warnOfUnknownOptions('putKey', options, { lease: true, keepLease: true, keepValue: true });
  const put = { type: 'put', key: toBytes(key), value: toBytes(value), prevKv } as const;
  return options === undefined ? put : { ...put, ...options };
}

export function getKey(key: Bytes): RangeRequest {
  const { key: bytes, rangeEnd } = singleKey(key);
  return { type: 'range', key: bytes, rangeEnd, limit: 1, revision: 0, keysOnly: false, countOnly: false };
}

export function getRange(range: Range, limit = 0): RangeRequest {
  return { type: 'range', ...rangeOf(range), limit, revision: 0, keysOnly: false, countOnly: false };
}

export function deleteKey(key: Bytes, prevKv = false): DeleteRangeRequest {
  return { type: 'deleteRange', ...singleKey(key), prevKv };
}

export function deleteKeys(range: Range, prevKv = false): DeleteRangeRequest {
  return { type: 'deleteRange', ...rangeOf(range), prevKv };
}
