import { DataLossError } from '../../model/errors.js';
import type { NodeId, StoreId } from '../../model/ids.js';
import type { AppendRejected } from '../../model/messages.js';
import { isForeignStore, refuseStore } from './identity.js';
import { isVoter } from '../quorum.js';
import { seatOf } from './seats.js';
import type { ConsensusState, Leadership } from '../state.js';

/**
 * Rejects a leader that lacks or contradicts this node's committed entries, which are never discarded (rule 6). The
 * response reports the local commit index.
 */
export function reportCommitConflict(s: ConsensusState, leader: NodeId, prevIndex: number): void {
  const hintTerm = s.log.termAt(s.commitIndex) ?? 0;
  s.send(leader, {
    type: 'appendReply',
    term: s.term,
    accepted: false,
    prevIndex,
    hintIndex: s.commitIndex,
    hintTerm,
    committed: true,
  });
}

/**
 * Handles a member's report of a committed entry. Every legitimate leader has that entry (Raft §5.4.3). A leader
 * without it was elected by stores that lost acknowledged data, and stops to prevent further damage (rule 22).
 */
export function onCommitConflict(
  s: ConsensusState,
  l: Leadership,
  from: NodeId,
  store: StoreId,
  { hintIndex, hintTerm }: AppendRejected,
): void {
  if (isForeignStore(s, from, store)) {
    refuseStore(s, l, from);
    return;
  }
  // A leaving member may respond to a delayed message from before it had a seat. The configuration no longer lists
  // that seat.
  const known = seatOf(s, from, store) !== 'none' || l.peers.get(from)?.leaving?.member.store === store;
  if (!known && !isVoter(s.configuration, from)) {
    s.emit({
      type: 'peerFault',
      peer: from,
      why: 'its data directory was replaced, or belongs to a separately bootstrapped cluster',
    });
    refuseStore(s, l, from);
    return;
  }
  const hasEntry = hintIndex < s.log.baseIndex || s.log.termAt(hintIndex) === hintTerm;
  if (!known || !hasEntry) stopForLoss(s, from, hintIndex);
}

export function stopForLoss(s: ConsensusState, holder: NodeId, index: number): void {
  s.stop(new DataLossError(holder, index), s.appliedIndex);
}
