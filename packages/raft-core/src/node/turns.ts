import type { Clock, Timer } from '../ports/clock.js';
import { Deadlines, type Timed } from './deadlines.js';
import { SLICE_MS } from './steps.js';

/** Somebody that wants to be called at the end of the turn, and by its deadline. */
export interface Wakeable extends Timed {
  tick(): void;
  takeQueued(): void;
  runApp(): void;
}

/**
 * The turns of a host's event loop. Inputs step the groups as they come; at the end of the turn, what they caused leaves together, and
 * their apps work. Costs nothing for the groups that have nothing to do, however many there are.
 */
export class Turns {
  readonly #clock: Clock;
  readonly #leave: () => void;
  readonly #deadlines = new Deadlines<Wakeable>();
  /** Whose deadline may have come nearer since the timer was set. */
  readonly #retimed = new Set<Wakeable>();
  #awake = new Set<Wakeable>();
  /** An empty one to take the place of `#awake` when its turn comes; undefined while that lasts. */
  #awakeNext: Set<Wakeable> | undefined;
  /** Whose apps have work, the one that has waited longest first. */
  readonly #atWork = new Set<Wakeable>();
  #isDue = false;
  /** From the beginning of a turn until it has set the timer. */
  #isInTurn = false;
  #timer: Timer | undefined;
  #timerAt = Infinity;
  #closed = false;

  /** @param leave Hands over what others wait for: messages, and writes to the disk. */
  constructor(clock: Clock, leave: () => void) {
    this.#clock = clock;
    this.#leave = leave;
  }

  /** From now on the group is called by its deadline. */
  add(group: Wakeable): void {
    this.#deadlines.add(group);
  }

  delete(group: Wakeable): void {
    this.#deadlines.delete(group);
  }

  /** The group has something to do at the end of the turn, or its deadline may have come nearer. */
  wake(group: Wakeable): void {
    this.#awake.add(group);
    this.#retimed.add(group);
    this.ask();
  }

  /** Its deadline may have come nearer. */
  retime(group: Wakeable): void {
    this.#retimed.add(group);
    // The timer is set at the end of a turn, and nothing else may bring one about.
    if (!this.#isInTurn) this.ask();
  }

  /** There is something to do at the end of the turn. */
  ask(): void {
    if (this.#isDue || this.#closed) return;
    this.#isDue = true;
    this.#clock.defer(() => {
      this.#isDue = false;
      this.#turn();
    });
    this.#clock.defer(this.#runApps);
  }

  /**
   * What others wait for. The own apps follow in a callback of their own: storages and transports begin their work behind some promises, and
   * must not wait for an app with it.
   */
  #turn(): void {
    if (this.#closed) return;
    this.#isInTurn = true;
    const awake = this.#awake;
    this.#awake = this.#awakeNext ?? new Set();
    this.#awakeNext = undefined;
    for (const group of awake) group.takeQueued();
    this.#leave();
    for (const group of awake) this.#atWork.add(group);
    awake.clear();
    this.#awakeNext = awake;
  }

  /** Many busy apps must not keep heartbeats waiting: those that do not get their turn now are the first in the next one. */
  readonly #runApps = (): void => {
    if (this.#closed) return;
    const end = this.#clock.now() + SLICE_MS;
    for (const group of this.#atWork) {
      this.#atWork.delete(group);
      group.runApp();
      if (this.#clock.now() >= end) break;
    }
    if (this.#atWork.size > 0) this.ask();
    this.#isInTurn = false;
    this.#arm();
  };

  /** With what has come nearer since they were last looked at. */
  get #known(): Deadlines<Wakeable> {
    for (const group of this.#retimed) this.#deadlines.update(group);
    this.#retimed.clear();
    return this.#deadlines;
  }

  /** One timer for all groups, at the earliest deadline. One that is set too early fires, looks, and is set again. */
  #arm(): void {
    const at = this.#known.next;
    if (at >= this.#timerAt || at === Infinity) return;
    this.#timer?.cancel();
    this.#timerAt = at;
    this.#timer = this.#clock.setTimer(at - this.#clock.now(), () => {
      this.#timer = undefined;
      this.#timerAt = Infinity;
      // What arrived while the loop was blocked is delivered before any timeout is judged.
      this.#clock.defer(() => {
        if (this.#closed) return;
        this.#isInTurn = true;
        for (const group of this.#known.due(this.#clock.now())) group.tick();
        this.#turn();
      });
      this.#clock.defer(this.#runApps);
    });
  }

  /** No turn comes any more. */
  close(): void {
    this.#closed = true;
    this.#timer?.cancel();
    this.#awake.clear();
  }
}
