import type { Progress } from './progress.js';
import type { ConsensusState, Leadership } from './state.js';

/**
 * A busy leader sends each entry at once only to those that made its last commit ("thrifty" in Moraru et al., EPaxos, SOSP 2013). The
 * others get their entries together, every `appendDelay`: in one message, with one sync and one answer. If one of the first is slow, another
 * one overtakes it and takes its place. Only the time of messages depends on this, so safety does not.
 */

/** So many commits in a row, each within `appendDelay` of the one before, make a leader busy. */
const BUSY_COMMITS = 8;

/** The commit index has grown. */
export function noteCommit(s: ConsensusState, l: Leadership): void {
  const { appendDelay = 0 } = s.options;
  // Those of one moment count as one: if a test's clock stands still, nothing that waited would ever be sent.
  if (s.now > l.committedAt)
    l.closeCommits = s.now - l.committedAt < appendDelay ? Math.min(l.closeCommits + 1, BUSY_COMMITS) : 0;
  l.committedAt = s.now;
  for (const p of l.peers.values()) p.isSpare = l.closeCommits === BUSY_COMMITS && p.matchIndex < s.commitIndex;
}

/** Whether the entries that a follower lacks are to wait for more. Then `appendAt` is no later than their time. */
export function holdBack(s: ConsensusState, l: Leadership, p: Progress): boolean {
  if (!p.isSpare || p.nextIndex > s.log.lastIndex) return false;
  const { appendDelay = 0, maxAppendBytes } = s.options;
  const dueAt = p.sentAt + appendDelay;
  if (s.now >= dueAt || s.log.bytesAfter(p.nextIndex - 1) >= maxAppendBytes) return false;
  // Another leader, or another majority, may need this one.
  if (l.transfer !== undefined || s.configurations.current.index > p.matchIndex) return false;
  l.appendAt = Math.min(l.appendAt, dueAt);
  return true;
}
