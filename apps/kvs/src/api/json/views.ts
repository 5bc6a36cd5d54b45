import { bytesToJson } from '@lolraft/cli';
import type { Change, KeyValue, OperationResult, TxnResult } from '@lolraft/kvs-client';

/** The JSON form of a key. @param show Converts its bytes. */
export function keyValueView(kv: KeyValue, show: (bytes: Uint8Array) => unknown = bytesToJson): object {
  const { key, value, createRevision, modRevision, version, lease } = kv;
  return { key: show(key), value: show(value), createRevision, modRevision, version, lease };
}

/** The JSON form of a change. */
export function changeView(change: Change, show: (bytes: Uint8Array) => unknown = bytesToJson): object {
  const { type, revision, prevKv } = change;
  const previous = prevKv === undefined ? undefined : { prevKv: keyValueView(prevKv, show) };
  if (type === 'delete') return { type, revision, key: show(change.key), ...previous };
  return { type, revision, ...keyValueView(change, show), ...previous };
}

/** The JSON form of a transaction's result, with the store's revision after it. */
export function txnView(
  revision: number,
  { succeeded, results }: Pick<TxnResult, 'succeeded' | 'results'>,
  show: (bytes: Uint8Array) => unknown = bytesToJson,
): object {
  return { revision, succeeded, results: results.map((result) => resultView(result, show)) };
}

function resultView(result: OperationResult, show: (bytes: Uint8Array) => unknown): object {
  const all = (kvs: readonly KeyValue[]): object[] => kvs.map((kv) => keyValueView(kv, show));
  switch (result.type) {
    case 'put':
      return {
        op: 'put',
        ...(result.prevKv === undefined ? undefined : { prevKv: keyValueView(result.prevKv, show) }),
      };
    case 'deleteRange': {
      const { deleted, prevKvs } = result;
      return { op: 'delete', deleted, ...(prevKvs.length === 0 ? undefined : { prevKvs: all(prevKvs) }) };
    }
    case 'range':
      return { op: 'get', kvs: all(result.kvs), more: result.more, count: result.count };
    case 'txn':
      return {
        op: 'txn',
        succeeded: result.succeeded,
        results: result.results.map((inner) => resultView(inner, show)),
      };
  }
}
