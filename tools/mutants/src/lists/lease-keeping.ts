import { mutantsOf, type Mutant } from '../mutant.js';

const keeping = mutantsOf('packages/app-kit/src/leases');
const client = mutantsOf('packages/raft-client/src/leases');
const EARLY = 'lock: no session ends before the time that its client was told';
const KVS_EARLY = 'kvs: no key of a lease goes before the time that its owner was told';
const ENDS = 'kvs: an idle lease gets one grace period, however often the leader changes';

/** Faults in the leader's in-memory tracking of live leases. */
export const LEASE_KEEPING: readonly Mutant[] = [
  keeping(
    'a-sign-of-life-is-answered-by-who-may-be-deposed',
    EARLY,
    'lease-keeper',
    'const term = await this.#deps.confirm();',
    'const term = this.#leaderTerm?.term ?? 0;',
  ),
  keeping('a-checkpoint-has-the-deadline-before-a-renewal', EARLY, 'lease-keeper', 'lease.at = at;', 'lease.at += 0;'),
  keeping(
    'a-sign-of-life-is-answered-after-leadership',
    EARLY,
    'leadership',
    'if (this.term !== term) throw this.notLeader();',
    '',
  ),
  keeping(
    'a-sign-of-life-is-confirmed-by-an-earlier-read',
    EARLY,
    'leadership',
    'this.#next = undefined;\n        this.#confirmations++;',
    'this.#confirmations++;',
  ),
  keeping(
    'a-new-leader-takes-its-state-for-the-newest',
    EARLY,
    'lease-keeper',
    'this.#scheduleTick(leaderTerm);\n    this.#confirm(leaderTerm);',
    'this.#scheduleTick(leaderTerm);\n    this.#begin(leaderTerm);',
  ),
  keeping(
    'a-leader-remembers-deadlines-of-a-former-leadership',
    EARLY,
    'lease-keeper',
    'if (term === this.#leaderTerm?.term) return;',
    'if (term === undefined || this.#leaderTerm !== undefined) return;',
  ),
  keeping(
    'an-expiry-on-its-way-is-not-waited-for',
    EARLY,
    'lease-keeper',
    'if (pending.length === 0) break;',
    'break;',
  ),
  keeping(
    'an-expiry-that-may-be-in-the-log-is-given-up',
    EARLY,
    'lease-keeper',
    'if (!mayBeAppended || this.#leaderTerm !== leaderTerm) return false;',
    'return false;',
  ),
  keeping(
    'a-refused-repetition-decides-the-first-attempt',
    EARLY,
    'lease-keeper',
    'mayBeAppended ||= ',
    'mayBeAppended = ',
  ),
  keeping(
    'a-command-past-the-service-is-no-sign-of-life',
    EARLY,
    'lease-keeper',
    'else if (info.epoch !== next.epoch) this.#renew(leaderTerm, next.id);\n      else ',
    'else ',
  ),
  keeping(
    'a-session-gets-half-its-time',
    EARLY,
    'lease-keeper',
    'leaderTerm.time.now() + info.ttl',
    'leaderTerm.time.now() + info.ttl / 2',
  ),
  keeping('a-new-leader-grants-no-new-time', EARLY, 'lease-keeper', '?? now + info.ttl', '?? now'),
  keeping(
    'a-renewal-leaves-its-checkpoint',
    KVS_EARLY,
    'lease-keeper',
    'if (recorded.length === 0) return ttls;',
    'if (recorded.length >= 0) return ttls;',
  ),
  keeping('a-checkpoint-in-flight-is-not-cleared', KVS_EARLY, 'checkpointer', 'this.#undecided.has(id) || ', ''),
  keeping(
    'a-failed-checkpoint-counts-as-decided',
    KVS_EARLY,
    'checkpointer',
    'this.#writing = undefined;',
    'this.#writing = undefined;\nthis.#undecided.clear();',
  ),
  keeping(
    'a-lease-of-another-shard-gets-a-checkpoint',
    KVS_EARLY,
    'checkpointer',
    '&& this.#deps.isRenewedHere(id, epoch)',
    '&& epoch >= 0',
  ),
  keeping(
    'a-checkpoint-is-made-while-deadlines-are-reset',
    KVS_EARLY,
    'checkpointer',
    ' || this.#term.isResetting()',
    '',
  ),
  keeping(
    'a-new-leader-gives-no-grace-period',
    ENDS,
    'checkpointer',
    'Math.min(now, deadline) + grace',
    'deadline - grace',
  ),
  keeping(
    'each-leader-gives-another-grace-period',
    ENDS,
    'checkpointer',
    'Math.min(now, deadline) + grace',
    'now + grace',
  ),
  keeping(
    'a-deadline-counts-from-the-last-beat',
    EARLY,
    'lease-keeper',
    'leaderTerm.time.now() + info.ttl',
    'Math.floor(leaderTerm.time.now() / this.#options.beat) * this.#options.beat + info.ttl',
  ),
  keeping(
    'a-node-confirms-its-leadership-by-itself',
    EARLY,
    'leadership',
    "{ level: 'linearizable' }",
    "{ level: 'local' }",
  ),
  keeping(
    'an-expiry-names-the-term-of-another-leadership',
    EARLY,
    'lease-keeper',
    'term: leaderTerm.term, leases });',
    'term: leaderTerm.term + 1, leases });',
  ),
  keeping(
    'a-stall-is-not-given-back',
    'lock: who was not heard because we stood still has that much more time',
    'stall-aware-clock',
    'if (isLate) this.#stalledMs += late;',
    '',
  ),
  keeping(
    'a-node-acts-right-after-a-stall',
    'lock: who was not heard because we stood still has that much more time',
    'stall-aware-clock',
    'const mayAct = !isLate || this.#wasLate;',
    'const mayAct = true;',
  ),
  keeping(
    'what-has-come-in-is-heard-after-the-expiry',
    'lock: who was not heard because we stood still has that much more time',
    'lease-keeper',
    'this.#deps.clock.defer(() => {\n        if (this.#leaderTerm !== leaderTerm) return;\n        this.#expireDue(leaderTerm);\n        leaderTerm.checkpointer?.tick();\n      });',
    'this.#expireDue(leaderTerm);\nleaderTerm.checkpointer?.tick();',
  ),
  keeping(
    'the-end-of-a-lease-comes-back-to-the-next-of-its-id',
    EARLY,
    'lease-keeper',
    'else if (isApplied || leaderTerm.leases.get(lease.id) !== lease)',
    'else if (isApplied)',
  ),
];

