import {
  ClosedError,
  DEFAULT_GROUP,
  DeadlineExceededError,
  InvalidArgumentError,
  type NodeStatus,
  systemClock,
} from '@lolraft/raft-core';
import {
  RaftClient,
  type Answer,
  type CallerOptions,
  type RaftClientOptions,
  type ReadOptions,
  type WatchOptions,
  type WriteOptions,
} from '@lolraft/raft-client';
import type { KeyValue } from '../model/key-value.js';
import type {
  Compare,
  DeleteRangeRequest,
  Guard,
  GuardedRequest,
  KeyRange,
  Operation,
  PutRequest,
  Retention,
} from '../model/requests.js';
import type { OperationResult, StatsResult } from '../model/responses.js';
import { findTxnExcess } from '../model/txn-bounds.js';
import { type Bytes, EVERYTHING, copyKeyRange, copyRange, type Range, rangeOf, singleKey, toBytes } from './keys.js';
import { Leases } from './leases.js';
import { compareKey, deleteKey, deleteKeys, getKey, putKey } from './operations.js';
import { resultOf } from './result-of.js';
import { countKeys, type GetOptions, type RangeOptions, readPages, type RangeSegment } from './range-pages.js';
import { type PartStats, type RangePage, StoreCalls } from './store-calls.js';
import { GroupWatches, isGone } from '../shards/group-watches.js';
import { type WatchPart, partsAfterMove, ShardWatch, type ShardWatchDeps } from '../shards/shard-watch.js';
import { KeysMoved, noRevisions } from '../watch/keys-moved.js';
import { type ActiveWatch, Watch } from '../watch/watch.js';
import { WatchCalls } from '../watch/watch-calls.js';
import type { FeedOptions } from '../watch/watch-feed.js';
import { KvsError, NotOnShardsError } from './kvs-error.js';

export interface ChangeOptions extends WriteOptions {
  /**
   * Make the change only if this token is at least as new as all tokens seen under this name. Else: `StaleTokenError`.
   */
  readonly guard?: Guard;
}

export interface PutOptions extends ChangeOptions {
  /** Resolve with the previous value too. */
  readonly prevKv?: boolean;
  /** Delete the key when this lease ends: a lease, or its id. Without it, the key has none from now on. */
  readonly lease?: number | { readonly id: number };
  /** Keep the key's current lease. The key must exist. */
  readonly keepLease?: boolean;
}

/** The keys to watch: one key, or a range. */
export type WatchedKeys = Range | { readonly key: Bytes };

export interface WatchKeysOptions {
  /** The first revision whose changes you want. Default: the changes from now on. */
  readonly fromRevision?: number;
  /** Include the previous value in each change. */
  readonly prevKv?: boolean;
  /** Only changes of this kind. */
  readonly only?: 'puts' | 'deletions';
  readonly signal?: AbortSignal;
}

/** The keys of a range at one revision, and all their changes since. */
export interface ListedKeys {
  /**
   * 0 if the store has shards. Each shard is then read at its own revision, and its changes start once you have read
   * its keys from `kvs`.
   */
  readonly revision: number;
  /** In order. As `KvsClient.range`, they come page by page. */
  readonly kvs: AsyncGenerator<KeyValue, void, undefined>;
  readonly changes: Watch;
}

/** The size of a shard, and of its history. */
export interface ShardStats extends Omit<StatsResult, 'type'> {
  /** Its keys. */
  readonly range: KeyRange;
  /** Comparable only with other revisions of the same keys. */
  readonly revision: number;
}

/** What a swap expects of a key: this value, a last change at this revision, or that it does not exist. */
export type Expectation = { readonly value: Bytes } | { readonly modRevision: number } | 'absent';

export interface CasResult {
  readonly swapped: boolean;
  readonly revision: number;
  /** The key as it is if nothing was swapped; undefined if it does not exist. */
  readonly current: KeyValue | undefined;
}

export interface TxnOutcome {
  readonly succeeded: boolean;
  readonly revision: number;
  readonly results: readonly OperationResult[];
}

/**
 * A client of the key-value server. Keys and values are bytes, or strings, which are sent as UTF-8.
 *
 * Every call settles. It fails with a `KvsError` if the store refuses, and else with a `RaftError`, whose `outcome`
 * says whether the change may have been made.
 */
