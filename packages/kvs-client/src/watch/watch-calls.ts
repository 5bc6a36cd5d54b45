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
  waitFor,
} from '@lolraft/raft-core';
import { asKvsError } from '../client/kvs-error.js';
import { type WatchUpdate, WatchAnswers } from './answer-codec.js';
import { CompactedError } from './compacted-error.js';
import { KeysMoved, noRevisions } from './keys-moved.js';
import { Patience } from './patience.js';
import { WATCH_SERVICE } from './protocol.js';
import { type FeedTerms, WatchFeed } from './watch-feed.js';
import { WatchRequests } from './watch-requests.js';

/** Time to find out who leads. */
const STATUS_MS = 5_000;
/** A client that has begun does so within this time, so that many of them do not do it at once. */
const SPREAD_MS = 5_000;
/** Pauses between nodes, while none is of use. */
const MIN_PAUSE_MS = 20;
const MAX_PAUSE_MS = 1_000;
/** An attempt that has taken so long has met a node that is busy, such as with clients that all come at once. */
const SLOW_MS = 1_000;
const MAX_SLOW_PAUSE_MS = 16_000;
/** If no node knows a leader, the client stays at each for so long: it is told at once when there is one. */
const STAY_MS = 10_000;

/** No other node will say anything else. */
const OF_THE_CALLER: ReadonlySet<ErrorCode> = new Set<ErrorCode>([
  'IDENTITY_MISMATCH',
  'INVALID_ARGUMENT',
  'PERMISSION_DENIED',
  'UNAUTHENTICATED',
]);
/** Final only if every node says so. */
const OF_THE_HOST: ReadonlySet<ErrorCode> = new Set<ErrorCode>(['GROUP_NOT_FOUND', 'METHOD_NOT_FOUND', 'PROTOCOL']);

/**
 * All watches of a client, on one stream from one node. If the node fails, or loses sight of the leader, they go on at
 * another one, each from where it is.
 */
export class WatchCalls {
  readonly #raft: RaftClient;
  readonly #clock: Clock;
  readonly #group: string;
  readonly #hasShards: () => boolean;
  readonly #feeds = new Map<number, WatchFeed>();
  #lastId = 0;
  /** Of the stream, while there is one that goes on. */
  #requests: WatchRequests | undefined;
  #leave: (() => void) | undefined;
  #isRunning = false;
  #isLearning = false;
  #isSharded = false;
  /** The cluster of the first stream. The positions of the watches are revisions of that one. */
  #cluster: string | undefined;
  /** Nodes in a row that knew no leader. */
  #leaderless = 0;
  /** Where the next stream comes from, among all addresses. */
  #turn: number;
  readonly #closed = new AbortController();

  /** @param hasShards Whether other calls have found shards. No node of this group may be there to say so. */
  constructor(raft: RaftClient, clock: Clock, group: string, hasShards: () => boolean = () => false) {
    this.#hasShards = hasShards;
    this.#raft = raft;
    this.#clock = clock;
    this.#group = group;
    // So that clients share the nodes.
    this.#turn = Math.floor(clock.random() * 1_000);
  }

  /** Whether a node has said that the store has shards. Then no watch begins here whose caller has named its first revision. */
  get isSharded(): boolean {
    return this.#isSharded;
  }