/** Faults in a client's assumptions about its leases. */
export const LEASE_CLIENT: readonly Mutant[] = [
  client(
    'a-lease-uses-all-of-its-time-to-live',
    'R5: a lease leaves a margin for clocks of another rate',
    'lease-time',
    'return sentAt + ttl * (1 - DRIFT_MARGIN);',
    'return sentAt + ttl;',
  ),
  client(
    'a-lease-counts-from-the-answer',
    'R5: a lease counts from when it was asked for',
    'keep-alive',
    'else lease.prolong(sentAt, ttl);',
    'else lease.prolong(this.#clock.now(), ttl);',
  ),
  client(
    'signs-of-life-are-sent-before-the-clock-is-looked-at',
    'C5: what is over after a pause is said before anything else',
    'keep-alive',
    "// After a process pause this timer may fire before the leases' own timers. Report expired leases first.\n    for (const { lease } of [...this.#renewals.values()]) lease.check();",
    '',
  ),
  client(
    'a-session-that-is-gone-is-kept',
    'C5: what the cluster says ends a session at once',
    'keep-alive',
    'if (ttl === 0) lease.gone();',
    'if (ttl === 0) lease.failed(undefined);',
  ),
  client(
    'a-sign-of-life-that-failed-waits-for-the-next',
    'C5: signs of life are repeated until the session is over',
    'keep-alive',
    'renewal.due = Math.min(renewal.due, now + Math.min(MAX_RETRY_DELAY_MS, renewal.interval / 4));',
    '',
  ),
];
