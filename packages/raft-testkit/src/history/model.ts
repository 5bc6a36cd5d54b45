/**
 * A guarded transition. It applies if the state equals `when` and differs from `unless`, and sets the state to `to`.
 * An absent guard always holds. Without `to`, the state is unchanged.
 */
export interface Effect<State> {
  readonly when?: State;
  readonly unless?: State;
  readonly to?: State;
}

/** The state after the operation that has these effects, or undefined if none fits. */
export function takeEffect<State>(state: State, effects: readonly Effect<State>[]): State | undefined {
  for (const { when, unless, to } of effects)
    if ((when === undefined || when === state) && (unless === undefined || unless !== state)) return to ?? state;
  return undefined;
}

/** The sequential specification of an object. States are compared by value, so they are strings or numbers. */
export interface Model<State extends string | number, Input, Output> {
  readonly initial: State;
  /**
   * Returns the state after the operation, or undefined if `output` is impossible in `state`. An undefined `output` is
   * unknown and matches any result.
   */
  readonly step: (state: State, input: Input, output: Output | undefined) => State | undefined;
  /**
   * The key that an operation concerns. Operations on different keys must be independent: each key is checked
   * separately, starting from `initial` (linearizability is local: Herlihy and Wing 1990, theorem 1). If absent, all
   * operations share one key.
   */
  readonly keyOf?: (input: Input) => string;
  /**
   * Whether an operation with this output never changes the state. The search applies such reads as early as possible,
   * which saves most of its work. If absent, no operation counts as a read.
   */
  readonly isRead?: (input: Input, output: Output) => boolean;
  /**
   * `step` as data, for a single value whose operations only test for equality. At most one effect may match a state.
   * If none matches, the output is impossible. This lets the search look up the writes of unknown outcome that can
   * explain an output, instead of trying thousands of them.
   */
  readonly effects?: (input: Input, output: Output | undefined) => readonly Effect<State>[];
  /**
   * An equivalence key: calls of unknown outcome with the same key have the same effect on every state, so the search
   * tries only one at a time. Not needed with `effects`. Without either, every call is tried.
   */
  readonly alike?: (input: Input) => string;
  /** Describes the operation and its output in one readable line. Default: JSON. */
  readonly describe?: (input: Input, output: Output | undefined) => string;
  /** Describes a state readably. Default: JSON. */
  readonly describeState?: (state: State) => string;
}

/** One operation of a history. Times are any numbers that order calls and returns. */
export interface Operation<Input, Output> {
  readonly input: Input;
  /** Undefined if the outcome is unknown: the operation may take effect at any time after its call, or never. */
  readonly output: Output | undefined;
  readonly called: number;
  /**
   * Ignored if `output` is undefined. With an output, `Infinity` means that the operation may also never take effect.
   */
  readonly returned: number;
  /**
   * The caller, such as a client or a thread. Only for display: the checker orders operations by their times alone.
   */
  readonly process?: string;
}

/** Whether the operation need not take effect at all. */
export function isOpen({ output, returned }: Operation<unknown, unknown>): boolean {
  return output === undefined || returned === Infinity;
}

/** Turns a model into one of many independent objects, identified by `key`. */
export function perKey<State extends string | number, Input, Output>(
  model: Model<State, Input, Output>,
): Model<State, Input & { readonly key: string }, Output> {
  return { ...model, keyOf: ({ key }) => key };
}
