import { ALL_KEYS, isEmptyRange, keyAfter, keyOfBytes, type KeyRange as ShardKeys } from '@lolraft/sharding/client';
import type { Command, KeyRange, Operation, Query, TxnRequest } from '../model/requests.js';

// A shard knows a key as a text with one character for each byte.

const ID_BYTES = 8;

/**
 * Where a lease is, among the keys: its shard decides how long it lives. Ids are in the order of their places, which are before all keys that a text
 * is.
 */
export function placeOfLease(id: number): string {
  const place = new DataView(new ArrayBuffer(ID_BYTES));
  place.setBigUint64(0, BigInt(id));
  return keyOfBytes(new Uint8Array(place.buffer));
}

/** The first id whose place is not before the key; Infinity if there is none. */
export function firstLeaseFrom(key: string): number {
  let id = 0;
  for (let i = 0; i < ID_BYTES; i++) id = id * 0x100 + (key.charCodeAt(i) || 0);
  const first = key.length > ID_BYTES ? id + 1 : id;
  return first <= Number.MAX_SAFE_INTEGER ? first : Infinity;
}

function leaseKeys(id: number): ShardKeys {
  const from = placeOfLease(id);
  return { from, to: keyAfter(from) };
}

/** The keys that a request is about, with the places of leases: none if it is about the store as a whole. */
export function keysOf(request: Command | Query): readonly ShardKeys[] {
  switch (request.type) {
    case 'put': {
      const from = keyOfBytes(request.key);
      return [{ from, to: keyAfter(from) }];
    }
    case 'deleteRange':
    case 'range':
      return shardKeys(request);
    case 'txn':
      return keysOfTxn(request);
    case 'guarded':
      return keysOf(request.change);
    case 'leaseGrant':
    case 'leaseRevoke':
      return [leaseKeys(request.id)];
    case 'leaseExpire':
      return request.leases.map(({ id }) => leaseKeys(id));
    case 'lease':
    case 'leases':
      // The keys of a lease may be anywhere.
      return request.part === undefined ? [ALL_KEYS] : shardKeys(request.part);
    case 'stats':
      return request.part === undefined ? [] : shardKeys(request.part);
    // Checkpoints stay in their shard, so leases that are moving need not delay them.
    case 'leaseCheckpoint':
    case 'compact':
    case 'setRetention':
      return [];
  }
}

/** Those of both branches: which one is done is not known before. */
function keysOfTxn({ compare, success, failure }: TxnRequest): ShardKeys[] {
  const operations: readonly Operation[] = [...success, ...failure];
  return [...compare.flatMap(shardKeys), ...operations.flatMap(keysOf)];
}

/** None, or one. */
export function shardKeys({ key, rangeEnd }: KeyRange): ShardKeys[] {
  const from = keyOfBytes(key);
  const isOpen = rangeEnd.length === 1 && rangeEnd[0] === 0;
  const range = { from, to: rangeEnd.length === 0 ? keyAfter(from) : isOpen ? undefined : keyOfBytes(rangeEnd) };
  return isEmptyRange(range) ? [] : [range];
}

/** The same back, for boundaries that are keys of bytes. */
export function rangeOfKeys({ from, to }: ShardKeys): KeyRange {
  const bytes = (key: string): Uint8Array => Uint8Array.from(key, (character) => character.charCodeAt(0));
  return { key: bytes(from), rangeEnd: to === undefined ? Uint8Array.of(0) : bytes(to) };
}

/**
 * The first key of bytes that a boundary of shards has behind it; undefined if there is none. A boundary may be any text, also one that stands for
 * no bytes.
 */
export function firstKeyFrom(boundary: string): Uint8Array | undefined {
  const codes = Array.from({ length: boundary.length }, (_, i) => boundary.charCodeAt(i));
  const strange = codes.findIndex((code) => code > 0xff);
  if (strange < 0) return Uint8Array.from(codes);
  // Every byte is before that character. So all keys that begin as the boundary does up to there are before it.
  let end = strange;
  while (end > 0 && codes[end - 1] === 0xff) end--;
  if (end === 0) return undefined;
  const key = Uint8Array.from(codes.slice(0, end));
  key[end - 1] = (codes[end - 1] as number) + 1;
  return key;
}
