import type { Answer, CallerOptions, RaftClient, ReadOptions, WriteOptions } from '@lolraft/raft-client';
import type { Range } from '../client/keys.js';
import type { PageSource } from '../client/range-pages.js';
import type { ListedKeys, PartResponse, PartStats, ShardStats, WatchKeysOptions } from '../client/types.js';
import type { Command, KeyRange, Retention } from '../model/requests.js';
import type { FeedOptions } from '../watch/watch-feed.js';
import type { ActiveWatch, Watch } from '../watch/watch.js';

/** Everything that a client does differently for a single group and for shards. */
export interface Routing {
  readonly write: Send<WriteOptions>;
  readonly read: Send<ReadOptions>;
  /** Sends a command, and names the group in whose log the index is. */
  writeWithGroup(payload: Uint8Array, options: CallerOptions): Promise<GroupResponse>;
  /** Sends a query about a range to the first group that has some of its keys. */
  readPart(payload: Uint8Array, options: ReadOptions | undefined): Promise<EncodedPart>;
  /** Calls the group that has the key. */
  callKeyOwner(key: Uint8Array, call: GroupCall, options: CallerOptions): Promise<unknown>;
  /** Calls the groups that own the leases. */
  callLeaseOwners<T>(ids: readonly number[], call: LeaseCall<T>, options: CallerOptions): Promise<readonly T[]>;

  watchFromNow(options: FeedOptions, signal: AbortSignal): Promise<ActiveWatch>;
  watchFromRevision(options: FeedOptions, from: number, signal: AbortSignal): Promise<ActiveWatch>;
  listAndWatch(range: Range, options: ListOptions): Promise<ListedKeys>;

  compactAll(options: WriteOptions | undefined): Promise<void>;
  /** Omitted fields stay unchanged. */
  updateRetention(update: RetentionUpdate, options: WriteOptions | undefined): Promise<void>;
  shardStats(options: ReadOptions | undefined): AsyncGenerator<ShardStats, void, undefined>;
}

/**
 * Sends an encoded request, which is copied before this returns. `read` converts the response to the value for
 * `resolve`. `reject` gets a refusal of the store as a `KvsError`.
 */
export type Send<O> = <R>(
  payload: Uint8Array,
  options: O | undefined,
  read: (response: Answer) => R,
  resolve: (result: R) => void,
  reject: (error: unknown) => void,
) => void;

export type GroupCall = (client: RaftClient, group: string, timeout?: number) => Promise<unknown>;

/** @param group Undefined for the client's group. @returns one result for each lease. */
export type LeaseCall<T> = (
  client: RaftClient,
  leases: readonly number[],
  group: string | undefined,
  options: CallerOptions,
) => Promise<readonly T[]>;

export type GroupResponse = Answer & { readonly group: string };
export type EncodedPart = Answer & Omit<PartResponse, 'revision'>;
export type ListOptions = Omit<WatchKeysOptions, 'fromRevision'>;
export type RetentionUpdate = Readonly<Record<keyof Retention, number | undefined>>;

/**
 * The subset of `KvsClient` that a routing uses. An operation with several requests sends each through the client,
 * because the routing may switch between two of them.
 */
export interface RoutedClient {
  readonly raft: RaftClient;
  readonly calls: PageSource & {
    write(command: Extract<Command, { type: 'compact' | 'setRetention' }>, options?: WriteOptions): Promise<unknown>;
    checkLeases(ids: readonly number[], options: CallerOptions | undefined): Promise<void>;
    partStats(part: KeyRange, options?: ReadOptions): Promise<PartStats>;
    compactPart(part: KeyRange, options?: CallerOptions): Promise<void>;
    retainPart(part: KeyRange, bytes: number, options?: CallerOptions): Promise<void>;
  };
  stats(options?: ReadOptions): Promise<Omit<ShardStats, 'range'>>;
  watch(range: Range, options: WatchKeysOptions): Watch;
}
