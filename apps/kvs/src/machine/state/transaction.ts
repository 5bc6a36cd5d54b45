import type { WorkBudget, Stepwise } from '@lolraft/app/parts';
import {
  type DeleteRangeRequest,
  type DeleteRangeResult,
  type KeyValue,
  MAX_TXN_KEYS,
  type Operation,
  type OperationResult,
  type PutRequest,
  type PutResult,
  type TxnRequest,
  type TxnResult,
} from '@lolraft/kvs-client';
import type { ResponseKeys } from './response-keys.js';
import { holds } from './compare.js';
import { type Bounds, boundsOf, toKey } from '../tree/keys.js';
import { readRange } from './read-range.js';
import { Refusal } from './refusal.js';
import type { Store } from './store.js';
import type { Version } from '../tree/version.js';

/** A delete lists this many keys at a time: a list of millions would fill the heap of every member. */
const DELETE_BATCH = 4_096;

/** An operation in which every transaction, including nested ones, has chosen its branch. */
type Decided = Exclude<Operation, TxnRequest> | DecidedTxn;

interface DecidedTxn {
  readonly type: 'txn';
  readonly succeeded: boolean;
  readonly operations: readonly Decided[];
}

/** Makes the changes of one revision. The caller commits them to the store, or undoes them if a method throws. */
export class Transaction {
  readonly #store: Store;
  readonly #budget: WorkBudget;
  readonly #response: ResponseKeys;
  #changed = 0;
  #compared = 0;

  constructor(store: Store, response: ResponseKeys, budget: WorkBudget) {
    this.#response = response;
    this.#store = store;
    this.#budget = budget;
  }

  /** @throws {Refusal} */
  put(request: PutRequest): PutResult {
    const result = putKey(this.#store, request, this.#response);
    this.#changed++;
    return result;
  }

  *deleteRange(request: DeleteRangeRequest): Stepwise<DeleteRangeResult> {
    const prevKvs: KeyValue[] = [];
    let deleted = 0;
    const bounds = boundsOf(request);
    const isLimited = request.rangeEnd.length > 0 && request.unbounded !== true;
    if (isLimited && this.#store.count(bounds) > MAX_TXN_KEYS - this.#changed) throw tooManyKeys('change');
    for (;;) {
      const keys = yield* this.#firstKeys(request, bounds);
      for (const key of keys) {
        const found = this.#store.delete(key);
        if (request.prevKv) prevKvs.push(this.#response.add(found));
        this.#changed++;
        if (this.#budget.spend(request.prevKv ? found.size : key.length)) yield;
      }
      deleted += keys.length;
      if (keys.length < DELETE_BATCH) return { type: 'deleteRange', deleted, prevKvs };
    }
  }

  *#firstKeys({ key, rangeEnd }: DeleteRangeRequest, bounds: Bounds): Stepwise<Uint8Array[]> {
    if (rangeEnd.length === 0) return this.#store.get(bounds.from) === undefined ? [] : [key];
    const keys: Uint8Array[] = [];
    yield* this.#store.visit(bounds, this.#budget, (found) => keys.push(found.keyBytes) < DELETE_BATCH);
    return keys;
  }

  *txn(request: TxnRequest): Stepwise<TxnResult> {
    return yield* this.#perform(yield* this.#decide(request));
  }

  /** All comparisons see the state before the transaction, so they come first. */
  *#decide({ compare, success, failure }: TxnRequest): Stepwise<DecidedTxn> {
    const countKey = (): void => {
      if (++this.#compared > MAX_TXN_KEYS) throw tooManyKeys('compare');
    };
    let succeeded = true;
    for (const one of compare) {
      succeeded = yield* holds(this.#store, one, this.#budget, countKey);
      if (!succeeded) break;
    }
    const operations: Decided[] = [];
    for (const operation of succeeded ? success : failure)
      operations.push(operation.type === 'txn' ? yield* this.#decide(operation) : operation);
    return { type: 'txn', succeeded, operations };
  }

  *#perform({ succeeded, operations }: DecidedTxn): Stepwise<TxnResult> {
    const results: OperationResult[] = [];
    for (const operation of operations) results.push(yield* this.#operation(operation));
    return { type: 'txn', succeeded, results };
  }

  *#operation(operation: Decided): Stepwise<OperationResult> {
    switch (operation.type) {
      case 'put': {
        const bytes = bytesReadBy(this.#store, operation);
        if (bytes > 0 && this.#budget.spend(bytes)) yield;
        return this.put(operation);
      }
      case 'deleteRange':
        return yield* this.deleteRange(operation);
      case 'range':
        return yield* readRange(this.#store, operation, this.#response, this.#budget);
      case 'txn':
        return yield* this.#perform(operation);
    }
  }
}

/** Changes nothing if it throws. @throws {Refusal} */
export function putKey(store: Store, request: PutRequest, response: ResponseKeys): PutResult {
  const { key, prevKv, keepValue = false, keepLease = false } = request;
  const previous = prevKv || keepValue || keepLease ? store.get(toKey(key)) : undefined;
  const kv = prevKv ? previous && response.add(previous) : undefined;
  const value = keepValue ? keptValue(present(previous)) : request.value;
  const lease = keepLease ? present(previous).lease : (request.lease ?? 0);
  if (lease !== 0 && !store.takesLease(lease)) throw noLease(lease);
  store.put(key, value, lease);
  return { type: 'put', prevKv: kv };
}

/** The size of the current value if the put may read it. It may be in a file, and far larger than the request. */
export function bytesReadBy(store: Store, { key, prevKv, keepValue = false }: PutRequest): number {
  return prevKv || keepValue ? (store.live.get(key)?.valueLength ?? 0) : 0;
}

/** A value in a segment is shared without a read, so the put does not depend on this replica's disk. */
function keptValue(previous: Version): Uint8Array | Version {
  return previous.isReference ? previous : previous.value;
}

function present(previous: Version | undefined): Version {
  if (previous !== undefined) return previous;
  throw new Refusal('KEY_NOT_FOUND', 'the key does not exist, so there is nothing that it could keep');
}

export function noLease(id: number): Refusal {
  return new Refusal('LEASE_NOT_FOUND', `there is no lease ${id}, or not any more`);
}

function tooManyKeys(verb: string): Refusal {
  return new Refusal('TOO_MANY_KEYS', `it would ${verb} more than ${MAX_TXN_KEYS} keys at once; do it in parts`);
}
