import type { Stepwise } from '@lolraft/app/parts';
import { systemClock } from '@lolraft/raft-core';
import { TimeSlicer } from '@lolraft/raft-core/internal';
import type { LoggedChange } from '../../machine/history/chunk.js';
import type { History } from '../../machine/history/history.js';
import type { RetentionListener, Store } from '../../machine/state/store.js';
import { isReadError } from '../../machine/values/segment.js';
import { CompactionBoundary } from './compaction-boundary.js';
import type { CoverageLookup } from './coverage.js';
import { Cohort, type WatchedRange, Watch } from './cohort.js';
import type { WatchedRevision, WatchSink, WatchFilter } from './watch-sink.js';
import { WatchedChange } from './watched-change.js';

/** Cohorts that are behind stop at revisions that are multiples of this, so that they can merge there. */
const MILESTONE = 256;
/**
 * A step ends after the revision in which it reaches this much work. One unit of work is a change that is read, an
 * event that is delivered to a watch, or `UNIT_BYTES` of such events.
 */
const STEP_WORK = 4_096;
const UNIT_BYTES = 256;
/** The work of encoding one event, beside its bytes. */
const ENCODE_WORK = 4;
/** After this much work, a step pauses within its revision until the next turn of the event loop. */
const PAUSE_WORK = 2 * STEP_WORK;
/** The approximate size of an event without its key and values. */
const EVENT_BYTES = 32;
/** The time slice, after which the hub yields to the event loop. */
const SLICE_MS = 5;
/** For this long after a compaction, including one by retention, watches that were behind can still catch up. */
const KEEP_MS = 5_000;

/** The progress of one step of a cohort. */
class Step {
  /** The store's history; after a pause, that of an unchanging view. */
  history: History;
  /** The work since the step began. */
  work = 0;
  #pauseAt = PAUSE_WORK;
  #liveStore: Store | undefined;
  leases: Store['leases'];

  constructor(store: Store) {
    this.history = store.history;
    this.leases = store.leases;
    this.#liveStore = store;
  }

