import { RemovedError } from '../../model/errors.js';
import type { NodeId } from '../../model/ids.js';
import type { ConsensusMessage } from '../../model/messages.js';
import { RESTORE_TERM_GAP } from '../election/first-entries.js';
import type { ConsensusState, Leadership } from '../state.js';

/** Whether the removal of `id` is committed. This is permanent, because ids are never reused. */
function isRemoved(s: ConsensusState, id: NodeId): boolean {
  const { index, removed } = s.configurations.at(s.commitIndex);
  return index <= s.commitIndex && removed.has(id);
}

/**
 * Notifies a returning member that missed its removal. Returns true if the sender is such a member. Its message must
 * then be ignored, so that its term cannot disrupt the cluster.
 */
export function rejectIfRemoved(s: ConsensusState, l: Leadership, from: NodeId): boolean {
  // A member that is still replicated to learns of its removal from the log.
  if (l.peers.has(from) || !isRemoved(s, from)) return false;
  l.told.add(from);
  s.send(from, { type: 'memberRemoved', term: s.term });
  return true;
}

/**
 * The members that a recovery has removed may be a majority of their old configuration, and may not know the leader.
 * So every member notifies them and ignores their messages. Returns whether the sender is one of them.
 */
export function rejectIfRemovedByRecovery(s: ConsensusState, from: NodeId, m: ConsensusMessage): boolean {
  // A candidate may have learnt the new term, but its log ends before the gap. Lost members may have had later terms.
  const term = m.type === 'preVoteRequest' || m.type === 'voteRequest' ? m.lastTerm : m.term;
  if (s.term - term < RESTORE_TERM_GAP / 2 || !isRemoved(s, from)) return false;
  s.send(from, { type: 'memberRemoved', term: s.term });
  return true;
}

/**
 * Notifies removed members that connected before this node became leader. A learner, for one, sends nothing
 * unprompted.
 */
export function notifyRemovedPeers(s: ConsensusState, l: Leadership): void {
  for (const peer of s.peerStores.keys()) if (!l.told.has(peer)) rejectIfRemoved(s, l, peer);
}

/** Stops this node once its removal is committed. A leader transfers leadership first. */
export function stopIfRemoved(s: ConsensusState): void {
  if (s.stopped || s.leadership !== undefined || !isRemoved(s, s.identity.node)) return;
  onMemberRemoved(s);
}

/**
 * Applies the committed entries before stopping, unless a snapshot is due to replace the app's state: they might then
 * never be applied.
 */
export function onMemberRemoved(s: ConsensusState): void {
  const replacing = s.needsSnapshot || s.fetching !== undefined || s.installing !== undefined;
  s.stop(new RemovedError(s.identity.node), replacing ? s.appliedIndex : s.commitIndex);
}
