import type { ConsensusOptions } from '../../consensus/options.js';
import { PhiDetector } from '../../consensus/election/phi.js';
import type { GroupId, NodeId } from '../../model/ids.js';
import { MAX_NAMED_GROUPS, type GroupMessage, type HostBeat, type ReceivedGroupMessage } from '../../model/messages.js';
import type { PeerIdentity } from '../../ports/transport.js';
import type { Scheduler, Wakeable } from './scheduler.js';

/** A group that may rest (be quiescent) as long as its companion hosts are alive. */
export interface Vouched {
  readonly id: GroupId;
  /** The host of `peer` does not vouch for it any more: see `Input`. */
  notVouched(peer: NodeId, silentSince: number | undefined): void;
}

/** A peer host's liveness, for the status. */
export interface Beats {
  /** The time of the last message, on this host's clock. */
  readonly heardAt: number;
  /** The phi accrual suspicion level. Undefined while there are too few beats. */
  readonly phi: number | undefined;
}

export interface LivenessDeps {
  now(): number;
  readonly scheduler: Pick<Scheduler, 'retime' | 'ask'>;
  send(to: NodeId, beat: HostBeat): void;
}

/** A connected host that supports resting groups. */
interface Companion {
  readonly identity: PeerIdentity;
  /** The groups for which the two hosts vouch to each other. */
  readonly groups: Map<GroupId, Vouched>;
  /** The groups to announce as awake in the next beat. */
  awake: GroupId[];
  /** Whether any group was announced on this connection. The peer may have missed that. */
  hasAnnounced: boolean;
  /** Whether the next beat must be sent to deliver the count, even if `groups` is empty. */
  isBeatDue: boolean;
  /** The peer's latest count of announced groups. While it is undefined, no group rests because of this peer. */
  peerCount: number | undefined;
  lastReceivedAt: number;
  readonly phi: PhiDetector;
  isSilent: boolean;
  /** After a stall of this host, the peer gets one more interval. */
  graceUntil: number;
}

/**
 * Tracks liveness between hosts. Each host sends one beat per peer and heartbeat interval. The beat vouches for all
 * groups whose replicas on the two hosts have agreed to rest, however many they are (see the `rest` module of
 * consensus).
 *
 * A beat does not list these groups. It carries the count of all groups ever announced to the peer as awake, and the
 * newly announced names. So each change is sent once. A host that has missed one notices the gap in the count at the
 * next beat, and treats all groups as awake.
 *
 * Why no group rests because of a host that does not vouch for it:
 * - Before a leader lets a follower rest, its group is in `groups`. When it loses leadership or stops, the group is
 *   removed and announced.
 * - A message that lets a group rest carries the count, and is valid only if the receiver has the same count. So a
 *   delayed or duplicated message from before a change has no effect.
 * - Both sides start afresh with each connection, and ignore messages from an earlier incarnation of the peer.
 * - A peer that sends nothing times out. But any message counts as liveness, and the beat with the last announcement
 *   may be lost. So a host that has announced a group also sends a beat after its other messages.
 */
export class HostLiveness implements Wakeable {
  readonly #deps: LivenessDeps;
  readonly #options: ConsensusOptions;
  readonly #companions = new Map<NodeId, Companion>();
  /** The count of groups announced to each host, kept across connections. */
  readonly #announced = new Map<NodeId, number>();
  #beatAt = 0;

  constructor(deps: LivenessDeps, options: ConsensusOptions) {
    this.#deps = deps;
    this.#options = options;
  }

