import { byKey, DEFAULT_BOUND } from './linearizability.js';
import { isOpen, type Model, type Operation } from './model.js';
import { Search, type SearchResult, type Start } from './search.js';

export interface WindowOperation {
  /** The index in the checked history. */
  readonly index: number;
  readonly process: string;
  readonly label: string;
  readonly called: number;
  /** `Infinity` if the outcome is unknown. */
  readonly returned: number;
  /**
   * Whether this is one of the operations that contradict each other. The others may have taken effect at any time
   * after their call, or never: their return times are ignored.
   */
  readonly needed: boolean;
}

/** A state that the window may begin in. */
export interface WindowStart {
  readonly state: string;
  /** The operations that have already taken effect, as indexes into `operations`. */
  readonly done: readonly number[];
}

/**
 * A minimal proof that a history is not linearizable. `starts` has all states that the earlier operations can have
 * left. The needed operations cannot be ordered from any of them, no matter whether and when the others took effect.
 * Without any one of the needed operations, the rest can be ordered.
 */
export interface ViolationWindow {
  readonly key: string | undefined;
  readonly starts: readonly WindowStart[];
  /** By time of call. */
  readonly operations: readonly WindowOperation[];
  /** When the search got stuck: the return of the last needed operation. */
  readonly end: number;
  /** The number of concurrent operations on this key that are omitted because they cannot affect the violation. */
  readonly others: number;
}

/**
 * Returns a minimal window for the first key that is not linearizable. Returns undefined if there is none, or none is
 * found within the bound.
 *
 * Each step preserves the violation or relaxes constraints. A violation of the relaxed history is also one of the
 * original, so the window proves the whole history wrong.
 * 1. The window ends at the first return that no order of the earlier operations can pass. Later calls are dropped,
 *    and operations that return later need not take effect (a prefix of a linearizable history is linearizable).
 * 2. The start moves forward to a return. Earlier operations are replaced by the set of all states that they can
 *    leave, which the failed search has visited. The start moves as far as possible while at least two operations
 *    contradict each other: a single one would only contradict a state, which is less informative.
 * 3. Operations are relaxed by bisection as long as the violation remains. A relaxed operation may take effect at any
 *    time after its call, or never. The remaining ones are needed. Removing operations instead would be unsound: a
 *    read of 1 also becomes wrong once the write of 1 is removed.
 * 4. Irrelevant relaxed operations are hidden. They are irrelevant if, without any one needed operation, the other
 *    needed ones can be ordered without them too.
 *
 * The result is minimal, not minimum: no operation can be omitted, but another choice of operations might be smaller.
 * @param candidates Maximum search steps (see `checkLinearizability`), and as many again to minimize the window. If
 * those run out, the window has the latest start and only shows that one operation contradicts the states before it.
 */
export function violationWindow<State extends string | number, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  bound = DEFAULT_BOUND,
): ViolationWindow | undefined {
  for (const [key, part] of byKey(model, operations)) {
    const search = failedSearch(model, part, bound);
    if (search === undefined) continue;
    const indexes = new Map(operations.map((operation, index) => [operation, index]));
    return new WindowBuilder(model, part, search, bound).make(key, (operation) => indexes.get(operation) ?? -1);
  }
  return undefined;
}

/**
 * Returns a failed search that can report the possible states, or undefined if there is no violation. If there are too
 * many open operations to count, it may also report impossible states. The violation holds from those too.
 */
function failedSearch<State extends string | number, Input, Output>(
  model: Model<State, Input, Output>,
  part: readonly Operation<Input, Output>[],
  bound: number,
): Search<State, Input, Output> | undefined {
  const quick = new Search(model, part);
  if (quick.run(bound) !== 'violation') return undefined;
  const exact = new Search(model, part, { detail: 'exact' });
  if (exact.run(Math.min(bound, 10 * quick.steps + 10_000)) === 'violation') return exact;
  const states = new Search(model, part, { detail: 'states' });
  return states.run(bound) === 'violation' ? states : undefined;
}

/** The cost of setting up a search, in steps per operation. */
const COST_OF_OPERATION = 5;

/** A candidate window: a selection of operations, some of them relaxed, and its start states. */
interface Draft<State> {
  readonly selection: readonly number[];
  readonly relaxed: ReadonlySet<number>;
  readonly starts: readonly Start<State>[];
}

class WindowBuilder<State extends string | number, Input, Output> {
  readonly #model: Model<State, Input, Output>;
  readonly #operations: readonly Operation<Input, Output>[];
  readonly #failed: Search<State, Input, Output>;
  /** The operation whose return cannot be passed. */
  readonly #stuck: number;
  #budget: number;

  constructor(
    model: Model<State, Input, Output>,
    operations: readonly Operation<Input, Output>[],
    failed: Search<State, Input, Output>,
    budget: number,
  ) {
    this.#model = model;
    this.#operations = operations;
    this.#failed = failed;
    this.#stuck = failed.returns[failed.passed] as number;
    this.#budget = budget;
  }

