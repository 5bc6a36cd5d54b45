import type { Model, Operation } from '../../../src/history/index.js';

/** An operation, and whether it need not take effect. */
export interface Item<Input, Output> {
  readonly operation: Operation<Input, Output>;
  readonly open: boolean;
}

export function itemsOf<Input, Output>(operations: readonly Operation<Input, Output>[]): Item<Input, Output>[] {
  return operations.map((operation) => ({
    operation,
    open: operation.output === undefined || operation.returned === Infinity,
  }));
}

/** Tries every order: the definition of linearizability, and nothing else. */
export function someOrderExplains<State extends string | number, Input, Output>(
  model: Model<State, Input, Output>,
  items: readonly Item<Input, Output>[],
  state: State = model.initial,
): boolean {
  const required = items.filter(({ open }) => !open);
  if (required.length === 0) return true;
  // The next operation must have been called before any remaining required one returned.
  const limit = Math.min(...required.map(({ operation }) => operation.returned));
  return items.some(({ operation }, i) => {
    if (operation.called > limit) return false;
    const next = model.step(state, operation.input, operation.output);
    return next !== undefined && someOrderExplains(model, [...items.slice(0, i), ...items.slice(i + 1)], next);
  });
}

/**
 * The most returns of completed operations that one order can explain: all, if the history is linearizable. Tries
 * every order, memoized by state and remaining operations.
 */
export function explainedReturns<State extends string | number, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
): { readonly explained: number; readonly returns: number } {
  const returns = itemsOf(operations)
    .map(({ operation, open }, i) => ({ ...operation, open, i }))
    .filter(({ open }) => !open)
    // Of two returns at the same time, the earlier called is first.
    .sort((a, b) => a.returned - b.returned || a.called - b.called)
    .map(({ i }) => i);
  const isExplained = (required: number): boolean => {
    const known = new Set<string>();
    const explains = (state: State, left: number): boolean => {
      const next = returns.slice(0, required).find((i) => (left & (1 << i)) !== 0);
      if (next === undefined) return true;
      const key = `${state}/${left}`;
      if (known.has(key)) return false;
      known.add(key);
      return operations.some(({ input, output, called }, i) => {
        if ((left & (1 << i)) === 0 || called > (operations[next]?.returned ?? 0)) return false;
        const after = model.step(state, input, output);
        return after !== undefined && explains(after, left & ~(1 << i));
      });
    };
    return explains(model.initial, (1 << operations.length) - 1);
  };
  let explained = 0;
  while (explained < returns.length && isExplained(explained + 1)) explained++;
  return { explained, returns: returns.length };
}

/** The same for a model with keys: each key must have an order. */
export function everyKeyHasAnOrder<State extends string | number, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
): boolean {
  const keyOf = model.keyOf ?? (() => '');
  const keys = new Set(operations.map(({ input }) => keyOf(input)));
  return [...keys].every((key) =>
    someOrderExplains(model, itemsOf(operations.filter(({ input }) => keyOf(input) === key))),
  );
}
