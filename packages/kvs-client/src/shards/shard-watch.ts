import { type Clock, RaftError } from '@lolraft/raft-core';
import { AsyncQueue, backoff, waitFor } from '@lolraft/raft-core/internal';
import type { KeyRange as ShardKeys } from '@lolraft/sharding/client';
import { commonRange, isEmptyRange } from '@lolraft/sharding/client/internal';
import type { KeyRange } from '../model/requests.js';
import type { RevisionChanges } from '../watch/changes.js';
import { CompactedError } from '../watch/compacted-error.js';
import { KeysMoved } from '../watch/keys-moved.js';
import type { ChangeSource, FeedOptions, WatchFeed } from '../watch/watch-feed.js';
import { type GroupWatches, isGone } from './group-watches.js';
import { rangeOfKeys, shardKeys } from './shard-keys.js';

/** Bounds of the backoff before a group that has moved is looked up again. */
const BACKOFF = { min: 10, max: 1_000 };

/** The part of a watch that one group serves. */
export interface WatchPart {
  readonly range: KeyRange;
  readonly group: string;
  /** The first revision of the group that is still needed. Ignored if `move` is set. */
  readonly from: number;
  /** Start after this move. */
  readonly move?: number | undefined;
}

export interface ShardWatchDeps {
  readonly groups: GroupWatches;
  readonly clock: Clock;
}

/**
 * A watch in a sharded store, with one part for each group that has some of the keys.
 *
 * When keys move, the source group sends all changes up to the move, then the keys' new location. Only after those
 * changes are delivered does the watch continue in the target group, from that move. So each change of a key arrives
 * exactly once and in order. Changes in different groups are not ordered.
 */
export class ShardWatch implements ChangeSource {
  /** A placeholder: shards have no common revision. */
  readonly first = 1;
  readonly revision = undefined;
  wantsProgress = false;
  readonly #options: Pick<FeedOptions, 'previous' | 'only'>;
  readonly #deps: ShardWatchDeps;
  readonly #ended = new AbortController();
  readonly #feeds = new Set<WatchFeed>();
  /** At most one revision of each part, with the function that lets the part continue. */
  readonly #offers = new AsyncQueue<RevisionChanges, () => void>({ onRead: (_revision, taken) => taken() });

  constructor(options: Pick<FeedOptions, 'previous' | 'only'>, parts: readonly WatchPart[], deps: ShardWatchDeps) {
    this.#options = options;
    this.#deps = deps;
    this.follow(parts);
  }

  /** Adds parts to the watch. */
  follow(parts: readonly WatchPart[]): void {
    for (const part of parts) void this.#follow(part);
  }

  /** Follows one part until the watch ends or its keys move. Never rejects. */
  async #follow(first: WatchPart): Promise<void> {
    let part = first;
    for (let failures = 0; !this.#hasEnded(); failures++) {
      try {
        const { groups } = this.#deps;
        const { range, group, move, from } = part;
        const { feed, end } = await groups.begin(group, { ...this.#options, range, move }, from);
        this.#feeds.add(feed);
        let why: unknown;
        try {
          while (!this.#hasEnded()) {
            await this.#offer(await feed.next());
            failures = 0;
          }
        } catch (error) {
          why = error;
          throw error;
        } finally {
          part = { ...part, ...feed.position };
          this.#feeds.delete(feed);
          end(why);
        }
      } catch (error) {
        if (this.#hasEnded()) return;
        if (error instanceof KeysMoved) {
          this.follow(partsAfterMove(part, error));
          return;
        }
        const fatal = await this.#fatalErrorOf(part, error).catch((mapError: unknown) => mapError);
        if (fatal !== undefined) this.#fail(fatal);
      }
      const pause = backoff(BACKOFF, failures + 1, () => this.#deps.clock.random());
      await waitFor(this.#deps.clock, pause, this.#ended.signal);
    }
  }

  /** The error that ends the watch, or undefined if it should retry. */
  async #fatalErrorOf({ group }: WatchPart, error: unknown): Promise<unknown> {
    if (!isGone(error)) return error instanceof RaftError && error.retryable ? undefined : error;
    if (await this.#deps.groups.exists(group)) return undefined;
    const what = `changes that the watch has not seen were in group ${group}, which is gone: begin again from now`;
    return new CompactedError(what, 0);
  }

  #hasEnded(): boolean {
    return this.#ended.signal.aborted;
  }

  /** Resolves when the reader has taken the revision, or the watch is stopped. */
  #offer(revision: RevisionChanges): Promise<void> {
    if (this.#offers.hasEnded) return Promise.resolve();
    return new Promise((taken) => this.#offers.push(revision, taken));
  }

  next(): Promise<RevisionChanges> {
    return this.#offers.take();
  }

  /** Ends the watch. The reader still gets the revisions that have arrived. */
  #fail(error: unknown): void {
    this.#ended.abort();
    for (const feed of this.#feeds) feed.stop(error);
    if (!this.#offers.hasEnded) this.#offers.fail(error);
  }

  stop(error: unknown): void {
    this.#fail(error);
    for (const taken of this.#offers.clear()) taken();
  }
}

/** The parts that replace a part after some of its keys have moved. */
export function partsAfterMove({ range, group }: Pick<WatchPart, 'range' | 'group'>, { keys }: KeysMoved): WatchPart[] {
  const [gone] = shardKeys(keys.range);
  const [all] = shardKeys(range);
  const moved = gone && all && commonRange(gone, all);
  if (all === undefined || moved === undefined) return [{ range, group, from: keys.revision + 1 }];
  const rest: ShardKeys[] = [
    { from: all.from, to: moved.from },
    ...(moved.to === undefined ? [] : [{ from: moved.to, to: all.to }]),
  ];
  return [
    { range: rangeOfKeys(moved), group: keys.group, from: 1, move: keys.move },
    ...rest.flatMap((part) =>
      isEmptyRange(part) ? [] : [{ range: rangeOfKeys(part), group, from: keys.revision + 1 }],
    ),
  ];
}
