import type { Clock, Timer } from '../../ports/clock.js';
import { LazyDeadlineHeap, type Timed } from '../lazy-deadline-heap.js';
import { SLICE_MS } from '../app/steps.js';

/** A component that the scheduler calls at the end of a turn, and at its deadline. */
export interface Wakeable extends Timed {
  tick(): void;
  takeQueued(): void;
  runApp(): void;
}

/**
 * Schedules a host's work in turns of the event loop. Inputs step the groups immediately. At the end of the turn, the
 * resulting messages and writes are flushed together, and then the apps run. Idle groups cost nothing.
 */
export class Scheduler {
  readonly #clock: Clock;
  readonly #flush: () => void;
  readonly #deadlines = new LazyDeadlineHeap<Wakeable>();
  /** Groups whose deadline may have moved earlier since the timer was set. */
  readonly #retimed = new Set<Wakeable>();
  #awake = new Set<Wakeable>();
  /** An empty set that replaces `#awake` in the next turn. Undefined during a turn. */
  #awakeNext: Set<Wakeable> | undefined;
  /** Groups whose apps have work, longest waiting first. */
  readonly #runnable = new Set<Wakeable>();
  #isScheduled = false;
  /** True from the start of a turn until it has set the timer. */
  #isInTurn = false;
  #timer: Timer | undefined;
  #timerAt = Infinity;
  #closed = false;

  /** @param flush Flushes the pending messages and disk writes. */
  constructor(clock: Clock, flush: () => void) {
    this.#clock = clock;
    this.#flush = flush;
  }

  /** Starts tracking the group's deadline. */
  add(group: Wakeable): void {
    this.#deadlines.add(group);
  }

  delete(group: Wakeable): void {
    this.#deadlines.delete(group);
  }

  /** Runs the group at the end of the turn, and rechecks its deadline. */
  wake(group: Wakeable): void {
    this.#awake.add(group);
    this.#retimed.add(group);
    this.ask();
  }

  /** Call this if the group's deadline may have moved earlier. */
  retime(group: Wakeable): void {
    this.#retimed.add(group);
    // The timer is set only at the end of a turn, so make sure that there is one.
    if (!this.#isInTurn) this.ask();
  }

  /** Schedules the end-of-turn work, unless it is already scheduled. */
  ask(): void {
    if (this.#isScheduled || this.#closed) return;
    this.#isScheduled = true;
    this.#clock.defer(() => {
      this.#isScheduled = false;
      this.#turn();
    });
    this.#clock.defer(this.#runApps);
  }

  /**
   * Takes queued calls, and flushes. The apps run in a separate callback, because storages and transports start their
   * I/O a few microtasks later, and an app must not delay that.
   */
  #turn(): void {
    if (this.#closed) return;
    this.#isInTurn = true;
    const awake = this.#awake;
    this.#awake = this.#awakeNext ?? new Set();
    this.#awakeNext = undefined;
    for (const group of awake) group.takeQueued();
    this.#flush();
    for (const group of awake) this.#runnable.add(group);
    awake.clear();
    this.#awakeNext = awake;
  }

  /**
   * Runs apps for one time slice, so that busy apps do not delay heartbeats. Those left over go first in the next
   * turn.
   */
  readonly #runApps = (): void => {
    if (this.#closed) return;
    const end = this.#clock.now() + SLICE_MS;
    for (const group of this.#runnable) {
      this.#runnable.delete(group);
      group.runApp();
      if (this.#clock.now() >= end) break;
    }
    if (this.#runnable.size > 0) this.ask();
    this.#isInTurn = false;
    this.#arm();
  };

  /** The deadline heap, with all pending updates applied. */
  get #currentDeadlines(): LazyDeadlineHeap<Wakeable> {
    for (const group of this.#retimed) this.#deadlines.update(group);
    this.#retimed.clear();
    return this.#deadlines;
  }

  /** Sets the one timer of all groups to the earliest deadline. If it fires too early, it is simply set again. */
  #arm(): void {
    const at = this.#currentDeadlines.next;
    if (at >= this.#timerAt || at === Infinity) return;
    this.#timer?.cancel();
    this.#timerAt = at;
    this.#timer = this.#clock.setTimer(at - this.#clock.now(), () => {
      this.#timer = undefined;
      this.#timerAt = Infinity;
      // Deliver input that arrived while the event loop was blocked before checking timeouts.
      this.#clock.defer(() => {
        if (this.#closed) return;
        this.#isInTurn = true;
        for (const group of this.#currentDeadlines.due(this.#clock.now())) group.tick();
        this.#turn();
      });
      this.#clock.defer(this.#runApps);
    });
  }

  /** Stops scheduling. */
  close(): void {
    this.#closed = true;
    this.#timer?.cancel();
    this.#awake.clear();
  }
}
