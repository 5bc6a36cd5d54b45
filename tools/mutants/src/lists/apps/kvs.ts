import { mutantsOf, type Mutant } from '../../mutant.js';

const kvs = mutantsOf('apps/kvs/src');
const FENCED = 'kvs: a former lock holder changes nothing that a later holder has guarded';

/** Faults of the key-value server's guards, and of what it lets into the log. */
export const KVS: readonly Mutant[] = [
  kvs('a-guard-takes-older-tokens', FENCED, 'machine/state/machine', 'if (token < newest) {', 'if (token > newest) {'),
  kvs('a-guard-takes-a-token-once', FENCED, 'machine/state/machine', 'if (token < newest) {', 'if (token <= newest) {'),
  kvs('a-guard-forgets-the-token', FENCED, 'machine/state/machine', 'store.setNewestToken(name, token);', ''),
  kvs(
    'a-guard-remembers-the-token-of-a-change-that-was-refused',
    FENCED,
    'machine/state/machine',
    'const result = yield* perform(store, change, position, keys, budget);\n  store.setNewestToken(name, token);\n  return result;',
    'store.setNewestToken(name, token);\n  return yield* perform(store, change, position, keys, budget);',
  ),
  kvs(
    'a-guard-is-of-the-key-and-not-of-its-name',
    FENCED,
    'machine/state/machine',
    '  const { name, token } = guard;',
    "  const { token } = guard;\n  const name = 'key' in change ? String(change.key) : '';",
  ),
  kvs(
    'guards-are-not-in-the-snapshot',
    FENCED,
    'machine/snapshot/encode-state',
    'return guards.size > 0 ? GUARDED_STATE_VERSION : STATE_VERSION;',
    'return STATE_VERSION;',
  ),
  kvs(
    'guards-are-not-read-from-the-snapshot',
    FENCED,
    'machine/snapshot/state-builder',
    'this.#guards.set(name, token);',
    'this.#guards.set(name, 1);',
  ),
  kvs(
    'a-view-shares-its-guards-with-the-store',
    'port: a view stays as it is',
    'machine/state/store',
    'compactRevision: this.#compactRevision,\n      retention: this.#retention,\n      guards: this.#guards.clone(),',
    'compactRevision: this.#compactRevision,\n      retention: this.#retention,\n      guards: this.#guards,',
  ),
];
