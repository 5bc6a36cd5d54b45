import type { Stepwise } from '@lolraft/app-kit';
import type { LoggedChange } from '../state/chunk.js';
import type { History } from '../state/history.js';
import type { RetentionListener, Store } from '../state/store.js';
import { Boundary } from './boundary.js';
import type { Seer } from './sight.js';
import { Cohort, type Interest, Watch } from './cohort.js';
import type { WatchedRevision, WatchSink, WatchTerms } from './watch-sink.js';
import { WatchedChange } from './watched-change.js';

/** Cohorts that are behind stop at multiples of it, where they meet others and go on with them. */
const MILESTONE = 256;
/**
 * A step ends with the revision in which it has done so much work. One unit of work is a change that is read, an event
 * that is brought to a watch, or `UNIT_BYTES` of such events.
 */
const STEP = 4_096;
const UNIT_BYTES = 256;
/** The work of encoding one event, beside its bytes. */
const ENCODE_WORK = 4;
/** After so much work, a step pauses within its revision until the next turn of the event loop. */
const PAUSE = 2 * STEP;
/** What an event takes beside its key and values, about (bytes). */
const EVENT_BYTES = 32;
/** After so long, others have their turn (milliseconds). */
const SLICE_MS = 5;
/** So long after a compaction, also one by retention, readers who were behind go on all the same (milliseconds). */
const KEEP_MS = 5_000;

/** The progress of one step of a cohort. */
class Step {
  /** The store's, or after a pause that of a view, which does not change. */
  history: History;
  /** Since the step began. */
  work = 0;
  #pauseAt = PAUSE;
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
    this.#pauseAt = this.work + PAUSE;
    if (this.#liveStore !== undefined) ({ history: this.history, leases: this.leases } = this.#liveStore.clone());
    this.#liveStore = undefined;
    return true;
  }
}

/**
 * All watches on one store, from what this node has applied.
 *
 * Nothing is queued for a watch. Changes are read from the store's history, for all watches together that have come to
 * the same revision: for most of them, that is the newest one. A watch whose reader has no room leaves the others, and
 * costs nothing until it has; then it reads the history from where it was, at its own speed, until it meets them again.
 */
export class WatchHub {
  readonly #store: () => Store;
  readonly #keep: number;
  /** By the revision that they have come to; those that have waited longest come first. */
  readonly #cohorts = new Map<number, Cohort>();
  /** The step under way. Its cohort is not in `#cohorts`, so no watch joins it in the middle of a revision. */
  #current: { readonly cohort: Cohort; readonly step: Stepwise<void> } | undefined;
  /** Views of the store from before its last compactions, with the timers that free them. */
  readonly #former = new Map<Store, NodeJS.Timeout>();
  /** How many watches wait for their readers, by the revision that they have come to. */
  readonly #waiting = new Map<number, number>();
  /** No watch that can go on has come to a lower revision. It saves a search on most writes. */
  #slowestBound = Infinity;
  /** As it was before a compaction of which nobody was told yet. */
  #uncompacted: Store | undefined;
  #boundary: Boundary | undefined;
  /** Watches that end at a revision, and whom to tell. */
  readonly #fenced = new Map<Watch, () => void>();
  /** Watches that have not ended. */
  #size = 0;
  #isScheduled = false;
  #isNewestsTurn = true;
  /** See `WatchedRevision`. */
  #serial = 0;

  /** What the group can tell of keys that come and go. Undefined for a store without shards. */
  readonly sight: Seer | undefined;

  /** @param keep Milliseconds for which readers may be behind a compaction. */
  constructor(store: () => Store, keep = KEEP_MS, sight?: Seer) {
    this.#store = store;
    this.#keep = keep;
    this.sight = sight;
  }

  /** That of the store. */
  get revision(): number {
    return this.#store().revision;
  }

  /**
   * What such a watch wants of the revision up to which the store is compacted, without what keys were before.
   * @returns undefined if it does not begin there, or that is not known any more: it is lost when the node ends.
   */
  boundary({ from, ...terms }: WatchTerms): WatchedRevision | undefined {
    const boundary = this.#knownBoundary;
    if (from !== boundary?.revision) return undefined;
    const changes = [...boundary.changes(this.#store(), terms)];
    return this.#revision(
      from,
      changes,
      changes.reduce((bytes, change) => bytes + bytesOf(change), 0),
    );
  }

  /** The first revision that `boundary` or `begin` tell. */
  get oldest(): number {
    return this.#knownBoundary?.revision ?? this.#store().compactRevision + 1;
  }

  get #knownBoundary(): Boundary | undefined {
    return this.#boundary?.revision === this.#store().compactRevision ? this.#boundary : undefined;
  }

  /** Begins a watch. It tells its sink nothing before this turn of the event loop is over. */
  begin(terms: WatchTerms, sink: WatchSink): Watch {
    const watch = new Watch(terms, sink);
    this.#size++;
    this.#store().beforeRetention(this.#retaining);
    const { compactRevision } = this.#store();
    if (terms.from > compactRevision) this.#join(watch);
    else {
      watch.isLate = true;
      setImmediate(() => this.#refuse(watch, compactRevision));
    }
    return watch;
  }

  /** What is kept a little longer is for those who were there before. */
  #refuse(watch: Watch, compactRevision: number): void {
    if (watch.hasEnded) return;
    this.#end(watch);
    watch.sink.compacted(compactRevision + 1);
  }

