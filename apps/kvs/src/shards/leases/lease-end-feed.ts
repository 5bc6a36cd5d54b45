import { leaseRoutingKey } from '@lolraft/kvs-client';
import { SHARD_SERVICE } from '@lolraft/kvs-client/internal';
import { type Clock, RaftError } from '@lolraft/raft-core';
import { waitFor } from '@lolraft/raft-core/internal';
import type { ShardClient } from '@lolraft/sharding';
import { keyAfter, shardsOf } from '@lolraft/sharding/internal';
import { type EndCursor, type LeaseEnds, MAX_WAIT_MS } from './ended-leases.js';

const LEASE_KEY_RANGE = { from: leaseRoutingKey(1), to: keyAfter(leaseRoutingKey(Number.MAX_SAFE_INTEGER)) };
/** Milliseconds between two requests to one shard, so that ends come in batches. */
const PAUSE_MS = 100;
/** Milliseconds before the feed begins again after a failure. */
const RETRY_MS = 2_000;
/** Milliseconds that a response may be late. */
const TIMEOUT_MS = 5_000;

/** Receives the ids of ended leases, or undefined if any lease may have ended. */
export type EndListener = (ids: readonly number[] | undefined) => void;

export interface LeaseEndFeedDeps {
  readonly shards: () => Pick<ShardClient, 'map' | 'inGroup'>;
  readonly clock: Clock;
  readonly onError: (error: unknown) => void;
}

/**
 * Reports ended leases to all shards of a node, with one long poll for each shard that owns leases. It runs while it
 * has listeners. A report is only a hint to check the lease, and never suffices to delete a key.
 */
export class LeaseEndFeed {
  readonly #deps: LeaseEndFeedDeps;
  readonly #listeners = new Set<EndListener>();
  #running: AbortController | undefined;
  #isComplete = false;

  constructor(deps: LeaseEndFeedDeps) {
    this.#deps = deps;
  }

  /** Whether listeners get every end. Not while the directory or a shard's leader is out of reach. */
  get isComplete(): boolean {
    return this.#isComplete;
  }

  /** Adds a listener, and starts the feed if it is not running. Idempotent. */
  subscribe(listener: EndListener): void {
    this.#listeners.add(listener);
    if (this.#running !== undefined) return;
    this.#running = new AbortController();
    void this.#run(this.#running.signal);
  }

  unsubscribe(listener: EndListener): void {
    if (!this.#listeners.delete(listener) || this.#listeners.size > 0) return;
    this.#running?.abort();
    this.#running = undefined;
    this.#isComplete = false;
  }

  /** Runs the feed until it is stopped, and restarts it after each failure. Never rejects. */
  async #run(stopped: AbortSignal): Promise<void> {
    const isStopped = (): boolean => stopped.aborted;
    while (!isStopped()) {
      const attempt = new AbortController();
      let pause = PAUSE_MS;
      try {
        await this.#followAll(AbortSignal.any([stopped, attempt.signal]));
      } catch (error) {
        // Without the feed, sweepers check all their leases, and report it if that fails too.
        if (!(error instanceof RaftError)) this.#deps.onError(error);
        pause = RETRY_MS;
      }
      attempt.abort();
      if (isStopped()) return;
      this.#isComplete = false;
      await waitFor(this.#deps.clock, pause, stopped);
    }
  }

  /** Follows every shard that owns leases. Resolves once the feed may have missed the end of a lease. */
  async #followAll(signal: AbortSignal): Promise<void> {
    const groups = await this.#leaseGroups();
    const cursors = await Promise.all(groups.map((group) => this.#request(group, undefined, signal)));
    // A later move resets the list of its source. One that came before the cursors shows only in the map.
    if ((await this.#leaseGroups()).join() !== groups.join() || groups.length === 0 || signal.aborted) return;
    this.#isComplete = true;
    this.#notify(undefined);
    await Promise.race(groups.map((group, i) => this.#follow(group, cursors[i], signal)));
  }

  async #follow(group: string, first: EndCursor | undefined, signal: AbortSignal): Promise<void> {
    for (let cursor = first; !signal.aborted; ) {
      const { ids, ...next } = await this.#request(group, cursor, signal);
      if (ids === undefined) return;
      this.#notify(ids);
      cursor = next;
      await waitFor(this.#deps.clock, PAUSE_MS, signal);
    }
  }

  async #leaseGroups(): Promise<string[]> {
    const map = await this.#deps.shards().map();
    return [...new Set(shardsOf(map, LEASE_KEY_RANGE).map(({ group }) => group))];
  }

  async #request(group: string, cursor: EndCursor | undefined, signal: AbortSignal): Promise<LeaseEnds> {
    const request = new TextEncoder().encode(`${cursor?.generation ?? ''} ${cursor?.count ?? 0} ${group}`);
    const options = { signal, timeout: MAX_WAIT_MS + TIMEOUT_MS, idempotent: true, waits: true };
    const response = await this.#deps
      .shards()
      .inGroup(group, (client) => client.call(SHARD_SERVICE, 'EndedLeases', request, options));
    return JSON.parse(new TextDecoder().decode(response)) as LeaseEnds;
  }

  #notify(ids: readonly number[] | undefined): void {
    for (const listener of this.#listeners) listener(ids);
  }
}
