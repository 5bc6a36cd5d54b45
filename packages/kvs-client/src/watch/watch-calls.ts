import type { RaftClient } from '@lolraft/raft-client';
import {
  AppError,
  type Clock,
  ClosedError,
  type ErrorCode,
  IdentityMismatchError,
  InternalError,
  RaftError,
  UnavailableError,
} from '@lolraft/raft-core';
import { backoff } from '@lolraft/raft-core/internal';
import { asKvsError } from '../client/kvs-error.js';
import { type WatchUpdate, WatchResponseDecoder } from './response-codec.js';
import { CompactedError } from './compacted-error.js';
import { KeysMoved, noRevisions } from './keys-moved.js';
import { StreamWatchdog } from './stream-watchdog.js';
import { WATCH_SERVICE } from './protocol.js';
import { type FeedOptions, WatchFeed } from './watch-feed.js';
import { WatchRequests } from './watch-requests.js';
import { SLOW_DIAL_MS, waitFor } from '@lolraft/raft-core/client/internal';

/** Timeout of a status request. */
const STATUS_MS = 5_000;
/** After a stream starts, the member list is refreshed at a random time within this window, to spread the load. */
const SPREAD_MS = 5_000;
/** Bounds of the backoff between failed attempts. */
const BACKOFF = { min: 20, max: 1_000 };
/** An attempt that takes this long suggests an overloaded node, as when many clients reconnect at once. */
const SLOW_MS = 1_000;
const SLOW_BACKOFF = { min: SLOW_MS, max: 16_000 };
/** If no node knows a leader, the client stays at each for this long. The node reports a new leader immediately. */
const STAY_MS = 10_000;

/** Errors that every node would return, so a retry is pointless. */
export const CALLER_ERRORS: ReadonlySet<ErrorCode> = new Set<ErrorCode>([
  'IDENTITY_MISMATCH',
  'INVALID_ARGUMENT',
  'PERMISSION_DENIED',
  'UNAUTHENTICATED',
]);
/** Errors that are fatal only if every node returns one. */
const HOST_ERRORS: ReadonlySet<ErrorCode> = new Set<ErrorCode>(['GROUP_NOT_FOUND', 'METHOD_NOT_FOUND', 'PROTOCOL']);

/** The cluster of the first stream. The positions of the watches are revisions of that one. */
export interface WatchedCluster {
  id?: string;
}

interface WatchCallsOptions {
  /** Whether other calls have found shards. This group may have no node left to report that. */
  readonly hasShards?: () => boolean;
  readonly cluster?: WatchedCluster;
}

/**
 * Multiplexes a client's watches on one stream from one node. If the node fails or loses its leader, each watch
 * resumes from its position at another node.
 */
export class WatchCalls {
  readonly #raft: RaftClient;
  readonly #clock: Clock;
  readonly #group: string;
  readonly #hasShards: () => boolean;
  readonly #feeds = new Map<number, WatchFeed>();
  #lastId = 0;
  /** The request side of the current stream, if there is one. */
  #requests: WatchRequests | undefined;
  #leave: (() => void) | undefined;
  #isRunning = false;
  #isRefreshing = false;
  #isSharded = false;
  readonly #cluster: WatchedCluster;
  /** Nodes in a row that knew no leader. */
  #leaderless = 0;
  /** Round-robin counter that selects the address of the next stream. */
  #nextAddress: number;
  readonly #closed = new AbortController();

  constructor(
    raft: RaftClient,
    clock: Clock,
    group: string,
    { hasShards = () => false, cluster = {} }: WatchCallsOptions = {},
  ) {
    this.#cluster = cluster;
    this.#hasShards = hasShards;
    this.#raft = raft;
    this.#clock = clock;
    this.#group = group;
    // A random start spreads clients over the nodes.
    this.#nextAddress = Math.floor(clock.random() * 1_000);
  }

  /** Whether a node has reported shards. Watches with an explicit start revision are then rejected here. */
  get isSharded(): boolean {
    return this.#isSharded;
  }

