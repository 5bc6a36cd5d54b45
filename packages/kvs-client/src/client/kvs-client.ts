import { type Clock, ClosedError, InvalidArgumentError, type NodeStatus } from '@lolraft/raft-core';
import {
  RaftClient,
  type Answer,
  type CallerOptions,
  type RaftClientOptions,
  type ReadOptions,
  type WatchOptions,
  type WriteOptions,
} from '@lolraft/raft-client';
import { checkedOptions } from '@lolraft/raft-client/internal';
import { forwarded, READ_OPTIONS, warnOfUnknownOptions, WRITE_OPTIONS } from '@lolraft/raft-core/internal';
import { RelayTransport } from '@lolraft/sharding/client/internal';
import type { KeyValue } from '../model/key-value.js';
import type {
  Compare,
  DeleteRangeRequest,
  Guard,
  GuardedRequest,
  Operation,
  PutRequest,
  Retention,
} from '../model/requests.js';
import type { OperationResult, StatsResult } from '../model/responses.js';
import { findTxnExcess } from '../model/txn-bounds.js';
import { type Bytes, copyKeyRange, copyRange, type Range, rangeOf, singleKey, toBytes } from './keys.js';
import { Leases } from './leases.js';
import { checkTxnBytes, compareKey, deleteKey, deleteKeys, getKey, putKey } from './operations.js';
import { resultOf } from './result-of.js';
import { countKeys, type GetOptions, type RangeOptions, readPages } from './range-pages.js';
import { StoreCalls } from './store-calls.js';
import type { ListedKeys, ShardStats, WatchedKeys, WatchKeysOptions } from './types.js';
import { Mirror, type MirrorOptions } from '../mirror/mirror.js';
import { Router } from '../routing/router.js';
import { Watch } from '../watch/watch.js';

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

/** The precondition of a swap: the key has this value, was last changed at this revision, or does not exist. */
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

const LIST_AND_WATCH_OPTIONS = { signal: true, prevKv: true, only: true };
const WATCH_KEYS_OPTIONS = { ...LIST_AND_WATCH_OPTIONS, fromRevision: true };
const GET_OPTIONS = { ...READ_OPTIONS, revision: true };
const CHANGE_OPTIONS = { ...WRITE_OPTIONS, guard: true };
const RANGE_OPTIONS = { ...GET_OPTIONS, limit: true, keysOnly: true };
const PUT_OPTIONS = { ...CHANGE_OPTIONS, prevKv: true, lease: true, keepLease: true };

/**
 * A client of the key-value server. Keys and values are bytes, or strings, which are sent as UTF-8.
 *
 * Every call settles. It fails with a `KvsError` if the store refuses, and else with a `RaftError`, whose `outcome`
 * says whether the change may have been made.
 */
export class KvsClient implements AsyncDisposable {
  /** The underlying Raft client, for status and addresses. */
  readonly raft: RaftClient;
  readonly #router: Router;
  readonly #clock: Clock;
  readonly #closed = new AbortController();
  /** Leases, for keys that expire when their owner stops renewing them. */
  readonly leases: Leases;
  /** The store's own commands and queries, for gateways that speak another protocol. */
  readonly calls: StoreCalls;

