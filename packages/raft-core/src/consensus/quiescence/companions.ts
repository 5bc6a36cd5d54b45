import type { NodeId } from '../../model/ids.js';
import type { Progress } from '../replication/progress.js';
import type { ConsensusState, Leadership } from '../state.js';

/**
 * Companions are the peer hosts whose keep-alives replace the heartbeats of a quiescent group, and that must be
 * notified when it wakes. A leader's companions are the followers that it has allowed to rest, until its term ends. A
 * follower's companion is its leader, until the leader changes. See `rest.ts`.
 */

/**
 * Call before sending a heartbeat that lets the follower rest. Its host becomes a companion first, so that it is
 * always notified when the rest ends.
 */
export function allowRest(s: ConsensusState, l: Leadership, p: Progress): void {
  p.restRound ??= l.round;
  if (p.isCompanion) return;
  p.isCompanion = true;
  s.emit({ type: 'companions', peers: [...l.peers].filter(([, each]) => each.isCompanion).map(([id]) => id) });
}

export function restWith(s: ConsensusState, leader: NodeId): void {
  if (s.companion === leader) return;
  s.companion = leader;
  s.emit({ type: 'companions', peers: [leader] });
}

/** Drops a follower's companion if that node is no longer its leader. */
export function dropStaleCompanion(s: ConsensusState): void {
  if (s.companion === undefined || s.companion === s.leader) return;
  s.companion = undefined;
  s.emit({ type: 'companions', peers: [] });
}

/** Drops a leader's companions on step-down. */
export function dropCompanions(s: ConsensusState, l: Leadership): void {
  if ([...l.peers.values()].some((p) => p.isCompanion)) s.emit({ type: 'companions', peers: [] });
}
