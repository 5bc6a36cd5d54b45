import { type Clock, RaftError, type Timer } from '@lolraft/raft-core';
import { AttentiveTime } from './attentive-time.js';
import { Checkpointer, type CheckpointSite } from './checkpointer.js';
import { Deadlines } from './deadlines.js';
import { DEFAULT_KEEPER_OPTIONS, type KeeperOptions } from './keeper-options.js';

/** A lease, as the replicated state has it: a session, say, or whatever else lives only as long as its owner shows up. */
export interface LeaseTerms {
  /** Changes with each command of the owner: an expiry that was decided before has no effect. */
  readonly epoch: number;
  /** Milliseconds that it lives after a sign of life. */
  readonly ttl: number;
}

/** What the log is asked to decide. Under another term than this one it must have no effect, nor on a lease of another epoch. */
export interface Expiry<Id> {
  readonly term: number;
  readonly leases: readonly { readonly id: Id; readonly epoch: number }[];
}

/** What a keeper needs of its node. */
export interface KeeperSite<Id> {
  readonly clock: Clock;
  /** As of the last command that was applied here; undefined: there is no such lease. */
  terms(id: Id): LeaseTerms | undefined;
  /** All leases as of the call: commands may be applied meanwhile. */
  ids(): Iterable<Id>;
  /** The term in which this node leads, as far as it knows. */
  term(): number | undefined;
  /** See `Leadership.confirm`. */
  confirm(): Promise<number>;
  notLeader(): RaftError;
  /** Through the log, here and not at another leader. Resolves when it is applied here. */
  expire(expiry: Expiry<Id>): Promise<void>;
  /**
   * Without checkpoints, each new leader gives every lease its full time. With them, only `keepAlive` may renew, or a
   * command that changes the lease's epoch and clears its checkpoint.
   */
  readonly checkpoints?: CheckpointSite<Id>;
}

interface Kept<Id> {
  readonly id: Id;
  /** The lease's epoch when it was last heard of. */
  epoch: number;
  at: number;
  slot: number;
  checkpointAt: number;
}

/** What is known under one leadership: nothing of it outlives that. */
class Reign<Id> {
  readonly term: number;
  /** Whether the leadership is confirmed, and the leases are taken over. */
  hasBegun = false;
  checkpointer: Checkpointer<Id> | undefined;
  readonly leases = new Map<Id, Kept<Id>>();
  readonly deadlines = new Deadlines<Kept<Id>>();
  /** What the log decides about just now; resolves when that is known, or when this reign is over. */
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
 * Knows, while this node leads, which leases still live, and expires the others. Signs of life are kept in its
 * memory; only expiries and checkpoints are entries of the log.
 *
 * **Promise.** A client that was answered a time to live counts it from the moment before it *sent* that request. Its lease does not end before
 * that time is over, unless somebody closes it. Whatever takes longer than it should makes an expiry later, never earlier:
 *
 * - *At the leader that answered.* The deadline is the moment at which the request was worked on, plus the time to live: later than what the client counts
 *   from. Each sign of life gives the full time from then on, and stalls are added to it (`AttentiveTime`).
 * - *A deposed leader that does not know it* may decide to expire a lease which has given signs of life to its successor. Its entry can be committed
 *   only if the successor has it in its log below the first entry of its own term. The successor answers a sign of life only when it has applied
 *   an entry of its own term: by then the lease is gone there too, and the answer says so. Otherwise the entry is overwritten and never applied.
 * - *A successor* gives every lease its full time from when it has confirmed its leadership, or later. What its predecessors have answered, they
 *   have confirmed as leaders first; the votes that made the successor leader came after that, and its confirmation after those.
 *   A lease with a checkpoint gets less: see `Checkpointer` for why that is enough.
 * - *Elected again in a later term*, the node has forgotten everything that it knew as a leader before, and is its own successor. An expiry that was
 *   decided in the former term and appended only now names that term, and the machine refuses it.
 * - *A command of the lease's owner* that is in the log before the expiry has changed the lease's epoch, and the machine refuses the expiry.
 * - *In flight*: once an expiry is on its way, nothing can take it back, so a sign of life is not answered before its outcome is known. Where a write
 *   fails and may have been appended all the same, the expiry is written again until one is applied: then, the log being in order, all former ones are decided
 *   too.
 * - *A stall* of this process breaks nothing of this, since no deadline comes earlier by it. But a client that was not heard for no fault of its
 *   own should not lose its lease: after a stall what has come in is heard first, and all have that much more time.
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

