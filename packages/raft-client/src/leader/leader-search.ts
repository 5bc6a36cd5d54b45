import type { Clock, GroupId, NodeStatus, RaftError, SessionRequest, StatusRequest, Timer } from '@lolraft/raft-core';
import {
  type EarlyCall,
  IdentityMismatchError,
  UnavailableError,
  backoff,
  hasReason,
} from '@lolraft/raft-core/client/internal';
import type { AddressBook } from './address-book.js';
import type { BackoffOptions } from '../options.js';
import { asRaftError, type Link } from '../connections/link.js';
import type { Links } from '../connections/links.js';
import { decide } from '../calls/retry.js';
import { ReplacementDetector } from './replacement.js';
import { type LeaderRequest, StandIn } from './stand-in.js';

/** The interval of the leader's status stream, and the minimum time between attempts to reopen it. */
const WATCH_INTERVAL_MS = 30_000;
/** The time between searches for the leader while a stand-in is in use. */
const SEARCH_INTERVAL_MS = 30_000;

/** Once a search has run this long, each further round calls `onLeaderless`. */
const LEADERLESS_AFTER_MS = 250;

/** The timeout of a status request, as a multiple of `silence`. A silent link has closed by then. */
const PROBE_TIMEOUT_FACTOR = 3;

export interface LeaderSearchOptions {
  readonly clock: Clock;
  readonly group: GroupId;
  readonly links: Links;
  readonly addresses: AddressBook;
  readonly backoff: BackoffOptions;
  /** Milliseconds for which a node may be silent: see `LinkOptions`. */
  readonly silence: number;
  readonly credential: string | undefined;
  /**
   * Whether the links belong to the client of another group. Nothing is then sent with a handshake, and no stream stays
   * open: a connection has too few streams for one of each group.
   */
  readonly sharesLinks: boolean;
  /** The request to open a session, if one waits for the leader. */
  readonly unsentOpen: () => SessionRequest | undefined;
  /** Whether any call is waiting for a leader. */
  readonly isWanted: () => boolean;
  /** Called before each round of a search, and before it ends with a leader. */
  readonly onSearch: () => void;
  readonly onFound: () => void;
  /** Called once calls have waited for a leader for some time, and again in each round. */
  readonly onLeaderless: () => void;
  /**
   * Called when all known addresses have failed with errors that a retry cannot fix, the group is deleted, or the
   * cluster was replaced.
   */
  readonly onPermanentFailure: (error: RaftError) => void;
}

/**
 * Tracks the leader. If it is unknown, requests the status of all known nodes until one reports that it leads in the
 * highest term seen. Unlike a trial write, a status request is always safe.
 *
 * A configured address, such as a load balancer's, may reach a different node each time. It is redialled if the leader
 * cannot be reached otherwise.
 */
export class LeaderSearch {
  readonly #options: LeaderSearchOptions;
  #leader: Link | undefined;
  /** The term in which `#leader` was found. */
  #leaderTerm = 0;
  /** The highest term with a known leader since the search began. */
  #term = 0;
  #cluster: { readonly id: string; readonly address: string } | undefined;
  /** The addresses whose handshake has carried a request to open a session. */
  readonly #offeredOpen = new Set<string>();
  #running = false;
  #stopped = false;
  /** The membership watch on the last leader found. It may outlast that node's leadership. */
  #watch: { readonly link: Link; readonly end: AbortController } | undefined;
  #watchStartedAt = 0;
  #pause: { readonly timer: Timer; readonly end: () => void } | undefined;
  /** Addresses with a status request in flight. */
  readonly #probing = new Set<string>();
  /** Addresses probed in this round. Prevents a loop if nodes name each other as the leader. */
  readonly #probed = new Set<string>();
  /** Addresses whose last error cannot be fixed by a retry. */
  readonly #permanentErrors = new Map<string, RaftError>();
  /** Why the last unsuccessful probe found no leader. */
  #lastError: RaftError | undefined;
  /** When the last search began. */
  #searchStartedAt = 0;
  #verifiedAt = -Infinity;
  /** When a search has last ended with a leader. */
  foundAt = -Infinity;
  /** When a node of the client's cluster has last told its status. */
  #respondedAt = -Infinity;
  /** The last error that a retry cannot fix. */
  #refusal: { readonly error: RaftError; readonly at: number } | undefined;
  readonly #standIn: StandIn;
  readonly #replacement = new ReplacementDetector();
  /** All probes share this request object, because an early response is found by its request. */
  readonly #statusRequest: StatusRequest;

