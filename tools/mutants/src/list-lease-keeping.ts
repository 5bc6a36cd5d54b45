import { mutantsOf, type Mutant } from './mutant.js';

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
    'const term = await this.#site.confirm();',
    'const term = this.#reign?.term ?? 0;',
  ),
  keeping('a-checkpoint-has-the-deadline-before-a-renewal', EARLY, 'lease-keeper', 'kept.at = at;', 'kept.at += 0;'),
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
    'this.#beatLater(reign);\n    this.#confirm(reign);',
    'this.#beatLater(reign);\n    this.#begin(reign);',
  ),
  keeping(
    'a-leader-remembers-deadlines-of-a-former-leadership',
    EARLY,
    'lease-keeper',
    'if (term === this.#reign?.term) return;',
    'if (term === undefined || this.#reign !== undefined) return;',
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
    'if (!mayBeAppended || this.#reign !== reign) return false;',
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
    'else if (terms.epoch !== next.epoch) this.#prolong(reign, next.id);',
    '',
  ),
  keeping(
    'a-session-gets-half-its-time',
    EARLY,
    'lease-keeper',
    'reign.time.now() + terms.ttl',
    'reign.time.now() + terms.ttl / 2',
  ),
  keeping('a-new-leader-grants-no-new-time', EARLY, 'lease-keeper', '?? now + terms.ttl', '?? now'),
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
    ' && this.#site.isRenewedHere(id, epoch)',
    ' && epoch >= 0',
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
    'reign.time.now() + terms.ttl',
    'Math.floor(reign.time.now() / this.#options.beat) * this.#options.beat + terms.ttl',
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
    'term: reign.term, leases });',
    'term: reign.term + 1, leases });',
  ),
  keeping(
    'a-stall-is-not-given-back',
    'lock: who was not heard because we stood still has that much more time',
    'attentive-time',
    'if (isLate) this.#stoodStill += late;',
    '',
  ),
  keeping(
    'a-node-acts-right-after-a-stall',
    'lock: who was not heard because we stood still has that much more time',
    'attentive-time',
    'const mayAct = !isLate || this.#wasLate;',
    'const mayAct = true;',
  ),
  keeping(
    'what-has-come-in-is-heard-after-the-expiry',
    'lock: who was not heard because we stood still has that much more time',
    'lease-keeper',
    `this.#site.clock.defer(() => {
        if (this.#reign !== reign) return;
        this.#expireDue(reign);
        reign.checkpointer?.beat();
      });`,
    'this.#expireDue(reign);\nreign.checkpointer?.beat();',
  ),
  keeping(
    'the-end-of-a-lease-comes-back-to-the-next-of-its-id',
    EARLY,
    'lease-keeper',
    'else if (isDecided || reign.leases.get(kept.id) !== kept)',
    'else if (isDecided)',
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
    'for (const { lease } of [...this.#places.values()]) lease.check();',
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
    'place.due = Math.min(place.due, now + Math.min(MAX_RETRY_PAUSE, place.interval / 4));',
    '',
  ),
];
