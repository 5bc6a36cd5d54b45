import { type Clock, RaftError, waitFor } from '@lolraft/raft-core';
import { commonRange, isEmptyRange, type KeyRange as ShardKeys } from '@lolraft/sharding/client';
import type { KeyRange } from '../model/requests.js';
import type { RevisionChanges } from '../watch/changes.js';
import { CompactedError } from '../watch/compacted-error.js';
import { KeysMoved } from '../watch/keys-moved.js';
import type { ChangeSource, FeedTerms, WatchFeed } from '../watch/watch-feed.js';
import { type GroupWatches, isGone } from './group-watches.js';
import { rangeOfKeys, shardKeys } from './shard-keys.js';

/** Bounds of the backoff before a group that has moved is looked up again. */
const FIRST_PAUSE_MS = 10;
const LAST_PAUSE_MS = 1_000;

/** The part of a watch that one group serves. */
export interface Leg {
  readonly range: KeyRange;
  readonly group: string;
  /** The first revision of the group that is still needed. Ignored if `move` is set. */
  readonly from: number;
  /** Start after this move. */
  readonly move?: number | undefined;
}

export interface ShardWatchSite {
  readonly groups: GroupWatches;
  readonly clock: Clock;
}

/** A revision of one group that waits for its reader. */
interface Offer {
  readonly revision: RevisionChanges;
  readonly taken: () => void;
}

interface Waiter {
  resolve(revision: RevisionChanges): void;
  reject(error: unknown): void;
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
  readonly #terms: Pick<FeedTerms, 'previous' | 'only'>;
  readonly #site: ShardWatchSite;
  readonly #over = new AbortController();
  readonly #feeds = new Set<WatchFeed>();
  #offers: Offer[] = [];
  #waiter: Waiter | undefined;
  #failure: { readonly error: unknown } | undefined;

  constructor(terms: Pick<FeedTerms, 'previous' | 'only'>, legs: readonly Leg[], site: ShardWatchSite) {
    this.#terms = terms;
    this.#site = site;
    this.follow(legs);
  }

  /** Adds parts to the watch. */
  follow(legs: readonly Leg[]): void {
    for (const leg of legs) void this.#follow(leg);
  }

  /** Runs until the watch ends or the keys move. Never rejects. */
  async #follow(first: Leg): Promise<void> {
    let leg = first;
    for (let failures = 0; !this.#isOver(); failures++) {
      try {
        const { groups } = this.#site;
        const { range, group, move, from } = leg;
        const { feed, end } = await groups.begin(group, { ...this.#terms, range, move }, from);
        this.#feeds.add(feed);
        let why: unknown;
        try {
          while (!this.#isOver()) {
            await this.#offer(await feed.next());
            failures = 0;
          }
        } catch (error) {
          why = error;
          throw error;
        } finally {
          leg = { ...leg, ...feed.position };
          this.#feeds.delete(feed);
          end(why);
        }
      } catch (error) {
        if (this.#isOver()) return;
        if (error instanceof KeysMoved) {
          this.follow(legsAfter(leg, error));
          return;
        }
        const final = await this.#finalOf(leg, error);
        if (final !== undefined) this.#fail(final);
      }
      const pause = Math.min(LAST_PAUSE_MS, FIRST_PAUSE_MS * 2 ** Math.min(failures, 10));
      await waitFor(this.#site.clock, pause * (0.5 + this.#site.clock.random() / 2), this.#over.signal);
    }
  }

  /** The error that ends the watch, or undefined if it should retry. */
  async #finalOf({ group }: Leg, error: unknown): Promise<unknown> {
    if (!isGone(error)) return error instanceof RaftError && error.retryable ? undefined : error;
    if (await this.#site.groups.exists(group)) return undefined;
    const what = `changes that the watch has not seen were in group ${group}, which is gone: begin again from now`;
    return new CompactedError(what, 0);
  }

  #isOver(): boolean {
    return this.#over.signal.aborted;
  }

  /** Resolves when the reader has taken the revision, or the watch is stopped. */
  #offer(revision: RevisionChanges): Promise<void> {
    return new Promise((taken) => {
      this.#offers.push({ revision, taken });
      this.#serve();
    });
  }

  next(): Promise<RevisionChanges> {
    return new Promise((resolve, reject) => {
      this.#waiter = { resolve, reject };
      this.#serve();
    });
  }

  #serve(): void {
    const waiter = this.#waiter;
    if (waiter === undefined) return;
    const offer = this.#offers.shift();
    if (offer === undefined && this.#failure === undefined) return;
    this.#waiter = undefined;
    if (offer === undefined) waiter.reject(this.#failure?.error);
    else {
      waiter.resolve(offer.revision);
      offer.taken();
    }
  }

  /** Ends the watch. The reader still gets the revisions that have arrived. */
  #fail(error: unknown): void {
    this.#failure ??= { error };
    this.#over.abort();
    for (const feed of this.#feeds) feed.stop(error);
    this.#serve();
  }

  stop(error: unknown): void {
    const offers = this.#offers;
    this.#offers = [];
    this.#fail(error);
    for (const { taken } of offers) taken();
  }
}

/** The parts that replace a part after some of its keys have moved. */
export function legsAfter({ range, group }: Pick<Leg, 'range' | 'group'>, { keys }: KeysMoved): Leg[] {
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
