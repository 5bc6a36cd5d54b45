import type { Progress } from './progress.js';
import type { ConsensusState, Leadership } from '../state.js';

/**
 * A busy leader sends each entry immediately only to the followers that formed its last commit quorum ("thrifty" in
 * Moraru et al., EPaxos, SOSP 2013). The others get a batch every `appendDelay`, with one message, sync and response.
 * If a quorum member slows down, another follower overtakes and replaces it. This affects only timing, not safety.
 */

/** A leader is busy after this many consecutive commits, each within `appendDelay` of the previous one. */
const BUSY_COMMITS = 8;

/** Updates which followers are delayed, after the commit index has advanced. */
export function updateSpareFollowers(s: ConsensusState, l: Leadership): void {
  const { appendDelay = 0 } = s.options;
  // Commits at the same instant count as one. Otherwise, with a frozen test clock, delayed entries would never be
  // sent.
  if (s.now > l.committedAt)
    l.closeCommits = s.now - l.committedAt < appendDelay ? Math.min(l.closeCommits + 1, BUSY_COMMITS) : 0;
  l.committedAt = s.now;
  for (const p of l.peers.values()) p.isSpare = l.closeCommits === BUSY_COMMITS && p.matchIndex < s.commitIndex;
}

/** Whether to delay a follower's missing entries. If so, ensures that `appendAt` is no later than their due time. */
export function delayAppend(s: ConsensusState, l: Leadership, p: Progress): boolean {
  if (!p.isSpare || p.nextIndex > s.log.lastIndex) return false;
  const { appendDelay = 0, maxAppendBytes } = s.options;
  const dueAt = p.sentAt + appendDelay;
  if (s.now >= dueAt || s.log.bytesAfter(p.nextIndex - 1) >= maxAppendBytes) return false;
  // A leadership transfer or a new configuration may need this follower.
  if (l.transfer !== undefined || s.configurations.current.index > p.matchIndex) return false;
  l.appendAt = Math.min(l.appendAt, dueAt);
  return true;
}