  /** There is room again for what the watch has not taken. Does nothing if it does not wait. */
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
   * Ends the watch once everything up to this revision has been taken: what comes later is for others to tell.
   * @param onReached is told then; not if the watch ends before.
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

  /** The store has come to another state, or is another one. */
  changed(): void {
    this.#store().beforeRetention(this.#retaining);
    this.#keepBoundary();
    if (this.#cohorts.size > 0) this.#schedule();
  }

  /**
   * The store is about to give up some of its past. Readers may still be on their way to it, if only from a moment ago: so
   * it stays there for them a little longer.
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
    for (const former of this.#former.keys()) if (revision <= former.revision) return;
    if (this.#slowest() < revision) this.#keepView(store.clone());
  };

  #keepView(view: Store): void {
    this.#former.set(view, setTimeout(() => this.#former.delete(view), this.#keep).unref());
  }

  /** Frees the views that every watch has passed. */
  #releaseViews(): void {
    const slowest = this.#slowest();
    for (const [view, timer] of this.#former) {
      if (view.revision > slowest) continue;
      clearTimeout(timer);
      this.#former.delete(view);
    }
  }

  /** The lowest revision that a watch has come to, of those whose next changes still exist. */
  #slowest(): number {
    let oldest = this.#store().compactRevision;
    for (const { compactRevision } of this.#former.keys()) oldest = Math.min(oldest, compactRevision);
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
      this.#boundary = Boundary.of(before, compactRevision);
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
    const cohort = watch.interest?.cohort;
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
    const end = performance.now() + SLICE_MS;
    for (;;) {
      if (this.#current === undefined) {
        const cohort = this.#next();
        if (cohort === undefined) break;
        this.#current = { cohort, step: this.#advance(cohort) };
      }
      if (this.#current.step.next().done === true) this.#current = undefined;
      if (this.#current === undefined && performance.now() < end) continue;
      this.#schedule();
      break;
    }
    for (const [watch, onReached] of this.#fenced) {
      if (watch.revision < watch.until) continue;
      this.end(watch);
      onReached();
    }
    if (this.#former.size > 0) this.#releaseViews();
  }

  /** Every other step is for the newest ones: they do not wait for those who have much to read. */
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
    for (const former of this.#former.keys())
      if (revision >= former.compactRevision && revision < former.revision) return former;
    return store;
  }

  /** Brings the next changes to a cohort. */
  *#advance(cohort: Cohort): Stepwise<void> {
    const store = this.#storeFor(cohort.revision);
    this.#cohorts.delete(cohort.revision);
    if (cohort.revision < store.compactRevision || cohort.revision > store.revision) this.#rejoin(cohort, store);
    else {
      cohort.revision = yield* this.#read(cohort, store);
      this.#meet(cohort);
    }
  }

  /**
   * The changes that follow are gone, or the store is another one that has not come so far. Some of the watches may want
   * only what is still to come.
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
      else this.#refuse(watch, store.compactRevision);
    }
  }

  #meet(cohort: Cohort): void {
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

  /** @returns the revision that it came to. Revisions are never split. */
  *#read(cohort: Cohort, store: Store): Stepwise<number> {
    const milestone = (Math.floor(cohort.revision / MILESTONE) + 1) * MILESTONE;
    const last = Math.min(store.revision, milestone);
    const step = new Step(store);
    let touched: Interest[] = [];
    let at = cohort.revision;
    const look = (change: LoggedChange): void => {
      const { replaced, isMove } = change;
      if (isMove) return;
      let watched: WatchedChange | undefined;
      cohort.visit(replaced.key, (interest) => {
        watched ??= new WatchedChange(step, change, replaced);
        if (interest.found.length === 0) touched.push(interest);
        interest.found.push(watched);
        interest.foundBytes += bytesOf(watched);
        step.work++;
      });
    };
    for (let number = step.history.firstAfter(at); ; number++) {
      const change = step.history.logged(number);
      if (change === undefined || change.revision !== at) {
        for (const interest of touched) yield* this.#tell(cohort, interest, at, step);
        touched = [];
        if (change === undefined || change.revision > last) return last;
        if (step.work >= STEP || cohort.size === 0) return at;
        at = change.revision;
      }
      look(change);
      step.work++;
      if (step.pauses()) yield;
    }
  }

  /** Brings the changes of one revision to the watches of this range. */
  *#tell(cohort: Cohort, interest: Interest, revision: number, step: Step): Stepwise<void> {
    const all = this.#revision(revision, interest.found, interest.foundBytes);
    interest.found = [];
    interest.foundBytes = 0;
    let puts: WatchedRevision | undefined;
    let deletions: WatchedRevision | undefined;
    let encoded: Set<unknown> | undefined;
    for (const watch of interest.watches) {
      step.work++;
      const encoder = all.bytes > STEP * EVENT_BYTES ? watch.sink.encoder : undefined;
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
      const taken = watch.sink.take(wanted);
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
    change.once(encoder);
    step.work += ENCODE_WORK + bytesOf(change) / UNIT_BYTES;
    if (step.pauses()) yield;
  }
}

/** Whether the watch has left its cohort until its reader has room. */
function isWaiting({ hasEnded, isLate, interest }: Watch): boolean {
  return !hasEnded && !isLate && interest === undefined;
}

function bytesOf({ keyLength, valueLength, previousLength }: WatchedChange): number {
  return EVENT_BYTES + keyLength + valueLength + previousLength;
}
