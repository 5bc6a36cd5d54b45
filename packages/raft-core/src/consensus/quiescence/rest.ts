import { isJoint } from '../../model/configuration.js';
import type { NodeId } from '../../model/ids.js';
import type { Heartbeat } from '../../model/messages.js';
import { restWith } from './companions.js';
import type { Progress } from '../replication/progress.js';
import { isVoter, quorumValue } from '../quorum.js';
import type { ConsensusState, Leadership } from '../state.js';
import { prefersAnother } from '../election/transfer.js';

/**
 * Quiescence ("rest"). Hosts exchange keep-alives once for all groups (`HostLiveness`). A resting follower does not
 * wait for heartbeats, nor its leader for responses, however busy both are. So thousands of groups cannot cause each
 * other's timeouts.
 *
 * An active group keeps a few heartbeats to recover from lost messages. An idle group has no timers, messages or
 * writes.
 *
 * This is safe because only two things depend on periodic heartbeats, and neither uses host keep-alives:
 *
 * - Leases (rules 9, 12 and 13) count only from heartbeat rounds that voters have acknowledged. So a resting leader's
 *   lease expires as in a partition, and the next read begins a round that wakes the followers. A resting voter stays
 *   sticky for longer than it promised, never shorter.
 * - Heartbeats carry the commit index (rules 4 and 5). They stop only when all connected followers have the entire log
 *   and have acknowledged a round that reported it as committed. They resume with the next entry.
 *
 * Votes and logs decide everything else, so only the detection of a failed leader is affected. A follower rests for
 * one leader, in one term and one incarnation of the leader's host. It wakes when:
 *
 * - the leader sends a heartbeat that does not allow rest, or any peer shows a higher term;
 * - the connection to that host closes, as on a shutdown or restart;
 * - that host goes silent;
 * - that host reports that its replica no longer leads that term, or one of its reports is lost.
 *
 * The follower then starts an election as usual. A leader that is still alive rejects the request and resumes
 * heartbeats to that follower.
 */

/** Whether the follower is connected and its host responds. The leader contacts the others when they return. */
function isReachable(s: ConsensusState, id: NodeId, p: Progress): boolean {
  return s.peerStores.has(id) && !p.isSilent;
}

/** Whether nothing in progress needs regular heartbeats, so that followers may rest. */
export function mayRest(s: ConsensusState, l: Leadership): boolean {
  if (!s.options.rest || s.diskFull || s.avoidsLeading || isJoint(s.configuration)) return false;
  if (l.change !== undefined || l.transfer !== undefined || l.retiredAt !== Infinity) return false;
  // Stay awake to renew a lease that is in use, or to transfer leadership to a preferred voter.
  return s.now >= l.leaseUsedAt + 2 * s.options.electionTimeoutMax && !prefersAnother(s, l);
}

/** Whether all reachable followers have the entire log and no other work is pending. */
export function isQuiet(s: ConsensusState, l: Leadership): boolean {
  const { lastIndex, durableIndex } = s.log;
  const isDone =
    Math.min(durableIndex, s.commitIndex, s.appliedIndex) === lastIndex &&
    s.openWrites.length === 0 &&
    l.reads.length + l.waitingReads.length === 0;
  if (!isDone) return false;
  for (const [id, p] of l.peers) {
    const isBehind = p.state === 'probe' || p.matchIndex < lastIndex;
    if (p.leaving !== undefined || (isBehind && isReachable(s, id, p))) return false;
  }
  return mayRest(s, l);
}

/**
 * Whether host keep-alives can replace the followers' responses: all reachable followers rest, and form a majority
 * with the leader. Without a majority, check-quorum must keep running (rule 10).
 */
function reliesOnHosts(s: ConsensusState, l: Leadership): boolean {
  for (const [id, p] of l.peers) if (!p.resting && isReachable(s, id, p)) return false;
  const { node } = s.identity;
  const resting = (id: NodeId): number => (id === node || l.peers.get(id)?.resting === true ? 1 : 0);
  return isVoter(s.configuration, node) && quorumValue(s.configuration, resting) > 0;
}

/** Whether all reachable followers have been allowed to rest, and nothing else needs heartbeats. */
function isRestOffered(s: ConsensusState, l: Leadership): boolean {
  if (!s.options.rest || l.reads.length + l.waitingReads.length > 0) return false;
  for (const [id, p] of l.peers) {
    if (p.leaving !== undefined) return false;
    if (isReachable(s, id, p) && (p.restRound === undefined || !p.isNear(s.log.baseIndex))) return false;
  }
  return mayRest(s, l);
}

/**
 * Whether all reachable followers have acknowledged the final commit index. With `orNotified`, sending it is enough.
 */
function areAllSettled(s: ConsensusState, l: Leadership, orNotified = false): boolean {
  for (const [id, p] of l.peers)
    if (!p.isSettled && !(orNotified && p.settledRound !== undefined) && isReachable(s, id, p)) return false;
  return true;
}

/**
 * The number of heartbeat intervals between rounds, or `Infinity` if none is needed. While hosts vouch, rounds only
 * detect lost messages, which is not urgent. Neither is a missing response: if thousands of groups start at once,
 * retries only delay the responses.
 */
export function heartbeatStride(s: ConsensusState, l: Leadership): number {
  if (!isRestOffered(s, l)) return 1;
  const { electionTimeoutMin, electionTimeoutMax, heartbeatInterval } = s.options;
  // Often enough that a lost message causes no timeout.
  if (!reliesOnHosts(s, l)) return Math.max(1, Math.floor(electionTimeoutMin / 2 / heartbeatInterval));
  // One more round, and the group is at rest.
  if (isQuiet(s, l)) {
    if (areAllSettled(s, l)) return Infinity;
    if (!areAllSettled(s, l, true)) return 1;
  }
  return Math.floor(electionTimeoutMax / heartbeatInterval);
}

/**
 * Lets the follower rest if the heartbeat allows it, and returns whether it does. A follower with pending requests
 * stays awake, because heartbeats trigger its retries.
 */
export function tryRest(s: ConsensusState, leader: NodeId, m: Heartbeat): boolean {
  const mayRest = m.rest !== undefined && s.options.rest && s.commitIndex >= m.commit;
  if (!mayRest || s.avoidsLeading || s.lacksSpace || s.askedReads.size > 0) return false;
  s.atRest = true;
  s.electionAt = Infinity;
  s.phi.pause();
  restWith(s, leader);
  return true;
}
