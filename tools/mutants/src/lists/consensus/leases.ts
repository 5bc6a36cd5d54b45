import { mutantsOf, type Mutant } from '../../mutant.js';

const one = mutantsOf('packages/raft-core/src/consensus');

/** Faults of leader leases and of the promises that they depend on. */
export const LEASES: readonly Mutant[] = [
  one('lease-runs-from-the-response', 'rule 13, R5', 'replication/replication', 'l.roundTimes.of(m.round)', 's.now'),
  one(
    'round-times-are-of-later-rounds',
    'rule 13, R5',
    'reads/round-times',
    'this.#times.findLast((each) => each.round <= round)',
    'this.#times.find((each) => each.round >= round)',
  ),
  one(
    'a-forgotten-round-was-just-begun',
    'rule 13, R5',
    'reads/round-times',
    'times.findIndex(({ at }) => now - at <= options.electionTimeoutMin)',
    'times.findIndex(({ at }) => now - at <= 0)',
  ),
  one(
    'a-minority-gives-a-lease',
    'rule 13',
    'reads/lease',
    'return p === undefined || p.matchIndex < known ? -Infinity : p.ackedRoundBegan;',
    'return p === undefined || p.matchIndex < known ? -Infinity : Math.max(...[...l.peers.values()].map((each) => each.ackedRoundBegan));',
  ),
  one(
    'a-learner-gives-a-lease',
    'rule 13',
    'reads/lease',
    'quorumValue(s.configuration,',
    'quorumValue({ ...s.configuration, voters: [...s.configuration.voters, ...s.configuration.learners] },',
  ),
  one(
    'one-half-gives-a-lease',
    'rules 7, 13',
    'reads/lease',
    'quorumValue(s.configuration,',
    'quorumValue({ ...s.configuration, outgoing: [] },',
  ),
  one('leases-outlive-a-transfer', 'rule 12, R5', 'reads/lease', 'l.abdicated || since', 'since'),
  one(
    'leases-are-back-after-a-failed-transfer',
    'rule 12, R5',
    'reads/lease',
    'l.abdicated || since',
    '(l.abdicated && l.transfer !== undefined) || since',
  ),
  one('clocks-do-not-drift', 'rule 13, R5', 'reads/lease', '(1000 + s.settings.maxClockDrift)', '1000'),
  one('a-fresh-leader-holds-a-lease', 'rule 13, R1', 'reads/lease', ' || l.termStart > s.commitIndex', ''),
  one(
    'leases-begin-before-they-are-committed',
    'rule 13',
    'reads/lease',
    'since > s.commitIndex || ',
    'since === Infinity || ',
  ),
  one('voters-without-the-entry-count', 'rules 9, 13', 'reads/lease', 'p.matchIndex < known', 'p.matchIndex < 0'),
  one('voters-with-another-tail-count', 'rules 9, 13', 'reads/lease', 'Math.max(since, l.termStart)', 'since'),
  one(
    'bootstrap-settings-count-as-agreed',
    'rule 13',
    'membership/configurations',
    '!agreed || index === 0 || !settings.leases',
    '!settings.leases',
  ),
  one('leases-are-always-on', 'rule 13', 'membership/configurations', 'index === 0 || !settings.leases', 'index === 0'),
  one(
    'a-lease-without-an-own-vote',
    'rule 13',
    'reads/lease',
    'if (!isVoter(s.configuration, node)) return -Infinity;',
    'if (!isVoter(s.configuration, node) && l.peers.size === 0) return -Infinity;',
  ),
  one(
    'a-lease-has-no-end',
    'rule 13, J3',
    'reads/lease',
    'return now < leaseEnd(s, l, now);',
    'return leaseEnd(s, l, now) > 0;',
  ),
  one(
    'a-lease-read-sees-what-was-applied',
    'rule 13',
    'reads/reads',
    "s.emit({ type: 'readReady', id, index: s.commitIndex });",
    "s.emit({ type: 'readReady', id, index: s.appliedIndex });",
  ),
  one('every-read-is-a-lease-read', 'rule 13', 'reads/reads', 'if (lease && usesLease(s, l))', 'if (usesLease(s, l))'),
  one(
    'closed-connection-ends-the-lease-promise',
    'rule 9',
    'election/election',
    's.leaderLost && !s.settings.leases',
    's.leaderLost',
  ),
  one(
    'closed-connection-lets-a-voter-campaign',
    'rule 9',
    'election/election-timer',
    's.settings.leases ? Math.max(s.now, promiseEnd) : s.now',
    'Math.min(s.now, Math.max(s.now, promiseEnd))',
  ),
  one('higher-term-ends-the-promise', 'rule 9', 'election/election', '    !promised &&\n', ''),
];

const node = mutantsOf('packages/raft-core/src/node');

/** Faults in forwarding to the leader, and in writes that are acknowledged on commit. */
export const FORWARDING: readonly Mutant[] = [
  node('calls-are-forwarded-in-a-loop', 'one hop', 'calls/forwarder', ' || origin?.forwarded === true', ''),
  node('forwarded-call-is-not-marked', 'one hop', 'calls/forwarder', '              forwarded: true,\n', ''),
  node(
    'forwarded-call-is-reported-as-not-applied',
    '§5 outcomes',
    'calls/forwarder',
    "errorOf(sentAt === undefined ? 'not_applied' : 'unknown')",
    "errorOf('not_applied')",
  ),
  node(
    'deadlines-are-not-forwarded',
    '§5 deadlines',
    'calls/forwarder',
    '{ timeout: Math.max(1, deadline - sentAt) }',
    '{ timeout: timeout ?? deadline }',
  ),
  node(
    'forwarded-calls-are-not-bounded',
    'rule 18',
    'calls/forwarder',
    'this.#calls.size >= maxPendingWrites || this.#bytes + bytesOf(request) > maxPendingWriteBytes',
    'this.#calls.size > 1e9 && maxPendingWrites + maxPendingWriteBytes > 0',
  ),
  node(
    'a-call-waits-for-a-leader-that-is-gone',
    '§5 every call settles',
    'calls/forwarder',
    'if (call.group !== group) continue;',
    'if (call.group !== group || gracePeriod > 0) continue;',
  ),
  node(
    'a-dead-connection-is-used-for-ever',
    '§5 every call settles',
    'calls/forwarder',
    'pooled.lastResponseAt < sentAt',
    'pooled.lastResponseAt < 0 && sentAt < 0',
  ),
  node(
    'forwarded-payloads-are-not-copied',
    'J1',
    'group/group-writes',
    'const command = copyForCall(payload);',
    'const command = payload;',
  ),
  node(
    'a-commit-is-acknowledged-when-it-is-appended',
    '§5 acknowledgement',
    'group/proposals',
    "if (acknowledge === 'commit') this.#onCommit.push(index);",
    "if (acknowledge === 'commit') callers[i]?.caller.resolve({ index, value: undefined });",
  ),
  node(
    'overwritten-entry-is-acknowledged-on-commit',
    '§5 outcomes',
    'group/proposals',
    'this.#onCommit = this.#onCommit.filter((at) => at <= index);',
    '',
  ),
];
