import { mutantsOf, type Mutant } from '../../mutant.js';

const core = mutantsOf('packages/raft-core/src/consensus');
const driver = mutantsOf('packages/raft-core/src/node');

/**
 * Faults in leader eligibility, in a leader's assumptions about its peers, and in how long callers wait for a leader.
 */
export const LEADING: readonly Mutant[] = [
  core(
    'earlier-contact-counts-as-reachable',
    'rule 7',
    'membership/membership',
    '(l.peers.get(id)?.ackedRound ?? 0) >= round',
    '(l.peers.get(id)?.ackedRound ?? 0) >= Math.min(round, 1)',
  ),
  core(
    'probe-begins-at-the-first-entry',
    'L7',
    'replication/replication',
    'p.toProbe(s.log.lastIndex + 1);\n  p.hasState = undefined;',
    'p.toProbe(p.matchIndex + 1);\n  p.hasState = undefined;',
  ),
  core(
    'in-flight-entries-are-resent',
    'L7',
    'replication/replication',
    '  else sendAppend(s, to, p, undefined);\n',
    `  else {
    p.toProbe(p.matchIndex + 1);
    replicate(s, l, to, p);
  }
`,
  ),
  core(
    'stale-response-ends-the-probe',
    'L7',
    'replication/replication',
    "if (p.state === 'probe' && m.matchIndex >= p.nextIndex - 1) p.toReplicate();",
    "if (p.state === 'probe' && (advanced || m.matchIndex >= p.nextIndex - 1)) p.toReplicate();",
  ),
  core(
    'a-learner-keeps-a-dead-leader',
    'rule 10',
    'election/election',
    's.electionAt = Infinity;\n    forgetLeader(s);\n    ',
    's.electionAt = Infinity;\n    ',
  ),
  core(
    'a-candidate-does-not-wait-for-its-own-vote',
    'rule 10, D5',
    'election/election-timer',
    '  if (s.leader === undefined && s.hardStateSince !== undefined) return Infinity;\n',
    '',
  ),
  core(
    'a-candidate-learns-nothing-of-slow-voters',
    'rule 10, D5',
    'election/election',
    "  if (s.role === 'candidate' && !isSplit(s)) s.silentCandidacies++;\n",
    '',
  ),
  core(
    'pre-candidates-do-not-give-way',
    'split votes are rare',
    'election/election',
    'if (granted) yieldToRival(s, from, m);',
    'if (granted && s.term < 0) yieldToRival(s, from, m);',
  ),
  core(
    'both-pre-candidates-give-way',
    'split votes are rare',
    'election/election',
    'isTie && !comesFirst(s, from)',
    'isTie && !comesFirst(s, from) && s.term < 0',
  ),
  core(
    'a-split-vote-waits-for-the-timeout',
    'split votes are short',
    'election/election',
    'if (isSplit(s)) schedulePreVote',
    'if (isSplit(s) && s.term < 0) schedulePreVote',
  ),
  core(
    'refused-pre-vote-makes-a-sticky-follower-campaign',
    'rule 9',
    'election/election',
    'm.term <= s.term || isSticky(s, from) || ',
    'm.term <= s.term || ',
  ),
  core(
    'loading-node-campaigns-first',
    'rule 12',
    'election/election-timer',
    'if (s.avoidsLeading) return s.electionAt + electionTimeoutMax;',
    '',
  ),
  core(
    'node-with-an-app-busy-since-start-campaigns-first',
    'rule 12',
    'election/election-timer',
    's.isReplaying && s.leaderContact !== undefined',
    'false',
  ),
  core(
    'leadership-goes-to-a-node-that-is-loading',
    'rule 12',
    'election/transfer',
    'return hasState === true ? (member?.priority ?? 0) : -1;',
    'return hasState === undefined ? -1 : (member?.priority ?? 0);',
  ),
  core('leader-with-a-hanging-app-keeps-leading', 'rule 12', 'leadership', '  detectApplyStall(s, l);\n', ''),
  core(
    'smaller-batch-of-a-voter-proves-a-stall',
    'rule 12',
    'election/apply-stall',
    'hasVoterApplied(s, l, wait.commitIndex)',
    'hasVoterApplied(s, l, wait.appliedIndex + 1)',
  ),
  core(
    'long-work-on-all-nodes-moves-leadership',
    'rule 12',
    'election/apply-stall',
    'now + (now - wait.since) + ',
    'now + ',
  ),
  core(
    'stalled-app-leads-again-before-it-has-caught-up',
    'rule 12',
    'election/apply-stall',
    's.stalledUntil = s.commitIndex;',
    's.stalledUntil = 0;',
  ),
  core(
    'stalled-leader-hands-over-to-a-stalled-voter',
    'rule 12',
    'election/transfer',
    'p.appliedIndex <= s.appliedIndex',
    'p.appliedIndex < s.appliedIndex',
  ),
  core(
    'leases-rely-on-promises-of-any-length',
    'rules 9, 13',
    'reads/lease',
    'electionTimeoutMin !== s.options.electionTimeoutMin',
    'electionTimeoutMin === 0',
  ),
  core(
    'an-installed-snapshot-is-acknowledged-once',
    'rule 14',
    'snapshots/snapshots',
    'if (installing.begun && record.index <= installing.record.index) acknowledge(s, from);\n    else if (',
    'if (',
  ),
  driver(
    'forwarded-call-ends-without-a-leader-change',
    'rule 10',
    'calls/forwarder',
    'call.graceTimer?.cancel();\n        call.graceTimer = undefined;\n        ',
    '',
  ),
  driver(
    'a-transfer-waits-for-a-leader-for-ever',
    'rule 12',
    'group/administration',
    'timeout: timeout ?? TRANSFER_TIMEOUT_FACTOR * this',
    'timeout: timeout ?? 1e9 * TRANSFER_TIMEOUT_FACTOR * this',
  ),
  {
    name: 'a-vote-counts-after-a-failed-sync',
    breaks: 'rule 17',
    edits: [
      {
        file: 'packages/storage-rocksdb/src/files/hard-state-file.ts',
        find: '    this.#queue = done;\n',
        replace: '    this.#queue = done.catch(() => undefined);\n',
      },
      {
        file: 'packages/storage-rocksdb/src/rocks-storage.ts',
        find: '      if (this.#failure !== undefined) throw this.#failure;\n    } catch',
        replace: '    } catch',
      },
    ],
  },
];
