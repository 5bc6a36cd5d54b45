import type { Member } from '../model/configuration.js';
import type { StoreId } from '../model/ids.js';
import type { TaggedRecord } from '../model/state.js';
import { joined } from './joined.js';
import type { ConsensusOptions } from './options.js';
import { PhiDetector } from './phi.js';

/** A snapshot that a follower was offered. */
export interface Offer {
  readonly record: TaggedRecord;
  received: number;
  /** When `received` last grew, or the offer was first made. */
  progressAt: number;
}

/** A member that was removed, and is served until it has heard of it (rule 11). */
export interface Leaving {
  readonly member: Member;
  /** Of the configuration without it. */
  readonly index: number;
  /** When the leader gives up. */
  readonly until: number;
  /** The round of heartbeats that told it. */
  toldRound: number | undefined;
}

/**
 * A leader's view of one follower. In `probe` one message at a time looks for the point where the logs agree, or offers a
 * snapshot where the log begins too late for that; in `replicate` messages are pipelined up to the in-flight bounds.
 */
export class Progress {
  state: 'probe' | 'replicate' = 'probe';
  matchIndex = 0;
  nextIndex: number;
  /** The store that all of this is about: another one under the same id has another log. */
  store: StoreId | undefined;
  /** It has answered this leader as a follower does. */
  answered = false;
  /** The store that a committed configuration binds; looked up again when another configuration is in effect. */
  seatedStore: StoreId | undefined;
  /** Newest moment at which the peer answered in this term. */
  lastContact: number;
  /** Milliseconds that it took to answer a round of heartbeats, the last time that this was measured; undefined before the first. */
  roundTrip: number | undefined;
  /** The round whose answer is being timed: one at a time. */
  #timed: { readonly round: number; readonly since: number } | undefined;
  /** It has agreed to rest, and was sent nothing since that would wake it: its host vouches for it. */
  resting = false;
  /** The first round of heartbeats that has allowed it since it was awake: an answer to an earlier one does not count. */
  restRound: number | undefined;
  /** The first round that has told it, since it was last sent an entry, that all of its log is committed. */
  settledRound: number | undefined;
  /** It was allowed to in this term: see `companions.ts`. */
  isCompanion = false;
  /** Its host is connected, and was not heard for too long. */
  isSilent = false;
  /** The rhythm of its answers, for people: nothing is decided by it. */
  readonly phi: PhiDetector;
  /** Newest round of heartbeats that the peer has answered. */
  ackedRound = 0;
  /** When that round was begun, by the clock of this leader, or a little before. */
  ackedRoundBegan = -Infinity;
  /** Whether its app can answer somebody, as it said at last; undefined until it has, on this connection. */
  hasState: boolean | undefined;
  /** Its `electionTimeoutMin`, as it said at last; undefined also if its build does not say it. */
  electionTimeoutMin: number | undefined;
  /** Commit index that the peer was last told. */
  commitSent = 0;
  /** In probe: a message is out, and nothing more is sent until it is answered, but for questions without entries. */
  probeOut = false;
  /** The round of heartbeats that was current when the peer was last asked where it stands. */
  askedRound = 0;
  /** When that was. */
  askedAt = -Infinity;
  /** A busy leader has reached its newest commit without it: see `thrift.ts`. */
  isSpare = false;
  /** When it was last sent entries. */
  sentAt = -Infinity;
  /** A `readLog` effect is out. */
  reading = false;
  offer: Offer | undefined;
  leaving: Leaving | undefined;
  /** Offers in a row that came to nothing, and the round of heartbeats before which there is no other. */
  failedOffers = 0;
  offerRound = 0;

  /** Last index and bytes of each message on its way; `#head` is the oldest. */
  #inflight: { last: number; bytes: number; sent: number }[] = [];
  #inflightBytes = 0;

  /** `floor` is that of its `PhiDetector`. */
  constructor(nextIndex: number, now: number, floor: number) {
    this.phi = new PhiDetector(floor);
    this.nextIndex = nextIndex;
    this.lastContact = now;
  }

