import { findMember, membersOf, type Configuration } from '../../model/configuration.js';
import { Progress } from '../replication/progress.js';
import { replicate } from '../replication/replication.js';
import type { ConsensusState, Leadership } from '../state.js';

/** How long the leader keeps replicating to a removed member, in units of `electionTimeoutMax`. */
const LEAVING_TIMEOUTS = 10;

/** Updates the leader's peers after a configuration change: adds new members, and marks removed ones as leaving. */
export function updatePeerProgress(s: ConsensusState, l: Leadership, before: Configuration): void {
  const { index, configuration } = s.configurations.current;
  for (const { id } of s.others()) {
    const existing = l.peers.get(id);
    // The progress of a leaving member describes its removed store, and not the one that returns.
    if (existing !== undefined && existing.leaving === undefined) {
      existing.seatedStore = undefined;
      continue;
    }
    const progress = new Progress(s.log.lastIndex + 1, s.now, s.options.heartbeatInterval / 2);
    l.told.delete(id);
    l.peers.set(id, progress);
    replicate(s, l, id, progress);
  }
  const until = s.now + LEAVING_TIMEOUTS * s.options.electionTimeoutMax;
  for (const member of membersOf(before)) {
    const p = l.peers.get(member.id);
    if (p === undefined || findMember(configuration, member.id) !== undefined) continue;
    p.leaving ??= { member, index, until, toldRound: undefined };
  }
  s.emitContacts();
}

/** Stops replicating to removed members that have acknowledged their removal or timed out. */
export function dropLeavingPeers(s: ConsensusState, l: Leadership): void {
  let changed = false;
  for (const [id, { leaving, ackedRound }] of l.peers) {
    if (leaving === undefined) continue;
    const isNotified = leaving.toldRound !== undefined && ackedRound >= leaving.toldRound;
    if (!isNotified && s.now < leaving.until) continue;
    if (isNotified) l.told.add(id);
    l.peers.delete(id);
    changed = true;
  }
  if (changed) s.emitContacts();
}
