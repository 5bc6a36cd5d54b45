import type { Clock } from '../ports/clock.js';
import { Deadlines, type Timed } from './deadlines.js';
import type { Turns, Wakeable } from './turns.js';

/** A group that may need an election. */
export interface Candidate extends Wakeable {
  /** When its election timer expires. Infinity if it leads or has stopped. */
  readonly electionAt: number;
  /** Whether it waits for the responses of an election that it can win. It holds a slot only while this is true. */
  readonly isCampaigning: boolean;
  /** Whether its leader is gone, and this node has the highest precedence to campaign among the connected voters. */
  readonly goesFirst: boolean;
}

interface Place extends Timed {
  readonly group: Candidate;
}

/**
 * Bounds on concurrent elections. The minimum keeps the node and its disk busy. The maximum fits in one message
 * between nodes.
 */
const AT_ONCE = { min: 16, max: 512 };
/** Jitter on the queue order, so that nodes with the same groups process them in different orders. */
const DISORDER = 20;
/** In a long queue, a group without `goesFirst` is sorted as if it were due this much later. */
const NOT_FIRST = 1_000;

/**
 * Limits the concurrent elections of a host. After a start, or when a host with thousands of leaders dies, many groups
 * need an election at once. Together they would overload the nodes, and each would time out before it finished. So an
 * election starts only when another ends or times out, at whatever pace the machine allows.
 *
 * Concurrent elections share disk writes, so the limit adapts like a TCP congestion window. A finished election raises
 * it by one, and a timeout halves it. Timeouts of elections that were already running then do not halve it again.
 *
 * Groups start in the order in which they became due, with priority for those with `goesFirst`. So nodes divide the
 * groups among themselves, and seldom split the vote.
 *
 * A slot cannot leak, because no event takes or frees one: `update` derives it from the group's state after each step.
 * A group that campaigns has a timer, and goes back into the queue when that expires.
 */
export class Elections implements Wakeable {
  readonly deadline = Infinity;
  readonly #turns: Pick<Turns, 'wake' | 'retime'>;
  readonly #clock: Pick<Clock, 'now' | 'random'>;
  /** The running elections, with their sequence numbers in order of start. */
  readonly #running = new Map<Candidate, number>();
  #begun = 0;
  #atOnce = AT_ONCE.min;
  /** The sequence number of the last election that started before the limit was halved. */
  #lastBefore = 0;
  readonly #places = new Map<Candidate, Place>();
  readonly #waiting = new Deadlines<Place>();
  /** The group that `takeQueued` is ticking right now. */
  #called: Candidate | undefined;

  constructor(turns: Pick<Turns, 'wake' | 'retime'>, clock: Pick<Clock, 'now' | 'random'>) {
    this.#turns = turns;
    this.#clock = clock;
  }

  /**
   * Whether a due group may start its election now. If not, it is queued, and its `tick` is called once it may. With a
   * short queue that happens in the same turn.
   */
  admits(group: Candidate): boolean {
    if (group === this.#called) return true;
    if (this.#places.has(group)) return false;
    this.#triesAgain(group);
    const { electionAt } = group;
    if (electionAt === Infinity) return true;
    // A few can begin together, whatever their order.
    const isBehind = this.#places.size >= AT_ONCE.min && !group.goesFirst;
    const place = { group, deadline: electionAt + DISORDER * this.#clock.random() + (isBehind ? NOT_FIRST : 0) };
    this.#places.set(group, place);
    this.#waiting.add(place);
    this.#turns.wake(this);
    return false;
  }

  /** Frees the slot of an election that has timed out, and halves the limit. */
  #triesAgain(group: Candidate): void {
    const number = this.#running.get(group);
    if (number === undefined) return;
    this.#running.delete(group);
    if (number <= this.#lastBefore) return;
    this.#lastBefore = this.#begun;
    this.#atOnce = Math.max(AT_ONCE.min, this.#atOnce >> 1);
  }

  isWaiting(group: Candidate): boolean {
    return this.#places.has(group);
  }

  /** Makes the group's slot and its position in the queue match its state. Call it after each change of that state. */
  update(group: Candidate): void {
    if (this.#places.has(group)) {
      if (group.electionAt <= this.#clock.now()) return;
      this.#leave(group);
    }
    if (!group.isCampaigning) this.#release(group);
    else if (!this.#running.has(group)) this.#running.set(group, ++this.#begun);
  }

  #release(group: Candidate): void {
    if (!this.#running.delete(group)) return;
    this.#atOnce = Math.min(this.#atOnce + 1, AT_ONCE.max);
    if (this.#places.size > 0) this.#turns.wake(this);
  }

  #leave(group: Candidate): void {
    const place = this.#places.get(group);
    if (place === undefined) return;
    this.#places.delete(group);
    this.#waiting.delete(place);
    // The scheduler tracks the group's election deadline again.
    this.#turns.retime(group);
  }

  /** Starts queued elections while slots are free. */
  takeQueued(): void {
    for (let begun = 0; begun < this.#atOnce && this.#running.size < this.#atOnce; ) {
      const group = this.#waiting.first?.group;
      if (group === undefined) return;
      this.#leave(group);
      // The leader may have made contact meanwhile.
      if (group.electionAt > this.#clock.now()) continue;
      begun++;
      this.#called = group;
      group.tick();
      this.#called = undefined;
    }
    // Groups that took no slot leave slots free. Fill them in the next turn, so that the event loop can read its
    // input.
    if (this.#running.size < this.#atOnce && this.#places.size > 0) this.#turns.wake(this);
  }

  tick(): void {
    // There is no deadline.
  }

  runApp(): void {
    // There is no app.
  }
}