export class KvsClient implements AsyncDisposable {
  /** The underlying Raft client, for status and addresses. */
  readonly raft: RaftClient;
  readonly #group: string;
  readonly #watches: WatchCalls;
  readonly #shardWatches: ShardWatchDeps;
  /** Leases, for keys that expire when their owner stops renewing them. */
  readonly leases: Leases;
  /** The store's own commands and queries, for gateways that speak another protocol. */
  readonly calls: StoreCalls;

  /** @throws {InvalidArgumentError} that says which option is wrong. */
  constructor(options: RaftClientOptions) {
    this.raft = new RaftClient(options);
    const clock = options.clock ?? systemClock();
    this.#group = options.group ?? DEFAULT_GROUP;
    this.#watches = new WatchCalls(this.raft, clock, this.#group, () => this.calls.hasShards);
    this.calls = new StoreCalls(this.raft, options);
    this.#shardWatches = { groups: new GroupWatches(() => this.calls.shards(), clock), clock };
    this.leases = new Leases(this.calls, options.group ?? '', clock);
  }

  /** Sends a change, with or without a guard. `read` converts the response to the value for `resolve`. */
  #change<R>(
    change: GuardedRequest['change'],
    options: ChangeOptions,
    read: (response: Answer) => R,
    resolve: (result: R) => void,
    reject: (error: unknown) => void,
  ): void {
    const { guard } = options;
    const command = guard === undefined ? change : ({ type: 'guarded', guard, change } as const);
    this.calls.writeThen(command, options, read, resolve, reject);
  }

  /** Sets a key. Resolves with the revision of the change, and the previous value if you ask for it. */
  put(key: Bytes, value: Bytes, options: PutOptions = {}): Promise<{ revision: number; prevKv: KeyValue | undefined }> {
    return new Promise((resolve, reject) =>
      this.#change(putOf(key, value, options), options, readPut, resolve, reject),
    );
  }

  /** Reads a key; undefined if it does not exist. */
  get(key: Bytes, options: GetOptions = {}): Promise<KeyValue | undefined> {
    return new Promise((resolve, reject) => {
      const { revision = 0 } = options;
      const query = revision === 0 ? getKey(key) : { ...getKey(key), revision };
      this.calls.readThen(query, options, readKey, resolve, reject);
    });
  }

  /** Deletes a key. Resolves with true if it existed. */
  async delete(key: Bytes, options?: ChangeOptions): Promise<{ revision: number; deleted: boolean }> {
    const { revision, deleted } = await this.#delete(() => deleteKey(key), options);
    return { revision, deleted: deleted > 0 };
  }

  /** Deletes all keys of a range in one change, at most 32,768. Resolves with how many there were. */
  deleteRange(range: Range, options?: ChangeOptions): Promise<{ revision: number; deleted: number }> {
    return this.#delete(() => deleteKeys(range), options);
  }

  #delete(make: () => DeleteRangeRequest, options: ChangeOptions = {}): Promise<{ revision: number; deleted: number }> {
    return new Promise((resolve, reject) => this.#change(make(), options, readDeletion, resolve, reject));
  }

  /**
   * The keys of a range, in order. They come page by page, but all show the revision of the first page. If that
   * revision is compacted meanwhile, the loop ends with a `KvsError` of code `COMPACTED`.
   */
  range(range: Range, options: RangeOptions = {}): AsyncGenerator<KeyValue, void, undefined> {
    // Copy the range: pages are requested lazily, and the caller may reuse its buffers at once.
    return readPages(this.calls, copyRange(range), options);
  }

  /**
   * The changes of some keys, in order: none is missing, and none comes twice, whatever happens to nodes and
   * connections. All watches of a client share one stream, and a slow reader does not delay the others.
   *
   * The watch begins when you first read it. To see a change that you are about to make, await `started()` before.
   * @throws {InvalidArgumentError}
   */
  watch(keys: WatchedKeys, options: WatchKeysOptions = {}): Watch {
    const { fromRevision, prevKv = false, only, signal } = options;
    if (fromRevision !== undefined && !(Number.isSafeInteger(fromRevision) && fromRevision > 0))
      throw new InvalidArgumentError(`fromRevision must be a positive integer, not ${fromRevision}`);
    const one = typeof keys === 'object' && 'key' in keys;
    const range = copyKeyRange(one ? singleKey(keys.key) : rangeOf(keys));
    if (range.key.length === 0) throw new InvalidArgumentError('the key is empty');
    const feedOptions = { range, previous: prevKv, only };
    return new Watch(async (ended) => {
      if (fromRevision === undefined) return this.#watchFromNow(feedOptions, ended);
      if (this.calls.hasShards || this.#watches.isSharded) return this.#watchShard(feedOptions, fromRevision, ended);
      return this.#watchFrom({ ...feedOptions, isNamed: true }, fromRevision);
    }, signal);
  }

  /** The newest revision; undefined if the store has shards, which have none in common. */
  async #revisionUnlessSharded(request: () => Promise<{ readonly revision: number }>): Promise<number | undefined> {
    if (this.calls.hasShards) return undefined;
    try {
      return (await request()).revision;
    } catch (error) {
      if (error instanceof NotOnShardsError) return undefined;
      throw error;
    }
  }

  async #watchFromNow(feedOptions: FeedOptions, signal: AbortSignal): Promise<ActiveWatch> {
    const revision = await this.#revisionUnlessSharded(() => retryOnTimeout(() => this.stats({ signal })));
    if (revision !== undefined) return this.#watchFrom(feedOptions, revision + 1);
    const parts: WatchPart[] = [];
    for (let rest: KeyRange | undefined = feedOptions.range; rest !== undefined; ) {
      const page: RangePage = await this.#countFrom(rest, signal);
      // The store has shards, but the first still serves the entire range, and is called like an unsharded store.
      if (!page.isOfShard) return this.#watchFrom(feedOptions, page.revision + 1);
      const { group, rest: next } = page;
      if (group !== undefined) parts.push({ range: upTo(rest, next), group, from: page.revision + 1 });
      rest = next;
    }
    return this.#watchShards(feedOptions, parts);
  }

  /** Watches in an unsharded store, or in the first shard for as long as it has the keys. */
  #watchFrom(feedOptions: FeedOptions, from: number): ActiveWatch {
    const { range } = feedOptions;
    const started = this.#watches.begin(feedOptions, from);
    const follow = async (why: unknown, signal: AbortSignal): Promise<ActiveWatch | undefined> => {
      if (why instanceof KeysMoved)
        return this.#watchShards(feedOptions, partsAfterMove({ range, group: this.#group }, why));
      // Nodes without a replica of the first group cannot say that the store has shards.
      const isMisrouted = isGone(why) && feedOptions.isNamed === true && started.feed.position.from === from;
      return why instanceof NotOnShardsError || isMisrouted ? this.#watchShard(feedOptions, from, signal) : undefined;
    };
    return { ...started, follow };
  }

  /**
   * Watches from an explicit revision of the shard that has the keys.
   * @throws {NotOnShardsError} if the keys span several shards.
   */
  async #watchShard(
    { isNamed: _, ...feedOptions }: FeedOptions,
    from: number,
    signal: AbortSignal,
  ): Promise<ActiveWatch> {
    const { isOfShard, group, rest } = await this.#countFrom(feedOptions.range, signal);
    if (!isOfShard) return this.#watchFrom(feedOptions, from);
    if (group === undefined || rest !== undefined) throw noRevisions();
    return this.#watchShards(feedOptions, [{ range: feedOptions.range, group, from }]);
  }

  #watchShards(feedOptions: FeedOptions, parts: readonly WatchPart[]): ActiveWatch & { readonly feed: ShardWatch } {
    const feed = new ShardWatch(feedOptions, parts, this.#shardWatches);
    return { feed, end: () => feed.stop(new ClosedError('the watch')) };
  }

  /** Sends a count request, only to find the first shard of a range and its revision. */
  #countFrom(range: KeyRange, signal: AbortSignal): Promise<RangePage> {
    const request = { type: 'range', limit: 0, revision: 0, keysOnly: true, countOnly: true } as const;
    return retryOnTimeout(() => this.calls.page({ ...request, ...range }, { signal }));
  }

  /**
   * Reads the keys of a range at one revision, and watches them from exactly there: for a cache, say. If the changes
   * are compacted before you read them (`CompactedError`), list the keys again.
   */
  async listAndWatch(range: Range, options: Omit<WatchKeysOptions, 'fromRevision'> = {}): Promise<ListedKeys> {
    const { signal } = options;
    const readOptions = signal === undefined ? {} : { signal };
    const revision = await this.#revisionUnlessSharded(() => this.stats(readOptions));
    if (revision === undefined) return this.#listShards(range, options);
    return {
      revision,
      kvs: this.range(range, { ...readOptions, revision }),
      changes: this.watch(range, { ...options, fromRevision: revision + 1 }),
    };
  }

  /** Watches each segment of the range from the revision at which it was read. */
  #listShards(range: Range, { prevKv = false, only, signal }: Omit<WatchKeysOptions, 'fromRevision'>): ListedKeys {
    const listed = copyRange(range);
    const feedOptions = { range: copyKeyRange(rangeOf(listed)), previous: prevKv, only };
    let waiting: WatchPart[] = [];
    let feed: ShardWatch | undefined;
    const onSegment = ({ range: read, group = this.#group, revision }: RangeSegment): void => {
      const part = { range: read, group, from: revision + 1 };
      if (feed === undefined) waiting.push(part);
      else feed.follow([part]);
    };
    return {
      revision: 0,
      kvs: readPages(this.calls, listed, signal === undefined ? {} : { signal }, onSegment),
      changes: new Watch(() => {
        const parts = waiting;
        waiting = [];
        const started = this.#watchShards(feedOptions, parts);
        feed = started.feed;
        return Promise.resolve(started);
      }, signal),
    };
  }

  /** How many keys a range has. */
  count(range: Range, options?: GetOptions): Promise<number> {
    return countKeys(this.calls, copyKeyRange(rangeOf(range)), options);
  }

  /** Compare-and-swap: sets a key only if it matches the expectation. */
  async cas(key: Bytes, expected: Expectation, value: Bytes, options?: ChangeOptions): Promise<CasResult> {
    const { succeeded, revision, results } = await this.txn(
      [compareKey(key, '=', targetOf(expected))],
      [putKey(key, value)],
      [getKey(key)],
      options,
    );
    const [found] = results;
    return { swapped: succeeded, revision, current: found?.type === 'range' ? found.kvs[0] : undefined };
  }

  /** Does `success` if every comparison holds, else `failure`. All of it happens at one revision, or nothing does. */
  txn(
    compare: readonly Compare[],
    success: readonly Operation[],
    failure: readonly Operation[] = [],
    options: ChangeOptions = {},
  ): Promise<TxnOutcome> {
    return new Promise((resolve, reject) => {
      const txn = { type: 'txn', compare, success, failure } as const;
      const excess = findTxnExcess(txn);
      if (excess !== undefined) throw new InvalidArgumentError(excess);
      this.#change(txn, options, readTxn, resolve, reject);
    });
  }

  /**
   * Drops the history before `revision`; without one, all of it. Reads of earlier revisions fail from then on.
   * @throws {NotOnShardsError} on a revision if the store has shards, since each counts its own.
   */
  async compact(revision?: number, options?: WriteOptions): Promise<void> {
    if (revision !== undefined) {
      await this.calls.write({ type: 'compact', revision }, options);
      return;
    }
    const { idempotent: _, ...readOptions } = options ?? {};
    const newest = await this.#revisionUnlessSharded(() => this.stats(readOptions));
    if (newest !== undefined)
      await this.calls.write({ type: 'compact', revision: newest }, options).catch((error: unknown) => {
        // There is no history before that revision, which is what the caller wants.
        if (!(error instanceof KvsError && error.code === 'COMPACTED')) throw error;
      });
    else for await (const { range } of this.shardStats(readOptions)) await this.calls.compactPart(range, readOptions);
  }

  /**
   * Sets how much history the store keeps from now on. Omitted fields stay unchanged.
   *
   * If the store has shards, `bytes` applies to each shard.
   * @throws {NotOnShardsError} on `revisions` if the store has shards, since each counts its own.
   */
  async setRetention({ revisions, bytes }: Partial<Retention>, options?: WriteOptions): Promise<void> {
    if (revisions !== undefined && bytes !== undefined) {
      await this.calls.write({ type: 'setRetention', revisions, bytes }, options);
      return;
    }
    const { idempotent: _, ...readOptions } = options ?? {};
    const isUnsharded = (await this.#revisionUnlessSharded(() => this.stats(readOptions))) !== undefined;
    for await (const { range, retention } of this.shardStats(readOptions)) {
      if (isUnsharded || bytes === undefined) {
        const { revisions: present, bytes: presentBytes } = retention;
        const wanted = { revisions: revisions ?? present, bytes: bytes ?? presentBytes };
        await this.calls.write({ type: 'setRetention', ...wanted }, options);
        return;
      }
      await this.calls.retainPart(range, bytes, readOptions);
    }
  }

  /** The size of the store and of its history. */
  async stats(options?: ReadOptions): Promise<{ readonly revision: number } & Omit<StatsResult, 'type'>> {
    const { revision, result } = await this.calls.read({ type: 'stats' }, options);
    const { type: _type, ...stats } = result;
    return { revision, ...stats };
  }

  /** The stats of each shard in key order, read at different times. An unsharded store counts as one shard. */
  async *shardStats(options?: ReadOptions): AsyncGenerator<ShardStats, void, undefined> {
    const unsharded = await this.stats(options).catch((error: unknown) => {
      if (error instanceof NotOnShardsError) return undefined;
      throw error;
    });
    if (unsharded !== undefined) {
      yield { range: EVERYTHING, ...unsharded };
      return;
    }
    for (let left: KeyRange | undefined = EVERYTHING; left !== undefined; ) {
      const part: PartStats = await this.calls.partStats(left, options);
      const { type: _type, ...stats } = part.result;
      yield { range: upTo(left, part.rest), revision: part.revision, ...stats };
      left = part.rest;
    }
  }

  /** The status of the node at `endpoint`, or of the leader. */
  status(endpoint?: string, options?: CallerOptions): Promise<NodeStatus> {
    return this.raft.status(endpoint, options);
  }

  /** As `RaftClient.watchStatus`. */
  watchStatus(endpoint: string, options?: WatchOptions): AsyncGenerator<NodeStatus, void, undefined> {
    return this.raft.watchStatus(endpoint, options);
  }

  /** The leases that this client holds end with it. */
  async close(): Promise<void> {
    this.#watches.close();
    this.#shardWatches.groups.close();
    await this.leases.close();
    await Promise.all([this.raft.close(), this.calls.close()]);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }
}

