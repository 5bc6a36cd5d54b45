import { RaftError } from '@lolraft/raft-core';

/** A lease gets a checkpoint after this fraction of its TTL without a renewal. Clients renew after a third. */
const IDLE_FRACTION = 0.6;
/** How long a lease's owner has to find a new leader. Capped by the TTL. */
const GRACE_MS = 5_000;
/**
 * The maximum interval between clock updates while checkpoints exist. A leader crash loses up to this much clock time.
 */
const CLOCK_INTERVAL_MS = 5_000;
/** The most checkpoints that one command sets, and the most that it clears. */
const BATCH_SIZE = 1_024;
/** Leases that are checked in one turn of the event loop. */
const SCAN_SLICE = 16_384;
/** The maximum number of commands that `flush` writes. */
const MAX_FLUSH_COMMANDS = 64;

/** A checkpoint command. It must have no effect if its entry has a term other than `term`. */
export interface LeaseCheckpoints<Id> {
  readonly term: number;
  /** The new value of the lease clock, in milliseconds. */
  readonly clock: number;
  /** Deadlines on the lease clock. Each must have no effect on a lease of another epoch. */
  readonly leases: readonly { readonly id: Id; readonly epoch: number; readonly deadline: number }[];
  /** Leases that lose their checkpoints. */
  readonly cleared: readonly Id[];
}

/** The checkpoints in the replicated state, as of the last command that was applied here. */
export interface CheckpointDeps<Id> {
  /** Whether new checkpoints may be written. Default: true. */
  isEnabled?(): boolean;
  /** Whether the state has this lease, and its renewals come to this group. */
  isRenewedHere(id: Id, epoch: number): boolean;
  isEmpty(): boolean;
  clock(): number;
  /** The deadline in a lease's checkpoint. Undefined if it has none. */
  deadline(id: Id): number | undefined;
  /** Proposes the command on this node, without forwarding. Resolves when this node has applied it. */
  write(checkpoints: LeaseCheckpoints<Id>): Promise<void>;
}

/** A lease in the leader's memory. Times are those of `CheckpointTerm.now`. */
export interface TimedLease<Id> {
  readonly id: Id;
  readonly epoch: number;
  /** The lease's deadline. */
  readonly at: number;
  /** The time from which the lease needs a checkpoint. */
  checkpointAt: number;
}

/** One term of this node as the leader. */
export interface CheckpointTerm<Id> {
  readonly term: number;
  readonly leases: ReadonlyMap<Id, TimedLease<Id>>;
  now(): number;
  /** Whether deadlines are being reset, so that some of them may be too early. */
  isResetting(): boolean;
}

/**
 * Records deadlines in the log during one term, so that the next leader does not restart the TTL of idle leases.
 *
 * The state has a **lease clock**, which counts the time during which a leader could accept renewals. A **checkpoint**
 * is a deadline on that clock. So an idle lease is written once, and one small command counts down all leases. A lease
 * gets a checkpoint if it has been idle for long, or, because terms may be too short for that, if it was not renewed
 * since the leader changed. One command is in flight at a time. Only renewals and `flush` cause more than one per
 * tick.
 *
 * This preserves the guarantee of `LeaseKeeper`:
 *
 * - A checkpoint minus the clock is at least the time that remained when the last command was created. The next leader
 *   counts that time from a later moment.
 * - A renewal is acknowledged only while `mustClear` is false. So every checkpoint that the log has or will have was
 *   created after the last acknowledged renewal, from a deadline that includes it.
 * - A checkpoint in flight, or of unknown outcome, counts as written until a later command is applied.
 * - A checkpoint of an earlier term is applied before this leader is confirmed, or has no effect.
 */
export class Checkpointer<Id> {
  readonly #deps: CheckpointDeps<Id>;
  readonly #term: CheckpointTerm<Id>;
  readonly #startedAt: number;
  /** The lease clock minus `now`. */
  readonly #offset: number;
  /** Leases with a checkpoint that may still be applied. */
  readonly #undecided = new Set<Id>();
  readonly #toClear = new Set<Id>();
  #scan: Iterator<TimedLease<Id>> | undefined;
  #writing: Promise<void> | undefined;
  #clockWrittenAt: number;

  /** Leadership must be confirmed first, so that the state includes all commands of earlier terms. */
  constructor(deps: CheckpointDeps<Id>, term: CheckpointTerm<Id>) {
    this.#deps = deps;
    this.#term = term;
    this.#startedAt = term.now();
    this.#clockWrittenAt = this.#startedAt;
    this.#offset = deps.clock() - this.#startedAt;
  }

