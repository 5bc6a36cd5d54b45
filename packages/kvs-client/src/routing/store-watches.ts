import { type Clock, ClosedError, DeadlineExceededError } from '@lolraft/raft-core';
import type { ShardClient } from '@lolraft/sharding/client';
import { rangeBefore } from '../client/keys.js';
import { NotOnShardsError } from '../client/kvs-error.js';
import type { RangePage } from '../client/types.js';
import type { KeyRange } from '../model/requests.js';
import { GroupWatches, isGone } from '../shards/group-watches.js';
import { type WatchPart, partsAfterMove, ShardWatch, type ShardWatchDeps } from '../shards/shard-watch.js';
import { KeysMoved, noRevisions } from '../watch/keys-moved.js';
import { WatchCalls } from '../watch/watch-calls.js';
import type { FeedOptions } from '../watch/watch-feed.js';
import type { ActiveWatch } from '../watch/watch.js';
import type { RoutedClient } from './routing.js';

/** The watches of a client. Both routings share them, because a watch outlives the switch and follows its keys. */
export class StoreWatches {
  readonly #client: RoutedClient;
  readonly #group: string;
  readonly #firstGroup: WatchCalls;
  readonly #shardWatches: ShardWatchDeps;

  constructor(client: RoutedClient, group: string, shards: () => ShardClient, clock: Clock) {
    this.#client = client;
    this.#group = group;
    this.#firstGroup = new WatchCalls(client.raft, clock, group, { hasShards: () => client.calls.hasShards });
    this.#shardWatches = { groups: new GroupWatches(shards, clock), clock };
  }

  /** Whether the stream of the first group has reported shards. */
  get isSharded(): boolean {
    return this.#firstGroup.isSharded;
  }

  /** Watches from the current revision of each shard that has some of the keys. */
  async inEachShard(feedOptions: FeedOptions, signal: AbortSignal): Promise<ActiveWatch> {
    const parts: WatchPart[] = [];
    for (let rest: KeyRange | undefined = feedOptions.range; rest !== undefined; ) {
      const page: RangePage = await this.#countFrom(rest, signal);
      // The store has shards, but the first still serves the entire range, and is called like an unsharded store.
      if (!page.isOfShard) return this.inFirstGroup(feedOptions, page.revision + 1);
      const { group, rest: next } = page;
      if (group !== undefined) parts.push({ range: rangeBefore(rest, next), group, from: page.revision + 1 });
      rest = next;
    }
    return this.inParts(feedOptions, parts);
  }

  /** Watches in an unsharded store, or in the first shard for as long as it has the keys. */
  inFirstGroup(feedOptions: FeedOptions, from: number): ActiveWatch {
    const { range } = feedOptions;
    const started = this.#firstGroup.begin(feedOptions, from);
    const follow = async (why: unknown, signal: AbortSignal): Promise<ActiveWatch | undefined> => {
      if (why instanceof KeysMoved)
        return this.inParts(feedOptions, partsAfterMove({ range, group: this.#group }, why));
      // Nodes without a replica of the first group cannot say that the store has shards.
      const isMisrouted = isGone(why) && feedOptions.isNamed === true && started.feed.position.from === from;
      return why instanceof NotOnShardsError || isMisrouted ? this.inOneShard(feedOptions, from, signal) : undefined;
    };
    return { ...started, follow };
  }

  /**
   * Watches from an explicit revision of the shard that has the keys.
   * @throws {NotOnShardsError} if the keys span several shards.
   */
  async inOneShard(
    { isNamed: _, ...feedOptions }: FeedOptions,
    from: number,
    signal: AbortSignal,
  ): Promise<ActiveWatch> {
    const { isOfShard, group, rest } = await this.#countFrom(feedOptions.range, signal);
    if (!isOfShard) return this.inFirstGroup(feedOptions, from);
    if (group === undefined || rest !== undefined) throw noRevisions();
    return this.inParts(feedOptions, [{ range: feedOptions.range, group, from }]);
  }

  inParts(feedOptions: FeedOptions, parts: readonly WatchPart[]): ActiveWatch & { readonly feed: ShardWatch } {
    const feed = new ShardWatch(feedOptions, parts, this.#shardWatches);
    return { feed, end: () => feed.stop(new ClosedError('the watch')) };
  }

  /** Sends a count request, only to find the first shard of a range and its revision. */
  #countFrom(range: KeyRange, signal: AbortSignal): Promise<RangePage> {
    const request = { type: 'range', limit: 0, revision: 0, keysOnly: true, countOnly: true } as const;
    return retryOnTimeout(() => this.#client.calls.page({ ...request, ...range }, { signal }));
  }

  close(): void {
    this.#firstGroup.close();
    this.#shardWatches.groups.close();
  }
}

/** Retries after every timeout: a watch waits indefinitely for an unresponsive cluster. */
export async function retryOnTimeout<T>(request: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await request();
    } catch (error) {
      if (!(error instanceof DeadlineExceededError)) throw error;
    }
  }
}
