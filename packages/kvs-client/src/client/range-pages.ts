import type { ReadOptions } from '@lolraft/raft-client';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { CrossShardError } from '@lolraft/sharding/client';
import { READ_OPTIONS, warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import type { KeyValue } from '../model/key-value.js';
import type { KeyRange, RangeRequest } from '../model/requests.js';
import { nextKey, type Range, rangeOf } from './keys.js';
import { KvsError } from './kvs-error.js';
import type { RangePage } from './types.js';

export interface GetOptions extends ReadOptions {
  /** Read the state at this earlier revision. */
  readonly revision?: number;
}

export interface RangeOptions extends GetOptions {
  /** The maximum number of keys. */
  readonly limit?: number;
  readonly keysOnly?: boolean;
}

/** The subset of `StoreCalls` needed to read a range. */
export interface PageSource {
  readonly hasShards: boolean;
  page(request: RangeRequest, options?: ReadOptions): Promise<RangePage>;
}

/** A part of a range that was read from one group at one revision. */
export interface RangeSegment {
  readonly range: KeyRange;
  /** Undefined if the store is not known to have shards. */
  readonly group: string | undefined;
  readonly revision: number;
}

/**
 * The keys of a range, page by page, and shard by shard if the store has shards.
 * @param onSegment Called when a segment has been read completely.
 */
export async function* readPages(
  calls: PageSource,
  range: Range,
  options: RangeOptions,
  onSegment?: (segment: RangeSegment) => void,
): AsyncGenerator<KeyValue, void, undefined> {
  const { limit = 0, keysOnly = false, revision = 0, ...baseOptions } = options;
  if (!Number.isSafeInteger(limit) || limit < 0)
    throw new InvalidArgumentError(`limit must be a positive integer, or 0 for all keys, not ${limit}`);
  let next: RangeRequest | undefined = {
    type: 'range',
    ...rangeOf(range),
    limit,
    revision,
    keysOnly,
    countOnly: false,
  };
  let readOptions: ReadOptions = baseOptions;
  let stretch: (Pick<RangeSegment, 'group' | 'revision'> & { readonly key: Uint8Array }) | undefined;
  const endSegment = (rangeEnd: Uint8Array): void => {
    if (stretch === undefined) return;
    const { key, group, revision: from } = stretch;
    stretch = undefined;
    onSegment?.({ range: { key, rangeEnd }, group, revision: from });
  };
  for (let left = limit === 0 ? Infinity : limit; left > 0 && next !== undefined; ) {
    const request: RangeRequest = { ...next, limit: left === Infinity ? 0 : left };
    const page: ReadPage | undefined = await readPage(calls, request, readOptions, revision === 0);
    if (page === undefined) {
      endSegment(request.key);
      next = asOfNow(request);
      continue;
    }
    if (stretch !== undefined && stretch.group !== page.group) {
      // The keys have moved without a new revision. The former group may never have had those after this page.
      const { revision: pinned } = stretch;
      endSegment(request.key);
      stretch = { key: request.key, group: page.group, revision: pinned };
    }
    stretch ??= { key: request.key, group: page.group, revision: page.revision };
    yield* page.result.kvs;
    left -= page.result.kvs.length;
    next = page.next;
    if (!page.result.more) {
      endSegment(page.rest?.key ?? request.rangeEnd);
      readOptions = baseOptions;
      continue;
    }
    // The next page may come from another node, which must have applied this index.
    if (isLocal(baseOptions.level) && !page.isOfShard)
      readOptions = { ...baseOptions, level: { type: 'local', minIndex: page.index } };
    if (next === undefined) endSegment(request.rangeEnd);
  }
}

/** A page of a range, and the request for the next one. */
export interface ReadPage extends RangePage {
  /** Pinned to the same revision until the end of the shard. Undefined if the range has no more keys. */
  readonly next: RangeRequest | undefined;
}

/**
 * Reads one page. Returns undefined if the shard cannot serve the previous page's revision, for example because the
 * keys have moved since. Then retry with `asOfNow`.
 * @param mayUnpin Whether the user left the revision open. If not, an unavailable revision throws.
 */
export async function readPage(
  calls: PageSource,
  request: RangeRequest,
  options: ReadOptions,
  mayUnpin: boolean,
): Promise<ReadPage | undefined> {
  warnOfUnknownOptions('readPage', options, READ_OPTIONS);
  try {
    const page = await calls.page(request, options);
    return { ...page, next: nextRequest(request, page) };
  } catch (error) {
    const isOfShard = request.shardRevision !== undefined || calls.hasShards;
    if (mayUnpin && isPinned(request) && isRevisionGone(error, isOfShard)) return undefined;
    throw error;
  }
}

function isPinned({ revision, shardRevision }: RangeRequest): boolean {
  return revision !== 0 || shardRevision !== undefined;
}

/** Whether a shard no longer has the pinned revision. In an unsharded store, compaction is reported to the caller. */
function isRevisionGone(error: unknown, isOfShard: boolean): boolean {
  if (error instanceof CrossShardError) return true;
  if (!(error instanceof KvsError)) return false;
  return error.code === 'MOVED' || (isOfShard && (error.code === 'COMPACTED' || error.code === 'FUTURE_REVISION'));
}

/** The same request at the current revision. */
export function asOfNow({ shardRevision: _, ...request }: RangeRequest): RangeRequest {
  return { ...request, revision: 0 };
}

function nextRequest(
  request: RangeRequest,
  { result, rest, isOfShard, revision }: RangePage,
): RangeRequest | undefined {
  const last = result.kvs.at(-1);
  if (!result.more || last === undefined) return rest && { ...asOfNow(request), ...rest };
  const key = nextKey(last.key);
  if (key === undefined) return undefined;
  // Later pages keep the revision of the first.
  if (request.revision !== 0 || request.shardRevision !== undefined) return { ...request, key };
  return isOfShard ? { ...request, key, shardRevision: revision } : { ...request, key, revision };
}

/** How many keys a range has, over all shards. */
export async function countKeys(
  calls: Pick<PageSource, 'page'>,
  range: KeyRange,
  allOptions: GetOptions = {},
): Promise<number> {
  warnOfUnknownOptions('countKeys', allOptions, { ...READ_OPTIONS, revision: true });
  const { revision = 0, ...options } = allOptions;
  const request = { type: 'range', limit: 0, revision, keysOnly: false, countOnly: true } as const;
  let count = 0;
  for (let next: KeyRange | undefined = range; next !== undefined; ) {
    const page: RangePage = await calls.page({ ...request, ...next }, options);
    count += page.result.count;
    next = page.rest;
  }
  return count;
}

function isLocal(level: ReadOptions['level']): boolean {
  return level === 'local' || (typeof level === 'object' && level.type === 'local');
}
