import type { NodeId } from '../../model/ids.js';
import { quorumValue } from '../quorum.js';
import type { ConsensusState } from '../state.js';

/** Whether the leader can commit only with a follower whose disk is full (rule 17). */
export function needsReserve(s: Readonly<ConsensusState>): boolean {
  const peers = s.leadership?.peers;
  const hasSpace = (id: NodeId): number => {
    const p = peers?.get(id);
    return p === undefined || (!p.lacksSpace && s.now - p.heardAt(s.now) < s.options.electionTimeoutMax) ? 1 : 0;
  };
  for (const { lacksSpace } of peers?.values() ?? [])
    if (lacksSpace) return quorumValue(s.configuration, hasSpace) === 0;
  return false;
}
