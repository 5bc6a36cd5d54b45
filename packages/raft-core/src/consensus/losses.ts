import { DataLossError } from '../model/errors.js';
import type { NodeId, StoreId } from '../model/ids.js';
import type { AppendRejected } from '../model/messages.js';
import { isForeignStore, refuseStore } from './identity.js';
import { isVoter } from './quorum.js';
import { seatOf } from './seats.js';
import type { ConsensusState, Leadership } from './state.js';

/**
 * What this node has committed contradicts whoever claims to lead, or is not known there: nothing of it is given up (rule 6). The
 * claimant is told what is committed here.
 */
export function contradict(s: ConsensusState, leader: NodeId, prevIndex: number): void {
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
 * A member has committed what it says. Every true leader has that (Raft §5.4.3): one that lacks it was elected by stores that
 * have lost what they had acknowledged, and stops before it does more harm (rule 22).
 */
export function onContradiction(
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
  // Who leaves may answer a late message from before it had the seat that this log does not know any more.
  const known = seatOf(s, from, store) !== 'none' || l.peers.get(from)?.leaving?.member.store === store;
  if (!known && !isVoter(s.configuration, from)) {
    s.emit({
      type: 'peerFault',
      peer: from,
      why: 'its data directory was replaced, or belongs to a cluster that was founded apart',
    });
    refuseStore(s, l, from);
    return;
  }
  const held = hintIndex < s.log.baseIndex || s.log.termAt(hintIndex) === hintTerm;
  if (!known || !held) stopForLoss(s, from, hintIndex);
}

export function stopForLoss(s: ConsensusState, holder: NodeId, index: number): void {
  s.stop(new DataLossError(holder, index), s.appliedIndex);
}