  constructor(options: LeaderSearchOptions) {
    this.#options = options;
    this.#statusRequest = { type: 'status', group: options.group };
    this.#standIn = new StandIn(options.clock);
  }

  /** The link to the leader, if the leader is known and the link is usable. */
  get leader(): Link | undefined {
    return this.#leader?.isUsable === true ? this.#leader : undefined;
  }

  /** Whether `link` reaches the last leader found, even if it is suspected. */
  isLeader(link: Link): boolean {
    return this.#leader === link;
  }

  isStandIn(link: Link): boolean {
    return this.#standIn.is(link);
  }

  /** Whether another node takes calls, or some of them, while the leader cannot be reached. */
  get hasStandIn(): boolean {
    return this.#standIn.exists;
  }

  /** The link that can take `request` while the leader is unreachable. */
  standInFor(request: LeaderRequest): Link | undefined {
    return this.#standIn.for(request);
  }

  /**
   * Records that a node redirected `request` to the leader.
   * @returns whether the node is the stand-in, in which case the refusal does not count as a failure.
   */
  refused(link: Link, request: LeaderRequest): boolean {
    return this.#leader !== link && this.#standIn.refused(link, request);
  }

  /** Why no leader is known, for error messages. */
  get lastError(): RaftError | undefined {
    return this.#lastError;
  }

