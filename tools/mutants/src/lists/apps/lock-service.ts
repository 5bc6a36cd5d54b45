import { mutantsOf, type Mutant } from '../../mutant.js';

const service = mutantsOf('apps/lock/src/service');
const WAITS = 'lock: every waiter is notified';

/** Faults of the lock service's nodes: the leader's in-memory state, waiters and watchers. */
export const LOCK_SERVICE: readonly Mutant[] = [
  service(
    'waiter-misses-a-grant-in-the-same-batch',
    WAITS,
    'waiting/wait-registry',
    "if (state.type !== 'queued') return Promise.resolve(state);",
    '',
  ),
  service(
    'waiter-misses-lost-leadership',
    WAITS,
    'lock-service',
    'this.#failWaits(() => this.#leadership.notLeader());\n    this.',
    'this.',
  ),
  service(
    'abandoned-request-stays-queued',
    'lock: a request is withdrawn in its time',
    'waiting/wait-registry',
    'if (wait.calls.size === 0 && wait.slot < 0) this.#waits.delete(wait.key);',
    'if (wait.calls.size === 0) this.#forget(wait);',
  ),
  service(
    'waiters-are-not-bounded',
    'rule 18',
    'waiting/wait-registry',
    'if (this.#waits.size + this.#reserved >= this.#deps.maxWaiting)',
    'if (this.#reserved >= this.#deps.maxWaiting)',
  ),
  service(
    'events-of-a-slow-watcher-are-not-bounded',
    'rule 18',
    'watching/watcher',
    'if (this.#events.size >= this.#deps.maxEvents) {',
    'if (this.#events.size > 1_000_000) {',
  ),
  service(
    'watcher-is-not-notified-of-missing-events',
    'lock: a watcher has the state, or every event since',
    'watching/watches',
    "if (event.type === 'reset') this.#reset();",
    '',
  ),
  service(
    'unconfirmed-leader-responds-to-a-retry',
    'lock: a request is decided once',
    'known-results',
    '  await keeper.keepAlive([session]);\n',
    '',
  ),
  service(
    'a-repetition-leaves-the-checkpoint-of-its-session',
    'lock: a session never ends early',
    'known-results',
    'await keeper.keepAlive([session]);',
    'await leadership.confirm();',
  ),
  service(
    'a-repetition-is-another-entry-of-the-log',
    'lock: waiting costs no log entry',
    'acquire-handler',
    '    if (known !== undefined) return known;\n',
    '',
  ),
];
