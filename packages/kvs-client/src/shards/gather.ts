import type { Answer, ReadOptions } from '@lolraft/raft-client';
import type { KeyRange as ShardKeys, ShardClient } from '@lolraft/sharding/client';
import { ALL_KEYS } from '@lolraft/sharding/client/internal';
import { forwarded } from '@lolraft/raft-core/internal';
import { NOTHING, TO_THE_END } from '../client/keys.js';
import { resultOf, type ResultOf } from '../client/result-of.js';
import { encodeQuery } from '../codec/query-codec.js';
import { encodeResponse } from '../codec/response-codec.js';
import { PAGE_KEYS } from '../model/limits.js';
import type { KeyRange, LeaseRequest, LeasesRequest, Query } from '../model/requests.js';
import type { LeaseInfo, LeaseResult, LeasesResult, Result } from '../model/responses.js';
import { firstKeyFrom } from './shard-keys.js';

/**
 * Scatter-gather for queries that span all shards. Each shard is read at a different time. Returns undefined for other
 * queries, which go to one shard.
 */
export function gather(shards: ShardClient, query: Query, options?: ReadOptions): Promise<Answer> | undefined {
  const reader = new ShardReader(shards, options);
  switch (query.type) {
    case 'lease':
      return query.part === undefined ? asResponse(gatherLease(reader, query)) : undefined;
    case 'leases':
      return query.part === undefined ? asResponse(gatherLeases(reader, query)) : undefined;
    default:
      return undefined;
  }
}

/** Encodes the result as an unsharded store would, but with revision 0. */
async function asResponse(pending: Promise<Result>): Promise<Answer> {
  return { index: 0, value: encodeResponse({ revision: 0, result: await pending }) };
}

class ShardReader {
  readonly #shards: ShardClient;
  readonly #options: ReadOptions | undefined;

  constructor(shards: ShardClient, options: ReadOptions | undefined) {
    this.#shards = shards;
    this.#options = options;
  }

  /** The results of all shards in key order. @param buildQuery Builds each shard's query just before it is sent. */
  async *results<T extends 'lease' | 'leases'>(
    type: T,
    buildQuery: (part: KeyRange) => Query & { readonly type: T },
  ): AsyncGenerator<ResultOf<T>, void, undefined> {
    const queryOf = (part: ShardKeys): Uint8Array => encodeQuery(buildQuery(partOf(part)));
    for await (const { value } of this.#shards.readRange(ALL_KEYS, queryOf, forwarded(this.#options)))
      yield resultOf<T>(type, value).result;
  }
}

/** Converts a shard's range to byte keys. A boundary may be any string, and is rounded up to the next byte key. */
function partOf({ from, to }: ShardKeys): KeyRange {
  const key = firstKeyFrom(from);
  const end = to === undefined ? undefined : firstKeyFrom(to);
  return key === undefined ? NOTHING : { key, rangeEnd: end ?? TO_THE_END };
}

async function gatherLease(reader: ShardReader, { id, limit, after }: LeaseRequest): Promise<LeaseResult> {
  let owned: LeaseInfo | undefined;
  let count = 0;
  let more = false;
  const keys: Uint8Array[] = [];
  // Keys beyond the limit are only counted.
  const buildQuery = (part: KeyRange): LeaseRequest => ({
    type: 'lease',
    id,
    limit: more ? 0 : limit - keys.length,
    after,
    part,
  });
  for await (const result of reader.results('lease', buildQuery)) {
    const { lease } = result;
    if (lease === undefined) continue;
    if (lease.ttl > 0) owned = lease;
    count += lease.keys;
    more ||= result.more || (limit > 0 && keys.length >= limit && lease.keys > 0);
    keys.push(...result.keys);
  }
  // The lease has ended, and its keys are about to be deleted.
  if (owned === undefined) return { type: 'lease', lease: undefined, keys: [], more: false };
  return { type: 'lease', lease: { ...owned, keys: count }, keys, more };
}

async function gatherLeases(reader: ShardReader, { after, limit }: LeasesRequest): Promise<LeasesResult> {
  const maxLeases = limit === 0 ? PAGE_KEYS : Math.min(limit, PAGE_KEYS);
  const leases: LeaseInfo[] = [];
  for (let from = after; ; ) {
    const found = new Map<number, LeaseInfo>();
    /** All shards have listed their leases up to this id. */
    let end = Infinity;
    const buildQuery = (part: KeyRange): LeasesRequest => ({ type: 'leases', after: from, limit: maxLeases, part });
    for await (const { leases: some, more } of reader.results('leases', buildQuery)) {
      for (const one of some) found.set(one.id, mergeLeaseInfo(one, found.get(one.id)));
      if (more) end = Math.min(end, some.at(-1)?.id ?? Infinity);
    }
    const known = [...found.values()].filter(({ id, ttl }) => id <= end && ttl > 0);
    leases.push(...known.sort((a, b) => a.id - b.id));
    if (leases.length > maxLeases) return { type: 'leases', leases: leases.slice(0, maxLeases), more: true };
    if (end === Infinity) return { type: 'leases', leases, more: false };
    from = end;
  }
}

/** Merges two shards' records of a lease. Only the owner's record has the TTL. */
function mergeLeaseInfo(one: LeaseInfo, other: LeaseInfo | undefined): LeaseInfo {
  if (other === undefined) return one;
  return { ...(one.ttl > 0 ? one : other), keys: one.keys + other.keys };
}
