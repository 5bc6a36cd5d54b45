import type { Member } from '../../model/configuration.js';
import type { StoreId } from '../../model/ids.js';
import type { TaggedRecord } from '../../model/state.js';
import { pushCompact } from '../push-compact.js';
import type { ConsensusOptions } from '../options.js';
import { PhiDetector } from '../election/phi.js';

/** A snapshot that a follower was offered. */
export interface Offer {
  readonly record: TaggedRecord;
  received: number;
  /** When `received` last grew, or the offer was first made. */
  progressAt: number;
}

/** A removed member. The leader replicates to it until it learns of its removal (rule 11). */
export interface Leaving {
  readonly member: Member;
  /** Index of the configuration that removed the member. */
  readonly index: number;
  /** When the leader stops trying to notify the member. */
  readonly until: number;
  /** The heartbeat round that notified the member. */
  toldRound: number | undefined;
}

/**
 * A leader's view of one follower. In `probe`, the leader sends one message at a time to find the match index, or
 * offers a snapshot if that part of the log is compacted. In `replicate`, messages are pipelined up to the in-flight
 * limits.
 */
export class Progress {
  state: 'probe' | 'replicate' = 'probe';
  matchIndex = 0;
  nextIndex: number;
  /** The store that this progress describes. Another store under the same id has a different log. */
  store: StoreId | undefined;
  /** Whether the peer has responded to this leader as a follower. */
  answered = false;
  /** The store that a committed configuration binds. Cached until the configuration changes. */
  seatedStore: StoreId | undefined;
  /** When the peer last responded in this term. */
  lastContact: number;
  /** The last measured heartbeat round-trip time in milliseconds, if any. */
  roundTrip: number | undefined;
  /** The round whose response is being timed, one at a time. */
  #timed: { readonly round: number; readonly since: number } | undefined;
  /** Whether the peer has agreed to rest and has not been woken since. Its host vouches for it. */
  resting = false;
  /** The first round that allowed the peer to rest since it last woke. Responses to earlier rounds do not count. */
  restRound: number | undefined;
  /** The first round since the last append that notified the peer that its entire log is committed. */
  settledRound: number | undefined;
  /** Whether the peer was allowed to rest in this term. See `companions.ts`. */
  isCompanion = false;
  /** Whether the peer's host is connected but has been silent for too long. */
  isSilent = false;
  /** Tracks the timing of responses, for display only. */
  readonly phi: PhiDetector;
  /** The newest heartbeat round that the peer has acknowledged. */
  ackedRound = 0;
  /** When `ackedRound` began on the leader's clock, or slightly earlier. */
  ackedRoundBegan = -Infinity;
  /** Whether the peer could serve as leader: see `HeartbeatReply.lacksState`. Undefined until it has reported that. */
  hasState: boolean | undefined;
  /** @internal Whether the peer's disk is full, as last reported. */
  lacksSpace = false;
  /** @internal The peer's applied index, as last reported. Stays 0 if its build does not report it. */
  appliedIndex = 0;
  /** @internal When the peer last reported a new applied index, or had applied all that it could. */
  appliedAt = -Infinity;
  /** The peer's last reported `electionTimeoutMin`. Stays `undefined` if its build does not report it. */
  electionTimeoutMin: number | undefined;
  /** The commit index last sent to the peer. */
  commitSent = 0;
  /** Whether a probe is in flight. Until the response, only empty probes are sent. */
  probeOut = false;
  /** The heartbeat round at the time of the last probe. */
  askedRound = 0;
  /** When the last probe was sent. */
  askedAt = -Infinity;
  /** Whether a busy leader reached its latest commit without this peer. See `append-delay.ts`. */
  isSpare = false;
  /** When entries were last sent to the peer. */
  sentAt = -Infinity;
  /** Whether a `readLog` effect is pending. */
  reading = false;
  offer: Offer | undefined;
  /** @internal The snapshot that was last offered, until the peer has caught up with the commit index. */
  catchUpFrom: TaggedRecord | undefined;
  leaving: Leaving | undefined;
  /** The number of consecutive failed offers, and the earliest heartbeat round for the next offer. */
  failedOffers = 0;
  offerRound = 0;

  /** Last index, size and send time of each message in flight, oldest first. */
  #inflight: { last: number; bytes: number; sent: number }[] = [];
  #inflightBytes = 0;

  /** `floor` is passed to the `PhiDetector`. */
  constructor(nextIndex: number, now: number, floor: number) {
    this.phi = new PhiDetector(floor);
    this.nextIndex = nextIndex;
    this.lastContact = now;
  }

  /** Creates fresh progress for the same peer with a different store. */
  forStore(store: StoreId, nextIndex: number, now: number): Progress {
    const fresh = new Progress(nextIndex, now, this.phi.floor);
    fresh.store = store;
    fresh.leaving = this.leaving;
    return fresh;
  }

  /** The time of the last contact with the peer, directly or through its host. */
  heardAt(now: number): number {
    return this.resting ? now : this.lastContact;
  }

  /** Marks the peer as awake. Its host vouched for it until the time `vouched`. */
  rouse(vouched: number): void {
    if (this.resting) this.lastContact = Math.max(this.lastContact, vouched);
    this.resting = false;
    this.restRound = undefined;
    this.settledRound = undefined;
  }

  /**
   * Whether the peer has the log or can catch up by appends, without a snapshot.
   * @param baseIndex The base of the leader's log.
   */
  isNear(baseIndex: number): boolean {
    return (
      this.state === 'replicate' || (this.nextIndex > baseIndex && this.offer === undefined && this.failedOffers === 0)
    );
  }

  /** Whether the peer needs no message until there is a new entry. */
  get isSettled(): boolean {
    return this.resting && this.settledRound !== undefined && this.ackedRound >= this.settledRound;
  }

  /** Records that a heartbeat round was sent. */
  told(round: number, now: number): void {
    this.#timed ??= { round, since: now };
  }

  /** Records the response to a round. */
  heardRound(round: number, now: number): void {
    if (this.#timed === undefined || round < this.#timed.round) return;
    if (round === this.#timed.round) this.roundTrip = now - this.#timed.since;
    this.#timed = undefined;
  }

  /** The estimated response time in milliseconds. An outstanding response counts with its time so far. */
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

  /** When the oldest message in flight was sent. */
  get oldestSent(): number | undefined {
    return this.#inflight[0]?.sent;
  }

  hasRoom(options: ConsensusOptions): boolean {
    return this.#inflight.length < options.maxInflightMessages && this.#inflightBytes < options.maxInflightBytes;
  }

  sent(last: number, bytes: number, now: number): void {
    this.#inflight = pushCompact(this.#inflight, { last, bytes, sent: now });
    this.#inflightBytes += bytes;
    this.nextIndex = last + 1;
    this.sentAt = now;
  }

  /** Records that the peer has durably stored entries up to `index`. Returns whether the match index advanced. */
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
   * Forgets the messages in flight and probes from `nextIndex`, which must be above every entry that the peer may
   * hold. The peer corrects a high guess, but a low guess costs a snapshot if the log is compacted.
   */
  toProbe(nextIndex: number): void {
    this.state = 'probe';
    this.probeOut = false;
    this.nextIndex = Math.max(nextIndex, this.matchIndex + 1);
    this.#inflight.length = 0;
    this.#inflightBytes = 0;
  }
}
