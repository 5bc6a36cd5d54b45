import type { Answer, CallerOptions, ReadOptions, WriteOptions } from '@lolraft/raft-client';
import { copyRange, EVERYTHING, type Range } from '../client/keys.js';
import { KvsError, NotOnShardsError } from '../client/kvs-error.js';
import { readPages } from '../client/range-pages.js';
import type { ListedKeys, ShardStats } from '../client/types.js';
import type { FeedOptions } from '../watch/watch-feed.js';
import type { ActiveWatch } from '../watch/watch.js';
import { FirstGroupCall } from './first-group-call.js';
import type {
  EncodedPart,
  GroupCall,
  GroupResponse,
  LeaseCall,
  ListOptions,
  RetentionUpdate,
  RoutedClient,
  Routing,
  Send,
} from './routing.js';
import { retryOnTimeout, type StoreWatches } from './store-watches.js';

/** The subset of `Router` that this routing uses. */
interface Fallback {
  readonly sharded: Routing;
  switchOrThrow(error: unknown): Promise<Routing>;
}

/** Sends every request to the first group. A call that finds shards continues in the routing for shards. */
export class SingleGroupRouting implements Routing {
  readonly #client: RoutedClient;
  readonly #group: string;
  readonly #watches: StoreWatches;
  readonly #fallback: Fallback;
  // Created once, so that a put or get allocates no closure for them.
  readonly #rerouteWrite = this.#rerouteTo((routing) => routing.write);
  readonly #rerouteRead = this.#rerouteTo((routing) => routing.read);

  constructor(client: RoutedClient, group: string, watches: StoreWatches, fallback: Fallback) {
    this.#client = client;
    this.#group = group;
    this.#watches = watches;
    this.#fallback = fallback;
  }

  readonly write: Send<WriteOptions> = (payload, options, read, resolve, reject) => {
    const call = new FirstGroupCall(this.#rerouteWrite, options, read, resolve, reject);
    this.#client.raft.writeThen(payload, options, call);
  };

  readonly read: Send<ReadOptions> = (payload, options, read, resolve, reject) => {
    const call = new FirstGroupCall(this.#rerouteRead, options, read, resolve, reject);
    this.#client.raft.readThen(payload, options, call);
  };

  #rerouteTo<O>(select: (routing: Routing) => Send<O>) {
    return async <R>(error: unknown, payload: Uint8Array, options: O | undefined, read: (response: Answer) => R) => {
      const send = select(await this.#fallback.switchOrThrow(error));
      return new Promise<R>((resolve, reject) => send(payload, options, read, resolve, reject));
    };
  }

  writeWithGroup(payload: Uint8Array, options: CallerOptions): Promise<GroupResponse> {
    const read = ({ index, value }: Answer): GroupResponse => ({ index, value, group: this.#group });
    const reroute = async (error: unknown, command: Uint8Array): Promise<GroupResponse> =>
      (await this.#fallback.switchOrThrow(error)).writeWithGroup(command, options);
    return new Promise((resolve, reject) =>
      this.#client.raft.writeThen(payload, options, new FirstGroupCall(reroute, options, read, resolve, reject)),
    );
  }

  readPart(payload: Uint8Array, options: ReadOptions | undefined): Promise<EncodedPart> {
    const read = ({ index, value }: Answer): EncodedPart => ({ index, value, isOfShard: false });
    const reroute = async (error: unknown): Promise<EncodedPart> =>
      (await this.#fallback.switchOrThrow(error)).readPart(payload, options);
    return new Promise((resolve, reject) =>
      this.#client.raft.readThen(payload, options, new FirstGroupCall(reroute, options, read, resolve, reject)),
    );
  }

  callKeyOwner(_key: Uint8Array, call: GroupCall): Promise<unknown> {
    return call(this.#client.raft, this.#group);
  }

  async callLeaseOwners<T>(ids: readonly number[], call: LeaseCall<T>, options: CallerOptions): Promise<readonly T[]> {
    try {
      return await call(this.#client.raft, ids, undefined, options);
    } catch (error) {
      return (await this.#fallback.switchOrThrow(error)).callLeaseOwners(ids, call, options);
    }
  }

  async watchFromNow(options: FeedOptions, signal: AbortSignal): Promise<ActiveWatch> {
    const stats = await retryOnTimeout(() => this.#statsUnlessSharded({ signal }));
    if (stats === undefined) return this.#fallback.sharded.watchFromNow(options, signal);
    return this.#watches.inFirstGroup(options, stats.revision + 1);
  }

  async watchFromRevision(options: FeedOptions, from: number, signal: AbortSignal): Promise<ActiveWatch> {
    if (this.#watches.isSharded) return this.#fallback.sharded.watchFromRevision(options, from, signal);
    return this.#watches.inFirstGroup({ ...options, isNamed: true }, from);
  }

  async listAndWatch(range: Range, options: ListOptions): Promise<ListedKeys> {
    const { signal } = options;
    const readOptions = signal === undefined ? {} : { signal };
    const stats = await this.#statsUnlessSharded(readOptions);
    if (stats === undefined) return this.#fallback.sharded.listAndWatch(range, options);
    const { revision } = stats;
    return {
      revision,
      kvs: readPages(this.#client.calls, copyRange(range), { ...readOptions, revision }),
      changes: this.#client.watch(range, { ...options, fromRevision: revision + 1 }),
    };
  }

  async compactAll(options: WriteOptions | undefined): Promise<void> {
    const { idempotent: _, ...readOptions } = options ?? {};
    const stats = await this.#statsUnlessSharded(readOptions);
    if (stats === undefined) return this.#fallback.sharded.compactAll(options);
    await this.#client.calls
      .write({ type: 'compact', revision: stats.revision }, options)
      .catch(async (error: unknown) => {
        // A shard gives the statistics of a whole store until its node has read the map.
        if (error instanceof NotOnShardsError) await this.#fallback.sharded.compactAll(options);
        // There is no history before that revision, which is what the caller wants.
        else if (!(error instanceof KvsError && error.code === 'COMPACTED')) throw error;
      });
  }

  async updateRetention(update: RetentionUpdate, options: WriteOptions | undefined): Promise<void> {
    const { idempotent: _, ...readOptions } = options ?? {};
    const stats = await this.#statsUnlessSharded(readOptions);
    if (stats === undefined) return this.#fallback.sharded.updateRetention(update, options);
    const revisions = update.revisions ?? stats.retention.revisions;
    const bytes = update.bytes ?? stats.retention.bytes;
    await this.#client.calls.write({ type: 'setRetention', revisions, bytes }, options).catch((error: unknown) => {
      if (!(error instanceof NotOnShardsError)) throw error;
      return this.#fallback.sharded.updateRetention(update, options);
    });
  }

  async *shardStats(options: ReadOptions | undefined): AsyncGenerator<ShardStats, void, undefined> {
    const stats = await this.#statsUnlessSharded(options);
    if (stats === undefined) yield* this.#fallback.sharded.shardStats(options);
    else yield { range: EVERYTHING, ...stats };
  }

  /**
   * Undefined if the store has shards. That alone does not switch the routing: the store may be in the middle of its
   * conversion, when only the first group can serve requests.
   */
  async #statsUnlessSharded(options: ReadOptions | undefined): Promise<Omit<ShardStats, 'range'> | undefined> {
    try {
      return await this.#client.stats(options);
    } catch (error) {
      if (error instanceof NotOnShardsError) return undefined;
      throw error;
    }
  }
}