  /** Of the same peer, of whose log nothing is known. */
  forStore(store: StoreId, nextIndex: number, now: number): Progress {
    const fresh = new Progress(nextIndex, now, this.phi.floor);
    fresh.store = store;
    fresh.leaving = this.leaving;
    return fresh;
  }

  /** When the peer was heard at last, itself or by its host. */
  heardAt(now: number): number {
    return this.resting ? now : this.lastContact;
  }

  /** It is awake, or about to be; until `vouched`, its host has spoken for it. */
  rouse(vouched: number): void {
    if (this.resting) this.lastContact = Math.max(this.lastContact, vouched);
    this.resting = false;
    this.restRound = undefined;
    this.settledRound = undefined;
  }

  /**
   * Whether it has the log, or gets the rest of it by messages that are on their way, as from a leader that is new to it; not if it needs a snapshot.
   * @param baseIndex Of the leader's log.
   */
  isNear(baseIndex: number): boolean {
    return (
      this.state === 'replicate' || (this.nextIndex > baseIndex && this.offer === undefined && this.failedOffers === 0)
    );
  }

  /** It has nothing to hear until there is another entry. */
  get isSettled(): boolean {
    return this.resting && this.settledRound !== undefined && this.ackedRound >= this.settledRound;
  }

  /** A round of heartbeats is told. */
  told(round: number, now: number): void {
    this.#timed ??= { round, since: now };
  }

  /** It has answered a round. */
  heardRound(round: number, now: number): void {
    if (this.#timed === undefined || round < this.#timed.round) return;
    if (round === this.#timed.round) this.roundTrip = now - this.#timed.since;
    this.#timed = undefined;
  }

  /** Milliseconds that it takes to answer, as far as that is known: an answer that has not come counts with the time so far. */
  delay(now: number): number {
    const { roundTrip = Infinity } = this;
    return this.#timed === undefined ? roundTrip : Math.max(roundTrip, now - this.#timed.since);
  }

  get inflightMessages(): number {
    return this.#inflight.length;
  }

  get inflightBytes(): number {
    return this.#inflightBytes;
  }

  /** When the oldest message on its way was sent. */
  get oldestSent(): number | undefined {
    return this.#inflight[0]?.sent;
  }

  hasRoom(options: ConsensusOptions): boolean {
    return this.#inflight.length < options.maxInflightMessages && this.#inflightBytes < options.maxInflightBytes;
  }

  sent(last: number, bytes: number, now: number): void {
    this.#inflight = joined(this.#inflight, { last, bytes, sent: now });
    this.#inflightBytes += bytes;
    this.nextIndex = last + 1;
    this.sentAt = now;
  }

  /** The peer holds everything up to `index`, durably. Returns whether that is news. */
  matched(index: number): boolean {
    let done = 0;
    for (const message of this.#inflight) {
      if (message.last > index) break;
      this.#inflightBytes -= message.bytes;
      done++;
    }
    if (done > 0) this.#inflight.splice(0, done);
    if (this.nextIndex <= index) this.nextIndex = index + 1;
    if (this.offer !== undefined && index >= this.offer.record.index) {
      this.offer = undefined;
      this.failedOffers = 0;
    }
    if (index <= this.matchIndex) return false;
    this.matchIndex = index;
    return true;
  }

  toReplicate(): void {
    this.state = 'replicate';
    this.probeOut = false;
  }

  /**
   * Forgets what is on its way and looks again from `nextIndex`. That must be above everything that the peer may hold: what it lacks is
   * for the peer to say, and a guess that is too low costs it a snapshot where the log is compacted.
   */
  toProbe(nextIndex: number): void {
    this.state = 'probe';
    this.probeOut = false;
    this.nextIndex = Math.max(nextIndex, this.matchIndex + 1);
    this.#inflight.length = 0;
    this.#inflightBytes = 0;
  }
}