  peerUp(identity: PeerIdentity): void {
    if (identity.rests !== true) return;
    this.#companions.set(identity.node, {
      identity,
      groups: new Map(),
      awake: [],
      hasAnnounced: false,
      isBeatDue: false,
      peerCount: undefined,
      lastReceivedAt: this.#deps.now(),
      phi: new PhiDetector(this.#options.heartbeatInterval / 2),
      isSilent: false,
      graceUntil: 0,
    });
  }

  /** The groups are notified of the disconnect separately. */
  peerDown(peer: NodeId): void {
    this.#companions.delete(peer);
    this.#incrementCount(peer);
  }

  #incrementCount(peer: NodeId): void {
    this.#announced.set(peer, this.#announcedTo(peer) + 1);
  }

  #announcedTo(peer: NodeId): number {
    return this.#announced.get(peer) ?? 0;
  }

  /** Sets the group's companions. Pass none if the group has stopped. */
  set(group: Vouched, peers: readonly NodeId[]): void {
    for (const [peer, companion] of this.#companions) {
      const { groups, awake } = companion;
      if (peers.includes(peer)) {
        if (groups.size === 0) companion.lastReceivedAt = this.#deps.now();
        groups.set(group.id, group);
      } else if (groups.delete(group.id)) {
        this.#incrementCount(peer);
        awake.push(group.id);
        companion.hasAnnounced = true;
        companion.isBeatDue = true;
      }
    }
    this.#deps.scheduler.retime(this);
    this.#deps.scheduler.ask();
  }

  beatsOf(peer: NodeId): Beats | undefined {
    const companion = this.#companions.get(peer);
    return companion && { heardAt: companion.lastReceivedAt, phi: companion.phi.phi(this.#deps.now()) };
  }

  // ---- messages of groups ----

  /** Called for every outgoing message. Adds the count to messages that let a group rest. */
  stamp(to: NodeId, message: GroupMessage): GroupMessage {
    this.#scheduleBeat(to);
    if (message.type === 'heartbeat' && message.rest !== undefined) return { ...message, rest: this.#announcedTo(to) };
    if (message.type === 'heartbeatReply' && message.rests !== undefined)
      return { ...message, rests: this.#announcedTo(to) };
    return message;
  }

  #scheduleBeat(to: NodeId): void {
    const companion = this.#companions.get(to);
    if (companion?.hasAnnounced !== true || companion.isBeatDue) return;
    companion.isBeatDue = true;
    this.#deps.scheduler.retime(this);
  }

  /** Strips `rest` or `rests` from an incoming message if its count is not current. */
  admit(from: PeerIdentity, message: ReceivedGroupMessage): ReceivedGroupMessage {
    if (message.type === 'heartbeat' && message.rest !== undefined && !this.#isCurrent(from, message.rest)) {
      const { rest: _, ...others } = message;
      return others;
    }
    if (message.type === 'heartbeatReply' && message.rests !== undefined && !this.#isCurrent(from, message.rests)) {
      const { rests: _, ...others } = message;
      return others;
    }
    return message;
  }

  #isCurrent(from: PeerIdentity, named: number): boolean {
    const companion = this.#companionOf(from);
    if (companion === undefined) return false;
    companion.peerCount ??= named;
    return companion.peerCount === named;
  }

  /** Undefined unless the incarnation is the currently connected one. */
  #companionOf({ node, incarnation }: PeerIdentity): Companion | undefined {
    const companion = this.#companions.get(node);
    return companion?.identity.incarnation === incarnation ? companion : undefined;
  }

  // ---- beats ----

  /** Records that a message of any kind has arrived from the host. */
  recordActivity(from: PeerIdentity): void {
    const companion = this.#companionOf(from);
    if (companion === undefined) return;
    companion.lastReceivedAt = this.#deps.now();
    if (!companion.isSilent) return;
    companion.isSilent = false;
    this.#notifyNotVouched(companion, [...companion.groups.values()], undefined);
  }

  received(from: PeerIdentity, { named, awake }: HostBeat): void {
    const companion = this.#companionOf(from);
    if (companion === undefined) return;
    const { peerCount, groups } = companion;
    companion.phi.heard(this.#deps.now());
    // No change, or a delayed or duplicated beat.
    if (peerCount !== undefined && named <= peerCount) return;
    companion.peerCount = named;
    if (peerCount === undefined) return;
    const isComplete = named - awake.length === peerCount;
    const ended = isComplete ? awake.flatMap((id) => groups.get(id) ?? []) : [...groups.values()];
    this.#notifyNotVouched(companion, ended, undefined);
  }

  #notifyNotVouched({ identity }: Companion, groups: readonly Vouched[], silentSince: number | undefined): void {
    for (const group of groups) group.notVouched(identity.node, silentSince);
  }

  get deadline(): number {
    for (const { groups, isBeatDue } of this.#companions.values())
      if (groups.size > 0 || isBeatDue) return this.#beatAt;
    return Infinity;
  }

  /** Beats are aligned with the heartbeats of groups, so that both are sent together. */
  tick(): void {
    const now = this.#deps.now();
    const { heartbeatInterval } = this.#options;
    const wasStalled = now - this.#beatAt >= heartbeatInterval / 2;
    this.#beatAt = (Math.floor(now / heartbeatInterval) + 1) * heartbeatInterval;
    for (const [peer, companion] of this.#companions) {
      const { groups, awake, isBeatDue } = companion;
      if (groups.size === 0 && !isBeatDue) continue;
      companion.awake = [];
      companion.isBeatDue = false;
      const names = awake.length > MAX_NAMED_GROUPS ? [] : awake;
      this.#deps.send(peer, { type: 'hostBeat', term: 0, named: this.#announcedTo(peer), awake: names });
      if (groups.size > 0) this.#checkTimeout(companion, now, wasStalled);
    }
  }

  #checkTimeout(companion: Companion, now: number, wasStalled: boolean): void {
    const { lastReceivedAt, groups, phi } = companion;
    const { electionTimeoutMin, electionTimeoutMax, phiThreshold, heartbeatInterval } = this.#options;
    const suspicion = phi.timeout(phiThreshold) ?? electionTimeoutMin;
    const timeout = Math.min(Math.max(suspicion, electionTimeoutMin), electionTimeoutMax);
    if (companion.isSilent || now < lastReceivedAt + timeout) return;
    // After a local stall, the peer's messages may still be unread. Extend the timeout, once per silent period.
    if (wasStalled && companion.graceUntil < lastReceivedAt) companion.graceUntil = now + heartbeatInterval;
    if (now < companion.graceUntil) return;
    companion.isSilent = true;
    this.#notifyNotVouched(companion, [...groups.values()], lastReceivedAt);
  }

  takeQueued(): void {
    // Beats are sent only by `tick`.
  }

  runApp(): void {
    // There is no app.
  }
}
