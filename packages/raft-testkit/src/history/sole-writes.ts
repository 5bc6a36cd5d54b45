import type { Effect } from './model.js';

/**
 * Tracks the states that only one write can produce. Once the object leaves such a state it cannot return to it, so
 * every operation that requires the state must have taken effect by then.
 */
export class SoleWrites<State> {
  /** For each such state, the return positions of the operations that require it, in ascending order. */
  readonly #requiredAt = new Map<State, number[]>();

  /**
   * @param returns the effects of each operation that must take effect, in the order of the returns.
   * @param open the effects of the others.
   * @param starts states that the history may begin with.
   */
  constructor(
    returns: readonly (readonly Effect<State>[])[],
    open: readonly (readonly Effect<State>[])[],
    starts: readonly State[],
  ) {
    const writes = new Map<State, number>([...new Set(starts)].map((state) => [state, 1]));
    for (const effects of [...returns, ...open])
      for (const state of new Set(effects.map(({ to }) => to)))
        if (state !== undefined) writes.set(state, (writes.get(state) ?? 0) + 1);
    for (const [position, effects] of returns.entries()) {
      const state = effects.length === 1 ? effects[0]?.when : undefined;
      if (state === undefined || (writes.get(state) ?? 0) > 1) continue;
      const positions = this.#requiredAt.get(state);
      if (positions === undefined) this.#requiredAt.set(state, [position]);
      else positions.push(position);
    }
  }

  /**
   * The last return position of an operation that requires this state. Undefined if there is none, or if the state has
   * several writes.
   */
  lastRequiredAt(state: State): number | undefined {
    return this.#requiredAt.get(state)?.at(-1);
  }

  /** Whether an operation with a return position in `from..to` requires the state and has not taken effect. */
  isRequired(state: State, from: number, to: number, isDone: (position: number) => boolean): boolean {
    const positions = this.#requiredAt.get(state) ?? [];
    for (let i = lowerBound(positions, from); i < positions.length && (positions[i] as number) <= to; i++)
      if (!isDone(positions[i] as number)) return true;
    return false;
  }
}

/** The index of the first value that is at least `min`. `values` is sorted in ascending order. */
function lowerBound(values: readonly number[], min: number): number {
  let low = 0;
  let high = values.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((values[middle] as number) < min) low = middle + 1;
    else high = middle;
  }
  return low;
}
