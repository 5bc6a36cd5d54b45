import { type Clock, RaftError, type Timer } from '@lolraft/raft-core';
import { AttentiveTime } from './attentive-time.js';
import { Checkpointer, type CheckpointSite } from './checkpointer.js';
import { Deadlines } from './deadlines.js';
import { DEFAULT_KEEPER_OPTIONS, type KeeperOptions } from './keeper-options.js';

/** A lease in the replicated state: a session, or anything else that lives only while its owner renews it. */
export interface LeaseTerms {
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
export interface KeeperSite<Id> {
  readonly clock: Clock;
  /** The lease as of the last locally applied command, or undefined if it does not exist. */
  terms(id: Id): LeaseTerms | undefined;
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
  readonly checkpoints?: CheckpointSite<Id>;
}

interface Kept<Id> {
  readonly id: Id;
  /** The lease's last known epoch. */
  epoch: number;
  at: number;
  slot: number;
  checkpointAt: number;
}

/** The state of one leader term. It is discarded when the term ends. */
class Reign<Id> {
  readonly term: number;
  /** Whether leadership is confirmed and the takeover of leases has started. */
  hasBegun = false;
  checkpointer: Checkpointer<Id> | undefined;
  readonly leases = new Map<Id, Kept<Id>>();
  readonly deadlines = new Deadlines<Kept<Id>>();
  /** Leases with an expiry in flight. Each promise resolves when the outcome is known or the term ends. */
  readonly expiring = new Map<Id, Promise<void>>();
  readonly time: AttentiveTime;
  batches = 0;
  /** Calls of `replaced` that have not reached every lease yet. */
  resets = 0;
  timer: Timer | undefined;
  readonly onBeat: (() => void)[] = [];

  constructor(term: number, time: AttentiveTime) {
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
 *   later than the client's deadline. Each keep-alive restarts the TTL, and stalls extend it (`AttentiveTime`).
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
  readonly #site: KeeperSite<Id>;
  readonly #options: KeeperOptions;
  #reign: Reign<Id> | undefined;
  #isClosed = false;

  constructor(site: KeeperSite<Id>, options: Partial<KeeperOptions> = {}) {
    this.#site = site;
    this.#options = { ...DEFAULT_KEEPER_OPTIONS, ...options };
  }

  /** The number of tracked leases, including those with an expiry in flight. */
  get size(): number {
    return this.#reign?.leases.size ?? 0;
  }

  /** Whether this node has confirmed its leadership and expires leases. */
  get hasBegun(): boolean {
    return this.#reign?.hasBegun ?? false;
  }

  /** The total stall time detected in this leader term, in milliseconds. */
  get stoodStill(): number {
    return this.#reign?.time.stoodStill ?? 0;
  }

  /** Call after each change of role, term or leader. */
  stateChanged(): void {
    const term = this.#isClosed ? undefined : this.#site.term();
    if (term === this.#reign?.term) return;
    this.#end();
    if (term === undefined) return;
    const reign = new Reign<Id>(term, new AttentiveTime(this.#site.clock, this.#options));
    this.#reign = reign;
    this.#beatLater(reign);
    this.#confirm(reign);
  }

  close(): void {
    this.#isClosed = true;
    this.#end();
  }

  #end(): void {
    const reign = this.#reign;
    if (reign === undefined) return;
    this.#reign = undefined;
    reign.timer?.cancel();
    for (const go of reign.onBeat.splice(0)) go();
  }

  /** Confirms leadership, retrying on the next tick until it succeeds or the term ends. */
  #confirm(reign: Reign<Id>): void {
    this.#site.confirm().then(
      (term) => {
        if (this.#reign === reign && term === reign.term) this.#begin(reign);
      },
      () => {
        reign.onBeat.push(() => {
          if (this.#reign === reign && !reign.hasBegun) this.#confirm(reign);
        });
      },
    );
  }

  #begin(reign: Reign<Id>): void {
    if (reign.hasBegun) return;
    reign.hasBegun = true;
    const { checkpoints } = this.#site;
    const { term, leases, time } = reign;
    const view = { term, leases, now: () => time.now(), isResetting: () => reign.resets > 0 };
    reign.checkpointer = checkpoints && new Checkpointer(checkpoints, view);
    this.#keepAll(reign, this.#site.ids()[Symbol.iterator](), (id) => this.#takeOver(reign, id));
  }

  /**
   * Works in slices, so that a million leases do not block the event loop. Leases created or removed meanwhile are
   * reported through `begun` and `ended`.
   */
  #keepAll(reign: Reign<Id>, ids: Iterator<Id>, keep: (id: Id) => void): void {
    for (let left = this.#options.slice; left > 0; left--) {
      const next = ids.next();
      if (next.done === true) return;
      keep(next.value);
    }
    this.#site.clock.defer(() => {
      if (this.#reign === reign) this.#keepAll(reign, ids, keep);
    });
  }

