import type { Clock } from '../ports/clock.js';
import { Deadlines, type Timed } from './deadlines.js';
import type { Turns, Wakeable } from './turns.js';

/** A group that may have to look for a leader. */
export interface Candidate extends Wakeable {
  /** When it wants to; Infinity if it leads or has stopped. */
  readonly electionAt: number;
  /** Whether it waits for the responses of an election that it can win. It holds a slot only while this is true. */
  readonly isCampaigning: boolean;
  /** Whether its leader is gone, and it is for this node to look for another one, before all others that are connected. */
  readonly goesFirst: boolean;
}

interface Place extends Timed {
  readonly group: Candidate;
}

/** Groups that look for a leader at once: at least as many as keep the node and its disk at work, and at most as many as one message between nodes has room for. */
const AT_ONCE = { min: 16, max: 512 };
/** Milliseconds by which nodes that have the same groups to look after take them in different orders. */
const DISORDER = 20;
/** Milliseconds by which a group seems to have come later that does not go first, if many wait. */
const NOT_FIRST = 1_000;

/**
 * The elections of a host. After a start, or when the host of thousands of leaders has died, many groups look for a leader at the same time. If all of them
 * asked at once, they would keep every node so busy that none came to its end before it was tried again. So the next one begins when another one has ended,
 * or is tried again. A slow machine takes as long as it needs.
 *
 * Elections that run at once share the writes of the disks. So each that comes to its end makes room for one more, and one that has to be tried again
 * takes half of the room away, as a sender does that does not know its network. Others that ran at the same time met the same delay, and take no more.
 *
 * The one whose time came first goes first, but behind those that are for this node. So nodes that look for leaders of the same groups share them, and
 * seldom split their votes.
 *
 * A slot cannot leak, because no event takes or frees one: `update` derives it from the group's state after each step.
 * A group that campaigns has a timer, and goes back into the queue when that expires.
 */
export class Elections implements Wakeable {
  readonly deadline = Infinity;
  readonly #turns: Pick<Turns, 'wake' | 'retime'>;
  readonly #clock: Pick<Clock, 'now' | 'random'>;
  /** With the number of each, in the order in which they were begun. */
  readonly #running = new Map<Candidate, number>();
  #begun = 0;
  #atOnce = AT_ONCE.min;
  /** The last one that was begun before room was taken away. */
  #lastBefore = 0;
  readonly #places = new Map<Candidate, Place>();
  readonly #waiting = new Deadlines<Place>();
  /** The one that is called because its turn has come. */
  #called: Candidate | undefined;

  constructor(turns: Pick<Turns, 'wake' | 'retime'>, clock: Pick<Clock, 'now' | 'random'>) {
    this.#turns = turns;
    this.#clock = clock;
  }

  /** Whether the group, whose time has come, may look for a leader now. If not, its `tick` is called when it may: in this turn, if there are few. */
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

  /** It has had its turn. */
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
    // It looks after its own time again.
    this.#turns.retime(group);
  }

  /** Calls those whose turn it is. */
  takeQueued(): void {
    for (let begun = 0; begun < this.#atOnce && this.#running.size < this.#atOnce; ) {
      const group = this.#waiting.first?.group;
      if (group === undefined) return;
      this.#leave(group);
      // It may have heard its leader meanwhile.
      if (group.electionAt > this.#clock.now()) continue;
      begun++;
      this.#called = group;
      group.tick();
      this.#called = undefined;
    }
    // Groups that took no slot leave room for more. These begin in the next turn, so that the loop reads its input.
    if (this.#running.size < this.#atOnce && this.#places.size > 0) this.#turns.wake(this);
  }

  tick(): void {
    // It has no deadline.
  }

  runApp(): void {
    // It has none.
  }
}
