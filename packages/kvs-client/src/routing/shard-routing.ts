import type {
  Answer,
  CallerOptions,
  NumberedOptions,
  RaftClient,
  ReadOptions,
  WriteOptions,
} from '@lolraft/raft-client';
import { AppError } from '@lolraft/raft-core';
import { CrossShardError, keyOfBytes, type ShardClient } from '@lolraft/sharding/client';
import { rangeOf as shardRangeOf } from '@lolraft/sharding/client/internal';
import { forwarded, copyBytes, unwrapResponse } from '@lolraft/raft-core/internal';
import { copyKeyRange, copyRange, EVERYTHING, type Range, rangeBefore, rangeOf, TO_THE_END } from '../client/keys.js';
import { asKvsError, NOT_ON_SHARDS } from '../client/kvs-error.js';
import { type RangeSegment, readPages } from '../client/range-pages.js';
import type { ListedKeys, PartStats, ShardStats } from '../client/types.js';
import { decodeCommand } from '../codec/command-codec.js';
import { decodeQuery, encodeQuery } from '../codec/query-codec.js';
import type {
  Command,
  KeyRange,
  Operation,
  PartRequest,
  Query,
  RangeRequest,
  StatsRequest,
} from '../model/requests.js';
import { gather } from '../shards/gather.js';
import { firstKeyFrom, keysOf, leaseRoutingKey } from '../shards/shard-keys.js';
import type { ShardWatch, WatchPart } from '../shards/shard-watch.js';
import type { FeedOptions } from '../watch/watch-feed.js';
import { type ActiveWatch, Watch } from '../watch/watch.js';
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
import type { StoreWatches } from './store-watches.js';

const NO_COMMON_STATS =
  'this store has shards, which have no revision in common: ' +
  'each counts its own changes, so ask for the size of each shard';

/** Routes each request by the shard map, and runs operations on the entire store shard by shard. */
export class ShardRouting implements Routing {
  readonly #client: RoutedClient;
  readonly #group: string;
  readonly #watches: StoreWatches;
  readonly #shards: () => ShardClient;

  /** @param group The first group. */
  constructor(client: RoutedClient, group: string, watches: StoreWatches, shards: () => ShardClient) {
    this.#client = client;
    this.#group = group;
    this.#watches = watches;
    this.#shards = shards;
  }

  readonly write = withCallbacks<WriteOptions>(async (payload, options) => {
    const request = decodeCommand(payload);
    await this.#checkLeases(request, forwarded(options));
    const response = await this.#shards().write(routingKeysOf(request), payload, forwarded(options));
    unwrapResponse(response.value);
    return response;
  });

  readonly read = withCallbacks<ReadOptions>(async (payload, options) => {
    const request = decodeQuery(payload);
    // Every shard would refuse a query for the stats of the entire store, and the first one may have no leader.
    if (request.type === 'stats' && request.part === undefined) throw new AppError(NOT_ON_SHARDS, NO_COMMON_STATS);
    const shards = this.#shards();
    return gather(shards, request, options) ?? shards.read(routingKeysOf(request), payload, forwarded(options));
  });

  async writeWithGroup(payload: Uint8Array, options: CallerOptions): Promise<GroupResponse> {
    const command = copyBytes(payload);
    const request = decodeCommand(command);
    await this.#checkLeases(request, options);
    const write = async (client: RaftClient, group: string, timeout: number): Promise<GroupResponse> => {
      const { index, value } = await client.write(command, { ...options, timeout });
      // Throws `NOT_HERE` if the keys have moved: then `callAt` follows them.
      unwrapResponse(value);
      return { index, value, group };
    };
    return this.#shards().callAt(routingKeysOf(request), write, forwarded(options));
  }

  /** Sends a command to one group, without rerouting. */
  async writeInGroup(group: string, payload: Uint8Array, options: NumberedOptions): Promise<Answer> {
    await this.#checkLeases(decodeCommand(payload), forwarded(options));
    const response = await this.#shards().inGroup(group, (client) => client.write(payload, options));
    unwrapResponse(response.value);
    return response;
  }

