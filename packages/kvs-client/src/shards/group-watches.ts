import { type Clock, ClosedError, RaftError } from '@lolraft/raft-core';
import type { ShardClient } from '@lolraft/sharding/client';
import { GROUP_ELSEWHERE } from '@lolraft/sharding/client/internal';
import { CALLER_ERRORS, WatchCalls, type WatchedCluster } from '../watch/watch-calls.js';
import type { FeedOptions, WatchFeed } from '../watch/watch-feed.js';

export function isGone(error: unknown): error is RaftError {
  return error instanceof RaftError && GROUP_ELSEWHERE.has(error.code);
}

/** A watch in one group. */
export interface GroupWatch {
  readonly feed: WatchFeed;
  /** @param why The error that ended the feed, if any. */
  readonly end: (why?: unknown) => void;
}

/** A group's stream, which stays open while it has watches. */
interface GroupStream {
  readonly calls: WatchCalls;
  /** @param error Set if the group has moved, so that the next watch locates it again. */
  readonly leave: (error?: RaftError) => void;
  users: number;
}

/** All watches of a client in a store with shards: one stream for each group. */
export class GroupWatches {
  readonly #shards: () => ShardClient;
  readonly #clock: Clock;
  readonly #entries = new Map<string, Promise<GroupStream>>();
  /** The watched cluster. It outlives the streams, because a restored cluster may have groups of the same names. */
  readonly #cluster: WatchedCluster = {};
  #isClosed = false;

  constructor(shards: () => ShardClient, clock: Clock) {
    this.#shards = shards;
    this.#clock = clock;
  }

  /**
   * @throws {GroupNotFoundError} if the group no longer exists.
   * @throws {RaftError} if the shard map cannot be read.
   */
  async begin(group: string, options: FeedOptions, from: number): Promise<GroupWatch> {
    let opening: Promise<GroupStream>;
    let entry: GroupStream;
    do {
      if (this.#isClosed) throw new ClosedError('the client');
      opening = this.#entries.get(group) ?? this.#open(group);
      entry = await opening;
      // The stream's last watch may have closed it meanwhile.
    } while (this.#entries.get(group) !== opening);
    entry.users++;
    const leave = (why?: unknown): void => {
      entry.users--;
      // If the group is gone, all watches on this stream have failed.
      const lost = isGone(why) ? why : undefined;
      if (entry.users > 0 && lost === undefined) return;
      if (this.#entries.get(group) === opening) this.#entries.delete(group);
      entry.leave(lost);
    };
    try {
      const { feed, end } = entry.calls.begin(options, from);
      return {
        feed,
        end: (why) => {
          end();
          leave(why);
        },
      };
    } catch (error) {
      leave();
      throw error;
    }
  }

  /**
   * Whether the map has the group. True while the map cannot be read.
   * @throws {RaftError} if a retry cannot help, as after a restore of the cluster.
   */
  async exists(group: string): Promise<boolean> {
    const map = await this.#shards()
      .map()
      .catch((error: unknown) => {
        if (error instanceof RaftError && !CALLER_ERRORS.has(error.code)) return undefined;
        throw error;
      });
    return map === undefined || Object.hasOwn(map.groups, group);
  }

  #open(group: string): Promise<GroupStream> {
    const opening = new Promise<GroupStream>((resolve, reject) => {
      const use = this.#shards().inGroup(
        group,
        (client) =>
          new Promise<void>((end, fail) => {
            const calls = new WatchCalls(client, this.#clock, group, { cluster: this.#cluster });
            const leave = (error?: RaftError): void => {
              calls.close();
              if (error === undefined) end();
              else fail(error);
            };
            resolve({ calls, leave, users: 0 });
          }),
      );
      use.catch(reject);
    });
    this.#entries.set(group, opening);
    opening.catch(() => {
      if (this.#entries.get(group) === opening) this.#entries.delete(group);
    });
    return opening;
  }

  /** Ends all watches with a `ClosedError`. */
  close(): void {
    this.#isClosed = true;
    for (const opening of this.#entries.values())
      opening.then(
        ({ leave }) => leave(),
        () => undefined,
      );
    this.#entries.clear();
  }
}
