import type { Model, Operation } from './model.js';
import { Search } from './search.js';

/** `steps` counts the search steps. `key` is the key that the result concerns, if the model has keys. */
export type LinearizabilityResult =
  | { readonly type: 'linearizable'; readonly steps: number }
  /**
   * `stuck` is the length of the longest linearizable prefix of this key's completed operations, ordered by return
   * time. The violation follows that prefix. It may be an underestimate if the exact value is expensive to find.
   * `violationWindow` gives details.
   */
  | { readonly type: 'violation'; readonly steps: number; readonly key: string | undefined; readonly stuck: number }
  /** The search exceeded `bound`. Every other key is linearizable, or undecided too. */
  | { readonly type: 'undecided'; readonly steps: number; readonly key: string | undefined };

/** Enough steps for thousands of operations on one key. Takes at most a second or two. */
export const DEFAULT_BOUND = 2_000_000;

/** Groups operations by key. If the model has no keys, all are under `undefined`. */
export function byKey<State extends string | number, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
): ReadonlyMap<string | undefined, readonly Operation<Input, Output>[]> {
  const { keyOf } = model;
  if (keyOf === undefined) return new Map([[undefined, operations]]);
  const parts = new Map<string, Operation<Input, Output>[]>();
  for (const operation of operations) {
    const key = keyOf(operation.input);
    const part = parts.get(key);
    if (part === undefined) parts.set(key, [operation]);
    else part.push(operation);
  }
  return parts;
}

/**
 * Checks whether one order of the operations explains all outputs, with each operation taking effect between its call
 * and its return (Herlihy and Wing 1990).
 * @param bound Maximum search steps per key. A step tries one operation in one state.
 */
export function checkLinearizability<State extends string | number, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  bound = DEFAULT_BOUND,
): LinearizabilityResult {
  let steps = 0;
  let undecided: { readonly key: string | undefined } | undefined;
  for (const [key, part] of byKey(model, operations)) {
    const search = new Search(model, part);
    const result = search.run(bound);
    steps += search.steps;
    if (result === 'violation') return { type: 'violation', steps, key, stuck: search.passed };
    if (result === 'undecided') undecided ??= { key };
  }
  return undecided === undefined ? { type: 'linearizable', steps } : { type: 'undecided', steps, ...undecided };
}