  /** @returns whether the step has to yield now. The changes that it has read stay valid meanwhile. */
  pauses(): boolean {
    if (this.work < this.#pauseAt) return false;
    this.#pauseAt = this.work + PAUSE_WORK;
    if (this.#liveStore !== undefined) ({ history: this.history, leases: this.leases } = this.#liveStore.clone());
    this.#liveStore = undefined;
    return true;
  }
}

/**
 * Serves all watches on one store, from the state that this node has applied.
 *
 * No events are queued. Changes are read from the store's history, once for each cohort of watches at the same
 * revision, which is usually the newest one. Under backpressure a watch leaves its cohort, and costs nothing until it
 * resumes. It then reads the history from its own position and at its own speed, until it catches up with the others.
 */
export class WatchHub {
  readonly #store: () => Store;
  readonly #keep: number;
  /** The cohorts by revision. Those that have waited longest come first. */
  readonly #cohorts = new Map<number, Cohort>();
  /** The step under way. Its cohort is not in `#cohorts`, so no watch joins it in the middle of a revision. */
  #current: { readonly cohort: Cohort; readonly step: Stepwise<void> } | undefined;
  /** Views of the store from before its last compactions, with the timers that free them. */
  readonly #views = new Map<Store, { readonly timer: NodeJS.Timeout; readonly unpin: () => void }>();
  /** Releases the files that the current step may read. */
  readonly #stepPins: (() => void)[] = [];
  /** The number of watches under backpressure, by their revision. */
  readonly #waiting = new Map<number, number>();
  /** A lower bound for the revisions of all watches that can continue. It saves a search on most writes. */
  #slowestBound = Infinity;
  /** The store before a compaction whose boundary is not recorded yet. */
  #uncompacted: Store | undefined;
  #boundary: CompactionBoundary | undefined;
  /** The watches that end at a revision, with their callbacks. */
  readonly #fenced = new Map<Watch, () => void>();
  /** The number of active watches. */
  #size = 0;
  #isScheduled = false;
  #isNewestsTurn = true;
  /** See `WatchedRevision`. */
  #serial = 0;

  /** Finds which changes this shard can deliver for keys that move. Undefined for a store without shards. */
  readonly coverage: CoverageLookup | undefined;

  /** @param keep How long compacted history stays available to watches that are behind (milliseconds). */
  constructor(store: () => Store, keep = KEEP_MS, coverage?: CoverageLookup) {
    this.#store = store;
    this.#keep = keep;
    this.coverage = coverage;
  }

  /** The store's revision. */
  get revision(): number {
    return this.#store().revision;
  }

  /**
   * The matching changes of the compacted revision, without previous values.
   * @returns undefined if the watch does not begin there, or the changes are unknown: a restart loses them.
   */
  boundary({ from, ...filter }: WatchFilter): WatchedRevision | undefined {
    const boundary = this.#knownBoundary;
    if (from !== boundary?.revision) return undefined;
    const changes = [...boundary.changes(this.#store(), filter)];
    return this.#revision(
      from,
      changes,
      changes.reduce((bytes, change) => bytes + bytesOf(change), 0),
    );
  }

  /** The oldest revision that `boundary` or `begin` can deliver. */
  get oldest(): number {
    return this.#knownBoundary?.revision ?? this.#store().compactRevision + 1;
  }

  get #knownBoundary(): CompactionBoundary | undefined {
    return CompactionBoundary.current(this.#store(), this.#boundary);
  }

  /** Begins a watch. Its sink is not called in this turn of the event loop. */
  begin(filter: WatchFilter, sink: WatchSink): Watch {
    const watch = new Watch(filter, sink);
    this.#size++;
    this.#store().beforeRetention(this.#retaining);
    const { compactRevision } = this.#store();
    if (filter.from > compactRevision) this.#join(watch);
    else {
      watch.startsCompacted = true;
      setImmediate(() => this.#cancelCompacted(watch, compactRevision));
    }
    return watch;
  }

  /** Cancels a watch that needs compacted history. Retained views serve only watches from before the compaction. */
  #cancelCompacted(watch: Watch, compactRevision: number): void {
    if (watch.hasEnded) return;
    this.#end(watch);
    watch.sink.compacted(compactRevision + 1);
  }

  /** Resumes a watch after backpressure. Does nothing if the watch is not waiting. */
  resume(watch: Watch): void {
    if (!isWaiting(watch)) return;
    this.#countWaiting(watch, -1);
    this.#join(watch);
  }

  #countWaiting({ revision }: Watch, change: 1 | -1): void {
    const count = (this.#waiting.get(revision) ?? 0) + change;
    if (count === 0) this.#waiting.delete(revision);
    else this.#waiting.set(revision, count);
  }

  /**
   * Ends the watch once its sink has taken all changes up to this revision. Another shard delivers the later ones.
   * @param onReached Called then, unless the watch ends earlier.
   */
  fence(watch: Watch, revision: number, onReached: () => void): void {
    watch.until = revision;
    this.#fenced.set(watch, onReached);
    this.#schedule();
  }

  /** Does nothing if it has ended. */
  end(watch: Watch): void {
    if (watch.hasEnded) return;
    if (isWaiting(watch)) this.#countWaiting(watch, -1);
    this.#end(watch);
    this.#leave(watch);
  }

  #end(watch: Watch): void {
    watch.hasEnded = true;
    this.#fenced.delete(watch);
    this.#size--;
  }

  /** Call it after the store has changed or was replaced. */
  changed(): void {
    this.#store().beforeRetention(this.#retaining);
    this.#keepBoundary();
    if (this.#cohorts.size > 0) this.#schedule();
  }

  /**
   * Call it before the store compacts history. Watches may be slightly behind, so a view keeps that history for them a
   * little longer.
   */
  compacting(): void {
    this.#keepBoundary();
    const store = this.#store().clone();
    this.#uncompacted = store;
    if (this.#size > 0) this.#keepView(store);
  }

  /**
   * The same for retention. A full history drops changes on every write, and a view makes the next writes copy pages.
   * So a view is kept only if a watch needs those changes and no other view has them.
   */
  readonly #retaining: RetentionListener = (store, revision) => {
    if (revision <= this.#slowestBound || store !== this.#store()) return;
    for (const view of this.#views.keys()) if (revision <= view.revision) return;
    if (this.#slowest() < revision) this.#keepView(store.clone());
  };

  #keepView(view: Store): void {
    this.#views.set(view, { timer: setTimeout(() => this.#dropView(view), this.#keep).unref(), unpin: view.pin() });
  }

  #dropView(view: Store): void {
    const kept = this.#views.get(view);
    if (kept === undefined) return;
    clearTimeout(kept.timer);
    this.#views.delete(view);
    if (this.#current === undefined) kept.unpin();
    else this.#stepPins.push(kept.unpin);
  }

  /** Frees the views that every watch has passed. */
  #releaseViews(): void {
    const slowest = this.#slowest();
    for (const view of this.#views.keys()) if (view.revision <= slowest) this.#dropView(view);
  }

  /** The lowest revision of the watches whose next changes still exist. */
  #slowest(): number {
    let oldest = this.#store().compactRevision;
    for (const { compactRevision } of this.#views.keys()) oldest = Math.min(oldest, compactRevision);
    let slowest = this.#current?.cohort.revision ?? Infinity;
    for (const revisions of [this.#cohorts.keys(), this.#waiting.keys()])
      for (const revision of revisions) if (revision >= oldest) slowest = Math.min(slowest, revision);
    this.#slowestBound = slowest;
    return slowest;
  }

  #keepBoundary(): void {
    const before = this.#uncompacted;
    this.#uncompacted = undefined;
    const { compactRevision } = this.#store();
    if (before !== undefined && before.compactRevision < compactRevision)
      this.#boundary = CompactionBoundary.of(before, compactRevision);
  }

  #join(watch: Watch): void {
    const revision = Math.min(watch.from - 1, this.revision);
    this.#slowestBound = Math.min(this.#slowestBound, revision);
    let cohort = this.#cohorts.get(revision);
    if (cohort === undefined) {
      cohort = new Cohort(revision);
      this.#cohorts.set(revision, cohort);
    }
    cohort.add(watch);
    if (revision < this.revision) this.#schedule();
  }

  #leave(watch: Watch): void {
    const cohort = watch.range?.cohort;
    if (cohort === undefined) return;
    cohort.remove(watch);
    if (cohort.size === 0 && this.#cohorts.get(cohort.revision) === cohort) this.#cohorts.delete(cohort.revision);
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    setImmediate(() => {
      this.#isScheduled = false;
      this.#work();
    });
  }

  #work(): void {
    const slicer = new TimeSlicer(systemClock(), { sliceMs: SLICE_MS });
    for (;;) {
      // A paused step must not outlive its watches: they end when their shard leaves, and its files are deleted.
      const isAbandoned = this.#current?.cohort.size === 0;
      if (this.#current === undefined) {
        const cohort = this.#next();
        if (cohort === undefined) break;
        this.#current = { cohort, step: this.#advance(cohort) };
        this.#stepPins.push(this.#store().pin());
      }
      if (isAbandoned || this.#current.step.next().done === true) {
        this.#current = undefined;
        for (const unpin of this.#stepPins.splice(0)) unpin();
      }
      if (this.#current === undefined && !slicer.isDue()) continue;
      this.#schedule();
      break;
    }
    for (const [watch, onReached] of this.#fenced) {
      if (watch.revision < watch.until) continue;
      this.end(watch);
      onReached();
    }
    if (this.#views.size > 0) this.#releaseViews();
  }

  /** Every second step goes to the newest cohort, so that it does not wait for those that are far behind. */
  #next(): Cohort | undefined {
    const { revision } = this;
    let chosen: Cohort | undefined;
    this.#isNewestsTurn = !this.#isNewestsTurn;
    for (const cohort of this.#cohorts.values()) {
      if (cohort.revision === revision || (chosen !== undefined && cohort.revision < chosen.revision)) continue;
      chosen = cohort;
      if (!this.#isNewestsTurn) break;
    }
    return chosen;
  }

  /** The store, or a view of it that still has what comes after this revision. */
  #storeFor(revision: number): Store {
    const store = this.#store();
    if (revision >= store.compactRevision) return store;
    for (const view of this.#views.keys())
      if (revision >= view.compactRevision && revision < view.revision) return view;
    return store;
  }

  /** Delivers the next changes to a cohort. */
  *#advance(cohort: Cohort): Stepwise<void> {
    const store = this.#storeFor(cohort.revision);
    this.#cohorts.delete(cohort.revision);
    if (cohort.revision < store.compactRevision || cohort.revision > store.revision) this.#rejoin(cohort, store);
    else {
      cohort.revision = yield* this.#read(cohort, store);
      this.#merge(cohort);
    }
  }

  /**
   * Handles a cohort whose next changes are compacted, or that is ahead of a replaced store. Its watches that need
   * only later revisions continue.
   */
  #rejoin(cohort: Cohort, store: Store): void {
    for (const watch of [...cohort.watches()]) {
      const { revision } = watch;
      cohort.remove(watch);
      if (watch.from <= revision) {
        watch.from = revision + 1;
        watch.taken = 0;
      }
      if (revision >= store.compactRevision) this.#join(watch);
      else this.#cancelCompacted(watch, store.compactRevision);
    }
  }

  #merge(cohort: Cohort): void {
    if (cohort.size === 0) return;
    const other = this.#cohorts.get(cohort.revision);
    if (other === undefined) {
      this.#cohorts.set(cohort.revision, cohort);
      return;
    }
    const [large, small] = other.size < cohort.size ? [cohort, other] : [other, cohort];
    large.absorb(small);
    this.#cohorts.set(cohort.revision, large);
  }

  /** @returns the revision that the cohort has reached. Revisions are never split. */
  *#read(cohort: Cohort, store: Store): Stepwise<number> {
    const milestone = (Math.floor(cohort.revision / MILESTONE) + 1) * MILESTONE;
    const last = Math.min(store.revision, milestone);
    const step = new Step(store);
    let touched: WatchedRange[] = [];
    let at = cohort.revision;
    const match = (change: LoggedChange): void => {
      const { replaced, isMove } = change;
      if (isMove) return;
      let watched: WatchedChange | undefined;
      cohort.visit(replaced.key, (range) => {
        watched ??= new WatchedChange(step, change, replaced);
        if (range.found.length === 0) touched.push(range);
        range.found.push(watched);
        range.foundBytes += bytesOf(watched);
        step.work++;
      });
    };
    for (let number = step.history.firstAfter(at); ; number++) {
      const change = step.history.logged(number);
      if (change === undefined || change.revision !== at) {
        for (const range of touched) yield* this.#deliver(cohort, range, at, step);
        touched = [];
        if (change === undefined || change.revision > last) return last;
        if (step.work >= STEP_WORK || cohort.size === 0) return at;
        at = change.revision;
      }
      match(change);
      step.work++;
      if (step.pauses()) yield;
    }
  }

  /** Delivers the changes of one revision to the watches of this range. */
  *#deliver(cohort: Cohort, range: WatchedRange, revision: number, step: Step): Stepwise<void> {
    const all = this.#revision(revision, range.found, range.foundBytes);
    range.found = [];
    range.foundBytes = 0;
    let puts: WatchedRevision | undefined;
    let deletions: WatchedRevision | undefined;
    let encoded: Set<unknown> | undefined;
    for (const watch of range.watches) {
      step.work++;
      const encoder = all.bytes > STEP_WORK * EVENT_BYTES ? watch.sink.encoder : undefined;
      if (encoder !== undefined && encoded?.has(encoder) !== true) {
        (encoded ??= new Set()).add(encoder);
        yield* encode(all.changes, encoder, step);
      }
      if (step.pauses()) yield;
      if (watch.hasEnded || revision < watch.from || revision > watch.until) continue;
      let wanted = all;
      if (watch.only === 'puts')
        wanted = puts ??= this.#part(
          all,
          all.changes.filter(({ isPut }) => isPut),
        );
      else if (watch.only === 'deletions')
        wanted = deletions ??= this.#part(
          all,
          all.changes.filter(({ isPut }) => !isPut),
        );
      const before = revision === watch.from ? watch.taken : 0;
      if (before > 0) wanted = this.#part(wanted, wanted.changes.slice(before));
      const { length } = wanted.changes;
      if (length === 0) continue;
      const taken = this.#offer(watch, wanted);
      if (taken === undefined) continue;
      step.work += length + (wanted.bytes * taken) / length / UNIT_BYTES;
      if (taken === length) {
        // During a pause, the watch is ahead of its cohort. Its progress must not be behind its events.
        watch.from = revision + 1;
        watch.taken = 0;
        continue;
      }
      cohort.remove(watch);
      watch.from = revision;
      watch.taken = before + taken;
      this.#countWaiting(watch, 1);
    }
  }

