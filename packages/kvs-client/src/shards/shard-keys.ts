import { keyOfBytes, type KeyRange as ShardKeys } from '@lolraft/sharding/client';
import { ALL_KEYS, isEmptyRange, keyAfter } from '@lolraft/sharding/client/internal';
import type { Command, KeyRange, Operation, Query, TxnRequest } from '../model/requests.js';

// Sharding represents a key as a string with one character for each byte.

const ID_BYTES = 8;

/**
 * The routing key of a lease. The shard with this key owns the lease. Routing keys sort like the ids, and before all
 * printable keys.
 */
export function leaseRoutingKey(id: number): string {
  const view = new DataView(new ArrayBuffer(ID_BYTES));
  view.setBigUint64(0, BigInt(id));
  return keyOfBytes(new Uint8Array(view.buffer));
}

/** The first lease id whose routing key is at or after `key`. Infinity if there is none. */
export function firstLeaseFrom(key: string): number {
  let id = 0;
  for (let i = 0; i < ID_BYTES; i++) id = id * 0x100 + (key.charCodeAt(i) || 0);
  const first = key.length > ID_BYTES ? id + 1 : id;
  return first <= Number.MAX_SAFE_INTEGER ? first : Infinity;
}

function leaseKeys(id: number): ShardKeys {
  const from = leaseRoutingKey(id);
  return { from, to: keyAfter(from) };
}

/** The keys that a request touches, including routing keys of leases. Empty for a request about the entire store. */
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

/** The keys of both branches, since either may run. */
function keysOfTxn({ compare, success, failure }: TxnRequest): ShardKeys[] {
  const operations: readonly Operation[] = [...success, ...failure];
  return [...compare.flatMap(shardKeys), ...operations.flatMap(keysOf)];
}

/** Converts a range to shard keys. Returns one range, or none if it is empty. */
export function shardKeys({ key, rangeEnd }: KeyRange): ShardKeys[] {
  const from = keyOfBytes(key);
  const isOpen = rangeEnd.length === 1 && rangeEnd[0] === 0;
  const range = { from, to: rangeEnd.length === 0 ? keyAfter(from) : isOpen ? undefined : keyOfBytes(rangeEnd) };
  return isEmptyRange(range) ? [] : [range];
}

/** The inverse of `shardKeys`, for boundaries that are byte keys. */
export function rangeOfKeys({ from, to }: ShardKeys): KeyRange {
  const bytes = (key: string): Uint8Array => Uint8Array.from(key, (character) => character.charCodeAt(0));
  return { key: bytes(from), rangeEnd: to === undefined ? Uint8Array.of(0) : bytes(to) };
}

/** The first byte key at or after a shard boundary, if there is one. A boundary may have characters above 0xff. */
export function firstKeyFrom(boundary: string): Uint8Array | undefined {
  const codes = Array.from({ length: boundary.length }, (_, i) => boundary.charCodeAt(i));
  const wideAt = codes.findIndex((code) => code > 0xff);
  if (wideAt < 0) return Uint8Array.from(codes);
  // The character at `wideAt` sorts after every byte, so all keys with the preceding prefix sort before the boundary.
  let end = wideAt;
  while (end > 0 && codes[end - 1] === 0xff) end--;
  if (end === 0) return undefined;
  const key = Uint8Array.from(codes.slice(0, end));
  key[end - 1] = (codes[end - 1] as number) + 1;
  return key;
}
