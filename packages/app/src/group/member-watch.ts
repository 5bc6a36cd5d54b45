import { type AppHost, type Timer, UnavailableError } from '@lolraft/raft-core';
import {
  backoff,
  hostOfReplica,
  onAbort,
  type ClockComparison,
  compareClocks,
  type Offset,
  OWN_CLOCK,
  RIGHT_CLOCK,
} from '@lolraft/raft-core/internal';
import { clockProblem, hasBetterClock } from './clocks.js';
import { type Description, parseDescription } from './members.js';

/** The clock of timers, retries and cron jobs. See `AppClock`. */
interface Dates {
  now(): number;
  date(): number;
}

/** Milliseconds between two polls while all is well. */
const POLL_INTERVAL = 5_000;
/** The delays of the polls while this node's clock is not known to be right. */
const BACKOFF = { min: 50, max: 1_000 };
/** A date that has moved by this many milliseconds against the monotonic clock has jumped. */
const JUMP = 1_000;
/**
 * Milliseconds after which a leader uses a clock that no majority contradicts, so that commands continue. The others
 * may have no description, as after they have diverged, or may fail to take over.
 */
const COMPARISON_TIMEOUT = 5_000;

/** A member's response. The dates are this node's, and hold until its clock jumps. */
export interface Sample {
  readonly description: Description;
  readonly offset: Offset;
  readonly date: number;
  /** The date minus the monotonic time. */
  readonly epoch: number;
}

interface MemberWatchDeps {
  readonly clock: Dates;
  readonly log: (line: string) => void;
  /** The samples by host. A host's groups share them, so that the polls do not grow with the number of shards. */
  readonly samples?: Map<string, Sample> | undefined;
  /** Called after each comparison of the clocks. */
  changed(): void;
}

/**
 * Polls the members for their code and their clocks.
 *
 * A comparison holds until this node's date jumps, which the monotonic clock shows at once. So a new leader need not
 * wait for one, and a leader whose clock jumps dates no entry before the next.
 */
export class MemberWatch {
  /** By member: the descriptions of the last poll. */
  descriptions: ReadonlyMap<string, Description> = new Map();
  /** How often this node's date has jumped. */
  jumps = 0;
  readonly #deps: MemberWatchDeps;
  #host: AppHost | undefined;
  #comparison: ClockComparison | undefined = RIGHT_CLOCK;
  #epoch: number;
  #isConfirmed = false;
  /** Whether the last comparison has found that another node should lead. */
  #isOutranked = false;
  #avoidsLeading = false;
  /** While this node leads: the monotonic time from which `COMPARISON_TIMEOUT` counts. */
  #waitsSince: number | undefined;
  #timer: Timer | undefined;
  /** Identifies the poll in progress. */
  #poll: object | undefined;
  #failures = 0;
  /** By member: its last `Description.heapBytes`. One that is down must still fit the state when it returns. */
  #heaps = new Map<string, number>();
  #loggedClock: ClockComparison['own'] = 'right';
  #loggedBuilds = '';

  constructor(deps: MemberWatchDeps) {
    this.#deps = deps;
    this.#epoch = this.#epochNow();
  }