  /** @returns the feed, and what ends the watch. */
  begin(terms: FeedTerms, from: number): { readonly feed: WatchFeed; readonly end: () => void } {
    if (this.#closed.signal.aborted) throw new ClosedError('the client');
    const id = ++this.#lastId;
    const feed = new WatchFeed(terms, from, (credit) => this.#requests?.grant(id, credit));
    this.#feeds.set(id, feed);
    if (this.#requests !== undefined) this.#ask(this.#requests, id, feed);
    if (!this.#isRunning) void this.#run();
    return { feed, end: () => this.#end(id) };
  }

  #ask(requests: WatchRequests, id: number, feed: WatchFeed): void {
    const { from, move, credit } = feed.begin();
    requests.begin(id, { ...feed.terms, move }, from, credit);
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

  /** Hears of the members: those that are known now may all be replaced by the time that a node fails. Never rejects. */
  async #learn(delay: number): Promise<void> {
    if (this.#isLearning) return;
    this.#isLearning = true;
    const { signal } = this.#closed;
    await waitFor(this.#clock, delay, signal);
    // Whoever needs the leader finds out that there is none.
    await this.#raft.status(undefined, { timeout: STATUS_MS, signal }).catch(() => undefined);
    this.#isLearning = false;
  }

  /** One stream after the other, as long as somebody watches. Never rejects. */
  async #run(): Promise<void> {
    this.#isRunning = true;
    const refusals = new Map<string, RaftError>();
    let failures = 0;
    let slow = 0;
    while (this.#feeds.size > 0) {
      /** Since when there is no answer. */
      let since = this.#clock.now();
      const { addresses } = this.#raft;
      const address = addresses[this.#turn++ % addresses.length] as string;
      // Some of those that are known may be gone for good.
      if (failures + slow > 1) void this.#learn(0);
      try {
        await this.#stream(address, () => {
          since = Infinity;
          failures = 0;
          slow = 0;
          refusals.clear();
          void this.#learn(SPREAD_MS * this.#clock.random());
        });
      } catch (thrown) {
        const error = thrown instanceof RaftError ? thrown : new InternalError('a watch failed', thrown);
        if (OF_THE_HOST.has(error.code)) refusals.set(address, error);
        else refusals.delete(address);
        const isFinal = OF_THE_CALLER.has(error.code) || (error instanceof AppError && !error.retryable);
        if (isFinal || addresses.every((one) => refusals.has(one))) this.#failAll(asKvsError(error));
      }
      if (this.#hasShards()) this.#refuseNamed();
      if (this.#feeds.size === 0) break;
      // Whoever comes again at once keeps a busy node from answering anybody in time.
      const isSlow = this.#clock.now() - since >= SLOW_MS;
      const pause = isSlow
        ? Math.min(MAX_SLOW_PAUSE_MS, SLOW_MS * 2 ** slow++)
        : Math.min(MAX_PAUSE_MS, MIN_PAUSE_MS * 2 ** Math.min(failures++, 10));
      await waitFor(this.#clock, pause * (0.5 + this.#clock.random() / 2), this.#closed.signal);
    }
    this.#isRunning = false;
  }

  /** @throws whatever ended the stream; not at all if nobody watches any more. */
  async #stream(address: string, onBegun: () => void): Promise<void> {
    const requests = new WatchRequests(this.#group);
    for (const [id, feed] of this.#feeds) this.#ask(requests, id, feed);
    this.#requests = requests;
    const answers = new WatchAnswers();
    const patience = new Patience(this.#raft, this.#clock, address);
    this.#leave = () => patience.end();
    const options = { node: address, signal: patience.signal };
    try {
      await this.#checkCluster(address, patience.signal);
      for await (const bytes of this.#raft.duplex(WATCH_SERVICE, 'Watch', requests, options)) {
        patience.heard();
        const { updates, hasLeader, isSharded } = answers.decode(bytes);
        if (isSharded) this.#isSharded = true;
        if (this.#isSharded) this.#refuseNamed();
        for (const update of updates) this.#tell(update);
        if (this.#feeds.size === 0) return;
        if (hasLeader === true) {
          this.#leaderless = 0;
          patience.leaveAfter(Infinity);
          onBegun();
        } else if (hasLeader === false) {
          if (this.#leaderless++ < this.#raft.addresses.length)
            throw new UnavailableError(`${address} has lost sight of the leader`, 'not_applied');
          patience.leaveAfter(STAY_MS);
        }
      }
      throw new UnavailableError(`${address} has ended the watches`, 'not_applied');
    } catch (error) {
      if (this.#feeds.size > 0)
        throw patience.isLost ? new UnavailableError(`${address} is of no use`, 'not_applied') : error;
    } finally {
      this.#requests = undefined;
      patience.end();
    }
  }

  /**
   * A restored or recovered cluster may have the same addresses, and other changes at the same revisions.
   * @throws {IdentityMismatchError} if the node belongs to another cluster than that of the first stream.
   */
  async #checkCluster(address: string, signal: AbortSignal): Promise<void> {
    const { clusterId } = await this.#raft.status(address, { timeout: STATUS_MS, signal });
    this.#cluster ??= clusterId;
    if (clusterId === this.#cluster) return;
    throw new IdentityMismatchError(
      `${address} now belongs to cluster ${clusterId}, not to ${this.#cluster}, as after a restore or a recovery: ` +
        'create a new client, read the keys again, and watch from there',
    );
  }

  /** Before they are told anything: it could be of another shard's revisions. */
  #refuseNamed(): void {
    for (const [id, feed] of this.#feeds) {
      // One that has heard of changes goes on from those: the store had no shards then, and its group is the first one now.
      if (feed.terms.isNamed !== true || feed.position.from !== feed.first) continue;
      this.#end(id);
      feed.fail(noRevisions());
    }
  }

  #tell(update: WatchUpdate): void {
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
