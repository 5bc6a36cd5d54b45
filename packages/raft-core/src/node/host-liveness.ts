import type { ConsensusOptions } from '../consensus/options.js';
import { PhiDetector } from '../consensus/phi.js';
import type { GroupId, NodeId } from '../model/ids.js';
import { MAX_NAMED_GROUPS, type GroupMessage, type HostBeat, type ReceivedGroupMessage } from '../model/messages.js';
import type { PeerIdentity } from '../ports/transport.js';
import type { Turns, Wakeable } from './turns.js';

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

export interface LivenessSite {
  now(): number;
  readonly turns: Pick<Turns, 'retime' | 'ask'>;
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
  hasNamed: boolean;
  /** Whether the next beat must be sent to deliver the count, even if `groups` is empty. */
  isOwed: boolean;
  /** The peer's latest count of announced groups. While it is undefined, no group rests because of this peer. */
  known: number | undefined;
  heardAt: number;
  readonly phi: PhiDetector;
  isSilent: boolean;
  /** After a stall of this host, the peer gets one more interval. */
  excusedUntil: number;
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
  readonly #site: LivenessSite;
  readonly #options: ConsensusOptions;
  readonly #companions = new Map<NodeId, Companion>();
  /** The count of groups announced to each host, kept across connections. */
  readonly #named = new Map<NodeId, number>();
  #beatAt = 0;

  constructor(site: LivenessSite, options: ConsensusOptions) {
    this.#site = site;
    this.#options = options;
  }

  peerUp(identity: PeerIdentity): void {
    if (identity.rests !== true) return;
    this.#companions.set(identity.node, {
      identity,
      groups: new Map(),
      awake: [],
      hasNamed: false,
      isOwed: false,
      known: undefined,
      heardAt: this.#site.now(),
      phi: new PhiDetector(this.#options.heartbeatInterval / 2),
      isSilent: false,
      excusedUntil: 0,
    });
  }

  /** The groups are notified of the disconnect separately. */
  peerDown(peer: NodeId): void {
    this.#companions.delete(peer);
    this.#count(peer);
  }

  #count(peer: NodeId): void {
    this.#named.set(peer, this.#namedTo(peer) + 1);
  }

  #namedTo(peer: NodeId): number {
    return this.#named.get(peer) ?? 0;
  }

  /** Sets the group's companions. Pass none if the group has stopped. */
  set(group: Vouched, peers: readonly NodeId[]): void {
    for (const [peer, companion] of this.#companions) {
      const { groups, awake } = companion;
      if (peers.includes(peer)) {
        if (groups.size === 0) companion.heardAt = this.#site.now();
        groups.set(group.id, group);
      } else if (groups.delete(group.id)) {
        this.#count(peer);
        awake.push(group.id);
        companion.hasNamed = true;
        companion.isOwed = true;
      }
    }
    this.#site.turns.retime(this);
    this.#site.turns.ask();
  }

  beatsOf(peer: NodeId): Beats | undefined {
    const companion = this.#companions.get(peer);
    return companion && { heardAt: companion.heardAt, phi: companion.phi.phi(this.#site.now()) };
  }

  // ---- messages of groups ----

  /** Called for every outgoing message. Adds the count to messages that let a group rest. */
  stamp(to: NodeId, message: GroupMessage): GroupMessage {
    this.#oweBeat(to);
    if (message.type === 'heartbeat' && message.rest !== undefined) return { ...message, rest: this.#namedTo(to) };
    if (message.type === 'heartbeatReply' && message.rests !== undefined)
      return { ...message, rests: this.#namedTo(to) };
    return message;
  }

  #oweBeat(to: NodeId): void {
    const companion = this.#companions.get(to);
    if (companion?.hasNamed !== true || companion.isOwed) return;
    companion.isOwed = true;
    this.#site.turns.retime(this);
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
    companion.known ??= named;
    return companion.known === named;
  }

  /** Undefined unless the incarnation is the currently connected one. */
  #companionOf({ node, incarnation }: PeerIdentity): Companion | undefined {
    const companion = this.#companions.get(node);
    return companion?.identity.incarnation === incarnation ? companion : undefined;
  }

  // ---- beats ----

  /** Records that a message of any kind has arrived from the host. */
  heard(from: PeerIdentity): void {
    const companion = this.#companionOf(from);
    if (companion === undefined) return;
    companion.heardAt = this.#site.now();
    if (!companion.isSilent) return;
    companion.isSilent = false;
    this.#end(companion, [...companion.groups.values()], undefined);
  }

  received(from: PeerIdentity, { named, awake }: HostBeat): void {
    const companion = this.#companionOf(from);
    if (companion === undefined) return;
    const { known, groups } = companion;
    companion.phi.heard(this.#site.now());
    // No change, or a delayed or duplicated beat.
    if (known !== undefined && named <= known) return;
    companion.known = named;
    if (known === undefined) return;
    const isComplete = named - awake.length === known;
    const ended = isComplete ? awake.flatMap((id) => groups.get(id) ?? []) : [...groups.values()];
    this.#end(companion, ended, undefined);
  }

  #end({ identity }: Companion, groups: readonly Vouched[], silentSince: number | undefined): void {
    for (const group of groups) group.notVouched(identity.node, silentSince);
  }

  get deadline(): number {
    for (const { groups, isOwed } of this.#companions.values()) if (groups.size > 0 || isOwed) return this.#beatAt;
    return Infinity;
  }

  /** Beats are aligned with the heartbeats of groups, so that both are sent together. */
  tick(): void {
    const now = this.#site.now();
    const { heartbeatInterval } = this.#options;
    const wasAway = now - this.#beatAt >= heartbeatInterval / 2;
    this.#beatAt = (Math.floor(now / heartbeatInterval) + 1) * heartbeatInterval;
    for (const [peer, companion] of this.#companions) {
      const { groups, awake, isOwed } = companion;
      if (groups.size === 0 && !isOwed) continue;
      companion.awake = [];
      companion.isOwed = false;
      const names = awake.length > MAX_NAMED_GROUPS ? [] : awake;
      this.#site.send(peer, { type: 'hostBeat', term: 0, named: this.#namedTo(peer), awake: names });
      if (groups.size > 0) this.#judge(companion, now, wasAway);
    }
  }

  #judge(companion: Companion, now: number, wasAway: boolean): void {
    const { heardAt, groups, phi } = companion;
    const { electionTimeoutMin, electionTimeoutMax, phiThreshold, heartbeatInterval } = this.#options;
    const suspicion = phi.timeout(phiThreshold) ?? electionTimeoutMin;
    const patience = Math.min(Math.max(suspicion, electionTimeoutMin), electionTimeoutMax);
    if (companion.isSilent || now < heardAt + patience) return;
    // After a local stall, the peer's messages may still be unread. Extend the timeout, once per silent period.
    if (wasAway && companion.excusedUntil < heardAt) companion.excusedUntil = now + heartbeatInterval;
    if (now < companion.excusedUntil) return;
    companion.isSilent = true;
    this.#end(companion, [...groups.values()], heardAt);
  }

  takeQueued(): void {
    // Beats are sent only by `tick`.
  }

  runApp(): void {
    // There is no app.
  }
}
