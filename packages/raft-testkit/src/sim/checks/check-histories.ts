import { drawText } from '../../history/draw-text.js';
import { checkLinearizability } from '../../history/linearizability.js';
import type { Operation } from '../../history/model.js';
import { registerModel, type RegisterInput, type RegisterOutput } from '../../history/registers.js';
import { violationWindow } from '../../history/window.js';
import type { SimCall } from '../workload/calls.js';
import type { SimCluster } from '../sim-cluster.js';

/** Maximum search steps per key. Few histories come close. */
const BOUND = 300_000;

const ORDERED: ReadonlySet<SimCall['level']> = new Set(['write', 'linearizable', 'lease']);

type RegisterOperation = Operation<RegisterInput, RegisterOutput>;

/** Converts a call to an operation for the checker. Undefined if the call does not constrain the order. */
function operationOf({ command, end, began, ended, level }: SimCall): RegisterOperation | undefined {
  if (!ORDERED.has(level) || end?.type === 'notApplied') return undefined;
  const done = end?.type === 'ok';
  // A write acknowledged on commit does not report the previous value.
  const found = done && end.value !== undefined ? { value: end.value } : undefined;
  if (command === undefined)
    return done ? { input: { type: 'get' }, output: { ...found }, called: began, returned: ended } : undefined;
  const { op, value, expected } = command;
  const input: RegisterInput = op === 'put' ? { type: 'put', value } : { type: 'cas', expected, value };
  return done
    ? { input, output: { done: end.response?.done ?? true, ...found }, called: began, returned: ended }
    : { input, output: undefined, called: began, returned: Infinity };
}

/**
 * A black-box check that the client history of each key is linearizable. Returns the number of keys that were
 * undecided within the bound.
 */
export function checkHistories(cluster: SimCluster): number {
  const byKey = new Map<string, RegisterOperation[]>();
  for (const call of cluster.calls.history) {
    const operation = operationOf(call);
    if (operation === undefined) continue;
    const key = `${call.group} k${call.key}`;
    const list = byKey.get(key);
    if (list === undefined) byKey.set(key, [operation]);
    else list.push(operation);
  }
  let undecided = 0;
  for (const [key, operations] of byKey) {
    const result = checkLinearizability(registerModel(), operations, BOUND);
    if (result.type === 'undecided') undecided++;
    if (result.type === 'violation') {
      const window = violationWindow(registerModel(), operations, BOUND);
      cluster.kernel.violate(
        'linearizability',
        `the ${operations.length} operations on ${key} cannot be ordered (stuck behind ${result.stuck})` +
          (window === undefined ? '' : `\n${drawText(window)}`),
      );
    }
  }
  return undecided;
}
