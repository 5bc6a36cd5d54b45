import { invariant } from '../../model/errors.js';
import { quorumValue } from '../quorum.js';
import { releaseReads } from '../reads/reads.js';
import { type ConsensusState, type Leadership } from '../state.js';
import { updateSpareFollowers } from './append-delay.js';

/**
 * The leader's commit rule (Raft §5.3, §5.4.2; rules 2, 4): commit the highest index of the current term that is
 * durable on a majority of each active half of the configuration. The leader's log counts only as far as it is synced.
 */
export function advanceCommit(s: ConsensusState, l: Leadership): void {
  const candidate = quorumValue(s.configuration, (id) =>
    id === s.identity.node ? s.log.durableIndex : (l.peers.get(id)?.matchIndex ?? 0),
  );
  if (candidate <= s.commitIndex || candidate < l.termStart) return;
  invariant(s.log.termAt(candidate) === s.term, () => `commit of entry ${candidate} of another term`);
  setCommit(s, candidate);
  updateSpareFollowers(s, l);
  l.commitNoticeAt ??= s.now + s.options.commitNoticeDelay;
  releaseReads(s, l);
}

/** The follower's commit rule: never commit beyond the index verified against this leader in this term (rule 5). */
export function followCommit(s: ConsensusState, leaderCommit: number): void {
  const index = Math.min(leaderCommit, s.verifiedIndex);
  if (index > s.commitIndex) setCommit(s, index);
  if (s.fetching !== undefined && s.fetching.record.index <= s.commitIndex && !s.needsSnapshot) {
    // The log now covers the snapshot that is being fetched.
    s.fetching = undefined;
    s.emit({ type: 'cancelFetch' });
  }
}

export function setCommit(s: ConsensusState, index: number): void {
  invariant(index <= s.log.lastIndex, () => `commit index ${index} beyond the log's end ${s.log.lastIndex}`);
  s.commitIndex = index;
  s.uncommitted.committed(index);
  s.emit({ type: 'commit', index });
}
