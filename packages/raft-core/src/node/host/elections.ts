import type { Clock } from '../../ports/clock.js';
import { LazyDeadlineHeap, type Timed } from '../lazy-deadline-heap.js';
import type { Scheduler, Wakeable } from './scheduler.js';

/** A group that may need an election. */
export interface Candidate extends Wakeable {
  /** When its election timer expires. Infinity if it leads or has stopped. */
  readonly electionAt: number;
  /** Whether it waits for the responses of an election that it can win. It holds a slot only while this is true. */
  readonly isCampaigning: boolean;
  /** Whether its leader is gone, and this node has the highest precedence to campaign among the connected voters. */
  readonly goesFirst: boolean;
}

interface QueueEntry extends Timed {
  readonly group: Candidate;
}

/**
 * Bounds on concurrent elections. The minimum keeps the node and its disk busy. The maximum fits in one message
 * between nodes.
 */
const CONCURRENCY = { min: 16, max: 512 };
/** Jitter on the queue order, so that nodes with the same groups process them in different orders. */
const JITTER_MS = 20;
/** In a long queue, a group without `goesFirst` is sorted as if it were due this much later. */
const LOW_PRIORITY_DELAY_MS = 1_000;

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
  readonly #scheduler: Pick<Scheduler, 'wake' | 'retime'>;
  readonly #clock: Pick<Clock, 'now' | 'random'>;
  /** The running elections, with their sequence numbers in order of start. */
  readonly #running = new Map<Candidate, number>();
  #started = 0;
  #limit = CONCURRENCY.min;
  /** The sequence number of the last election that started before the limit was halved. */
  #lastBeforeDecrease = 0;
  readonly #entries = new Map<Candidate, QueueEntry>();
  readonly #waiting = new LazyDeadlineHeap<QueueEntry>();
  /** The group that `takeQueued` is ticking right now. */
  #admitted: Candidate | undefined;

  constructor(scheduler: Pick<Scheduler, 'wake' | 'retime'>, clock: Pick<Clock, 'now' | 'random'>) {
    this.#scheduler = scheduler;
    this.#clock = clock;
  }

  /**
   * Whether a due group may start its election now. If not, it is queued, and its `tick` is called once it may. With a
   * short queue that happens in the same turn.
   */
  admits(group: Candidate): boolean {
    if (group === this.#admitted) return true;
    if (this.#entries.has(group)) return false;
    this.#onTimeout(group);
    const { electionAt } = group;
    if (electionAt === Infinity) return true;
    // A few can begin together, whatever their order.
    const isBehind = this.#entries.size >= CONCURRENCY.min && !group.goesFirst;
    const entry = {
      group,
      deadline: electionAt + JITTER_MS * this.#clock.random() + (isBehind ? LOW_PRIORITY_DELAY_MS : 0),
    };
    this.#entries.set(group, entry);
    this.#waiting.add(entry);
    this.#scheduler.wake(this);
    return false;
  }

  /** Frees the slot of an election that has timed out, and halves the limit. */
  #onTimeout(group: Candidate): void {
    const number = this.#running.get(group);
    if (number === undefined) return;
    this.#running.delete(group);
    if (number <= this.#lastBeforeDecrease) return;
    this.#lastBeforeDecrease = this.#started;
    this.#limit = Math.max(CONCURRENCY.min, this.#limit >> 1);
  }

  isWaiting(group: Candidate): boolean {
    return this.#entries.has(group);
  }

  /** Makes the group's slot and its position in the queue match its state. Call it after each change of that state. */
  update(group: Candidate): void {
    if (this.#entries.has(group)) {
      if (group.electionAt <= this.#clock.now()) return;
      this.#dequeue(group);
    }
    if (!group.isCampaigning) this.#release(group);
    else if (!this.#running.has(group)) this.#running.set(group, ++this.#started);
  }

  #release(group: Candidate): void {
    if (!this.#running.delete(group)) return;
    this.#limit = Math.min(this.#limit + 1, CONCURRENCY.max);
    if (this.#entries.size > 0) this.#scheduler.wake(this);
  }

  #dequeue(group: Candidate): void {
    const entry = this.#entries.get(group);
    if (entry === undefined) return;
    this.#entries.delete(group);
    this.#waiting.delete(entry);
    // The scheduler tracks the group's election deadline again.
    this.#scheduler.retime(group);
  }

  /** Starts queued elections while slots are free. */
  takeQueued(): void {
    for (let started = 0; started < this.#limit && this.#running.size < this.#limit; ) {
      const group = this.#waiting.first?.group;
      if (group === undefined) return;
      this.#dequeue(group);
      // The leader may have made contact meanwhile.
      if (group.electionAt > this.#clock.now()) continue;
      started++;
      this.#admitted = group;
      group.tick();
      this.#admitted = undefined;
    }
    // Groups that took no slot leave slots free. Fill them in the next turn, so that the event loop can read its
    // input.
    if (this.#running.size < this.#limit && this.#entries.size > 0) this.#scheduler.wake(this);
  }

  tick(): void {
    // There is no deadline.
  }

  runApp(): void {
    // There is no app.
  }
}