  /**
   * The deadline of a lease from an earlier term. Its owner gets a grace period to find this leader. Across all
   * elections, a checkpoint is extended by at most one grace period, so frequent elections cannot keep a lease alive.
   */
  inheritedDeadline(id: Id, ttl: number): number {
    const now = this.#term.now();
    const recorded = this.#deps.deadline(id);
    if (recorded === undefined) return now + ttl;
    const deadline = recorded - this.#offset;
    const grace = Math.min(ttl, GRACE_MS);
    return Math.min(now + ttl, Math.max(deadline, Math.min(now, deadline) + grace));
  }

  /**
   * When a lease renewed now will need a checkpoint. Never if its TTL is within the grace period: that gains nothing.
   */
  idleAt(ttl: number): number {
    return ttl <= GRACE_MS ? Infinity : this.#term.now() + ttl * IDLE_FRACTION;
  }

  /** Whether a renewal of the lease has to wait for `clear`. */
  mustClear(id: Id): boolean {
    return this.#undecided.has(id) || this.#deps.deadline(id) !== undefined;
  }

  /**
   * Resolves after the next command, which may not include these leases: check `mustClear` again.
   * @throws {RaftError} if that command fails.
   */
  clear(ids: readonly Id[]): Promise<void> {
    for (const id of ids) this.#toClear.add(id);
    return this.#writing ?? this.#write([]);
  }

  /** Writes the checkpoints and the clock update that are due. Call it on each tick. */
  tick(): void {
    if (this.#writing !== undefined) return;
    const now = this.#term.now();
    const due = this.#nextDue(now);
    // The interval doubles from the start of the term, so that a short term counts too.
    const interval = Math.min(CLOCK_INTERVAL_MS, this.#clockWrittenAt - this.#startedAt);
    const isClockDue = !this.#deps.isEmpty() && now - this.#clockWrittenAt >= interval;
    // After a failure the same leases are still due, and a later tick writes them.
    if (due.length > 0 || isClockDue) this.#write(due).catch(() => undefined);
  }

  /**
   * Writes the clock, and checkpoints for the leases that have none, before the leadership is handed over.
   * @throws {RaftError} if a command fails.
   */
  async flush(): Promise<void> {
    this.#scan = undefined;
    for (let left = MAX_FLUSH_COMMANDS; left > 0; left--) if (await this.#flushSlice()) return;
  }

  /** @returns whether the scan is complete. */
  async #flushSlice(): Promise<boolean> {
    while (this.#writing !== undefined) await this.#writing;
    const due = this.#nextDue(Infinity);
    const isComplete = this.#scan === undefined;
    if (due.length > 0 || !this.#deps.isEmpty()) await this.#write(due);
    return isComplete;
  }

  /** Continues the scan of all leases for one slice, or until a command is full. */
  #nextDue(now: number): TimedLease<Id>[] {
    if (this.#deps.isEnabled?.() === false || this.#term.isResetting()) return [];
    const scan = (this.#scan ??= this.#term.leases.values());
    const due: TimedLease<Id>[] = [];
    for (let left = SCAN_SLICE; left > 0 && due.length < BATCH_SIZE; left--) {
      const next = scan.next();
      if (next.done === true) {
        this.#scan = undefined;
        break;
      }
      const lease = next.value;
      if (lease.checkpointAt > now) continue;
      const { id, epoch } = lease;
      if (this.#deps.deadline(id) === undefined && this.#deps.isRenewedHere(id, epoch)) due.push(lease);
      else lease.checkpointAt = Infinity;
    }
    return due;
  }

  /** Writes one checkpoint command. No other may be in flight. */
  #write(due: readonly TimedLease<Id>[]): Promise<void> {
    const now = this.#term.now();
    const cleared: Id[] = [];
    for (const id of this.#toClear) {
      if (cleared.length === BATCH_SIZE) break;
      this.#toClear.delete(id);
      if (this.mustClear(id)) cleared.push(id);
    }
    // `now` goes back after a stall, and the clock cannot go below 0. The time that is left must stay the same.
    const clock = Math.max(0, now + this.#offset);
    // The deadlines and the clock are rounded in favour of the lease.
    const leases = due.map(({ id, epoch, at }) => ({ id, epoch, deadline: Math.max(0, Math.ceil(clock + at - now)) }));
    const added = due.flatMap(({ id }) => (this.#undecided.has(id) ? [] : id));
    for (const id of added) this.#undecided.add(id);
    this.#writing = this.#deps
      .write({ term: this.#term.term, clock: Math.floor(clock), leases, cleared })
      .then(
        () => {
          // Entries are applied in order, so all earlier commands are decided too.
          this.#undecided.clear();
          this.#clockWrittenAt = now;
        },
        (error: unknown) => {
          // Otherwise renewals would need a log write, which could fail too, for example on a full disk.
          if (error instanceof RaftError && error.outcome === 'not_applied')
            for (const id of added) this.#undecided.delete(id);
          throw error;
        },
      )
      .finally(() => {
        this.#writing = undefined;
      });
    return this.#writing;
  }
}