  make(key: string | undefined, indexOf: (operation: Operation<Input, Output>) => number): ViolationWindow {
    let cut = this.#findStart();
    let needed = this.#relax(cut);
    if (this.#budget === 0) {
      // Out of budget. The stuck operation and the states before it still prove the violation.
      cut = this.#from(this.#failed.passed);
      needed = new Set([this.#stuck]);
    }
    const draft = { ...cut, relaxed: new Set(cut.selection.filter((i) => !needed.has(i))) };
    const shown = this.#withoutIrrelevant(draft, needed);
    return this.#describe(key, { ...draft, selection: shown }, needed, cut.selection.length - shown.length, indexOf);
  }

  #check({ selection, relaxed, starts }: Draft<State>): SearchResult {
    if (this.#budget === 0) return 'undecided';
    const search = new Search(this.#model, this.#operations, { selection, relaxed, starts });
    const result = search.run(this.#budget);
    this.#budget = Math.max(0, this.#budget - search.steps - selection.length * COST_OF_OPERATION);
    return result;
  }

  /**
   * Finds the latest start from which two operations contradict each other, or else the latest start. An earlier start
   * only allows more orders, so an exponential search followed by a binary search finds it.
   */
  #findStart(): Draft<State> {
    const last = this.#failed.passed;
    let late = last;
    let found: number | undefined;
    for (let stride = 1; found === undefined; stride *= 2) {
      const position = Math.max(0, last - stride);
      const result = late === 0 ? 'undecided' : this.#aloneFrom(position);
      if (result === 'undecided') return this.#from(last);
      if (result === 'linearizable') found = position;
      else late = position;
    }
    while (late - found > 1) {
      const middle = Math.floor((late + found) / 2);
      if (this.#aloneFrom(middle) === 'linearizable') found = middle;
      else late = middle;
    }
    return this.#from(found);
  }

  /** Checks whether the stuck operation can return, starting at `position`, if all other operations are relaxed. */
  #aloneFrom(position: number): SearchResult {
    const draft = this.#from(position);
    return this.#check({ ...draft, relaxed: new Set(draft.selection.filter((i) => i !== this.#stuck)) });
  }

  /** The candidate window from just before return number `position` to the return that cannot be passed. */
  #from(position: number): Draft<State> {
    const { returns, passed } = this.#failed;
    const starts = this.#failed.startsAt(position);
    const earlier = new Set(returns.slice(0, position));
    const end = this.#at(this.#stuck).returned;
    const selection = this.#operations.flatMap((operation, i) =>
      operation.called > end || earlier.has(i) || starts.every(({ done }) => done.includes(i)) ? [] : [i],
    );
    return { selection, relaxed: new Set(returns.slice(passed + 1)), starts };
  }

  #relax(draft: Draft<State>): ReadonlySet<number> {
    const isFree = (i: number): boolean => draft.relaxed.has(i) || isOpen(this.#at(i));
    const candidates = draft.selection.filter((i) => !isFree(i) && i !== this.#stuck);
    const relaxed = new Set(draft.relaxed);
    const needed = new Set([this.#stuck]);
    // Relax earlier operations first, so that the needed ones are close to the end.
    candidates.sort((a, b) => this.#at(a).returned - this.#at(b).returned);
    bisect(candidates, (some) => {
      const tried = new Set([...relaxed, ...some]);
      const wrong = this.#check({ ...draft, relaxed: tried }) === 'violation';
      if (wrong) for (const i of some) relaxed.add(i);
      else if (some.length === 1) for (const i of some) needed.add(i);
      return wrong;
    });
    return needed;
  }

  /** The selection without the irrelevant relaxed operations. */
  #withoutIrrelevant(draft: Draft<State>, needed: ReadonlySet<number>): readonly number[] {
    let { selection } = draft;
    bisect(
      selection.filter((i) => !needed.has(i)),
      (some) => {
        const without = selection.filter((i) => !some.includes(i));
        const irrelevant = [...needed].every(
          (one) =>
            this.#check({ ...draft, selection: without, relaxed: new Set([...draft.relaxed, one]) }) === 'linearizable',
        );
        if (irrelevant) selection = without;
        return irrelevant;
      },
    );
    return selection;
  }

  #describe(
    key: string | undefined,
    { selection, starts }: Draft<State>,
    needed: ReadonlySet<number>,
    others: number,
    indexOf: (operation: Operation<Input, Output>) => number,
  ): ViolationWindow {
    const shown = [...selection].sort((a, b) => this.#at(a).called - this.#at(b).called || a - b);
    const indexes = new Map(shown.map((i, index) => [i, index]));
    const describe = this.#model.describe ?? ((input, output) => `${json(input)} → ${json(output)}`);
    const describeState = this.#model.describeState ?? json;
    const byText = new Map<string, WindowStart>();
    for (const { state, done } of starts) {
      const start = {
        state: describeState(state),
        done: done.flatMap((i) => indexes.get(i) ?? []).sort((a, b) => a - b),
      };
      byText.set(JSON.stringify(start), start);
    }
    return {
      key,
      starts: [...byText.values()],
      operations: shown.map((i) => {
        const operation = this.#at(i);
        const { input, output, called, process = '' } = operation;
        return {
          index: indexOf(operation),
          process,
          label: describe(input, output),
          called,
          returned: isOpen(operation) ? Infinity : operation.returned,
          needed: needed.has(i),
        };
      }),
      end: this.#at(this.#stuck).returned,
      others,
    };
  }

  #at(operation: number): Operation<Input, Output> {
    return this.#operations[operation] as Operation<Input, Output>;
  }
}

/** Offers all items to `take`. If it declines, recurses into both halves, down to single items. */
function bisect(items: readonly number[], take: (some: readonly number[]) => boolean): void {
  if (items.length === 0 || take(items) || items.length === 1) return;
  const middle = Math.ceil(items.length / 2);
  bisect(items.slice(0, middle), take);
  bisect(items.slice(middle), take);
}

function json(value: unknown): string {
  return value === undefined ? '?' : JSON.stringify(value);
}