  /** Polls until the group stops. */
  attach(host: AppHost): void {
    if (host.members === undefined) return;
    this.#host = host;
    this.#comparison = undefined;
    onAbort(host.signal, () => this.#timer?.cancel());
    this.#timer = host.clock.setTimer(0, () => void this.#pollMembers(host));
  }

  /** Call at the start of each term that this node leads. */
  lead(signal: AbortSignal): void {
    this.#waitsSince = this.#deps.clock.now();
    onAbort(signal, () => (this.#waitsSince = undefined));
    if (this.#comparison?.own !== 'right') this.poll();
  }

  /** Requests new descriptions now. */
  poll(): void {
    if (this.#host !== undefined) void this.#pollMembers(this.#host);
  }

  /** The comparison that holds for the present date, and for one that the caller has just read. */
  clocks(): ClockComparison | undefined {
    const needsPoll = this.#noticeJump() || (this.#comparison === undefined && this.#poll === undefined);
    if (needsPoll) this.poll();
    return this.#comparison;
  }

  /** Why this node must not date an entry now. A client retries. */
  refusal(): UnavailableError | undefined {
    const clocks = this.clocks();
    if (clocks !== undefined && clocks.own !== 'wrong' && (!this.#isOutranked || this.#hasTimedOut)) return undefined;
    return new UnavailableError(this.problem ?? "the leader compares its clock with the members'", 'not_applied');
  }

  /** See `ClockComparison.wrong`. */
  get wrongClocks(): ClockComparison['wrong'] {
    return this.#comparison?.wrong ?? {};
  }

  /** See `ClockComparison.ahead`. */
  get ahead(): number {
    return this.#comparison?.ahead ?? 0;
  }

  get problem(): string | undefined {
    return this.#host && this.#comparison && clockProblem(hostOfReplica(this.#host.node), this.#comparison);
  }

  /** The first `BuildDescription.error` of another member. */
  get buildError(): string | undefined {
    for (const [id, { build }] of this.descriptions)
      if (build?.error !== undefined && id !== hostOfReplica((this.#host as AppHost).node))
        return `${id}: ${build.error}`;
    return undefined;
  }

  /** See `Offset.isConfirmed`. */
  get isConfirmed(): boolean {
    return this.#isConfirmed && !this.#hasJumped;
  }

  get #hasJumped(): boolean {
    return Math.abs(this.#epochNow() - this.#epoch) > JUMP;
  }

  get #hasTimedOut(): boolean {
    return this.#deps.clock.now() - (this.#waitsSince ?? Infinity) >= COMPARISON_TIMEOUT;
  }

  #restartTimeout(): void {
    if (this.#waitsSince !== undefined) this.#waitsSince = this.#deps.clock.now();
  }

  #epochNow(): number {
    return this.#deps.clock.date() - this.#deps.clock.now();
  }

  #noticeJump(): boolean {
    if (!this.#hasJumped) return false;
    this.#epoch = this.#epochNow();
    this.#isConfirmed = false;
    this.jumps++;
    this.#failures = 0;
    this.#restartTimeout();
    if (this.#host !== undefined) this.#comparison = undefined;
    return true;
  }

  /** Polls, replacing a poll in progress. Up to its first request it is synchronous, so a sole voter never waits. */
  async #pollMembers(host: AppHost): Promise<void> {
    const members = host.members?.() ?? [];
    const poll = (this.#poll = {});
    this.#timer?.cancel();
    this.#noticeJump();
    // A slow drift is no jump, and this poll measures it.
    this.#epoch = this.#epochNow();
    const self = hostOfReplica(host.node);
    const voters = [...new Set(members.flatMap(({ id, isVoter }) => (isVoter ? hostOfReplica(id) : [])))];
    const offsets = new Map<string, Offset>([[self, OWN_CLOCK]]);
    const descriptions = new Map<string, Description>();
    const add = (id: string, sample: Sample | undefined): void => {
      if (sample !== undefined) descriptions.set(id, sample.description);
      if (sample !== undefined && id !== self) offsets.set(id, sample.offset);
      // Commands must not wait for the timeout of a member that hangs.
      const early = this.#poll === poll && this.#comparison === undefined ? compareClocks(offsets, voters) : undefined;
      if (early?.own === 'right') this.#accept(early, []);
    };
    add(self, undefined);
    await Promise.all(
      members.map(async (member) => {
        const id = hostOfReplica(member.id);
        add(id, this.#recentSample(id) ?? (await this.#sample(id, () => member.describe())));
      }),
    );
    if (this.#poll !== poll || host.signal.aborted) return;
    if (this.#noticeJump()) return this.#pollMembers(host);
    this.#poll = undefined;
    this.descriptions = descriptions;
    const ids = members.map(({ id }) => hostOfReplica(id));
    this.#heaps = new Map(ids.map((id) => [id, descriptions.get(id)?.heapBytes ?? this.#heaps.get(id) ?? Infinity]));
    this.#warnOfBuilds();
    const comparison = compareClocks(offsets, voters) ?? (this.#hasTimedOut ? RIGHT_CLOCK : undefined);
    if (comparison !== undefined)
      this.#accept(
        comparison,
        voters.flatMap((id) => offsets.get(id) ?? []),
      );
    // If the others do not respond, they may have diverged, and this may be the only node that can lead.
    const avoids = comparison !== undefined && this.#isOutranked;
    if (avoids !== this.#avoidsLeading) host.avoidLeading?.((this.#avoidsLeading = avoids));
    this.#failures = this.#comparison?.own === 'right' ? 0 : this.#failures + 1;
    const delay = this.#failures === 0 ? POLL_INTERVAL : backoff(BACKOFF, this.#failures);
    this.#timer = host.clock.setTimer(delay, () => void this.#pollMembers(host));
  }

  #recentSample(id: string): Sample | undefined {
    const sample = this.#deps.samples?.get(id);
    if (sample === undefined || Math.abs(sample.epoch - this.#epoch) > JUMP) return undefined;
    const maxAge = this.#failures === 0 ? POLL_INTERVAL : BACKOFF.max;
    return this.#deps.clock.date() - sample.date < maxAge ? sample : undefined;
  }

  async #sample(id: string, describe: () => Promise<Uint8Array | undefined>): Promise<Sample | undefined> {
    const { clock, samples } = this.#deps;
    const [epoch, sentAt] = [this.#epoch, clock.now()];
    const bytes = await describe();
    const description = bytes && parseDescription(bytes);
    if (description === undefined) return undefined;
    const { date, isDateConfirmed: isConfirmed } = description;
    const offset = { min: date - epoch - clock.now(), max: date - epoch - sentAt, isConfirmed };
    const sample = { description, offset, date: epoch + sentAt, epoch };
    samples?.set(id, sample);
    return sample;
  }

  #accept(comparison: ClockComparison, voters: readonly Offset[]): void {
    const { own } = comparison;
    this.#comparison = comparison;
    if (own !== 'undecided') this.#isConfirmed = own === 'right';
    const isOutranked = own === 'undecided' ? hasBetterClock(voters, this.#isConfirmed) : own === 'wrong';
    if (isOutranked !== this.#isOutranked) this.#restartTimeout();
    this.#isOutranked = isOutranked;
    if (own !== this.#loggedClock)
      this.#deps.log(this.problem ?? "the clock of this node agrees with the majority's again");
    this.#loggedClock = own;
    this.#deps.changed();
  }

  /** The smallest heap of a member, in bytes. Infinity if no member has reported its heap. */
  get smallestHeap(): number {
    return Math.min(...this.#heaps.values());
  }

  /** By member: see `Engine.build`. */
  get builds(): Record<string, string> {
    const builds = [...this.descriptions].flatMap(([id, { sqlite }]) => (sqlite === undefined ? [] : [[id, sqlite]]));
    return Object.fromEntries(builds.sort()) as Record<string, string>;
  }

  #warnOfBuilds(): void {
    const builds = Object.entries(this.builds);
    const mix = builds.map(([id, build]) => `${id} has ${build}`).join('; ');
    if (new Set(builds.map(([, build]) => build)).size <= 1 || mix === this.#loggedBuilds) return;
    this.#loggedBuilds = mix;
    this.#deps.log(`the members run different builds of SQLite, which may compute different rows: ${mix}`);
  }
}
