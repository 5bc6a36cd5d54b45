import type { ConsensusOptions } from '../consensus/options.js';
import { PhiDetector } from '../consensus/phi.js';
import type { GroupId, NodeId } from '../model/ids.js';
import { MAX_NAMED_GROUPS, type GroupMessage, type HostBeat, type ReceivedGroupMessage } from '../model/messages.js';
import type { PeerIdentity } from '../ports/transport.js';
import type { Turns, Wakeable } from './turns.js';

/** A group that may rest as long as the hosts of some of its members are heard. */
export interface Vouched {
  readonly id: GroupId;
  /** The host of `peer` does not vouch for it any more: see `Input`. */
  notVouched(peer: NodeId, silentSince: number | undefined): void;
}

/** How a host was heard: for people. */
export interface Beats {
  /** By the clock of this one. */
  readonly heardAt: number;
  /** The suspicion that it is dead; undefined while there are too few beats. */
  readonly phi: number | undefined;
}

export interface LivenessSite {
  now(): number;
  readonly turns: Pick<Turns, 'retime' | 'ask'>;
  send(to: NodeId, beat: HostBeat): void;
}

/** A host that is connected and knows groups at rest. */
interface Companion {
  readonly identity: PeerIdentity;
  /** The groups that count on it, and on which it may count. */
  readonly groups: Map<GroupId, Vouched>;
  /** Those that it has to be told of. */
  awake: GroupId[];
  /** Groups were named to it over this connection, and it may have missed that. */
  hasNamed: boolean;
  /** The count has to reach it with the next beat, also if no group counts on it here. */
  isOwed: boolean;
  /** What it has said last of the groups that it has named; undefined: nothing yet, so that no group rests because of it. */
  known: number | undefined;
  heardAt: number;
  readonly phi: PhiDetector;
  isSilent: boolean;
  /** This host was away itself, and gives the other one an interval more. */
  excusedUntil: number;
}

/**
 * Liveness as a matter between hosts. One message for each pair of hosts and heartbeat interval says that a host lives. It vouches for all groups that two
 * copies on these hosts have agreed to let rest, however many they are (see `consensus/rest.ts`).
 *
 * It does not list them. A host counts the groups that it has ever named to the other one as awake, and each beat carries this count, with the names that are
 * new. So a change travels once, and a host that has missed some sees it by the count with the next beat: then it takes all for awake.
 *
 * Why no group rests because of a host that does not vouch for it:
 * - Before a leader lets a follower rest, its group is in `groups` here. When it does not lead that term any more, or stops, it is taken out, and named.
 * - What lets a group rest carries the count. It is good only if the receiver knows the same one: what was said before a change, and comes late or twice,
 *   has no effect.
 * - Both begin anew with each connection, and what is left of a former life of a host counts for nothing: its incarnation tells.
 * - If nothing comes, the host is silent. Any message shows that it lives, and the beat with its last name may be lost. So a host that has named a
 *   group sends a beat after its other messages too.
 */
export class HostLiveness implements Wakeable {
  readonly #site: LivenessSite;
  readonly #options: ConsensusOptions;
  readonly #companions = new Map<NodeId, Companion>();
  /** Groups that each host was ever told of; also over connections. */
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

  /** The groups hear of it themselves. */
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

  /** The hosts that the group counts on from now on; none if it does not run here any more. */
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

  /** Every message as it leaves: what lets a group rest gets the count. */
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

  /** As it is received: without what is not good any more. */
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

  /** In the life in which it is connected now. */
  #companionOf({ node, incarnation }: PeerIdentity): Companion | undefined {
    const companion = this.#companions.get(node);
    return companion?.identity.incarnation === incarnation ? companion : undefined;
  }

  // ---- beats ----

  /** Something of this host has come, whatever it is. */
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
    // Also of one that comes late or twice.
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

  /** Beats lie on the same grid as the heartbeats of groups, so that they leave together. */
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
    // Once for each silence: what was sent meanwhile may be about to be read.
    if (wasAway && companion.excusedUntil < heardAt) companion.excusedUntil = now + heartbeatInterval;
    if (now < companion.excusedUntil) return;
    companion.isSilent = true;
    this.#end(companion, [...groups.values()], heardAt);
  }

  takeQueued(): void {
    // Beats leave by their time only.
  }

  runApp(): void {
    // There is none.
  }
}