  /** @returns the feed, and a function that ends the watch. */
  begin(options: FeedOptions, from: number): { readonly feed: WatchFeed; readonly end: () => void } {
    if (this.#closed.signal.aborted) throw new ClosedError('the client');
    const id = ++this.#lastId;
    const feed = new WatchFeed(options, from, (credit) => this.#requests?.grant(id, credit));
    this.#feeds.set(id, feed);
    if (this.#requests !== undefined) this.#requestWatch(this.#requests, id, feed);
    if (!this.#isRunning) void this.#run();
    return { feed, end: () => this.#end(id) };
  }

  #requestWatch(requests: WatchRequests, id: number, feed: WatchFeed): void {
    const { from, move, credit } = feed.begin();
    requests.begin(id, { ...feed.options, move }, from, credit);
  }

  #end(id: number): void {
    if (!this.#feeds.delete(id)) return;
    this.#requests?.end(id);
    if (this.#feeds.size === 0) this.#leaveStream();
  }

  #leaveStream(): void {
    this.#requests = undefined;
    this.#leave?.();
  }

  #failAll(error: unknown): void {
    const feeds = [...this.#feeds.values()];
    this.#feeds.clear();
    for (const feed of feeds) feed.fail(error);
  }

  /** Refreshes the member list, since all known members may be replaced before this node fails. Never rejects. */
  async #refreshMembers(delay: number): Promise<void> {
    if (this.#isRefreshing) return;
    this.#isRefreshing = true;
    const { signal } = this.#closed;
    await waitFor(this.#clock, delay, signal);
    // Best effort: calls that need a leader report its absence themselves.
    await this.#raft.status(undefined, { timeout: STATUS_MS, signal }).catch(() => undefined);
    this.#isRefreshing = false;
  }

  /** Opens one stream after another while there are watches. Never rejects. */
  async #run(): Promise<void> {
    this.#isRunning = true;
    const refusals = new Map<string, RaftError>();
    let failures = 0;
    let slow = 0;
    while (this.#feeds.size > 0) {
      /** When the attempt began. Infinity once the stream works. */
      let since = this.#clock.now();
      const { addresses } = this.#raft;
      const address = addresses[this.#nextAddress++ % addresses.length] as string;
      // Some known addresses may be gone permanently.
      if (failures + slow > 1) void this.#refreshMembers(0);
      try {
        // The first slow node is left early, because it may be frozen.
        await this.#stream(address, slow === 0 ? SLOW_DIAL_MS : STATUS_MS, () => {
          since = Infinity;
          failures = 0;
          slow = 0;
          refusals.clear();
          void this.#refreshMembers(SPREAD_MS * this.#clock.random());
        });
      } catch (thrown) {
        const error = thrown instanceof RaftError ? thrown : new InternalError('a watch failed', thrown);
        if (HOST_ERRORS.has(error.code)) refusals.set(address, error);
        else refusals.delete(address);
        const isFinal = CALLER_ERRORS.has(error.code) || (error instanceof AppError && !error.retryable);
        if (isFinal || addresses.every((one) => refusals.has(one))) this.#failAll(asKvsError(error));
      }
      if (this.#hasShards()) this.#rejectExplicitRevisions();
      if (this.#feeds.size === 0) break;
      // Back off longer from a busy node: immediate retries would keep it overloaded.
      const isSlow = this.#clock.now() - since >= SLOW_MS;
      const random = (): number => this.#clock.random();
      const pause = isSlow ? backoff(SLOW_BACKOFF, ++slow, random) : backoff(BACKOFF, ++failures, random);
      await waitFor(this.#clock, pause, this.#closed.signal);
    }
    this.#isRunning = false;
  }

  /** @throws the error that ended the stream, unless no watches are left. */
  async #stream(address: string, checkTimeout: number, onStarted: () => void): Promise<void> {
    const requests = new WatchRequests(this.#group);
    for (const [id, feed] of this.#feeds) this.#requestWatch(requests, id, feed);
    this.#requests = requests;
    const decoder = new WatchResponseDecoder();
    const watchdog = new StreamWatchdog(this.#raft, this.#clock, address);
    this.#leave = () => watchdog.end();
    const options = { node: address, signal: watchdog.signal };
    try {
      await this.#checkCluster(address, checkTimeout, watchdog.signal);
      for await (const bytes of this.#raft.duplex(WATCH_SERVICE, 'Watch', requests, options)) {
        watchdog.received();
        const { updates, hasLeader, isSharded } = decoder.decode(bytes);
        if (isSharded) this.#isSharded = true;
        if (this.#isSharded) this.#rejectExplicitRevisions();
        for (const update of updates) this.#dispatch(update);
        if (this.#feeds.size === 0) return;
        if (hasLeader === true) {
          this.#leaderless = 0;
          watchdog.leaveAfter(Infinity);
          onStarted();
        } else if (hasLeader === false) {
          if (this.#leaderless++ < this.#raft.addresses.length)
            throw new UnavailableError(`${address} has lost contact with the leader`, 'not_applied');
          watchdog.leaveAfter(STAY_MS);
        }
      }
      throw new UnavailableError(`${address} has ended the watches`, 'not_applied');
    } catch (error) {
      if (this.#feeds.size > 0)
        throw watchdog.isLost ? new UnavailableError(`${address} cannot serve watches`, 'not_applied') : error;
    } finally {
      this.#requests = undefined;
      watchdog.end();
    }
  }

  /**
   * A restored or recovered cluster may have the same addresses, and other changes at the same revisions.
   * @throws {IdentityMismatchError} if the node belongs to another cluster than that of the first stream.
   */
  async #checkCluster(address: string, timeout: number, signal: AbortSignal): Promise<void> {
    const { clusterId } = await this.#raft.status(address, { timeout, signal });
    this.#cluster.id ??= clusterId;
    if (clusterId === this.#cluster.id) return;
    throw new IdentityMismatchError(
      `${address} now belongs to cluster ${clusterId}, not to ${this.#cluster.id}, as after a restore or a recovery: ` +
        'create a new client, read the keys again, and watch from there',
    );
  }

  /** Fails watches with an explicit start revision before they receive events: it may be another shard's revision. */
  #rejectExplicitRevisions(): void {
    for (const [id, feed] of this.#feeds) {
      // A watch that has advanced continues. The store was unsharded then, and its group is now the first shard.
      if (feed.options.isNamed !== true || feed.position.from !== feed.first) continue;
      this.#end(id);
      feed.fail(noRevisions());
    }
  }

  #dispatch(update: WatchUpdate): void {
    for (const id of update.ids) {
      const feed = this.#feeds.get(id);
      if (feed === undefined) continue;
      const { end } = update;
      if (end === undefined) feed.receive(update);
      else {
        this.#feeds.delete(id);
        feed.fail(
          end.moved === undefined ? new CompactedError(end.message, end.oldestRevision) : new KeysMoved(end.moved),
        );
      }
    }
  }

  close(): void {
    this.#closed.abort();
    this.#failAll(new ClosedError('the client'));
    this.#leaveStream();
  }
}
