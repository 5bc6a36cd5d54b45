import { findMember } from '../../model/configuration.js';
import { eraOf } from '../../model/era.js';
import type { NodeId, StoreId } from '../../model/ids.js';
import type { ConsensusMessage } from '../../model/messages.js';
import { onStoreRefused } from '../identity/identity.js';
import { seatOf } from '../identity/seats.js';
import { notifyIfRemoved, onMemberRemoved } from '../membership/removal.js';
import type { ConsensusState } from '../state.js';

const eraAt = (s: ConsensusState, index: number): number => eraOf(s.log.termAt(index) ?? 0);

/** Whether this node has committed the recovery that began its era. Until then, its configuration may be stale. */
const isRecovered = (s: ConsensusState): boolean => s.seated && eraAt(s, s.commitIndex) === eraOf(s.term);

/**
 * Rule 26. The members that a recovery has left behind may be a majority of their configuration, and may have changed
 * it since. So the era decides, and not the id.
 * @returns Whether the message is of another era, and must have no further effect.
 */
export function rejectOtherEra(s: ConsensusState, from: NodeId, store: StoreId, m: ConsensusMessage): boolean {
  const era = eraOf(s.term);
  if (eraOf(m.term) > era) return s.seated && rejectLaterEra(s, from, store, m);
  const isCandidate = m.type === 'preVoteRequest' || m.type === 'voteRequest';
  // An empty node is of no era yet. Another candidate is of the era in which its log ends.
  if (isCandidate ? m.standing === 'none' || eraOf(m.lastTerm) >= era : eraOf(m.term) === era) return false;
  if (isRecovered(s) && seatOf(s, from, store) === 'none') s.send(from, { type: 'memberRemoved', term: s.term });
  return true;
}

/** A node with a seat never adopts such a term: its next election would pass for one of the recovered group. */
function rejectLaterEra(s: ConsensusState, from: NodeId, store: StoreId, m: ConsensusMessage): boolean {
  // The sender's store does not matter: every member that this node knows may have a new one by now.
  if (m.type === 'memberRemoved') onMemberRemoved(s, Infinity);
  if (m.type === 'storeRefused') onStoreRefused(s, from, store, m);
  // Rule 22 rejects a sender that does not know this store, without adopting its term.
  return !('seat' in m && m.seat === 'none');
}

/**
 * After a recovery, followers notify removed members too. A lost learner sends nothing unprompted, and does not dial
 * the new leader if the old majority has removed that.
 */
export function notifyLostMember(s: ConsensusState, peer: NodeId, store: StoreId): void {
  if (eraOf(s.term) > 0 && isRecovered(s) && peer !== s.leader && findMember(s.configuration, peer) === undefined)
    notifyIfRemoved(s, peer, store);
}

/** Notifies the lost members that were connected before this follower committed the recovery. */
export function notifyAtRecovery(s: ConsensusState, previousCommit: number): void {
  if (eraOf(s.term) > 0 && eraAt(s, s.commitIndex) > eraAt(s, previousCommit))
    for (const [peer, store] of s.peerStores) notifyLostMember(s, peer, store);
}
