import { type Mutant, mutantsOf } from '../../mutant.js';

const app = mutantsOf('packages/app/src');
const kit = mutantsOf('packages/transport-kit/src');
const CONTEXT = "a node's work sees no async context of a caller";
const NO_EFFECT = 'a trace affects no result';

/** Faults of traces and async contexts. */
export const TRACING: readonly Mutant[] = [
  kit(
    'local-frame-keeps-context',
    CONTEXT,
    'connection/local-channel',
    'setImmediate(detached, callback)',
    'setImmediate(() => [callback(), detached])',
  ),
  app(
    'trace-is-compared',
    NO_EFFECT,
    'machine/tasks',
    'hashText(others.join())',
    "hashText(others.join() + (task.trace ?? ''))",
  ),
  app('tracer-repeats-work', NO_EFFECT, 'tracing', 'outcome ??= {', 'outcome = {'),
];
