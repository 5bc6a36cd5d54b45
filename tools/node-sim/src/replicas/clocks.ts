import { decodeMessage, type Entry } from '@lolraft/app/internal';
import type { Clock } from '@lolraft/raft-core';
import { EPOCH } from '../runtime/process.js';
import { hasStopped, type Replicas } from './cluster.js';

/** Milliseconds by which a clock may be off, and so a timer early. */
const TOLERANCE = 2_000;
/** Milliseconds in which a node that doubts its clock compares it again, with the timeouts of its requests. */
const DOUBT_INTERVAL = 2_000;
/** The same for a node whose clock has agreed with a majority. */
export const POLL_INTERVAL = 6_000;

export interface ClocksDeps {
  readonly clock: Clock;
  readonly cluster: Replicas;
  readonly cutOff: ReadonlySet<string>;
  log(line: string): void;
  fail(message: string): void;
}

/** The dates of the nodes, and the checks of what they date and fire. */
export class Clocks {
  /** Whether a wrong clock has dated an entry, which is allowed without a right majority. */
  hasMisdated = false;
  readonly #deps: ClocksDeps;
  /** By node: the milliseconds by which its date is ahead. */
  readonly #skews = new Map<string, number>();
  /** By booking: the true date from which its timer may fire. */
  readonly #dues = new Map<number, number>();
  /** The milliseconds that the nodes need to notice the end of the present state. Zero with a right majority. */
  #grace = 0;
  /** The time from which all nodes must know of the right majority. */
  #knownFrom = 0;
  #correctedAt = -Infinity;
  #wasMajorityWrong = false;

  constructor(deps: ClocksDeps) {
    this.#deps = deps;
  }

  get trueDate(): number {
    return EPOCH + Math.floor(this.#deps.clock.now());
  }

  skewOf(id: string): number {
    return this.#skews.get(id) ?? 0;
  }

  isWrong(id: string): boolean {
    return Math.abs(this.#skews.get(id) ?? 0) > TOLERANCE;
  }

  /** Whether all clocks have been right for this many milliseconds. */
  areRightFor(duration: number): boolean {
    const hasWrong = [...this.#skews.keys()].some((id) => this.isWrong(id));
    return !hasWrong && this.#deps.clock.now() - duration >= this.#correctedAt;
  }

  set(id: string, skew: number): void {
    this.#deps.log(`the clock of ${id} is off by ${skew}`);
    if (this.isWrong(id)) this.#correctedAt = this.#deps.clock.now();
    this.#skews.set(id, skew);
    this.#deps.cluster.machine(id).skew = skew;
    this.observe();
  }

  correct(): void {
    for (const [id, skew] of this.#skews) if (skew !== 0) this.set(id, 0);
  }

  /** Call after each event that may end the majority of right clocks. */
  observe(): void {
    const { cluster, cutOff, clock } = this.#deps;
    const isUp = (id: string): boolean => cluster.nodes.has(id) && !hasStopped(cluster.node(id)) && !cutOff.has(id);
    const isMajorityWrong = !isMajority(cluster, (id) => !this.isWrong(id));
    const isConnected = isMajority(cluster, (id) => !this.isWrong(id) && isUp(id));
    // A leader trusts its clock if the others have diverged.
    const mayTrust = isMajorityWrong || cluster.running.some(hasStopped);
    const grace = isConnected ? 0 : mayTrust ? POLL_INTERVAL : DOUBT_INTERVAL;
    this.#knownFrom = Math.max(this.#knownFrom, clock.now() + Math.max(grace, this.#grace));
    this.#grace = grace;
    this.#wasMajorityWrong ||= isMajorityWrong;
  }

  /** Whether a majority with right clocks runs and is connected. */
  get hasRightMajority(): boolean {
    this.observe();
    return this.#grace === 0;
  }

  /** A leader has put a date on an entry. */
  dated(id: string, entry: Uint8Array): void {
    const { header } = decodeMessage<Entry>(entry);
    const skew = header.now - this.trueDate;
    if (Math.abs(skew) <= TOLERANCE) return;
    this.hasMisdated = true;
    if (this.hasRightMajority && this.#deps.clock.now() >= this.#knownFrom)
      this.#deps.fail(`wrong date: ${id} dates an entry ${skew} ms off`);
  }

  /** A client is about to set a timer. */
  timed(booking: number, delay: number): void {
    this.#dues.set(booking, this.trueDate + delay);
  }

  fired(booking: number): void {
    this.checkDue(`the timer of booking ${booking}`, this.#dues.get(booking) ?? 0);
  }

  checkDue(what: string, due: number): void {
    this.observe();
    const early = due - this.trueDate;
    if (early > TOLERANCE && !this.#wasMajorityWrong) this.#deps.fail(`too early: ${what}, by ${early} ms`);
  }
}

/** Whether the test holds for a majority of the voters, in the configuration of each node. */
function isMajority({ running }: Replicas, test: (id: string) => boolean): boolean {
  return running.every(({ group }) => {
    const { voters } = group.consensusState.configuration;
    return voters.length === 0 || 2 * voters.filter(({ id }) => test(id)).length > voters.length;
  });
}
