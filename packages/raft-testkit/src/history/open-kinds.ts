import type { Effect, Model, Operation } from './model.js';

/**
 * A class of open operations that have the same effect on every state. They are interchangeable, so the search uses
 * the earliest first: it can take effect whenever a later one can.
 */
export interface Kind {
  readonly id: number;
  /** Indexes of the operations, in call order. */
  readonly members: readonly number[];
  /** The call time of each member. */
  readonly called: readonly number[];
}

/** The preconditions that a set of operations has on the state. */
export interface Needs<State> {
  /** Open operations that lead to a required state, keyed by the state that they require themselves. */
  readonly from: ReadonlyMap<State | undefined, readonly Kind[]>;
  /** States in which the output of one of the operations is impossible. */
  readonly unless: ReadonlySet<State>;
}

/**
 * Indexes the open operations of a history, and selects those that are worth trying.
 *
 * If a linearization exists, take one with the fewest open operations, each as late as possible. The operation after
 * an open one must then depend on it: otherwise the open one could be omitted, or the two swapped. So an open
 * operation leads either to the state that the next one requires, or away from a state in which the next one is
 * impossible. All others are pruned. If the model has no `effects`, the preconditions are unknown and all are tried.
 */
export class OpenKinds<State extends string | number, Input, Output> {
  readonly kinds: readonly Kind[];
  readonly #hasEffects: boolean;
  readonly #byResult = new Map<State, { readonly kind: Kind; readonly effect: Effect<State> }[]>();
  readonly #writes = new Map<State, Kind>();
  /** Conditional operations, keyed by the state that they require. */
  readonly #swaps = new Map<State | undefined, Kind[]>();

  /**
   * @param open Indexes into `operations`, in call order.
   * @param effectsOf Undefined if the model has no `effects`.
   */
  constructor(
    model: Model<State, Input, Output>,
    operations: readonly Operation<Input, Output>[],
    open: readonly number[],
    effectsOf: ((operation: number) => readonly Effect<State>[]) | undefined,
  ) {
    this.#hasEffects = effectsOf !== undefined;
    const groups = new Map<string, { readonly members: number[]; readonly effects: readonly Effect<State>[] }>();
    for (const i of open) {
      const { input, output } = operations[i] as Operation<Input, Output>;
      const effects = (effectsOf?.(i) ?? []).filter(({ when, to }) => to !== undefined && to !== when);
      if (this.#hasEffects && effects.length === 0) continue;
      const unknown = output === undefined ? model.alike?.(input) : undefined;
      const alike = this.#hasEffects
        ? JSON.stringify(effects.map(({ when, unless, to }) => [[when], [unless], to]))
        : unknown;
      const name = alike === undefined ? `#${i}` : `=${alike}`;
      const group = groups.get(name);
      if (group === undefined) groups.set(name, { members: [i], effects });
      else group.members.push(i);
    }
    this.kinds = [...groups.values()].map(({ members, effects }, id) => {
      const kind = { id, members, called: members.map((i) => (operations[i] as Operation<Input, Output>).called) };
      this.#index(kind, effects);
      return kind;
    });
  }

  /** Unconditional writes, keyed by the state that they write. */
  get writes(): ReadonlyMap<State, Kind> {
    return this.#writes;
  }

  #index(kind: Kind, effects: readonly Effect<State>[]): void {
    for (const effect of effects) {
      const { when, unless, to } = effect;
      if (to === undefined) continue;
      push(this.#byResult, to, { kind, effect });
      if (when === undefined && unless === undefined) this.#writes.set(to, kind);
      else push(this.#swaps, when, kind);
    }
  }

  /**
   * @param effects The effects of the operations that may come next.
   * @param isFree Whether writes of this kind are currently available without limit.
   */
  needsOf(effects: readonly Effect<State>[], isFree: (kind: Kind, to: State) => boolean): Needs<State> {
    const from = new Map<State | undefined, Kind[]>();
    const unless = new Set<State>();
    const wanted = new Set<State>();
    const addGuards = (effect: Effect<State>): void => {
      if (effect.when !== undefined) wanted.add(effect.when);
      if (effect.unless !== undefined) unless.add(effect.unless);
    };
    effects.forEach(addGuards);
    // A required open operation has preconditions of its own. The loop also visits states that it adds to the set.
    for (const state of wanted) {
      const write = this.#writes.get(state);
      if (write !== undefined && isFree(write, state)) {
        // No other way to this state is better.
        push(from, undefined, write);
        continue;
      }
      for (const { kind, effect } of this.#byResult.get(state) ?? []) {
        push(from, effect.when, kind);
        addGuards(effect);
      }
    }
    return { from, unless };
  }

  /**
   * The operations that lead to a required state, or away from one in which an output is impossible.
   * @param writesAway Selects the writes for the second case.
   */
  worthTrying(state: State, needs: Needs<State>, writesAway: () => readonly Kind[]): readonly Kind[] {
    if (!this.#hasEffects) return this.kinds;
    const leading = [...(needs.from.get(undefined) ?? []), ...(needs.from.get(state) ?? [])];
    if (!needs.unless.has(state)) return leading;
    return [...leading, ...(this.#swaps.get(undefined) ?? []), ...(this.#swaps.get(state) ?? []), ...writesAway()];
  }
}

function push<Key, Value>(lists: Map<Key, Value[]>, key: Key, value: Value): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [value]);
  else list.push(value);
}
