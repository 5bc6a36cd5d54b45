import { memberIn } from '../../model/configuration.js';
import type { NodeId } from '../../model/ids.js';
import { type ConfigurationChange, promotionGoal } from '../../model/membership.js';
import { resolveMember } from '../../model/replica-ids.js';
import { isOutdated } from './builds.js';
import { AUTOMATIC, beginChange } from './change.js';
import type { ConsensusState, Leadership } from '../state.js';

/**
 * Resumes the promotion of learners whose change has ended early, by a timeout or with its leader. It is an ordinary
 * change, so the learners must catch up, and a majority of the resulting voters must respond.
 */
export function resumePromotions(s: ConsensusState, l: Leadership): void {
  const ids = s.configuration.learners.flatMap(({ id, promoting }) => (promoting && follows(s, l, id) ? id : []));
  if (ids.length === 0) return;
  l.promoted = [...new Set([...(l.promoted ?? []), ...ids])];
  beginChange(s, l, AUTOMATIC, promotionGoal(s.configuration, ids), false);
}

function follows(s: ConsensusState, l: Leadership, id: NodeId): boolean {
  const p = l.peers.get(id);
  if (p === undefined || p.matchIndex < s.configurations.current.index || isOutdated(s, id)) return false;
  return s.now - p.heardAt(s.now) < s.options.electionTimeoutMin;
}

/** Whether this leader has already made the change by itself. A caller that retries after a timeout then succeeds. */
export function isResumed(s: ConsensusState, l: Leadership, change: ConfigurationChange): boolean {
  if (change.type !== 'add' && change.type !== 'promote') return false;
  const id = change.type === 'add' ? change.id : resolveMember(s.configuration.voters, change.id);
  if (l.promoted?.includes(id) !== true) return false;
  const voter = memberIn(s.configuration.voters, id);
  return change.type === 'add' ? change.role === 'voter' && voter?.address === change.address : voter !== undefined;
}
