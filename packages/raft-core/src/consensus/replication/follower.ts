import { invariant } from '../../model/errors.js';
import type { NodeId } from '../../model/ids.js';
import type { AppendRequest, Heartbeat } from '../../model/messages.js';
import { followCommit } from './commit.js';
import { onLeaderContact } from '../election/election.js';
import { reportCommitConflict } from '../identity/losses.js';
import { armElection } from '../election/election-timer.js';
import { tryRest } from '../quiescence/rest.js';
import type { ConsensusState } from '../state.js';

/** AppendEntries at the receiver (Raft §5.3). The message is of the current term. */
export function onAppend(s: ConsensusState, from: NodeId, m: AppendRequest): void {
  onLeaderContact(s, from);
  const { log } = s;
  if (m.prevIndex < s.commitIndex) {
    appendFromCommit(s, from, m);
    return;
  }
  if (log.termAt(m.prevIndex) !== m.prevTerm) {
    const hintIndex = log.lastIndexWithTermAtMost(Math.min(m.prevIndex, log.lastIndex), m.prevTerm);
    const hintTerm = log.termAt(hintIndex);
    invariant(hintTerm !== undefined, () => `no term at the hint ${hintIndex}`);
    s.send(from, { type: 'appendReply', term: s.term, accepted: false, prevIndex: m.prevIndex, hintIndex, hintTerm });
    return;
  }
  accept(s, from, m);
}

/** Committed entries match every later leader (Raft §5.4.3), so the append continues from the commit index. */
function appendFromCommit(s: ConsensusState, from: NodeId, m: AppendRequest): void {
  const last = m.entries?.lastIndex ?? m.prevIndex;
  const { commitIndex } = s;
  const compared = Math.min(last, commitIndex);
  const localTerm = s.log.termAt(compared);
  // Compacted entries can no longer be compared.
  if (localTerm !== undefined && localTerm !== (compared === m.prevIndex ? m.prevTerm : m.entries?.term(compared))) {
    reportCommitConflict(s, from, m.prevIndex);
    return;
  }
  if (m.entries === undefined || last <= commitIndex) {
    s.verifiedIndex = Math.max(s.verifiedIndex, commitIndex);
    acknowledge(s, from);
    return;
  }
  const prevTerm = s.log.termAt(commitIndex);
  invariant(prevTerm !== undefined, () => `no term at commit index ${commitIndex}`);
  accept(s, from, { ...m, prevIndex: commitIndex, prevTerm, entries: m.entries.slice(commitIndex + 1) });
}

/** The logs match at `prevIndex`. Keeps matching entries and replaces the tail from the first conflict (rule 6). */
function accept(s: ConsensusState, from: NodeId, m: AppendRequest): void {
  const { log } = s;
  const { entries } = m;
  let last = m.prevIndex;
  if (entries !== undefined && entries.count > 0) {
    last = entries.lastIndex;
    let index = entries.firstIndex;
    // If the last entry matches, all earlier ones do too (log matching). The usual case is a pure append.
    if (index <= log.lastIndex) {
      if (last <= log.lastIndex && log.termAt(last) === entries.term(last)) index = last + 1;
      else while (index <= last && log.termAt(index) === entries.term(index)) index++;
    }
    if (index <= last) s.appendToLog(entries.slice(index));
  }
  s.verifiedIndex = Math.max(s.verifiedIndex, last);
  followCommit(s, m.commit);
  acknowledge(s, from);
}

/**
 * Every accepted append is acknowledged, because an earlier response may have been lost. The acknowledgement waits
 * until the entries are durable (rule 2).
 */
export function acknowledge(s: ConsensusState, leader: NodeId): void {
  if (s.verifiedIndex > s.log.durableIndex) s.ackOwed = true;
  else sendAcknowledgement(s, leader);
}

function sendAcknowledgement(s: ConsensusState, leader: NodeId): void {
  const matchIndex = Math.min(s.verifiedIndex, s.log.durableIndex);
  s.ackOwed = matchIndex < s.verifiedIndex;
  s.send(leader, { type: 'appendReply', term: s.term, accepted: true, matchIndex });
}

/** More of the log is durable. */
export function onLogWritten(s: ConsensusState): void {
  if (s.ackOwed && s.leader !== undefined) sendAcknowledgement(s, s.leader);
}

export function onHeartbeat(s: ConsensusState, from: NodeId, m: Heartbeat): void {
  onLeaderContact(s, from);
  s.phi.heard(s.now);
  followCommit(s, m.commit);
  const { electionTimeoutMin } = s.options;
  const rests = tryRest(s, from, m) ? { rests: 0 } : undefined;
  if (rests === undefined && s.atRest) armElection(s);
  const response = { type: 'heartbeatReply', term: s.term, round: m.round, electionTimeoutMin, ...rests } as const;
  s.send(from, {
    ...response,
    appliedIndex: s.appliedIndex,
    ...(s.avoidsLeading && { lacksState: true }),
    ...(s.lacksSpace && { lacksSpace: true }),
  });
}
