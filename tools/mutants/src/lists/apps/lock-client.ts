import { mutantsOf, type Mutant } from '../../mutant.js';

const client = mutantsOf('packages/lock-client/src/client');

/** Faults of the lock client: wrongly assuming that a lock is held, or failing to clean up. */
export const LOCK_CLIENT: readonly Mutant[] = [
  client(
    'first-lease-counts-from-the-response',
    'R5: a lease counts from its request',
    'sessions/session-pool',
    'info, this.deps, sentAt);',
    'info, this.deps, clock.now());',
  ),
  client(
    'a-session-is-opened-after-its-own-end',
    'R5: a lease counts from its request',
    'sessions/session-pool',
    '// If the response took longer than the TTL, open the session again, which renews it.\n      if (new LeaseTime(sentAt, info.ttl).isOver(clock.now())) continue;',
    '',
  ),
  client(
    'is-held-skips-the-clock-check',
    'C5: a check after a pause sees the expiry',
    'hold',
    `  get isHeld(): boolean {
    this.#holder.check();`,
    '  get isHeld(): boolean {',
  ),
  client(
    'token-skips-the-clock-check',
    'C5: a check after a pause sees the expiry',
    'hold',
    'if (!this.isHeld) throw this.signal.reason;',
    'if (this.isLost) throw this.signal.reason;',
  ),
  client(
    'signal-skips-the-clock-check',
    'C5: a check after a pause sees the expiry',
    'hold',
    `  get signal(): AbortSignal {
    this.#holder.check();`,
    '  get signal(): AbortSignal {',
  ),
  client(
    'waiters-are-notified-before-holders',
    'C5: holders are notified first',
    'sessions/client-session',
    `    for (const hold of holds) hold.lose(why, reason.cause);
    this.#ended.end(reason);`,
    `    this.#ended.end(reason);
    for (const hold of holds) hold.lose(why, reason.cause);`,
  ),
  client(
    'a-lease-that-was-prolonged-is-not-watched',
    'C5: the signal fires when the lease is over',
    'sessions/client-session',
    'if (this.check()) this.#arm();',
    'this.check();',
  ),
  client(
    'a-broken-hold-is-kept',
    'C5: what an administrator breaks is lost',
    'sessions/session-watch',
    'if (released?.cause === proto.Released.Cause.BROKEN) this.#observer.onBroken(released.requests ?? []);',
    '',
  ),
  client(
    'a-break-that-was-missed-is-not-looked-up',
    'C5: what an administrator breaks is lost',
    'sessions/reentrant-sender',
    'for (const entry of entries.values()) this.verifyIfOld(entry);',
    '',
  ),
  client(
    'a-node-that-is-behind-ends-a-session',
    'C5: only the leader ends a session',
    'sessions/session-watch',
    'if (!state.session) this.#session.isInDoubt();',
    'if (!state.session) this.#session.gone();',
  ),
  client(
    'released-lock-counts-as-held-until-acknowledged',
    'C5: a lock that is being released does not count as held',
    'hold',
    "    this.lose('released');\n    this.#released?.resolve();\n    return this.#holder.giveBack(this, options);",
    "    return this.#holder.giveBack(this, options).then(() => this.lose('released'));",
  ),
  client(
    'a-request-that-was-given-up-is-not-withdrawn',
    'port: a departed caller leaves no waiter or holder',
    'sessions/requests',
    'else void this.#withdraw(entry);',
    '',
  ),
  client(
    'a-withdrawal-is-tried-once',
    'port: a departed caller leaves no waiter or holder',
    'sessions/requests',
    'for (let failures = 1; !ended.isOver; failures++) {',
    'for (let failures = 1; failures < 2 && !ended.isOver; failures++) {',
  ),
  client(
    'a-request-that-goes-on-has-a-new-number',
    'rule 15',
    'sessions/reentrant-sender',
    `      const message = {
        session: session.idBytes,
        request,`,
    `      const message = {
        session: session.idBytes,
        request: isLong ? numbers.next() : request,`,
  ),
  client(
    'the-floor-passes-what-may-be-sent-again',
    'rule 15',
    'sessions/request-numbers',
    'for (const first of this.#open) return first;',
    '',
  ),
  client(
    'a-name-is-free-in-its-session-before-the-release-is-known',
    'C5: two callers of one session are not granted one hold',
    'sessions/requests',
    'await this.#release(entry.request);',
    'entry.leaveGate?.();\n    await this.#release(entry.request);',
  ),
  client(
    'the-gate-is-left-out-below-version-11',
    'C5: two callers of one session are not granted one hold',
    'sessions/requests',
    "(within !== 'free' && this.#sender instanceof ReentrantSender)",
    'false',
  ),
  client(
    'the-floor-waits-for-a-queued-request',
    'port: a waiting request holds nothing back',
    'sessions/separate-sender',
    'this.#deps.numbers.settle(entry.request);',
    '',
  ),
  client(
    'a-gap-of-the-poll-is-ignored',
    'C5: what an administrator breaks is lost',
    'sessions/separate-sender',
    'if (skipped) this.#deps.background(this.#submitAgain());',
    '',
  ),
  client(
    'the-client-relies-on-the-grace',
    'C5: the lock outlasts the work',
    'sessions/client-session',
    'this.#lease.extend(sentAt, ttl - this.#grace);',
    'this.#lease.extend(sentAt, ttl);',
  ),
  client(
    'a-session-is-closed-before-its-work-has-ended',
    'C5: the lock outlasts the work',
    'sessions/margin',
    'released(holds)]), grace);',
    'released(holds)]), 0);',
  ),
  client(
    'a-party-meets-its-expired-session',
    'port: a barrier lets no party pass alone',
    'sessions/session-pool',
    'this.#unclosed.add(session);',
    '',
  ),
];
