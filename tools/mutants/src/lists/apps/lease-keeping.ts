import { mutantsOf, type Mutant } from '../../mutant.js';

const keeping = mutantsOf('packages/app/src/parts/leases');
const client = mutantsOf('packages/raft-client/src/leases');
const EARLY = 'lock: no session ends before the time promised to its client';
const KVS_EARLY = 'kvs: no key of a lease goes before the time promised to its owner';
const ENDS = 'kvs: an idle lease gets one grace period, however often the leader changes';

/** Faults in the leader's in-memory tracking of live leases. */
export const LEASE_KEEPING: readonly Mutant[] = [
  keeping(
    'unconfirmed-leader-acknowledges-a-keep-alive',
    EARLY,
    'lease-keeper',
    'const term = await this.#deps.confirm();',
    'const term = this.#leaderTerm?.term ?? 0;',
  ),
  keeping('a-checkpoint-has-the-deadline-before-a-renewal', EARLY, 'lease-keeper', 'lease.at = at;', 'lease.at += 0;'),
  keeping(
    'former-leader-acknowledges-a-keep-alive',
    EARLY,
    'leadership',
    'if (this.term !== term) throw this.notLeader();',
    '',
  ),
  keeping(
    'keep-alive-is-confirmed-by-an-earlier-read',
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
  keeping('in-flight-expiry-is-not-awaited', EARLY, 'lease-keeper', 'if (pending.length === 0) break;', 'break;'),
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
    'command-that-bypasses-the-service-is-not-a-keep-alive',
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
    'stall-does-not-extend-deadlines',
    'lock: a stall of the node extends deadlines by its duration',
    'stall-aware-clock',
    'if (isLate) this.#stalledMs += late;',
    '',
  ),
  keeping(
    'a-node-acts-right-after-a-stall',
    'lock: a stall of the node extends deadlines by its duration',
    'stall-aware-clock',
    'const mayAct = !isLate || this.#wasLate;',
    'const mayAct = true;',
  ),
  keeping(
    'expiry-runs-before-received-calls',
    'lock: a stall of the node extends deadlines by its duration',
    'lease-keeper',
    'this.#deps.clock.defer(() => {\n        if (this.#leaderTerm !== leaderTerm) return;\n        this.#expireDue(leaderTerm);\n        leaderTerm.checkpointer?.tick();\n      });',
    'this.#expireDue(leaderTerm);\nleaderTerm.checkpointer?.tick();',
  ),
  keeping(
    'lease-end-affects-the-next-lease-of-its-id',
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
    'client-lease-counts-from-the-response',
    'R5: a lease counts from its request',
    'keep-alive',
    'else lease.prolong(sentAt, ttl);',
    'else lease.prolong(this.#clock.now(), ttl);',
  ),
  client(
    'keep-alives-are-sent-before-the-clock-check',
    'C5: an expiry during a pause is reported first',
    'keep-alive',
    "// After a process pause this timer may fire before the leases' own timers. Report expired leases first.\n    for (const { lease } of [...this.#renewals.values()]) lease.check();",
    '',
  ),
  client(
    'a-session-that-is-gone-is-kept',
    'C5: a session ends as soon as the cluster reports its end',
    'keep-alive',
    'if (ttl === 0) lease.gone();',
    'if (ttl === 0) lease.failed(undefined);',
  ),
  client(
    'failed-keep-alive-is-not-retried',
    'C5: keep-alives are repeated until the session is over',
    'keep-alive',
    'renewal.due = Math.min(renewal.due, now + Math.min(MAX_RETRY_DELAY_MS, renewal.interval / 4));',
    '',
  ),
];
