import { bindStore, type Configuration, findMember, MAX_REMOVED, membersOf } from '../../model/configuration.js';
import type { NodeId } from '../../model/ids.js';
import type { SeatInfo, ConsensusMessage } from '../../model/messages.js';
import { hasEntries, hasRecord } from './bootstrap.js';
import type { ConsensusState } from '../state.js';

/**
 * The automatic source of a bootstrap record, for a group that was started with members and no stores. A pre-vote
 * between two such nodes asks "are you empty too?". The record needs a yes from every member, because a silent member
 * may have the data. It binds their stores, and is proposed in an ordinary election, so that only one record wins.
 */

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

/** The bootstrap record, once every member has granted the pre-vote. A node with entries needs only a majority. */
export function proposeRecord(s: ConsensusState): Configuration | undefined {
  if (hasRecord(s)) return undefined;
  const areAllEmpty = membersOf(s.configuration).every(({ id }) => s.votes.get(id) === true);
  // Stored by 9881a79: a renewed node may replay a log up to a point at which its lost store was the only voter.
  const mayPropose = s.late ? hasEntries(s) && !s.isAlone : hasEntries(s) || areAllEmpty;
  if (!mayPropose) return undefined;
  let record = s.configuration;
  for (const [id, isGranted] of s.votes) {
    const store = id === s.identity.node ? s.identity.store : s.peerStores.get(id);
    if (store === undefined) return undefined;
    if (isGranted) record = bindStore(record, id, store);
  }
  return record;
}

/** Reports once that a node of another cluster runs at the address of `peer`, which so blocks the bootstrap. */
export function onOtherCluster(s: ConsensusState, peer: NodeId): void {
  if (!isPending(s) || s.inOtherCluster.includes(peer) || findMember(s.configuration, peer) === undefined) return;
  s.inOtherCluster = [...s.inOtherCluster, peer];
  s.emit({ type: 'bootstrapBlocked', peer });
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