  /** Checks that the leases of a command exist, which the shard of its keys does not know. */
  #checkLeases(request: Command, options: CallerOptions | undefined): Promise<void> {
    return this.#client.calls.checkLeases(leasesOf(request), options);
  }

  async readPart(payload: Uint8Array, options: ReadOptions | undefined): Promise<EncodedPart> {
    const request = decodeQuery(payload) as PartQuery;
    const [range] = keysOf(request);
    if (range === undefined || (request.type === 'range' && request.revision !== 0)) {
      const { index, value } = await this.#shards().read(range ?? '', payload, forwarded(options));
      return { index, value, isOfShard: true };
    }
    const response = await this.#shards().readFirst(
      range,
      ({ to }) => encodeQuery(upTo(request, to)),
      forwarded(options),
    );
    const { index, value, group } = response;
    const { to } = response.range;
    const key = to === undefined || to === range.to ? undefined : firstKeyFrom(to);
    return { index, value, isOfShard: true, rest: key && { key, rangeEnd: keysIn(request).rangeEnd }, group };
  }

  callKeyOwner(key: Uint8Array, call: GroupCall, options: CallerOptions): Promise<unknown> {
    return this.#shards().callAt(keyOfBytes(key), call, forwarded(options));
  }

  async callLeaseOwners<T>(ids: readonly number[], call: LeaseCall<T>, options: CallerOptions): Promise<readonly T[]> {
    const keys = ids.map((id) => shardRangeOf(leaseRoutingKey(id)));
    try {
      return await this.#shards().callAt(
        keys,
        (client, group, timeout) => call(client, ids, group, { ...options, timeout }),
        forwarded(options),
      );
    } catch (error) {
      if (!(error instanceof CrossShardError)) throw error;
      const middle = Math.ceil(ids.length / 2);
      const halves = [ids.slice(0, middle), ids.slice(middle)];
      return (await Promise.all(halves.map((half) => this.callLeaseOwners(half, call, options)))).flat();
    }
  }

  watchFromNow(options: FeedOptions, signal: AbortSignal): Promise<ActiveWatch> {
    return this.#watches.inEachShard(options, signal);
  }

  watchFromRevision(options: FeedOptions, from: number, signal: AbortSignal): Promise<ActiveWatch> {
    return this.#watches.inOneShard(options, from, signal);
  }

  /** Watches each segment of the range from the revision at which it was read. */
  async listAndWatch(range: Range, { prevKv = false, only, signal }: ListOptions): Promise<ListedKeys> {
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
      kvs: readPages(this.#client.calls, listed, signal === undefined ? {} : { signal }, onSegment),
      changes: new Watch(() => {
        const parts = waiting;
        waiting = [];
        const started = this.#watches.inParts(feedOptions, parts);
        feed = started.feed;
        return Promise.resolve(started);
      }, signal),
    };
  }

  async compactAll(options: WriteOptions | undefined): Promise<void> {
    const { idempotent: _, ...readOptions } = options ?? {};
    for await (const { range } of this.shardStats(readOptions))
      await this.#client.calls.compactPart(range, readOptions);
  }

  async updateRetention({ revisions, bytes }: RetentionUpdate, options: WriteOptions | undefined): Promise<void> {
    const { calls } = this.#client;
    const { idempotent: _, ...readOptions } = options ?? {};
    if (bytes !== undefined) {
      for await (const { range } of this.shardStats(readOptions)) await calls.retainPart(range, bytes, readOptions);
      return;
    }
    // Shards have no common revision. The store refuses this command, and its error says why.
    const { retention } = (await calls.partStats(EVERYTHING, readOptions)).result;
    await calls.write({ type: 'setRetention', ...retention, revisions: revisions ?? retention.revisions }, options);
  }

  async *shardStats(options: ReadOptions | undefined): AsyncGenerator<ShardStats, void, undefined> {
    for (let left: KeyRange | undefined = EVERYTHING; left !== undefined; ) {
      const part: PartStats = await this.#client.calls.partStats(left, options);
      const { type: _type, ...stats } = part.result;
      yield { range: rangeBefore(left, part.rest), revision: part.revision, ...stats };
      left = part.rest;
    }
  }
}

function withCallbacks<O>(send: (payload: Uint8Array, options: O | undefined) => Promise<Answer>): Send<O> {
  return (payload, options, read, resolve, reject) => {
    send(copyBytes(payload), options)
      .then((response) => resolve(read(response)))
      .catch((error: unknown) => reject(asKvsError(error)));
  };
}

/** The leases that a request attaches keys to. */
function leasesOf(request: Command | Operation): number[] {
  switch (request.type) {
    case 'put':
      return request.lease === undefined || request.lease === 0 ? [] : [request.lease];
    case 'guarded':
      return leasesOf(request.change);
    case 'txn':
      return [...new Set([...request.success, ...request.failure].flatMap(leasesOf))];
    default:
      return [];
  }
}

/** The keys to route a request by. A request without keys goes to the first shard, which rejects it. */
function routingKeysOf(request: Command | Query): ReturnType<typeof keysOf> | string {
  const keys = keysOf(request);
  return keys.length === 0 ? '' : keys;
}

/** A query for the first shard of a range. */
type PartQuery = RangeRequest | (StatsRequest & Required<PartRequest>);

function keysIn(query: PartQuery): KeyRange {
  return query.type === 'range' ? query : query.part;
}

/** Limits a query to the keys before a shard boundary. */
function upTo(query: PartQuery, boundary: string | undefined): PartQuery {
  const { key, rangeEnd: end } = keysIn(query);
  if (end.length === 0) return query;
  const rangeEnd = (boundary === undefined ? undefined : firstKeyFrom(boundary)) ?? TO_THE_END;
  return query.type === 'range' ? { ...query, rangeEnd } : { ...query, part: { key, rangeEnd } };
}