  /** Leases that have a deadline here, or are about to end. */
  get size(): number {
    return this.#reign?.leases.size ?? 0;
  }

  /** Whether expiries are decided here. */
  get hasBegun(): boolean {
    return this.#reign?.hasBegun ?? false;
  }

  /** Stalls that were noticed in this leadership, in milliseconds. */
  get stoodStill(): number {
    return this.#reign?.time.stoodStill ?? 0;
  }

  /** Told of each change of role, term or leader. */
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

  /** Until it succeeds or this leadership is over; the next beat tries again. */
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

  /** In slices, so that a million of them do not hold the loop; those that come or go meanwhile are told of. */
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

  /** The state has another lease. */
  begun(id: Id): void {
    this.heard(id);
  }

  /** The state does not have it any more. */
  ended(id: Id): void {
    if (this.#reign !== undefined) forget(this.#reign, id);
  }

  /** Another state has taken the place of the former one. */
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

  /** A sign of life: a request of the lease's owner is worked on. */
  heard(id: Id): void {
    const reign = this.#reign;
    if (reign?.hasBegun === true) this.#prolong(reign, id);
  }

  /** A command was the service's own, and no sign of life: the epoch has moved, and the deadline stays. */
  wasOwn(id: Id): void {
    const kept = this.#reign?.leases.get(id);
    const terms = this.#site.terms(id);
    if (kept !== undefined && terms !== undefined) kept.epoch = terms.epoch;
  }

  /**
   * Signs of life that are answered.
   * @returns of each lease how long it lives at least from before the request was sent (milliseconds); 0: it is gone.
   * @throws {NotLeaderError} also where leadership was lost meanwhile.
   * @throws {RaftError} if a checkpoint cannot be cleared.
   */
  async keepAlive(ids: readonly Id[]): Promise<number[]> {
    // Already now: whether the client is well does not depend on whether we lead.
    for (const id of ids) this.heard(id);
    const reign = await this.#decided(ids);
    for (;;) {
      // In one turn with the check: a checkpoint that is made later has the new deadline.
      const ttls = ids.map((id) => this.#prolong(reign, id));
      const recorded = ids.filter((id) => reign.checkpointer?.mustClear(id));
      if (recorded.length === 0) return ttls;
      await reign.checkpointer?.clear(recorded);
      await this.#expiriesDecided(reign, ids);
    }
  }

  /**
   * How long leases still live, in milliseconds, if nothing is heard of them: 0 where one is about to end, and undefined where there is none.
   * @throws {NotLeaderError} also where leadership was lost meanwhile.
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

  /** Once it is sure that this node has led after the call, and no expiry of these is on its way. */
  async #decided(ids: readonly Id[]): Promise<Reign<Id>> {
    const term = await this.#site.confirm();
    const reign = this.#reign;
    if (reign?.term !== term) throw this.#site.notLeader();
    this.#begin(reign);
    await this.#expiriesDecided(reign, ids);
    return reign;
  }

  /** @throws {NotLeaderError} if this leadership is over. */
  async #expiriesDecided(reign: Reign<Id>, ids: readonly Id[]): Promise<void> {
    for (;;) {
      if (this.#reign !== reign) throw this.#site.notLeader();
      const pending = ids.flatMap((id) => reign.expiring.get(id) ?? []);
      if (pending.length === 0) break;
      await Promise.all(pending);
    }
  }

  /** @returns the lease's time to live; 0 where it is gone. */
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
      // Nobody tells of the end of the node.
      if (this.#site.term() !== reign.term) {
        this.stateChanged();
        return;
      }
      const mayAct = reign.time.beat();
      this.#beatLater(reign);
      for (const go of reign.onBeat.splice(0)) go();
      if (!mayAct || !reign.hasBegun) return;
      // What has come in by now is heard first.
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
      // A command of its owner that was written past this service.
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
    // Those that are still there: a command came before, or nothing was appended. The latter are due as before.
    for (const kept of due)
      if (this.#site.terms(kept.id) === undefined) forget(reign, kept.id);
      // Another lease may have got its id.
      else if (isDecided || reign.leases.get(kept.id) !== kept) this.#prolong(reign, kept.id);
      else reign.deadlines.put(kept, kept.at);
  }

  /** @returns whether the machine has decided; otherwise nothing of it is in the log, or this reign is over. */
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