  /** Records that the node at `link` is no longer the leader, or is unreachable. */
  lost(link: Link): void {
    if (this.#leader === link) this.#leader = undefined;
    this.#standIn.dismiss(link);
  }

  /** Searches for the leader unless it is known. `hint` is an address to probe at once. */
  seek(hint?: string): void {
    if (this.#stopped || this.leader !== undefined) return;
    if (hint !== undefined) this.#options.addresses.learn(hint);
    if (!this.#running) void this.#run();
    else if (hint !== undefined) void this.#probe(hint);
  }

  /** Probes all nodes although the leader is known: it may not know that it was replaced. Rate-limited. */
  verify(): void {
    const { clock, addresses, silence } = this.#options;
    if (this.#stopped || this.#leader === undefined || clock.now() - this.#verifiedAt < silence) return;
    this.#verifiedAt = clock.now();
    for (const address of addresses.all) void this.#probe(address);
  }

  /** Probes a node whose slow dial has succeeded, unless the leader is known by now. */
  onLateLink(link: Link): void {
    if (
      this.leader === undefined &&
      (this.#running || this.hasStandIn) &&
      this.#options.addresses.all.includes(link.address)
    )
      void this.#probe(link.address, link);
    else link.dropEarly();
  }

  /** Probes all nodes for at least `minRounds` rounds. A round does not wait for responses, because a node may hang. */
  async #run(minRounds = 0): Promise<void> {
    const { clock, addresses } = this.#options;
    this.#running = true;
    this.#term = 0;
    this.#searchStartedAt = clock.now();
    this.#standIn.begin(addresses.all);
    this.#replacement.begin();
    for (let round = 1; this.#shouldContinue || round <= minRounds; round++) {
      this.#options.onSearch();
      this.#probed.clear();
      // A known node may be down, and the group on one that has joined since. The next round probes that.
      if (round > 1) addresses.findMore(() => undefined);
      // The group may have moved to a node that did not have it before.
      if (round === 1 || this.#probing.size === 0) this.#permanentErrors.clear();
      if (this.#shouldContinue && clock.now() - this.#searchStartedAt >= LEADERLESS_AFTER_MS)
        this.#options.onLeaderless();
      for (const address of addresses.all) void this.#probe(address);
      await this.#wait(backoff(this.#options.backoff, round, () => clock.random()));
    }
    this.#running = false;
  }

  get #shouldContinue(): boolean {
    return !this.#stopped && this.leader === undefined && this.#options.isWanted();
  }

  #wait(delay: number): Promise<void> {
    return new Promise((resolve) => {
      const end = (): void => {
        this.#pause = undefined;
        resolve();
      };
      this.#pause = { timer: this.#options.clock.setTimer(delay, end), end };
    });
  }

  /** Probes a node, unless a probe is in flight, and then the leader that it names. Never rejects. */
  async #probe(address: string, connected?: Link): Promise<void> {
    if (this.#probing.has(address)) return;
    this.#probing.add(address);
    this.#probed.add(address);
    let leaderHint: string | undefined;
    let link = connected;
    let status: NodeStatus | undefined;
    try {
      link ??= await this.#connect(address);
      const timeout = PROBE_TIMEOUT_FACTOR * this.#options.silence;
      ({ status } = await (this.#options.sharesLinks
        ? link.statusInTurn(timeout, this.#statusRequest)
        : link.status(timeout, this.#statusRequest)));
      if (!this.#stopped) leaderHint = this.#learn(link, status);
      this.#permanentErrors.delete(address);
    } catch (error) {
      this.#failed(address, asRaftError(error), status);
    }
    this.#probing.delete(address);
    // If the node leads, the waiting calls have taken their responses by now.
    link?.dropEarly();
    // Do not cut the backoff short: each redial may produce another stand-in.
    if (this.leader === undefined && this.#standIn.choose()) this.#options.onFound();
    if (leaderHint === undefined || this.leader !== undefined || this.#probed.has(leaderHint)) return;
    await this.#probe(leaderHint);
  }

  async #connect(address: string): Promise<Link> {
    const { links } = this.#options;
    try {
      const early = this.#options.sharesLinks ? undefined : this.#earlyCalls(address);
      const link = await (this.#shouldRedial(address) ? links.renew(address, early) : links.connect(address, early));
      this.#standIn.dialled(address, true);
      return link;
    } catch (error) {
      this.#standIn.dialled(address, false);
      throw error;
    }
  }

  /** The calls to send with a handshake. No call of the user is among them: the node's cluster is not known yet. */
  #earlyCalls(address: string): EarlyCall[] {
    const { credential, unsentOpen } = this.#options;
    const options = credential === undefined ? {} : { credential };
    const status = { request: this.#statusRequest, options };
    // A dial that fails may leave its session open until it expires. So only a new client's first dials try it.
    const open = this.#leaderTerm === 0 && !this.#offeredOpen.has(address) ? unsentOpen() : undefined;
    if (open !== undefined) this.#offeredOpen.add(address);
    // No follower forwards a call that is marked as forwarded, so only the leader opens a session.
    return open === undefined ? [status] : [status, { request: open, options: { ...options, forwarded: true } }];
  }

  /** Whether to redial a shared address to reach a different node. An election alone is no reason to. */
  #shouldRedial(address: string): boolean {
    const { links, addresses, clock, silence } = this.#options;
    if (!this.#running || links.get(address) === undefined || !addresses.isShared(address)) return false;
    return this.#standIn.isNeeded || clock.now() - this.#searchStartedAt >= 2 * silence;
  }

  #failed(address: string, error: RaftError, status: NodeStatus | undefined): void {
    this.#replacement.onFailure(address, error, status);
    this.#lastError = error;
    const isFinal = error.code === 'GROUP_NOT_FOUND' || hasReason(error, 'RUNNING_COPY');
    if (isFinal || decide(error, true) === 'fail') {
      this.#permanentErrors.set(address, error);
      this.#refusal = { error, at: this.#options.clock.now() };
    } else this.#permanentErrors.delete(address);
    const { addresses, onPermanentFailure } = this.#options;
    // One node's word is enough, because a deletion is never taken back. Another node may be down for long.
    if (!this.#stopped && this.leader === undefined && hasReason(error, 'GROUP_DELETED')) {
      onPermanentFailure(error);
      return;
    }
    if (this.#stopped) return;
    const isHopeless = addresses.all.every((one) => this.#permanentErrors.has(one));
    const failure = this.#replacement.check(addresses.all) ?? (isHopeless ? error : undefined);
    if (failure === undefined) return;
    addresses.findMore((hasMore) => {
      if (!hasMore && this.leader === undefined) onPermanentFailure(failure);
    });
  }

  /** Whether a node has ever told its status. */
  get hasFoundCluster(): boolean {
    return this.#cluster !== undefined;
  }

  /**
   * A node's refusal since `time`, unless another node of the cluster has responded too. Before the first leader, that
   * other node may be an empty one, which the client has taken for its cluster.
   */
  refusalSince(time: number): RaftError | undefined {
    const refusal = this.#refusal;
    const isOutweighed = this.#respondedAt >= time && this.foundAt > -Infinity;
    return refusal !== undefined && refusal.at >= time && !isOutweighed ? refusal.error : undefined;
  }

  /** Processes a node's status. Returns the leader's address if the node names another node as the leader. */
  #learn(link: Link, status: NodeStatus): string | undefined {
    this.#cluster ??= { id: status.clusterId, address: link.address };
    if (status.clusterId !== this.#cluster.id)
      throw new IdentityMismatchError(
        `${link.address} belongs to cluster ${status.clusterId}, but this client found ${this.#cluster.id} at ` +
          `${this.#cluster.address} before. Check the endpoints; after a restore or a recovery, create a new client`,
      );
    this.#respondedAt = this.#options.clock.now();
    this.#options.addresses.learnMembers(status.membership);
    this.#replacement.learnMembers(status.membership);
    this.#replacement.onOwnNode(link.address);
    const leads = status.role === 'leader' && status.failure === undefined;
    if (!leads && status.leader === undefined) {
      this.#lastError = new UnavailableError(status.failure ?? `${status.id} knows no leader`, 'not_applied');
      return undefined;
    }
    if (status.term < this.#term) return undefined;
    this.#term = status.term;
    if (status.term > this.#leaderTerm) this.#leader = undefined;
    if (!leads) {
      this.#standIn.onStatus(link, status);
      return status.leaderAddress;
    }
    // A second address of the known leader is no reason to move.
    if (this.leader === undefined) this.#setLeader(link, status.term);
    return undefined;
  }

  #setLeader(link: Link, term: number): void {
    if (!link.isUsable) return;
    this.#options.onSearch();
    this.#leader = link;
    this.#leaderTerm = term;
    this.foundAt = this.#options.clock.now();
    this.#standIn.dismiss();
    if (this.#options.sharesLinks) this.#watchStartedAt = this.#options.clock.now();
    else if (this.#watch?.link !== link) void this.#watchMembership(link);
    this.#pause?.timer.cancel();
    this.#pause?.end();
    this.#options.onFound();
  }

  /**
   * Watches the membership at this node until another leader is found. Otherwise all known members might have been
   * replaced by the time this node goes away. Never rejects.
   */
  async #watchMembership(link: Link): Promise<void> {
    this.#watch?.end.abort();
    const watch = { link, end: new AbortController() };
    this.#watch = watch;
    this.#watchStartedAt = this.#options.clock.now();
    const { group } = this.#options;
    const request = { type: 'watchStatus', group, interval: WATCH_INTERVAL_MS } as const;
    try {
      for await (const item of link.stream(request, { signal: watch.end.signal }))
        if (item.type === 'status' && item.status.clusterId === this.#cluster?.id) this.#onWatched(item.status);
    } catch {
      // The link's liveness check or the next call reports a broken connection.
    }
    if (this.#watch === watch) this.#watch = undefined;
  }

  /**
   * Processes a status of the membership watch. A former leader that forwards calls refuses none, so the client leaves
   * it once the new leader has responded.
   */
  #onWatched({ membership, role, term, leaderAddress }: NodeStatus): void {
    this.#options.addresses.learnMembers(membership);
    this.#replacement.learnMembers(membership);
    const isReplaced = this.leader !== undefined && role !== 'leader' && term > this.#leaderTerm;
    if (isReplaced && leaderAddress !== undefined) void this.#probe(leaderAddress);
  }

  /**
   * Reopens the membership watch if it has ended, or searches for the leader if a stand-in is in use. Rate-limited.
   * With shared links, a probe takes the place of the watch.
   */
  refresh(): void {
    const { leader } = this;
    const { clock } = this.#options;
    if (leader !== undefined) {
      if (this.#watch !== undefined || clock.now() - this.#watchStartedAt < WATCH_INTERVAL_MS) return;
      this.#watchStartedAt = clock.now();
      this.#probed.clear();
      void (this.#options.sharesLinks ? this.#probe(leader.address, leader) : this.#watchMembership(leader));
    } else if (this.hasStandIn && !this.#running && clock.now() - this.#searchStartedAt >= SEARCH_INTERVAL_MS)
      void this.#run(2);
  }

  stop(): void {
    this.#stopped = true;
    this.#leader = undefined;
    this.#watch?.end.abort();
    this.#pause?.timer.cancel();
    this.#pause?.end();
  }
}