  /** Gives a lease of a former term its deadline, unless it has one. */
  #takeOver(reign: Reign<Id>, id: Id): void {
    const terms = this.#site.terms(id);
    if (terms === undefined || reign.leases.has(id)) return;
    const now = reign.time.now();
    const kept = { id, epoch: terms.epoch, at: 0, slot: -1, checkpointAt: now };
    reign.leases.set(id, kept);
    reign.deadlines.put(kept, reign.checkpointer?.inheritedDeadline(id, terms.ttl) ?? now + terms.ttl);
  }

  /**
   * Records the time that leases have left. Call it before the leadership is handed over.
   * @throws {RaftError} if a write fails. The next leader then gives leases more time.
   */
  async checkpoint(): Promise<void> {
    await this.#reign?.checkpointer?.flush();
  }

  /** Call when a lease was added to the state. */
  begun(id: Id): void {
    this.heard(id);
  }

  /** Call when a lease was removed from the state. */
  ended(id: Id): void {
    if (this.#reign !== undefined) forget(this.#reign, id);
  }

  /** Call when the entire state was replaced. */
  replaced(): void {
    const reign = this.#reign;
    if (reign?.hasBegun !== true) return;
    for (const id of [...reign.leases.keys()]) if (this.#site.terms(id) === undefined) forget(reign, id);
    reign.resets++;
    this.#keepAll(reign, this.#idsToReset(reign), (id) => this.#prolong(reign, id));
  }

  *#idsToReset(reign: Reign<Id>): Generator<Id, void, undefined> {
    yield* this.#site.ids();
    reign.resets--;
  }

  /** Renews a lease in memory. Call when handling a request from its owner. */
  heard(id: Id): void {
    const reign = this.#reign;
    if (reign?.hasBegun === true) this.#prolong(reign, id);
  }

  /** Call after a command that the service wrote itself. Records the new epoch without renewing the lease. */
  wasOwn(id: Id): void {
    const kept = this.#reign?.leases.get(id);
    const terms = this.#site.terms(id);
    if (kept !== undefined && terms !== undefined) kept.epoch = terms.epoch;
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
    const reign = await this.#decided(ids);
    for (;;) {
      // Renew in the same turn as the check, so that any later checkpoint has the new deadline.
      const ttls = ids.map((id) => this.#prolong(reign, id));
      const recorded = ids.filter((id) => reign.checkpointer?.mustClear(id));
      if (recorded.length === 0) return ttls;
      await reign.checkpointer?.clear(recorded);
      await this.#expiriesDecided(reign, ids);
    }
  }

  /**
   * The milliseconds that each lease has left without a renewal: 0 if it is about to expire, undefined if it does not
   * exist.
   * @throws {NotLeaderError} if this node is not the leader, or loses leadership meanwhile.
   */
  async timeLeft(ids: readonly Id[]): Promise<(number | undefined)[]> {
    const reign = await this.#decided(ids);
    return ids.map((id) => {
      const terms = this.#site.terms(id);
      this.#takeOver(reign, id);
      const left = terms && (reign.leases.get(id)?.at ?? Infinity) - reign.time.now();
      return terms && left && Math.min(terms.ttl, Math.max(0, left));
    });
  }

  /** Confirms leadership, then waits until none of these leases has an expiry in flight. */
  async #decided(ids: readonly Id[]): Promise<Reign<Id>> {
    const term = await this.#site.confirm();
    const reign = this.#reign;
    if (reign?.term !== term) throw this.#site.notLeader();
    this.#begin(reign);
    await this.#expiriesDecided(reign, ids);
    return reign;
  }

  /** @throws {NotLeaderError} if the leader term has ended. */
  async #expiriesDecided(reign: Reign<Id>, ids: readonly Id[]): Promise<void> {
    for (;;) {
      if (this.#reign !== reign) throw this.#site.notLeader();
      const pending = ids.flatMap((id) => reign.expiring.get(id) ?? []);
      if (pending.length === 0) break;
      await Promise.all(pending);
    }
  }

  /** @returns the lease's TTL, or 0 if the lease is gone. */
  #prolong(reign: Reign<Id>, id: Id): number {
    const terms = this.#site.terms(id);
    if (terms === undefined) return 0;
    let kept = reign.leases.get(id);
    if (kept === undefined) {
      kept = { id, epoch: 0, at: 0, slot: -1, checkpointAt: 0 };
      reign.leases.set(id, kept);
    }
    kept.epoch = terms.epoch;
    kept.checkpointAt = reign.checkpointer?.idleAt(terms.ttl) ?? Infinity;
    const at = reign.time.now() + terms.ttl;
    // The expiry in flight may have no effect, and a checkpoint must not pair the new epoch with the old deadline.
    if (reign.expiring.has(id)) kept.at = at;
    else reign.deadlines.put(kept, at);
    return terms.ttl;
  }

