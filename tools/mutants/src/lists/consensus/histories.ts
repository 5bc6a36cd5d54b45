import { mutantsOf, type Mutant } from '../../mutant.js';

const core = mutantsOf('packages/raft-core/src');
const testkit = mutantsOf('packages/raft-testkit/src/history');

/** Faults of the checker of histories, and of the ends of sessions that share a write. */
export const HISTORIES: readonly Mutant[] = [
  testkit(
    'a-write-of-unknown-outcome-takes-effect-as-often-as-it-helps',
    'linearizability: each operation takes effect once',
    'search',
    'if (!this.#isCalled(kind, count, frame)) overused.set(kind, frame.position);',
    'if (!this.#isCalled(kind, 0, frame)) overused.set(kind, frame.position);',
  ),
  testkit(
    'a-write-of-unknown-outcome-takes-effect-before-its-call',
    'linearizability: an operation takes effect after its call',
    'search',
    'return called !== undefined && called <= this.#at(frame.operation).returned;',
    'return called !== undefined;',
  ),
  testkit(
    'the-checker-looks-for-no-write-that-explains-a-refusal',
    'linearizability: a write of unknown outcome may have taken effect',
    'open-kinds',
    'if (!needs.unless.has(state)) return leading;',
    'if (needs.unless.size >= 0) return leading;',
  ),
  testkit(
    'a-value-with-two-writes-must-not-be-left',
    'linearizability: a value that is written again is back',
    'sole-writes',
    '(writes.get(state) ?? 0) > 1',
    '(writes.get(state) ?? 0) > 2',
  ),
  core(
    'closing-client-waits-for-the-disk',
    'ends of sessions share a write',
    'node/group/group-writes',
    "operation === 'close' && origin?.forwarded === false ? 'append' : 'apply'",
    "operation === 'close' && origin?.forwarded === undefined ? 'append' : 'apply'",
  ),
];
