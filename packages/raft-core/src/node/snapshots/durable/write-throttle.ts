import type { Progress } from '../../../consensus/replication/progress.js';
import { type CatchUp, catchUpOf, retentionUsed } from '../../../consensus/snapshots/catch-up.js';
import { awaitsExport } from '../../../consensus/snapshots/snapshot-offers.js';
import type { CompactionOptions } from '../compaction-options.js';
import type { SnapshotDeps } from '../deps.js';

/** Throttling begins when a follower needs this fraction of the log that is retained for it at most. */
const THRESHOLD = 1 / 2;
/** The bytes by which the log may then grow for each byte of the follower's progress. */
const WRITE_SHARE = 1 / 2;

/** A follower at the last check. */
interface Sample extends CatchUp {
  /** The bytes of the log after `index`. */
  readonly backlog: number;
  /** The bytes that may be written without a delay. */
  readonly credit: number;
  readonly progressAt: number;
  /** A round ends when the follower has the entry that was the last one at its start. */
  readonly round: { readonly lastIndex: number; readonly begunAt: number };
}

/**
 * Delays a leader's writes while they outrun a follower that needed a snapshot, so that it catches up before its
 * entries are dropped. A minority must not stop the group: a write waits for one heartbeat interval at most, and never
 * for a follower that has stalled.
 */
export class WriteThrottle {
  readonly #deps: SnapshotDeps;
  readonly #samples = new WeakMap<Progress, Sample>();
  /** When the queued writes are released. Undefined if none are delayed. */
  #releaseAt: number | undefined;
  #deadline = Infinity;

  constructor(deps: SnapshotDeps) {
    this.#deps = deps;
  }

  get deadline(): number {
    return this.#deadline;
  }

  tick(now: number): void {
    if (now >= this.#deadline) this.#deadline = Infinity;
  }

  /** Whether the queued writes must wait. If not, the caller proposes them. */
  delays(options: CompactionOptions, exporting: CatchUp | undefined): boolean {
    const { state } = this.#deps.consensus;
    const now = this.#deps.clock.now();
    let isAhead = false;
    for (const p of state.leadership?.peers.values() ?? []) {
      const isWaiting = awaitsExport(state, p) && now - p.lastContact < state.options.electionTimeoutMax;
      const catchUp = catchUpOf(state, p) ?? (isWaiting ? exporting : undefined);
      const used = catchUp === undefined ? Infinity : retentionUsed(state, catchUp, options);
      if (catchUp === undefined || used > 1) this.#samples.delete(p);
      else if ((used > THRESHOLD || this.#samples.has(p)) && this.#updateCredit(p, catchUp, now) < 0) isAhead = true;
    }
    const releaseAt = this.#releaseAt ?? now + state.options.heartbeatInterval;
    this.#releaseAt = isAhead && now < releaseAt ? releaseAt : undefined;
    this.#deadline = this.#releaseAt ?? Infinity;
    return this.#releaseAt !== undefined;
  }

  #updateCredit(p: Progress, catchUp: CatchUp, now: number): number {
    const { log, options } = this.#deps.consensus.state;
    const backlog = log.bytesAfter(catchUp.index);
    const round = { lastIndex: log.lastIndex, begunAt: now };
    const last = this.#samples.get(p) ?? { ...catchUp, backlog, credit: 0, progressAt: -Infinity, round };
    const endsRound = p.matchIndex >= last.round.lastIndex;
    // A distant follower never reaches the commit index under load, so a short round counts as caught up.
    if (endsRound && now - last.round.begunAt < options.electionTimeoutMax) {
      this.#samples.delete(p);
      return 0;
    }
    const replicated = log.bytesAfter(Math.max(last.index, log.baseIndex)) - backlog;
    const written = Math.max(0, backlog + replicated - last.backlog);
    // `copied` begins again at 0 when the fetch follows the export.
    const progress = replicated + Math.max(0, catchUp.copied - last.copied);
    const progressAt = progress > 0 ? now : last.progressAt;
    const isStalled = now - progressAt >= options.electionTimeoutMax;
    const credit = isStalled ? 0 : last.credit + WRITE_SHARE * progress - written;
    this.#samples.set(p, { ...catchUp, backlog, credit, progressAt, round: endsRound ? round : last.round });
    return credit;
  }
}
