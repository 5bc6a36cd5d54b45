import { type AppHost, type Clock, InvalidArgumentError, RaftError, type Timer } from '@lolraft/raft-core';
import { DeadlineHeap, hasMethods, withDefaults, warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import { StallAwareClock } from './stall-aware-clock.js';
import { Checkpointer, type CheckpointDeps } from './checkpointer.js';
import { HostLeadership } from './host-leadership.js';
import { DEFAULT_KEEPER_OPTIONS, type KeeperOptions } from './keeper-options.js';

/** A lease in the replicated state: a session, or anything else that lives only while its owner renews it. */
export interface LeaseInfo {
  /** Changes with each command of the owner, which invalidates any expiry decided earlier. */
  readonly epoch: number;
  /** How long the lease lives after a renewal, in milliseconds. */
  readonly ttl: number;
}

/** An expiry command. It must have no effect if its entry has another term, and none on a lease with another epoch. */
export interface Expiry<Id> {
  readonly term: number;
  readonly leases: readonly { readonly id: Id; readonly epoch: number }[];
}

/** The dependencies of a `LeaseKeeper`. */
export interface KeeperDeps<Id> {
  readonly clock: Clock;
  /** The lease as of the last locally applied command, or undefined if it does not exist. */
  terms(id: Id): LeaseInfo | undefined;
  /** All leases at the time of the call. Commands may be applied during the iteration. */
  ids(): Iterable<Id>;
  /** The current term if this node considers itself leader. */
  term(): number | undefined;
  /** See `Leadership.confirm`. */
  confirm(): Promise<number>;
  notLeader(): RaftError;
  /** Proposes the expiry on this node, without forwarding. Resolves when this node has applied it. */
  expire(expiry: Expiry<Id>): Promise<void>;
  /**
   * Without checkpoints, each new leader restarts the TTL of every lease. With them, a lease may be renewed only by
   * `keepAlive`, or by a command that changes its epoch and clears its checkpoint.
   */
  readonly checkpoints?: CheckpointDeps<Id>;
}

/** What `LeaseKeeper.attach` needs of an app. */
export interface AttachedLeases<Id> extends Pick<KeeperDeps<Id>, 'terms' | 'ids'> {
  /** Writes the expiry with `AppHost.write`, and returns that promise. */
  expire(expiry: Expiry<Id>): Promise<unknown>;
}

interface TrackedLease<Id> {
  readonly id: Id;
  /** The lease's last known epoch. */
  epoch: number;
  at: number;
  slot: number;
  checkpointAt: number;
}

/** The state of one leader term. It is discarded when the term ends. */
class LeaderTerm<Id> {
  readonly term: number;
  /** Whether leadership is confirmed and the takeover of leases has started. */
  hasBegun = false;
  checkpointer: Checkpointer<Id> | undefined;
  readonly leases = new Map<Id, TrackedLease<Id>>();
  readonly deadlines = new DeadlineHeap<TrackedLease<Id>>();
  /** Leases with an expiry in flight. Each promise resolves when the outcome is known or the term ends. */
  readonly expiring = new Map<Id, Promise<void>>();
  readonly time: StallAwareClock;
  batches = 0;
  /** Calls of `replaced` that have not reached every lease yet. */
  resets = 0;
  timer: Timer | undefined;
  /** The rest of the running search for new leases. */
  search: Iterator<Id> | undefined;
  readonly onTick: (() => void)[] = [];

  constructor(term: number, time: StallAwareClock) {
    this.term = term;
    this.time = time;
  }
}

/**
 * Tracks lease deadlines while this node is leader, and expires overdue leases. Keep-alives stay in memory; only
 * expiries and checkpoints are written to the log.
 *
 * **Guarantee.** A client that receives a TTL counts it from just before it *sent* the request. Its lease does not end
 * before that time has passed, unless it is closed. Delays can only make an expiry later, never earlier:
 *
 * - *The leader that responded* sets the deadline to the time at which it handled the request, plus the TTL. That is
 *   later than the client's deadline. Each keep-alive restarts the TTL, and stalls extend it (`StallAwareClock`).
 * - *A deposed leader that has not noticed* may expire a lease whose keep-alives go to its successor. That entry can
 *   commit only if it is in the successor's log before the first entry of the successor's term. The successor responds
 *   to a keep-alive only after applying an entry of its own term: by then the lease is gone there too, and the
 *   response says so. Otherwise the entry is overwritten and never applied.
 * - *A successor* gives every lease its full TTL, starting no earlier than the confirmation of its leadership. Its
 *   predecessors confirmed their leadership before each response. The votes for the successor came after those
 *   confirmations, and its own confirmation after the votes. A lease with a checkpoint gets less time: see
 *   `Checkpointer` for why that is safe.
 * - *A node that is re-elected in a later term* has discarded its earlier leader state, and acts as its own successor.
 *   An expiry decided in the earlier term but appended only now carries that term, so the state machine rejects it.
 * - *A command of the lease's owner* that precedes the expiry in the log changes the lease's epoch, so the state
 *   machine rejects the expiry.
 * - *An expiry in flight* cannot be recalled, so a keep-alive gets no response until its outcome is known. If a write
 *   fails but may have been appended, the expiry is written again until one is applied. Entries are applied in order,
 *   so all earlier attempts are then decided too.
 * - *A stall* of this process moves no deadline earlier, so it is safe. But a client should not lose its lease because
 *   the leader could not receive its keep-alives. So after a stall, queued requests are handled first, and all
 *   deadlines are extended by the duration of the stall.
 */
export class LeaseKeeper<Id> {
  readonly #deps: KeeperDeps<Id>;
  readonly #options: KeeperOptions;
  #leaderTerm: LeaderTerm<Id> | undefined;
  #isClosed = false;
  /** Whether the keeper finds new leases without a call of `begun`. */
  #searches = false;

  constructor(deps: KeeperDeps<Id>, options: Partial<KeeperOptions> = {}) {
    this.#deps = deps;
    warnOfUnknownOptions('LeaseKeeper', options, DEFAULT_KEEPER_OPTIONS);
    this.#options = withDefaults(DEFAULT_KEEPER_OPTIONS, options);
  }

  /**
   * Keeps the leases of an app whenever its node leads, until the group stops. Call it in `attachToHost`. This keeper
   * finds new and removed leases by itself, so the app calls only `keepAlive`.
   * @throws {InvalidArgumentError}
   */
  static attach<Id>(host: AppHost, leases: AttachedLeases<Id>, options?: Partial<KeeperOptions>): LeaseKeeper<Id> {
    const leadership = new HostLeadership(host);
    if (!hasMethods(leases, 'terms', 'ids', 'expire'))
      throw new InvalidArgumentError('LeaseKeeper.attach needs the functions terms, ids and expire');
    warnOfUnknownOptions('LeaseKeeper.attach', leases, { terms: true, ids: true, expire: true });
    const { term, confirm, notLeader } = leadership;
    const deps: KeeperDeps<Id> = {
      clock: host.clock,
      term,
      confirm,
      notLeader,
      terms: (id) => leases.terms(id),
      ids: () => leases.ids(),
      async expire(expiry) {
        await leases.expire(expiry);
      },
    };
    const keeper = new LeaseKeeper(deps, options);
    keeper.#searches = true;
    leadership.follow(() => keeper.stateChanged());
    return keeper;
  }

  /** The number of tracked leases, including those with an expiry in flight. */
  get size(): number {
    return this.#leaderTerm?.leases.size ?? 0;
  }

  /** Whether this node has confirmed its leadership and expires leases. */
  get hasBegun(): boolean {
    return this.#leaderTerm?.hasBegun ?? false;
  }

  /** The total stall time detected in this leader term, in milliseconds. */
  get stoodStill(): number {
    return this.#leaderTerm?.time.stalledMs ?? 0;
  }

  /** Call after each change of role, term or leader. */
  stateChanged(): void {
    const term = this.#isClosed ? undefined : this.#deps.term();
    if (term === this.#leaderTerm?.term) return;
    this.#end();
    if (term === undefined) return;
    const leaderTerm = new LeaderTerm<Id>(term, new StallAwareClock(this.#deps.clock, this.#options));
    this.#leaderTerm = leaderTerm;
    this.#scheduleTick(leaderTerm);
    this.#confirm(leaderTerm);
  }

  close(): void {
    this.#isClosed = true;
    this.#end();
  }

  #end(): void {
    const leaderTerm = this.#leaderTerm;
    if (leaderTerm === undefined) return;
    this.#leaderTerm = undefined;
    leaderTerm.timer?.cancel();
    for (const callback of leaderTerm.onTick.splice(0)) callback();
  }

  /** Confirms leadership, retrying on the next tick until it succeeds or the term ends. */
  #confirm(leaderTerm: LeaderTerm<Id>): void {
    this.#deps.confirm().then(
      (term) => {
        if (this.#leaderTerm === leaderTerm && term === leaderTerm.term) this.#begin(leaderTerm);
      },
      () => {
        leaderTerm.onTick.push(() => {
          if (this.#leaderTerm === leaderTerm && !leaderTerm.hasBegun) this.#confirm(leaderTerm);
        });
      },
    );
  }

  #begin(leaderTerm: LeaderTerm<Id>): void {
    if (leaderTerm.hasBegun) return;
    leaderTerm.hasBegun = true;
    const { checkpoints } = this.#deps;
    const { term, leases, time } = leaderTerm;
    const view = { term, leases, now: () => time.now(), isResetting: () => leaderTerm.resets > 0 };
    leaderTerm.checkpointer = checkpoints && new Checkpointer(checkpoints, view);
    this.#forEachInSlices(leaderTerm, this.#deps.ids()[Symbol.iterator](), (id) => this.#takeOver(leaderTerm, id));
  }

  /**
   * Visits leases in slices, so that a million do not block the event loop. Leases created or removed meanwhile are
   * reported through `begun` and `ended`.
   */
  #forEachInSlices(leaderTerm: LeaderTerm<Id>, ids: Iterator<Id>, visit: (id: Id) => void): void {
    for (let left = this.#options.slice; left > 0; left--) {
      const next = ids.next();
      if (next.done === true) return;
      visit(next.value);
    }
    this.#deps.clock.defer(() => {
      if (this.#leaderTerm === leaderTerm) this.#forEachInSlices(leaderTerm, ids, visit);
    });
  }

  /** Gives a lease of a former term its deadline, unless it has one. */
  #takeOver(leaderTerm: LeaderTerm<Id>, id: Id): void {
    const info = this.#deps.terms(id);
    if (info === undefined || leaderTerm.leases.has(id)) return;
    const now = leaderTerm.time.now();
    const lease = { id, epoch: info.epoch, at: 0, slot: -1, checkpointAt: now };
    leaderTerm.leases.set(id, lease);
    leaderTerm.deadlines.put(lease, leaderTerm.checkpointer?.inheritedDeadline(id, info.ttl) ?? now + info.ttl);
  }

  /**
   * Records the time that leases have left. Call it before the leadership is handed over.
   * @throws {RaftError} if a write fails. The next leader then gives leases more time.
   */
  async checkpoint(): Promise<void> {
    await this.#leaderTerm?.checkpointer?.flush();
  }

  /** Call when a lease was added to the state. */
  begun(id: Id): void {
    this.heard(id);
  }

  /** Call when a lease was removed from the state. */
  ended(id: Id): void {
    if (this.#leaderTerm !== undefined) forget(this.#leaderTerm, id);
  }

  /** Call when the entire state was replaced. */
  replaced(): void {
    const leaderTerm = this.#leaderTerm;
    if (leaderTerm?.hasBegun !== true) return;
    for (const id of [...leaderTerm.leases.keys()]) if (this.#deps.terms(id) === undefined) forget(leaderTerm, id);
    leaderTerm.resets++;
    this.#forEachInSlices(leaderTerm, this.#idsToReset(leaderTerm), (id) => this.#renew(leaderTerm, id));
  }

  *#idsToReset(leaderTerm: LeaderTerm<Id>): Generator<Id, void, undefined> {
    yield* this.#deps.ids();
    leaderTerm.resets--;
  }

  /** Renews a lease in memory. Call when handling a request from its owner. */
  heard(id: Id): void {
    const leaderTerm = this.#leaderTerm;
    if (leaderTerm?.hasBegun === true) this.#renew(leaderTerm, id);
  }

  /** Call after a command that the service wrote itself. Records the new epoch without renewing the lease. */
  wasOwn(id: Id): void {
    const lease = this.#leaderTerm?.leases.get(id);
    const info = this.#deps.terms(id);
    if (lease !== undefined && info !== undefined) lease.epoch = info.epoch;
  }

  /**
   * Renews leases, so that the renewal can be acknowledged.
   * @returns each lease's minimum lifetime in milliseconds, from before the request was sent; 0 if the lease is gone.
   * @throws {NotLeaderError} if this node is not the leader, or loses leadership meanwhile.
   * @throws {RaftError} if a checkpoint cannot be cleared.
   */
  async keepAlive(ids: readonly Id[]): Promise<number[]> {
    // Renew before confirming leadership: the client is alive either way.
    for (const id of ids) this.heard(id);
    const leaderTerm = await this.#confirmAndAwaitExpiries(ids);
    for (;;) {
      // Renew in the same turn as the check, so that any later checkpoint has the new deadline.
      const ttls = ids.map((id) => this.#renew(leaderTerm, id));
      const recorded = ids.filter((id) => leaderTerm.checkpointer?.mustClear(id));
      if (recorded.length === 0) return ttls;
      await leaderTerm.checkpointer?.clear(recorded);
      await this.#awaitExpiries(leaderTerm, ids);
    }
  }

  /**
   * The milliseconds that each lease has left without a renewal: 0 if it is about to expire, undefined if it does not
   * exist.
   * @throws {NotLeaderError} if this node is not the leader, or loses leadership meanwhile.
   */
  async timeLeft(ids: readonly Id[]): Promise<(number | undefined)[]> {
    const leaderTerm = await this.#confirmAndAwaitExpiries(ids);
    return ids.map((id) => {
      const info = this.#deps.terms(id);
      this.#takeOver(leaderTerm, id);
      const left = info && (leaderTerm.leases.get(id)?.at ?? Infinity) - leaderTerm.time.now();
      return info && left && Math.min(info.ttl, Math.max(0, left));
    });
  }

  /** Confirms leadership, then waits until none of these leases has an expiry in flight. */
  async #confirmAndAwaitExpiries(ids: readonly Id[]): Promise<LeaderTerm<Id>> {
    const term = await this.#deps.confirm();
    const leaderTerm = this.#leaderTerm;
    if (leaderTerm?.term !== term) throw this.#deps.notLeader();
    this.#begin(leaderTerm);
    await this.#awaitExpiries(leaderTerm, ids);
    return leaderTerm;
  }

  /** @throws {NotLeaderError} if the leader term has ended. */
  async #awaitExpiries(leaderTerm: LeaderTerm<Id>, ids: readonly Id[]): Promise<void> {
    for (;;) {
      if (this.#leaderTerm !== leaderTerm) throw this.#deps.notLeader();
      const pending = ids.flatMap((id) => leaderTerm.expiring.get(id) ?? []);
      if (pending.length === 0) break;
      await Promise.all(pending);
    }
  }

  /** @returns the lease's TTL, or 0 if the lease is gone. */
  #renew(leaderTerm: LeaderTerm<Id>, id: Id): number {
    const info = this.#deps.terms(id);
    if (info === undefined) return 0;
    let lease = leaderTerm.leases.get(id);
    if (lease === undefined) {
      lease = { id, epoch: 0, at: 0, slot: -1, checkpointAt: 0 };
      leaderTerm.leases.set(id, lease);
    }
    lease.epoch = info.epoch;
    lease.checkpointAt = leaderTerm.checkpointer?.idleAt(info.ttl) ?? Infinity;
    const at = leaderTerm.time.now() + info.ttl;
    // The expiry in flight may have no effect, and a checkpoint must not pair the new epoch with the old deadline.
    if (leaderTerm.expiring.has(id)) lease.at = at;
    else leaderTerm.deadlines.put(lease, at);
    return info.ttl;
  }

  #scheduleTick(leaderTerm: LeaderTerm<Id>): void {
    leaderTerm.timer = this.#deps.clock.setTimer(this.#options.beat, () => {
      // `stateChanged` is not called when the node stops.
      if (this.#deps.term() !== leaderTerm.term) {
        this.stateChanged();
        return;
      }
      const mayAct = leaderTerm.time.tick();
      this.#scheduleTick(leaderTerm);
      for (const callback of leaderTerm.onTick.splice(0)) callback();
      if (!mayAct || !leaderTerm.hasBegun) return;
      if (this.#searches) this.#searchSlice(leaderTerm);
      // Handle requests that have already arrived first.
      this.#deps.clock.defer(() => {
        if (this.#leaderTerm !== leaderTerm) return;
        this.#expireDue(leaderTerm);
        leaderTerm.checkpointer?.tick();
      });
    });
  }

  /** Searches one slice for new leases. Each is found after its command was sent, so its TTL never starts early. */
  #searchSlice(leaderTerm: LeaderTerm<Id>): void {
    const ids = (leaderTerm.search ??= this.#deps.ids()[Symbol.iterator]());
    for (let left = this.#options.slice; left > 0; left--) {
      const next = ids.next();
      if (next.done === true) {
        leaderTerm.search = undefined;
        return;
      }
      const known = leaderTerm.leases.get(next.value);
      if (known?.epoch !== this.#deps.terms(next.value)?.epoch) this.#renew(leaderTerm, next.value);
    }
  }

  #expireDue(leaderTerm: LeaderTerm<Id>): void {
    while (leaderTerm.batches < this.#options.expiriesInFlight) {
      const due = this.#takeDue(leaderTerm);
      if (due.length === 0) return;
      leaderTerm.batches++;
      const outcome = this.#expire(leaderTerm, due);
      for (const { id } of due) leaderTerm.expiring.set(id, outcome);
    }
  }

  #takeDue(leaderTerm: LeaderTerm<Id>): TrackedLease<Id>[] {
    const now = leaderTerm.time.now();
    const due: TrackedLease<Id>[] = [];
    for (
      let next = leaderTerm.deadlines.first;
      next !== undefined && next.at <= now;
      next = leaderTerm.deadlines.first
    ) {
      if (due.length >= this.#options.expiryBatch) break;
      const info = this.#deps.terms(next.id);
      if (info === undefined) forget(leaderTerm, next.id);
      // A command of the owner was written without going through this service.
      else if (info.epoch !== next.epoch) this.#renew(leaderTerm, next.id);
      else {
        leaderTerm.deadlines.remove(next);
        due.push(next);
      }
    }
    return due;
  }

  /** Writes the expiry of these leases, and gives those that survive a deadline again. It never rejects. */
  async #expire(leaderTerm: LeaderTerm<Id>, due: readonly TrackedLease<Id>[]): Promise<void> {
    const leases = due.map(({ id, epoch }) => ({ id, epoch }));
    const isApplied = await this.#writeExpiry(leaderTerm, { term: leaderTerm.term, leases });
    leaderTerm.batches--;
    for (const { id } of due) leaderTerm.expiring.delete(id);
    if (this.#leaderTerm !== leaderTerm) return;
    // A lease survives if a command preceded the expiry, or if nothing was appended. In the latter case it stays due.
    for (const lease of due)
      if (this.#deps.terms(lease.id) === undefined) forget(leaderTerm, lease.id);
      // A new lease may have reused the id.
      else if (isApplied || leaderTerm.leases.get(lease.id) !== lease) this.#renew(leaderTerm, lease.id);
      else leaderTerm.deadlines.put(lease, lease.at);
  }

  /** @returns whether the expiry was applied. If not, it was never appended, or the term has ended. */
  async #writeExpiry(leaderTerm: LeaderTerm<Id>, expiry: Expiry<Id>): Promise<boolean> {
    let mayBeAppended = false;
    while (this.#leaderTerm === leaderTerm) {
      try {
        await this.#deps.expire(expiry);
        return true;
      } catch (error) {
        mayBeAppended ||= !(error instanceof RaftError) || error.outcome === 'unknown';
      }
      if (!mayBeAppended || this.#leaderTerm !== leaderTerm) return false;
      await new Promise<void>((resolve) => leaderTerm.onTick.push(resolve));
    }
    return false;
  }
}

function forget<Id>(leaderTerm: LeaderTerm<Id>, id: Id): void {
  const lease = leaderTerm.leases.get(id);
  if (lease === undefined) return;
  leaderTerm.deadlines.remove(lease);
  leaderTerm.leases.delete(id);
}
