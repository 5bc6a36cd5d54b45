import { findMember } from '../../model/configuration.js';
import { LeadershipLostError, LearnerBehindError, type RaftError } from '../../model/errors.js';
import type { NodeId } from '../../model/ids.js';
import type { MembershipGoal } from '../../model/membership.js';
import { isOutdated, outdatedBuildError } from './builds.js';
import { awaitsExport } from '../snapshots/snapshot-offers.js';
import type { Change, ConsensusState, Leadership } from '../state.js';

/** Maximum number of catch-up rounds for a learner (thesis §4.2.1). */
const MAX_ROUNDS = 10;

/** The id of a change that the leader has begun by itself. It has no caller, and any request supersedes it. */
export const AUTOMATIC = -1;

export function beginChange(s: ConsensusState, l: Leadership, id: number, goal: MembershipGoal, force: boolean): void {
  const from = s.configurations.current.index;
  l.change = { id, goal, force, since: s.now, from, catchUps: new Map(), rollCall: undefined };
}

/**
 * Whether a learner has caught up enough to become a voter: a full round took at most an election timeout, so it
 * delays commits no longer than a leader change would (thesis §4.2.1).
 *
 * A forced change still requires that the learner has the configuration. An empty node grants no votes, so too many
 * empty voters would leave the cluster unable to elect a leader.
 */
export function isReady(s: ConsensusState, l: Leadership, change: Change, id: NodeId): boolean {
  if (id === s.identity.node) return true;
  const p = l.peers.get(id);
  if (p === undefined || findMember(s.configuration, id)?.store === undefined) return false;
  if (isOutdated(s, id)) return false;
  if (change.force && p.matchIndex >= s.configurations.current.index) return true;
  let c = change.catchUps.get(id);
  if (c === undefined) {
    c = { round: 1, target: s.log.lastIndex, since: s.now, progressAt: s.now, seen: 0, ready: false };
    change.catchUps.set(id, c);
  }
  const seen = p.matchIndex + (p.offer?.received ?? 0);
  if (seen !== c.seen || (s.isExporting && awaitsExport(s, p))) {
    c.seen = seen;
    c.progressAt = s.now;
  }
  if (!c.ready && p.matchIndex >= c.target) {
    if (s.now - c.since <= s.options.electionTimeoutMin) {
      c.ready = true;
    } else {
      c.round++;
      c.target = s.log.lastIndex;
      c.since = s.now;
      c.ready = p.matchIndex >= c.target;
    }
  }
  return c.ready;
}

/** The reason to stop waiting for these learners, or `undefined` while they make progress. */
export function catchUpFailure(
  s: ConsensusState,
  l: Leadership,
  change: Change,
  waiting: readonly NodeId[],
): RaftError | undefined {
  const { snapshotPatience } = s.options;
  for (const id of waiting) {
    if (isOutdated(s, id)) return outdatedBuildError(s, id, 'unknown');
    const c = change.catchUps.get(id);
    if (s.now - (c?.progressAt ?? change.since) >= snapshotPatience)
      return new LearnerBehindError(
        c === undefined
          ? `${id} has not connected: start it, then retry`
          : `${id} is at entry ${l.peers.get(id)?.matchIndex ?? 0} of ${s.log.lastIndex} and makes no progress: ` +
              'check it, then retry',
      );
    if (c !== undefined && c.round > MAX_ROUNDS)
      return new LearnerBehindError(
        `${id} is at entry ${l.peers.get(id)?.matchIndex ?? 0} of ${s.log.lastIndex} after ${MAX_ROUNDS} ` +
          'rounds, and the log grows faster than it catches up: retry under less load',
      );
  }
  return undefined;
}

/** Fails the current change. Entries that it has appended stay in the log. */
export function failChange(s: ConsensusState, l: Leadership, error: RaftError): void {
  const { change } = l;
  if (change === undefined) return;
  l.change = undefined;
  if (change.id !== AUTOMATIC) s.emit({ type: 'membershipRefused', id: change.id, error });
}

/** Fails the current change on step-down. A later leader may still complete it. */
export function abandonChange(s: ConsensusState, l: Leadership): void {
  failChange(s, l, new LeadershipLostError('leadership was lost during the change: check the current configuration'));
}
