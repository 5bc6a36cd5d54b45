// A removal revokes the certificates that the node had until then, also after its id has returned.
import type { ConsensusState } from '../../consensus/state.js';
import { findMember, membersOf, type Removal } from '../../model/configuration.js';
import { hasReason, readFailure } from '../../model/failure.js';
import type { GroupId, NodeId } from '../../model/ids.js';
import type { PeerMessage } from '../../model/messages.js';
import type { Failure } from '../../model/reason.js';
import { removalOf } from '../../model/removals.js';
import { hostOfReplica, isNumbered } from '../../model/replica-ids.js';
import type { PeerIdentity } from '../../ports/transport.js';
import { formatDate } from '../system-clock.js';

type State = Readonly<ConsensusState>;
type Groups = ReadonlyMap<GroupId, { readonly consensus: { readonly state: State } }>;

/** The time of a node's last removal, in milliseconds since 1970. */
export type RemovalTimes = (node: NodeId) => number | undefined;

/** Whether a removal revokes a certificate. Those have whole seconds, so one of the same second counts as newer. */
export function revokes(time: number | undefined, certificateDate: number): time is number {
  return time !== undefined && certificateDate + 1_000 <= time;
}

/**
 * A node's last committed removal. The commit index may lag after a start, but a configuration proves that the one
 * before it is committed (rule 7). The first entry of a term proves nothing: it may raise the cluster version above an
 * uncommitted change.
 */
function committedRemoval({ configurations, commitIndex, log }: State, node: NodeId): Removal | undefined {
  let { index } = configurations.current;
  while (index > commitIndex && log.termAt(index - 1) !== log.termAt(index)) index = configurations.at(index - 1).index;
  return removalOf(configurations.at(Math.max(commitIndex, index - 1)).configuration, node);
}

/** A removed leader still hands over, and a removed follower still gets the entry that removes it. */
function isLeaving({ configuration, leader, leadership }: State, node: NodeId): boolean {
  if (findMember(configuration, node) !== undefined) return false;
  return leader === node || leadership?.peers.get(node)?.leaving !== undefined;
}

/** Whether the group has returned to the host, which kept its certificate. That member may be leaving again. */
function hasLaterReplica({ configuration, leader, leadership }: State, node: NodeId): boolean {
  const ids = [...membersOf(configuration).map(({ id }) => id), ...(leadership?.peers.keys() ?? []), leader];
  return ids.some((id) => id !== undefined && isNumbered(id) && hostOfReplica(id) === node);
}

function reasonOf(node: NodeId, time: number): string {
  return (
    `the certificate of ${node} is revoked: ${node} was removed at ${formatDate(time)}. ` +
    'Stop it, or issue a new certificate after that time'
  );
}

/** Whether this error says that the certificate of `node` is revoked. */
export function isRevocation(error: Failure, node: NodeId): boolean {
  return hasReason(error, 'CERTIFICATE_REVOKED') && readFailure(error).facts?.node === node;
}

/** Dates a removal so that it revokes each certificate that this host has seen, even if its clock is behind. */
export class RemovalDates {
  readonly #earliest = new Map<NodeId, number>();
  readonly #now: () => number;

  constructor(now: () => number) {
    this.#now = now;
  }

  peerUp({ node, certificateDate }: PeerIdentity): void {
    if (certificateDate !== undefined)
      this.#earliest.set(node, Math.max(certificateDate + 1_000, this.#earliest.get(node) ?? 0));
  }

  readonly of = (node: NodeId): number => Math.max(this.#now(), this.#earliest.get(node) ?? 0);
}

/** Decides which certificates a host refuses: in one group, or altogether. */
export class Revocations {
  /** Replaces the removals of groups. If replicas move between hosts, leaving a group revokes nothing. */
  times: RemovalTimes | undefined;
  /** If set, the members of this group are the nodes of the cluster, and only its removals count, in all groups. */
  nodesGroup: GroupId | undefined;
  readonly #groups: Groups;
  readonly #fixedGroups: ReadonlySet<GroupId>;

  /** @param fixedGroups The groups that the host is started with. A removal from another one counts only there. */
  constructor(groups: Groups, fixedGroups: Iterable<GroupId>) {
    this.#groups = groups;
    this.#fixedGroups = new Set(fixedGroups);
  }

  /** Whether the members and removals of this group decide about certificates. */
  counts(group: GroupId): boolean {
    return this.nodesGroup === undefined || group === this.nodesGroup;
  }

  /** See `TransportHandlers.revocation`. */
  check(node: NodeId, certificateDate: number, as: 'peer' | 'client'): string | undefined {
    const time = this.times === undefined ? this.#timeInGroups(node, certificateDate, as) : this.times(node);
    return revokes(time, certificateDate) ? reasonOf(node, time) : undefined;
  }

  #timeInGroups(node: NodeId, certificateDate: number, as: 'peer' | 'client'): number | undefined {
    let last: number | undefined;
    for (const [
      id,
      {
        consensus: { state },
      },
    ] of this.#groups) {
      if (!this.counts(id)) continue;
      const time = committedRemoval(state, node)?.time;
      const isMember = membersOf(state.configuration).some((member) => hostOfReplica(member.id) === node);
      if (!revokes(time, certificateDate)) {
        if (isMember && !state.stopped) return undefined;
        continue;
      }
      // Until its id returns, a peer may connect to learn of its removal. `excludes` allows it nothing else.
      if (this.#fixedGroups.has(id) && (isMember || as === 'client')) last = Math.max(last ?? 0, time);
    }
    return last;
  }

  /** Whether the group takes no message from this peer, and sends it none but `memberRemoved`. */
  excludes(group: GroupId, peer: Pick<PeerIdentity, 'node' | 'certificateDate'> | undefined): boolean {
    if (peer?.certificateDate === undefined) return false;
    const { node, certificateDate } = peer;
    if (this.times !== undefined) return revokes(this.times(node), certificateDate);
    const deciding = this.nodesGroup ?? group;
    const state = this.#groups.get(deciding)?.consensus.state;
    if (state === undefined) return false;
    if (!revokes(committedRemoval(state, node)?.time, certificateDate) || isLeaving(state, node)) return false;
    return this.#fixedGroups.has(deciding) || !hasLaterReplica(state, node);
  }

  /** The response to a message of an excluded peer, which may have missed its removal. */
  notice(group: GroupId, node: NodeId): PeerMessage | undefined {
    const state = this.#groups.get(group)?.consensus.state;
    const removal = state && committedRemoval(state, node);
    if (state === undefined || state.stopped || removal === undefined) return undefined;
    // The term must be durable first (rule 1). The peer gets the notice for its next message.
    if (state.hardStateWrite > state.durableHardState) return undefined;
    const { generation } = removal;
    return { type: 'memberRemoved', term: state.term, ...(generation !== undefined && { generation }) };
  }
}
