// Keeps a map equal to some keys of the store: it lists them, watches them from there, and lists them again if the
// watch cannot continue.
//
// 1. The map changes only in one synchronous step: by a complete revision, or by a complete listing.
// 2. Each step is yielded as changes, so their sum is the map. A listing yields only its difference from the map.
// 3. Nothing is queued here. A slow reader falls behind in the store's history, and at worst gets a new listing.

import { type Clock, InvalidArgumentError, RaftError } from '@lolraft/raft-core';
import { backoff, copyBytes, waitFor } from '@lolraft/raft-core/internal';
import { CrossShardError } from '@lolraft/sharding/client';
import { copyRange, nextKey, type Range, toBytes } from '../client/keys.js';
import { KvsError, type KvsErrorCode, NotOnShardsError } from '../client/kvs-error.js';
import type { ListedKeys, WatchedKeys, WatchKeysOptions } from '../client/types.js';
import type { KeyValue } from '../model/key-value.js';
import type { Change } from '../watch/changes.js';
import { nameOf } from './key-name.js';

/** Bounds of the backoff before a new listing. */
const BACKOFF = { min: 20, max: 2_000 };
/** The errors which mean that the store cannot serve the revision of the listing any more. */
const REVISION_GONE: ReadonlySet<KvsErrorCode> = new Set<KvsErrorCode>(['COMPACTED', 'FUTURE_REVISION', 'MOVED']);

/** The subset of `KvsClient` needed to follow keys. */
export interface KeySource {
  listAndWatch(range: Range, options: Pick<WatchKeysOptions, 'signal'>): Promise<ListedKeys>;
}

export interface FollowOptions {
  readonly clock: Clock;
  /** The map to keep current, by `nameOf` each key. It must be empty. */
  readonly entries?: Map<string, KeyValue>;
  readonly signal?: AbortSignal;
}

/**
 * Yields the present keys as puts, even if there are none, and then each step of the map. All changes have `prevKv`.
 * It waits through outages, and throws the errors that a new listing cannot cure.
 */
export async function* followKeys(
  source: KeySource,
  keys: WatchedKeys,
  { clock, entries = new Map(), signal }: FollowOptions,
): AsyncGenerator<readonly Change[], never, undefined> {
  const range = copyRange(asRange(keys));
  for (let failures = 1; ; failures++) {
    try {
      const listed = await source.listAndWatch(range, signal === undefined ? {} : { signal });
      yield apply(entries, await differenceOf(entries, listed));
      for await (const { changes } of listed.changes.revisions()) {
        failures = 1;
        yield apply(entries, changes);
      }
    } catch (error) {
      if (!needsNewListing(error)) throw error;
    }
    const pause = backoff(BACKOFF, failures, () => clock.random());
    await waitFor(clock, pause, signal);
  }
}

function asRange(keys: WatchedKeys): Range {
  if (typeof keys !== 'object' || !('key' in keys)) return keys;
  const from = toBytes(keys.key);
  if (from.length === 0) throw new InvalidArgumentError('the key is empty');
  const to = nextKey(from);
  return to === undefined ? { from } : { from, to };
}

function needsNewListing(error: unknown): boolean {
  // The store has got shards since the listing began.
  if (error instanceof NotOnShardsError || error instanceof CrossShardError) return true;
  if (error instanceof KvsError) return REVISION_GONE.has(error.code);
  return error instanceof RaftError && error.retryable;
}

/** Reads a listing, and returns the changes that turn `entries` into it. */
async function differenceOf(entries: ReadonlyMap<string, KeyValue>, { revision, kvs }: ListedKeys): Promise<Change[]> {
  const vanished = new Map(entries);
  const changes: Change[] = [];
  for await (const kv of kvs) {
    const name = nameOf(kv.key);
    const known = entries.get(name);
    vanished.delete(name);
    if (known === undefined || !isSame(known, kv))
      changes.push({ ...kv, type: 'put', revision: kv.modRevision, prevKv: undefined });
  }
  for (const { key } of vanished.values()) changes.push({ type: 'delete', revision, key, prevKv: undefined });
  return changes;
}

/** Whether a key is unchanged. Values are compared too: a restored shard may have another one at the same revision. */
function isSame(a: KeyValue, b: KeyValue): boolean {
  if (a.modRevision !== b.modRevision || a.value.length !== b.value.length) return false;
  return a.value.every((byte, i) => byte === b.value[i]);
}

/** Applies the changes, and returns them with the entries that they have replaced. */
function apply(entries: Map<string, KeyValue>, changes: readonly Change[]): Change[] {
  return changes.map((change) => {
    const name = nameOf(change.key);
    const prevKv = entries.get(name);
    if (change.type === 'put') entries.set(name, entryOf(change));
    else entries.delete(name);
    return { ...change, prevKv };
  });
}

/** The map's entry for a key. It copies the bytes, because a view would keep its entire message in memory. */
function entryOf({ key, value, createRevision, modRevision, version, lease }: KeyValue): KeyValue {
  return { key: copyBytes(key), value: copyBytes(value), createRevision, modRevision, version, lease };
}
