import { isVoter, quorumValue } from '../quorum.js';
import type { ConsensusState, Leadership } from '../state.js';

type LeaseState = Readonly<
  Pick<ConsensusState, 'configuration' | 'configurations' | 'identity' | 'commitIndex' | 'options' | 'settings'>
>;

/**
 * The end of the leader lease (thesis §6.4.1; rules 9, 12 and 13): the local time before which no other leader can be
 * elected. `-Infinity` if there is no lease.
 *
 * A voter that acknowledges a round promises not to vote for any candidate during the next `electionTimeoutMin`. That
 * time counts from the round's arrival, so never from before the round began. If a majority of each half of the
 * configuration has acknowledged rounds begun at `t` or later, no leader is elected before `t + electionTimeoutMin`,
 * less the allowed clock drift. This holds because:
 *
 * - The next leader needs one of these voters. Either this configuration is committed, so that every later leader has
 *   it, or it shares a half with the previous one, which is committed.
 * - Every heartbeat response reports the voter's `electionTimeoutMin`. If any voter in this term reports none, or a
 *   value other than the leader's, there is no lease.
 * - The voter neither votes nor campaigns meanwhile (see `isSticky`). A restart loses the promise, so the voter makes
 *   a new one at startup.
 * - After a closed connection, or after learning the candidate's term, a voter keeps its promise only if it knows that
 *   leases are on. It knows that if its log matches up to both the entry that enabled them and an entry of this term.
 *   Then no tail of an earlier leader remains that could disable them, and all later configurations keep them on.
 * - A transfer overrides all promises, so a leader that has sent TimeoutNow holds no further lease in its term.
 * - The leader knows all earlier commits once an entry of its own term is committed.
 *
 * A read that arrived before `now` may see any state between its arrival and its response. The state committed at
 * `now` qualifies, even if the lease ends afterwards.
 */
export function leaseEnd(s: LeaseState, l: Leadership, now: number): number {
  const { node } = s.identity;
  const since = s.configurations.leasesSince;
  if (l.abdicated || since > s.commitIndex || l.termStart > s.commitIndex) return -Infinity;
  if (!isVoter(s.configuration, node)) return -Infinity;
  if (!agreeOnPromise(s, l)) return -Infinity;
  const known = Math.max(since, l.termStart);
  const began = quorumValue(s.configuration, (id) => {
    if (id === node) return now;
    const p = l.peers.get(id);
    return p === undefined || p.matchIndex < known ? -Infinity : p.ackedRoundBegan;
  });
  return began + leaseLength(s);
}

/** Whether every voter that has responded in this term has this node's `electionTimeoutMin`. */
function agreeOnPromise(s: LeaseState, l: Leadership): boolean {
  for (const [id, { ackedRound, electionTimeoutMin }] of l.peers)
    if (ackedRound > 0 && electionTimeoutMin !== s.options.electionTimeoutMin && isVoter(s.configuration, id))
      return false;
  return true;
}

/** The length of a voter's promise on the leader's clock, under the worst allowed drift. */
function leaseLength(s: LeaseState): number {
  return (s.options.electionTimeoutMin * 1000) / (1000 + s.settings.maxClockDrift);
}

/** Whether no other leader can have been elected before `now`, the current local time. */
export function holdsLease(s: LeaseState, l: Leadership, now: number): boolean {
  return now < leaseEnd(s, l, now);
}
