import {
  bindStore,
  type Configuration,
  findMember,
  isJoint,
  MAX_REMOVED,
  memberIn,
  membersOf,
} from '../../model/configuration.js';
import { IdentityMismatchError } from '../../model/errors.js';
import type { NodeId } from '../../model/ids.js';
import type { SeatInfo, ConsensusMessage } from '../../model/messages.js';
import { errorWithReason } from '../../model/reason.js';
import { hasEntries, hasRecord } from './bootstrap.js';
import { tally } from '../quorum.js';
import type { ConsensusState } from '../state.js';

/**
 * The automatic source of a bootstrap record, for a group that was started with members and no stores. A pre-vote
 * between two such nodes asks "are you empty too?". The record binds the stores that said yes. It is proposed in an
 * ordinary election, so that only one record wins.
 */

/** Election timeouts for which a majority waits for the other members. */
const WAIT_TIMEOUTS = 10;
const RANDOM_TERMS = 65_536;

/** The record that a node campaigns with, and the term of that campaign. */
export interface Proposed {
  readonly record: Configuration;
  readonly term: number;
}

/** Whether this node may still bootstrap the group. */
export function isPending(s: Readonly<ConsensusState>): boolean {
  return !s.late && !hasRecord(s);
}

/** Whether this node is still waiting for the nodes of a possible older cluster to dial it. */
export function isListening(s: ConsensusState): boolean {
  return isPending(s) && s.now < s.listenUntil;
}

/** After the event loop was blocked, connections may be unread. Extends the wait once, to allow a handshake. */
export function extendListening(s: ConsensusState): void {
  if (!isPending(s) || s.listenUntil === 0 || s.now < s.listenUntil || s.excused) return;
  s.excused = true;
  s.listenUntil = s.now + s.options.electionTimeoutMin / 2;
}

/** Two nodes that may both bootstrap vote for each other. */
export function areBothEmpty(s: ConsensusState, { standing = 'none' }: SeatInfo): boolean {
  return isPending(s) && standing === 'none';
}

/** The record, as soon as every member has granted the pre-vote. A node with entries needs only a majority. */
export function proposeWithAll(s: ConsensusState): Proposed | undefined {
  if (hasRecord(s)) return undefined;
  const areAllEmpty = membersOf(s.configuration).every(({ id }) => s.votes.get(id) === true);
  // A renewed node may replay an older build's log up to a point at which its lost store was the only voter.
  const mayPropose = s.late ? hasEntries(s) && !s.isAlone : hasEntries(s) || areAllEmpty;
  return mayPropose ? propose(s, s.term + 1) : undefined;
}

/**
 * The record, at the end of a round of pre-votes, if a majority has waited long enough for the rest. A member that
 * refuses, or that runs in another cluster, is never left out.
 */
export function proposeWithMajority(s: ConsensusState): Proposed | undefined {
  if (!isPending(s) || s.role !== 'preCandidate') return undefined;
  const isRefused = [...s.votes.values()].includes(false) || s.inOtherCluster.some((id) => !s.votes.has(id));
  const hasMajority = !isRefused && tally(s.configuration, s.votes) === 'won';
  s.majoritySince = hasMajority ? Math.min(s.majoritySince, s.now) : Infinity;
  if (s.now - s.majoritySince < WAIT_TIMEOUTS * s.options.electionTimeoutMin) return undefined;
  // The absent members may have the log of an earlier bootstrap. Entries of the two must differ in their terms.
  return propose(s, s.term + 1 + Math.floor(s.random.between(0, RANDOM_TERMS)));
}

function propose(s: ConsensusState, term: number): Proposed | undefined {
  let record = s.configuration;
  for (const [id, isGranted] of s.votes) {
    const store = id === s.identity.node ? s.identity.store : s.peerStores.get(id);
    if (store === undefined) return undefined;
    if (isGranted) record = bindStore(record, id, store);
  }
  return { record, term };
}

/** A node of another cluster runs at the address of `peer`. It may have the data: `members` may have been edited. */
export function onOtherCluster(s: ConsensusState, peer: NodeId): void {
  if (!isPending(s) || s.inOtherCluster.includes(peer) || findMember(s.configuration, peer) === undefined) return;
  s.inOtherCluster = [...s.inOtherCluster, peer];
  s.emit({ type: 'bootstrapBlocked', peer });
}

/**
 * The cluster at the address of `peer` began with some of the same members. If this group was bootstrapped without
 * `peer`, it is probably the second cluster, and stops. The stop is not permanent, because `peer` may just have been
 * started incorrectly.
 */
export function onSmallerCluster(s: ConsensusState, peer: NodeId): void {
  // A member that is being renewed is unbound too, but it is no voter then.
  const voter = memberIn(s.configuration.voters, peer);
  const isLeftOut = voter !== undefined && voter.store === undefined && !isJoint(s.configuration);
  if (!hasRecord(s) || !isLeftOut || s.identity.initialMembers?.includes(peer) !== true) return;
  const error = errorWithReason(
    IdentityMismatchError,
    `this cluster was bootstrapped without ${peer}, which runs a cluster of its own with fewer members. ` +
      `If the members were edited, ${peer} has the older data and this is a second cluster: ` +
      `remove no directory. If ${peer} was started wrongly: stop it, and start this node again`,
    'CLUSTER_CONFLICT',
  );
  s.stop(error, s.appliedIndex);
}

/** Whether only a member of a bootstrapped cluster could have sent the message. */
function provesCluster(m: ConsensusMessage): boolean {
  if (m.type === 'memberRemoved') return true;
  return m.type === 'storeRefused' ? m.outdated !== true : 'standing' in m && m.standing === 'taken';
}

/** Whether a leader whose record does not bind this store shows that its cluster is past the bootstrap. */
function leadsOlderCluster(s: ConsensusState, from: NodeId, m: ConsensusMessage): boolean {
  if ((m.type !== 'append' && m.type !== 'heartbeat' && m.type !== 'snapshotOffer') || m.seat !== 'none') return false;
  return m.type === 'snapshotOffer' || m.commit > s.snapshot.index || findMember(s.configuration, from) === undefined;
}

export function watchForCluster(s: ConsensusState, from: NodeId, m: ConsensusMessage): void {
  if (provesCluster(m) || leadsOlderCluster(s, from, m)) onOlderCluster(s, from);
}

/** A node that has met a bootstrapped cluster never bootstraps one, not even after a restart. */
export function onOlderCluster(s: ConsensusState, from: NodeId): void {
  if (!isPending(s)) return;
  s.late = true;
  s.writeNotes();
  s.emit({ type: 'latecomer', peer: from });
}

/**
 * Whether another cluster with the same id expects this node's address: an unknown member has committed another store
 * under this node's id. Within one cluster, that means that this store was replaced.
 */
export function isSecondCluster(s: ConsensusState, from: NodeId, m: ConsensusMessage): boolean {
  if (!provesCluster(m)) return false;
  const { configuration, removed } = s.configurations.current;
  // A former member may know an earlier store of this node. A full list has forgotten some former members.
  if (findMember(configuration, from) !== undefined || removed.has(from) || removed.size >= MAX_REMOVED) return false;
  // A restart can set the sender's commit index back. Its log then still offers this store the seat.
  if (m.type === 'preVoteRequest') return m.bindsOtherStore === true && m.seat === 'none';
  // Leaders of older builds only refuse. So does a leader that has added this node by mistake: a cluster that has
  // grown must not stop for that.
  const { node, initialMembers = [node] } = s.identity;
  return m.type === 'storeRefused' && membersOf(configuration).every(({ id }) => initialMembers.includes(id));
}