  /** @throws {InvalidArgumentError} that says which option is wrong. */
  constructor(options: RaftClientOptions) {
    const checked = checkedOptions(options);
    const { clock } = checked;
    this.#clock = clock;
    const relay = new RelayTransport(checked);
    // Only hosts with shards relay, so the router enables it when it finds a map.
    relay.isEnabled = false;
    this.raft = new RaftClient({ ...checked, transport: relay });
    this.#router = new Router(this, options, clock, relay);
    this.calls = new StoreCalls(this.raft, this.#router);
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
    this.calls.writeThen(command, forwarded(options), read, resolve, reject);
  }

  /** Sets a key. Resolves with the revision of the change, and the previous value if you ask for it. */
  put(key: Bytes, value: Bytes, options: PutOptions = {}): Promise<{ revision: number; prevKv: KeyValue | undefined }> {
    warnOfUnknownOptions('KvsClient.put', options, PUT_OPTIONS);
    return new Promise((resolve, reject) =>
      this.#change(putOf(key, value, options), forwarded(options), readPut, resolve, reject),
    );
  }

  /** Reads a key; undefined if it does not exist. */
  get(key: Bytes, options: GetOptions = {}): Promise<KeyValue | undefined> {
    warnOfUnknownOptions('KvsClient.get', options, GET_OPTIONS);
    return new Promise((resolve, reject) => {
      const { revision = 0 } = options;
      const query = revision === 0 ? getKey(key) : { ...getKey(key), revision };
      this.calls.readThen(query, forwarded(options), readKey, resolve, reject);
    });
  }

  /** Deletes a key. Resolves with true if it existed. */
  async delete(key: Bytes, options?: ChangeOptions): Promise<{ revision: number; deleted: boolean }> {
    warnOfUnknownOptions('KvsClient.delete', options, CHANGE_OPTIONS);
    const { revision, deleted } = await this.#delete(() => deleteKey(key), options);
    return { revision, deleted: deleted > 0 };
  }

  /** Deletes all keys of a range in one change, at most 32,768. Resolves with how many there were. */
  deleteRange(range: Range, options?: ChangeOptions): Promise<{ revision: number; deleted: number }> {
    warnOfUnknownOptions('KvsClient.deleteRange', options, CHANGE_OPTIONS);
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
    warnOfUnknownOptions('KvsClient.range', options, RANGE_OPTIONS);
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
    warnOfUnknownOptions('KvsClient.watch', options, WATCH_KEYS_OPTIONS);
    const { fromRevision, prevKv = false, only, signal } = options;
    if (fromRevision !== undefined && !(Number.isSafeInteger(fromRevision) && fromRevision > 0))
      throw new InvalidArgumentError(`fromRevision must be a positive integer, not ${fromRevision}`);
    const one = typeof keys === 'object' && 'key' in keys;
    const range = copyKeyRange(one ? singleKey(keys.key) : rangeOf(keys));
    if (range.key.length === 0) throw new InvalidArgumentError('the key is empty');
    const feedOptions = { range, previous: prevKv, only };
    return new Watch((ended) => {
      const { routing } = this.#router;
      return fromRevision === undefined
        ? routing.watchFromNow(feedOptions, ended)
        : routing.watchFromRevision(feedOptions, fromRevision, ended);
    }, signal);
  }

  /**
   * A local map of some keys that stays current. Resolves once it has their present values. As a watch does, it waits
   * for an unavailable cluster without a limit.
   */
  async mirror(keys: WatchedKeys, options: MirrorOptions = {}): Promise<Mirror> {
    warnOfUnknownOptions('KvsClient.mirror', options, { signal: true });
    return Mirror.open(keys, options, { source: this, clock: this.#clock, closed: this.#closed.signal });
  }

  /**
   * Reads the keys of a range at one revision, and watches them from exactly there. The changes may be compacted before
   * you read them (`CompactedError`). For a cache in memory, use `mirror`, which then lists the keys again.
   */
  async listAndWatch(range: Range, options: Omit<WatchKeysOptions, 'fromRevision'> = {}): Promise<ListedKeys> {
    warnOfUnknownOptions('KvsClient.listAndWatch', options, LIST_AND_WATCH_OPTIONS);
    return this.#router.routing.listAndWatch(range, options);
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
    warnOfUnknownOptions('KvsClient.txn', options, CHANGE_OPTIONS);
    return new Promise((resolve, reject) => {
      const txn = { type: 'txn', compare, success, failure } as const;
      const excess = findTxnExcess(txn);
      if (excess !== undefined) throw new InvalidArgumentError(excess);
      checkTxnBytes(txn);
      this.#change(txn, options, readTxn, resolve, reject);
    });
  }

  /**
   * Drops the history before `revision`; without one, all of it. Reads of earlier revisions fail from then on.
   * @throws {NotOnShardsError} on a revision if the store has shards, since each counts its own.
   */
  async compact(revision?: number, options?: WriteOptions): Promise<void> {
    warnOfUnknownOptions('KvsClient.compact', options, WRITE_OPTIONS);
    if (revision === undefined) await this.#router.routing.compactAll(options);
    else await this.calls.write({ type: 'compact', revision }, options);
  }

  /**
   * Sets how much history the store keeps from now on. Omitted fields stay unchanged.
   *
   * If the store has shards, `bytes` applies to each shard.
   * @throws {NotOnShardsError} on `revisions` if the store has shards, since each counts its own.
   */
  async setRetention(settings: Partial<Retention>, options?: WriteOptions): Promise<void> {
    warnOfUnknownOptions('KvsClient.setRetention', options, WRITE_OPTIONS);
    warnOfUnknownOptions('KvsClient.setRetention', settings, { revisions: true, bytes: true });
    const { revisions, bytes } = settings;
    if (revisions === undefined || bytes === undefined)
      await this.#router.routing.updateRetention({ revisions, bytes }, options);
    else await this.calls.write({ type: 'setRetention', revisions, bytes }, options);
  }

  /** The size of the store and of its history. */
  async stats(options?: ReadOptions): Promise<{ readonly revision: number } & Omit<StatsResult, 'type'>> {
    warnOfUnknownOptions('KvsClient.stats', options, READ_OPTIONS);
    const { revision, result } = await this.calls.read({ type: 'stats' }, options);
    const { type: _type, ...stats } = result;
    return { revision, ...stats };
  }

  /** The stats of each shard in key order, read at different times. An unsharded store counts as one shard. */
  async *shardStats(options?: ReadOptions): AsyncGenerator<ShardStats, void, undefined> {
    warnOfUnknownOptions('KvsClient.shardStats', options, READ_OPTIONS);
    yield* this.#router.routing.shardStats(options);
  }

  /** The status of the node at `endpoint`, or of the leader. */
  status(endpoint?: string, options?: CallerOptions): Promise<NodeStatus> {
    return this.raft.status(endpoint, options);
  }

  /** See `RaftClient.watchStatus`. */
  watchStatus(endpoint: string, options?: WatchOptions): AsyncGenerator<NodeStatus, void, undefined> {
    return this.raft.watchStatus(endpoint, options);
  }

  /** Closes the client. The leases that it holds, its watches and its mirrors end with it. */
  async close(): Promise<void> {
    this.#closed.abort(new ClosedError('the client'));
    this.#router.closeWatches();
    await this.leases.close();
    await Promise.all([this.raft.close(), this.calls.close()]);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }
}

function targetOf(expected: Expectation): Compare['target'] {
  if (expected === 'absent') return { field: 'version', number: 0 };
  if ('value' in expected) return { field: 'value', value: toBytes(expected.value) };
  return { field: 'modRevision', number: expected.modRevision };
}

function putOf(key: Bytes, value: Bytes, { prevKv = false, lease, keepLease = false }: PutOptions): PutRequest {
  // The request is encoded at once, so it needs none of the copies of `putKey`.
  if (lease === undefined && !keepLease) return { type: 'put', key: toBytes(key), value: toBytes(value), prevKv };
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