  /** @returns how many changes the sink has taken, or undefined if an unreadable value has ended the watch. */
  #offer(watch: Watch, wanted: WatchedRevision): number | undefined {
    try {
      return watch.sink.take(wanted);
    } catch (error) {
      if (!isReadError(error)) throw error;
      this.end(watch);
      watch.sink.failed(error);
      return undefined;
    }
  }

  #part({ revision, bytes }: WatchedRevision, changes: readonly WatchedChange[]): WatchedRevision {
    return this.#revision(revision, changes, bytes);
  }

  #revision(revision: number, changes: readonly WatchedChange[], bytes: number): WatchedRevision {
    return { revision, changes, bytes, serial: ++this.#serial };
  }
}

function* encode(
  changes: readonly WatchedChange[],
  encoder: (change: WatchedChange) => unknown,
  step: Step,
): Stepwise<void> {
  for (const change of changes) {
    try {
      change.once(encoder);
    } catch (error) {
      // Each watch that needs this value reads it again, and fails then.
      if (!isReadError(error)) throw error;
    }
    step.work += ENCODE_WORK + bytesOf(change) / UNIT_BYTES;
    if (step.pauses()) yield;
  }
}

/** Whether the watch has left its cohort because of backpressure. */
function isWaiting({ hasEnded, startsCompacted, range }: Watch): boolean {
  return !hasEnded && !startsCompacted && range === undefined;
}

function bytesOf({ keyLength, valueLength, previousLength }: WatchedChange): number {
  return EVENT_BYTES + keyLength + valueLength + previousLength;
}
