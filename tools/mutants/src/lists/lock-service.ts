import { mutantsOf, type Mutant } from '../mutant.js';

const service = mutantsOf('apps/lock/src/service');
const WAITS = 'lock: whoever waits is told';

/** Faults of the lock service's nodes: the leader's in-memory state, waiters and watchers. */
export const LOCK_SERVICE: readonly Mutant[] = [
  service(
    'who-waits-misses-a-grant-in-the-same-batch',
    WAITS,
    'waiting/wait-registry',
    "if (state.type !== 'queued') return Promise.resolve(state);",
    '',
  ),
  service(
    'who-waits-hears-nothing-of-lost-leadership',
    WAITS,
    'lock-service',
    'this.#waits.failAll(() => this.#leadership.notLeader());\n    this.',
    'this.',
  ),
  service(
    'a-request-whose-caller-has-gone-keeps-its-place',
    'lock: a request is withdrawn in its time',
    'waiting/wait-registry',
    'if (wait.calls.size === 0 && wait.slot < 0) this.#waits.delete(wait.key);',
    'if (wait.calls.size === 0) this.#forget(wait);',
  ),
  service(
    'those-who-wait-are-not-bounded',
    'rule 18',
    'waiting/wait-registry',
    'if (this.#waits.size + this.#reserved >= this.#deps.maxWaiting)',
    'if (this.#reserved >= this.#deps.maxWaiting)',
  ),
  service(
    'events-of-a-slow-watcher-are-not-bounded',
    'rule 18',
    'watching/watcher',
    'if (this.#events.length >= this.#deps.maxEvents) {',
    'if (this.#events.length > 1_000_000) {',
  ),
  service(
    'a-watcher-is-not-told-that-events-are-missing',
    'lock: a watcher has the state, or every event since',
    'watching/watches',
    "if (event.type === 'reset') this.#reset();",
    '',
  ),
  service(
    'a-repetition-is-answered-by-who-may-be-deposed',
    'lock: a request is decided once',
    'acquire-handler',
    '    await keeper.keepAlive([command.session]);\n',
    '',
  ),
  service(
    'a-repetition-leaves-the-checkpoint-of-its-session',
    'lock: a session never ends early',
    'acquire-handler',
    'await keeper.keepAlive([command.session]);',
    'await leadership.confirm();',
  ),
  service(
    'a-repetition-is-another-entry-of-the-log',
    'lock: who waits costs no entry of the log',
    'acquire-handler',
    '    if (known !== undefined) return known;\n',
    '',
  ),
];