  #beatLater(reign: Reign<Id>): void {
    reign.timer = this.#site.clock.setTimer(this.#options.beat, () => {
      // `stateChanged` is not called when the node stops.
      if (this.#site.term() !== reign.term) {
        this.stateChanged();
        return;
      }
      const mayAct = reign.time.beat();
      this.#beatLater(reign);
      for (const go of reign.onBeat.splice(0)) go();
      if (!mayAct || !reign.hasBegun) return;
      // Handle requests that have already arrived first.
      this.#site.clock.defer(() => {
        if (this.#reign !== reign) return;
        this.#expireDue(reign);
        reign.checkpointer?.beat();
      });
    });
  }

  #expireDue(reign: Reign<Id>): void {
    while (reign.batches < this.#options.expiriesInFlight) {
      const due = this.#takeDue(reign);
      if (due.length === 0) return;
      reign.batches++;
      const outcome = this.#expire(reign, due);
      for (const { id } of due) reign.expiring.set(id, outcome);
    }
  }

  #takeDue(reign: Reign<Id>): Kept<Id>[] {
    const now = reign.time.now();
    const due: Kept<Id>[] = [];
    for (let next = reign.deadlines.first; next !== undefined && next.at <= now; next = reign.deadlines.first) {
      if (due.length >= this.#options.expiryBatch) break;
      const terms = this.#site.terms(next.id);
      if (terms === undefined) forget(reign, next.id);
      // A command of the owner was written without going through this service.
      else if (terms.epoch !== next.epoch) this.#prolong(reign, next.id);
      else {
        reign.deadlines.remove(next);
        due.push(next);
      }
    }
    return due;
  }

  /** Never rejects. */
  async #expire(reign: Reign<Id>, due: readonly Kept<Id>[]): Promise<void> {
    const leases = due.map(({ id, epoch }) => ({ id, epoch }));
    const isDecided = await this.#decide(reign, { term: reign.term, leases });
    reign.batches--;
    for (const { id } of due) reign.expiring.delete(id);
    if (this.#reign !== reign) return;
    // A lease survives if a command preceded the expiry, or if nothing was appended. In the latter case it stays due.
    for (const kept of due)
      if (this.#site.terms(kept.id) === undefined) forget(reign, kept.id);
      // A new lease may have reused the id.
      else if (isDecided || reign.leases.get(kept.id) !== kept) this.#prolong(reign, kept.id);
      else reign.deadlines.put(kept, kept.at);
  }

  /** @returns whether the expiry was applied. If not, it was never appended, or the term has ended. */
  async #decide(reign: Reign<Id>, expiry: Expiry<Id>): Promise<boolean> {
    let mayBeAppended = false;
    while (this.#reign === reign) {
      try {
        await this.#site.expire(expiry);
        return true;
      } catch (error) {
        mayBeAppended ||= !(error instanceof RaftError) || error.outcome === 'unknown';
      }
      if (!mayBeAppended || this.#reign !== reign) return false;
      await new Promise<void>((resolve) => reign.onBeat.push(resolve));
    }
    return false;
  }
}

function forget<Id>(reign: Reign<Id>, id: Id): void {
  const kept = reign.leases.get(id);
  if (kept === undefined) return;
  reign.deadlines.remove(kept);
  reign.leases.delete(id);
}
