import { getHeapStatistics } from 'node:v8';
import { MAX_TXN_KEYS, type Operation } from '@lolraft/kvs-client';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { boundsOf } from '../tree/keys.js';
import type { Store } from './store.js';

/** The approximate heap bytes that a deleted key uses until the response with its previous value is sent. */
const RETURNED_KEY_BYTES = 1024;
const HEAP_FRACTION = 1 / 8;

/**
 * Keeps a delete out of the log if its previous values would fill the heap. Every member builds them, also after each
 * restart. The state machine cannot refuse it, because its results must stay those of older builds.
 * @throws {InvalidArgumentError}
 */
export function checkReturnedKeys(operation: Operation, store: Store, heapBytes?: number): void {
  const count = returnedKeys(operation, store);
  if (count <= MAX_TXN_KEYS) return;
  const limit = Math.floor(((heapBytes ?? getHeapStatistics().heap_size_limit) * HEAP_FRACTION) / RETURNED_KEY_BYTES);
  if (count <= limit) return;
  throw new InvalidArgumentError(
    `a delete can return at most ${Math.max(limit, MAX_TXN_KEYS)} keys with this heap, not ${count}: ` +
      'delete without previous values, or in parts',
  );
}

/** Counts only deletes without the usual limit. */
function returnedKeys(operation: Operation, store: Store): number {
  if (operation.type === 'deleteRange')
    return operation.unbounded === true && operation.prevKv ? store.count(boundsOf(operation)) : 0;
  if (operation.type !== 'txn') return 0;
  const sum = (branch: readonly Operation[]): number =>
    branch.reduce((keys, each) => keys + returnedKeys(each, store), 0);
  return Math.max(sum(operation.success), sum(operation.failure));
}