/** Retries after every timeout: a watch waits indefinitely for an unresponsive cluster. */
async function retryOnTimeout<T>(request: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await request();
    } catch (error) {
      if (!(error instanceof DeadlineExceededError)) throw error;
    }
  }
}

/** The part of `range` before `rest`. */
function upTo(range: KeyRange, rest: KeyRange | undefined): KeyRange {
  return rest === undefined ? range : { key: range.key, rangeEnd: rest.key };
}

function targetOf(expected: Expectation): Compare['target'] {
  if (expected === 'absent') return { field: 'version', number: 0 };
  if ('value' in expected) return { field: 'value', value: toBytes(expected.value) };
  return { field: 'modRevision', number: expected.modRevision };
}

function putOf(key: Bytes, value: Bytes, { prevKv, lease, keepLease = false }: PutOptions): PutRequest {
  if (lease === undefined && !keepLease) return putKey(key, value, prevKv);
  return putKey(key, value, prevKv, {
    ...(lease !== undefined && { lease: typeof lease === 'number' ? lease : lease.id }),
    ...(keepLease && { keepLease }),
  });
}

function readPut({ value }: Answer): { revision: number; prevKv: KeyValue | undefined } {
  const { revision, result } = resultOf('put', value);
  return { revision, prevKv: result.prevKv };
}

function readKey({ value }: Answer): KeyValue | undefined {
  return resultOf('range', value).result.kvs[0];
}

function readDeletion({ value }: Answer): { revision: number; deleted: number } {
  const { revision, result } = resultOf('deleteRange', value);
  return { revision, deleted: result.deleted };
}

function readTxn({ value }: Answer): TxnOutcome {
  const { revision, result } = resultOf('txn', value);
  return { succeeded: result.succeeded, revision, results: result.results };
}
