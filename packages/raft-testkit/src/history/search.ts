import { isOpen, takeEffect, type Effect, type Model, type Operation } from './model.js';
import { OpenKinds, type Kind, type Needs } from './open-kinds.js';
import { SoleWrites } from './sole-writes.js';

/** A possible state of the object at some moment, with the pending operations that have already taken effect. */
export interface Start<State> {
  readonly state: State;
  readonly done: readonly number[];
}

/** The part of a history to search. Default: all of it. Operations are identified by their indexes. */
export interface SearchScope<State> {
  readonly selection?: readonly number[];
  /** Operations that are treated as open: they may take effect after their return, or never. */
  readonly relaxed?: ReadonlySet<number>;
  readonly starts?: readonly Start<State>[];
  /**
   * The detail that `startsAt` must report: nothing (the default, and the fastest), a superset of the possible states,
   * or exactly the possible states.
   */
  readonly detail?: 'none' | 'states' | 'exact';
}

export type SearchResult = 'linearizable' | 'violation' | 'undecided';

/** A linked list of the open operations used so far. Each took effect before the return of its frame. */
interface Use<State extends string | number> {
  readonly kind: Kind;
  readonly frame: Frame<State>;
  readonly before: Use<State> | undefined;
}

interface Configuration<State extends string | number> {
  readonly state: State;
  /** Operations that have taken effect and not returned yet, ascending. */
  readonly done: readonly number[];
  /** The kind of each open operation that has taken effect, ascending; only of kinds that are counted. */
  readonly spent: readonly number[];
  readonly uses: Use<State> | undefined;
}

/**
 * All configurations that are reachable just before one return. The search has tried to pass the return from the first
 * `tried` of them, and has applied each pending operation to the first `expanded`.
 */
class Frame<State extends string | number> {
  readonly position: number;
  readonly operation: number;
  /** Operations that have been called and have not returned, `operation` among them. */
  readonly writes: readonly number[];
  readonly reads: readonly number[];
  /** The number of operations called before this return. */
  readonly called: number;
  needs: Needs<State> | undefined;
  readonly configurations: Configuration<State>[] = [];
  /** The configurations that came directly from the previous frame. */
  readonly arrived: Configuration<State>[] = [];
  tried = 0;
  expanded = 0;
  readonly #seen = new Map<string, (readonly number[])[]>();

  constructor(
    position: number,
    operation: number,
    called: number,
    writes: readonly number[],
    reads: readonly number[],
  ) {
    this.position = position;
    this.called = called;
    this.operation = operation;
    this.writes = writes;
    this.reads = reads;
  }

  /**
   * Returns false if the configuration is already known, or is dominated by one that has spent a subset of its open
   * operations: that one can explain everything that this one can.
   */
  add(configuration: Configuration<State>, work: { steps: number }): boolean {
    const { state, done, spent } = configuration;
    const key = done.length === 0 ? `${state}|` : `${state}|${done.join()}`;
    const seen = this.#seen.get(key);
    if (seen === undefined) this.#seen.set(key, [spent]);
    else {
      const known = seen.findIndex((less) => isSubset(less, spent));
      work.steps += known < 0 ? seen.length : known + 1;
      if (known >= 0) return false;
      seen.push(spent);
    }
    this.configurations.push(configuration);
    return true;
  }
}

/**
 * Searches for a linearization with the algorithm of Wing and Gong, plus Lowe's memoization and just-in-time
 * linearization ("Testing for linearizability", 2017). The search moves from return to return. An operation takes
 * effect at the latest possible return: its own, or that of an operation that needs it. The search is depth-first over
 * returns and breadth-first over the operations before each, so open operations are used only if needed.
 *
 * With thousands of open operations, each subset would be a configuration. Three optimizations avoid that:
 * - At first, every kind of open operation is treated as unlimited and is not counted. A violation under this
 *   relaxation is a real one. If a linearization uses more of a kind than were called, the search restarts and counts
 *   that kind over twice as many returns. Each round counts more, so this terminates. A model without `effects` could
 *   reach infinitely many states this way, so all its kinds are counted from the start.
 * - Only open operations that the next operation needs are tried (`OpenKinds`).
 * - A state with a single write is not left while a later output requires it (`SoleWrites`). This lookahead makes the
 *   search fail early. To find the exact return that fails, the search restarts and looks ahead no further than it
 *   got.
 *
 * A failed search without lookahead has visited every possible configuration of every return up to the deepest.
 */
export class Search<State extends string | number, Input, Output> {
  /** How often an operation was tried in a state, or two configurations were compared. */
  steps = 0;
  readonly #model: Model<State, Input, Output>;
  readonly #operations: readonly Operation<Input, Output>[];
  readonly #effects: ReadonlyMap<number, readonly Effect<State>[]> | undefined;
  readonly #starts: readonly Start<State>[];
  /** The operations that are not open, in call order. */
  readonly #calls: readonly number[];
  /** The same operations, in return order. */
  readonly #returns: readonly number[];
  readonly #open: OpenKinds<State, Input, Output>;
  readonly #kindOf = new Map<number, Kind>();
  /** Kinds that are counted, and up to which return. */
  readonly #counted = new Map<Kind, number>();
  readonly #soleWrites: SoleWrites<State>;
  /** The position of the last return that lookahead considers. */
  #horizon = Infinity;
  /** Writes of states that the object may leave at any time. */
  #freeWrites: readonly (readonly [State, Kind])[] = [];
  #frames: Frame<State>[] = [];
  #called = 0;
  /** The open operations that the linearization uses, if one was found. */
  #explained: Use<State> | undefined;

  constructor(
    model: Model<State, Input, Output>,
    operations: readonly Operation<Input, Output>[],
    scope: SearchScope<State> = {},
  ) {
    this.#model = model;
    this.#operations = operations;
    const { selection = operations.map((_, i) => i), relaxed, detail = 'none' } = scope;
    const exact = detail === 'exact';
    this.#starts = scope.starts ?? [{ state: model.initial, done: [] }];
    this.#effects = this.#effectsOf(selection, exact);
    const calls = [...selection].sort((a, b) => this.#at(a).called - this.#at(b).called || a - b);
    const isFree = (i: number): boolean => relaxed?.has(i) === true || isOpen(this.#at(i));
    this.#calls = calls.filter((i) => !isFree(i));
    this.#returns = [...this.#calls].sort((a, b) => this.#at(a).returned - this.#at(b).returned);
    const open = calls.filter((i) => isFree(i) && !this.#isRead(i));
    const effects = this.#effects;
    this.#open = new OpenKinds(model, operations, open, effects && ((i) => effects.get(i) ?? []));
    const effectsAt = (i: number): readonly Effect<State>[] => effects?.get(i) ?? [];
    this.#soleWrites = new SoleWrites(
      this.#returns.map(effectsAt),
      open.map(effectsAt),
      this.#starts.map(({ state }) => state),
    );
    if (detail !== 'none' || effects === undefined) this.#horizon = -1;
    for (const kind of this.#open.kinds) {
      for (const member of kind.members) this.#kindOf.set(member, kind);
      if (exact || effects === undefined) this.#counted.set(kind, Infinity);
    }
    this.#begin();
  }

  /** How many returns could be passed. */
  get passed(): number {
    return this.#frames.length - 1;
  }

  /**
   * The possible states just before return number `index`, which must not exceed `passed`. After a failed exact search
   * the list is complete. Any other configuration is reachable from a listed one by pending operations, or has spent
   * more open operations, or has more reads left, and so explains no more.
   */
  startsAt(index: number): readonly Start<State>[] {
    const arrived = this.#frames[index]?.arrived ?? [];
    return arrived.map(({ state, done, spent }) => ({
      state,
      // The first members of a kind are spent first.
      done: [...done, ...spent.map((id, i) => this.#open.kinds[id]?.members[i - spent.indexOf(id)] as number)],
    }));
  }

  /** The operations that must take effect, in the order of their returns. */
  get returns(): readonly number[] {
    return this.#returns;
  }

  /** @param bound The limit for `steps`. */
  run(bound: number): SearchResult {
    let failed: Frame<State>[] | undefined;
    let limit = bound;
    for (;;) {
      const result = this.#round(limit);
      if (result === 'undecided') {
        if (failed === undefined) return result;
        // The violation is certain. Only the length of the linearizable prefix is inexact.
        this.#frames = failed;
        return 'violation';
      }
      if (result === 'violation') {
        // Spend only part of the remaining steps on finding the exact prefix.
        if (failed === undefined) limit = Math.min(bound, 5 * this.steps + 10_000);
        failed = this.#frames;
      }
      if (result === 'violation' && this.#horizon >= this.passed) {
        // Lookahead past the failed return may have caused the failure.
        this.#horizon = this.passed - 1;
      } else {
        const overused = this.#overused(result === 'violation' ? this.#deepest() : [this.#explained]);
        if (overused.size === 0) {
          if (result === 'linearizable' && failed !== undefined)
            throw new Error('a less constrained search failed earlier, so one of the two is wrong');
          return result;
        }
        for (const [kind, position] of overused) this.#counted.set(kind, 2 * position + 1);
      }
      this.#begin();
    }
  }

  #at(operation: number): Operation<Input, Output> {
    return this.#operations[operation] as Operation<Input, Output>;
  }

  #isRead(operation: number): boolean {
    const { input, output } = this.#at(operation);
    return output !== undefined && this.#model.isRead?.(input, output) === true;
  }

  /**
   * Values that no operation tests for are interchangeable. They are merged into one, unless the search must report
   * exact states.
   */
  #effectsOf(selection: readonly number[], exact: boolean): ReadonlyMap<number, readonly Effect<State>[]> | undefined {
    const { effects: effectsOf } = this.#model;
    if (effectsOf === undefined) return undefined;
    const all = new Map(selection.map((i) => [i, effectsOf(this.#at(i).input, this.#at(i).output)]));
    if (exact) return all;
    const tested = new Set<State | undefined>([undefined]);
    for (const effects of all.values()) for (const { when, unless } of effects) tested.add(when).add(unless);
    let other: State | undefined;
    const merged = (effect: Effect<State>): Effect<State> => {
      if (tested.has(effect.to)) return effect;
      other ??= effect.to;
      return other === undefined ? effect : { ...effect, to: other };
    };
    for (const [i, effects] of all) all.set(i, effects.map(merged));
    return all;
  }

  #begin(): void {
    this.#frames = [];
    this.#called = 0;
    this.#explained = undefined;
    this.#freeWrites = [...this.#open.writes].filter(([state]) => !this.#isRequiredSoleWrite(state));
    const first = this.#frame(0);
    if (first === undefined) return;
    const must = new Set(this.#calls);
    for (const { state, done } of this.#starts) {
      const kinds = done.flatMap((i) => this.#kindOf.get(i) ?? []);
      this.#arrive(first, {
        state,
        done: done.filter((i) => must.has(i)).sort((a, b) => a - b),
        spent: kinds.flatMap((kind) => (this.#isCounted(kind, first) ? kind.id : [])).sort((a, b) => a - b),
        uses: kinds.reduce<Use<State> | undefined>((before, kind) => ({ kind, frame: first, before }), undefined),
      });
    }
  }

  #round(bound: number): SearchResult {
    let position = 0;
    for (;;) {
      const frame = this.#frame(position);
      if (frame === undefined) return 'linearizable';
      if (this.steps > bound) return 'undecided';
      const untried = frame.configurations[frame.tried];
      if (untried !== undefined) {
        frame.tried++;
        if (this.#pass(frame, untried, position + 1)) position++;
        continue;
      }
      const unexpanded = frame.configurations[frame.expanded];
      if (unexpanded !== undefined) {
        frame.expanded++;
        this.#expand(frame, unexpanded);
        continue;
      }
      if (position-- === 0) return 'violation';
    }
  }

  /** The open operations used on each path to the deepest return. */
  #deepest(): readonly (Use<State> | undefined)[] {
    return (this.#frames.at(-1)?.arrived ?? []).map(({ uses }) => uses);
  }

  /** The kinds that the first path uses more often than they had been called. Empty if any path overuses none. */
  #overused(paths: readonly (Use<State> | undefined)[]): ReadonlyMap<Kind, number> {
    let first: ReadonlyMap<Kind, number> | undefined;
    for (const path of paths) {
      const uses: Use<State>[] = [];
      for (let use = path; use !== undefined; use = use.before) uses.push(use);
      const counts = new Map<Kind, number>();
      const overused = new Map<Kind, number>();
      for (const { kind, frame } of uses.reverse()) {
        const count = counts.get(kind) ?? 0;
        if (!this.#isCalled(kind, count, frame)) overused.set(kind, frame.position);
        counts.set(kind, count + 1);
      }
      if (overused.size === 0) return overused;
      first ??= overused;
    }
    return first ?? new Map();
  }

  /** Whether more than `count` operations of the kind were called before the return of the frame. */
  #isCalled(kind: Kind, count: number, frame: Frame<State>): boolean {
    const called = kind.called[count];
    return called !== undefined && called <= this.#at(frame.operation).returned;
  }

  #step(state: State, operation: number): State | undefined {
    this.steps++;
    const effects = this.#effects?.get(operation);
    if (effects !== undefined) return takeEffect(state, effects);
    const { input, output } = this.#at(operation);
    return this.#model.step(state, input, output);
  }

  /** Creates frames in order, each from the previous one. Returns undefined after the last return. */
  #frame(position: number): Frame<State> | undefined {
    const made = this.#frames[position];
    const operation = this.#returns[position];
    if (made !== undefined || operation === undefined) return made;
    const before = this.#frames[position - 1];
    const isOver = (i: number): boolean => i === before?.operation;
    const writes = (before?.writes ?? []).filter((i) => !isOver(i));
    const reads = (before?.reads ?? []).filter((i) => !isOver(i));
    // On a tie, the call comes before the return, which allows more orders.
    for (; this.#called < this.#calls.length; this.#called++) {
      const call = this.#calls[this.#called] as number;
      if (this.#at(call).called > this.#at(operation).returned) break;
      (this.#isRead(call) ? reads : writes).push(call);
    }
    const frame = new Frame<State>(position, operation, this.#called, writes, reads);
    this.#frames.push(frame);
    return frame;
  }

  /** Lets the frame's operation return. True if that leads to a new configuration. */
  #pass(frame: Frame<State>, { state, done, spent, uses }: Configuration<State>, position: number): boolean {
    const isDone = done.includes(frame.operation);
    const after = isDone ? state : this.#step(state, frame.operation);
    if (after === undefined) return false;
    const next = this.#frame(position);
    if (next === undefined) {
      // The last return: nothing is left to explain.
      this.#explained = uses;
      return true;
    }
    const left = isDone ? done.filter((i) => i !== frame.operation) : done;
    if (after !== state && this.#isStillRequired(state, left, position)) return false;
    return this.#arrive(next, {
      state: after,
      done: left,
      spent: this.#stillCounted(spent, next),
      uses,
    });
  }

  #arrive(frame: Frame<State>, configuration: Configuration<State>): boolean {
    if (frame.arrived.length > 0 && this.#isReachable(frame, configuration)) return false;
    const isNew = this.#add(frame, configuration);
    if (isNew) frame.arrived.push(configuration);
    return isNew;
  }

  /** Whether a configuration that arrived earlier can reach this one by an unlimited write. */
  #isReachable(frame: Frame<State>, { state, done, spent }: Configuration<State>): boolean {
    const write = this.#open.writes.get(state);
    if (write === undefined || !this.#isFree(write, state, frame)) return false;
    return frame.arrived.some(
      (other) =>
        isSame(other.done, done) &&
        isSubset(other.spent, spent) &&
        !this.#isStillRequired(other.state, done, frame.position),
    );
  }

  /** Whether this kind of write is unlimited, and the object may leave the state that it writes. */
  #isFree(kind: Kind, to: State, frame: Frame<State>): boolean {
    return !this.#isCounted(kind, frame) && this.#isCalled(kind, 0, frame) && !this.#isRequiredSoleWrite(to);
  }

  /** Whether this state has a single write, and an output within the horizon requires it. */
  #isRequiredSoleWrite(state: State): boolean {
    const last = this.#soleWrites.lastRequiredAt(state);
    return last !== undefined && last <= this.#horizon;
  }

  #stillCounted(spent: readonly number[], frame: Frame<State>): readonly number[] {
    const isOver = (id: number): boolean => !this.#isCounted(this.#open.kinds[id] as Kind, frame);
    return spent.some(isOver) ? spent.filter((id) => !isOver(id)) : spent;
  }

  #isCounted(kind: Kind, { position }: Frame<State>): boolean {
    return position <= (this.#counted.get(kind) ?? -1);
  }

  /**
   * Whether the object must stay in this state, because an operation that returns at `position` or later requires it.
   */
  #isStillRequired(state: State, done: readonly number[], position: number): boolean {
    return this.#soleWrites.isRequired(state, position, this.#horizon, (at) =>
      done.includes(this.#returns[at] as number),
    );
  }

  /** Adds a configuration and eagerly applies all reads that match: they change nothing, and may not match later. */
  #add(frame: Frame<State>, configuration: Configuration<State>): boolean {
    let { done } = configuration;
    for (const read of frame.reads)
      if (!done.includes(read) && this.#step(configuration.state, read) !== undefined) done = inserted(done, read);
    return frame.add({ ...configuration, done }, this);
  }

  /**
   * Writes that lead away from a state. One unlimited write is enough: any other write can still take effect after it,
   * when its value is needed.
   */
  #writesAway(state: State, frame: Frame<State>, done: readonly number[]): readonly Kind[] {
    for (const [to, kind] of this.#freeWrites) if (to !== state && this.#isFree(kind, to, frame)) return [kind];
    const soon = [...this.#requiredSoon(frame, done)].flatMap((to) => this.#open.writes.get(to) ?? []);
    return [...this.#freeWrites.map(([, kind]) => kind), ...soon];
  }

  /**
   * The states that are required up to the next return that fixes the state: a write, or a test for one state. A state
   * that must not be left while it is required is only useful if it is among these.
   */
  #requiredSoon({ position, writes, reads, called }: Frame<State>, done: readonly number[]): ReadonlySet<State> {
    const keepsState = (i: number): boolean =>
      done.includes(i) ||
      this.#effects?.get(i)?.some(({ when, to }) => when === undefined && to === undefined) === true;
    let at = position;
    while (at < this.#returns.length && keepsState(this.#returns[at] as number)) at++;
    const next = this.#returns[at];
    const time = next === undefined ? Infinity : this.#at(next).returned;
    const soon = new Set<State>();
    const addRequired = (i: number): void => {
      for (const { when } of this.#effects?.get(i) ?? []) if (when !== undefined) soon.add(when);
    };
    for (const i of [...writes, ...reads]) if (!done.includes(i)) addRequired(i);
    for (let i = called; i < this.#calls.length && this.#at(this.#calls[i] as number).called <= time; i++)
      addRequired(this.#calls[i] as number);
    return soon;
  }

  #needsAt(frame: Frame<State>): Needs<State> {
    const effects = [...frame.writes, ...frame.reads].flatMap((i) => this.#effects?.get(i) ?? []);
    return this.#open.needsOf(effects, (kind, to) => this.#isFree(kind, to, frame));
  }

  #expand(frame: Frame<State>, configuration: Configuration<State>): void {
    const { state, done, spent, uses } = configuration;
    if (done.includes(frame.operation)) return;
    for (const operation of frame.writes) {
      if (operation === frame.operation || done.includes(operation)) continue;
      const after = this.#step(state, operation);
      if (after === undefined) continue;
      const more = inserted(done, operation);
      if (after === state || !this.#isStillRequired(state, more, frame.position))
        this.#add(frame, { state: after, done: more, spent, uses });
    }
    if (this.#isStillRequired(state, done, frame.position)) return;
    frame.needs ??= this.#needsAt(frame);
    for (const kind of this.#open.worthTrying(state, frame.needs, () => this.#writesAway(state, frame, done))) {
      const isCounted = this.#isCounted(kind, frame);
      if (!this.#isCalled(kind, isCounted ? countOf(spent, kind.id) : 0, frame)) continue;
      const after = this.#step(state, kind.members[0] as number);
      if (after === undefined || after === state) continue;
      // All operations that require this state have seen it, so its only write is spent.
      if (this.#isRequiredSoleWrite(after) && !this.#isStillRequired(after, done, frame.position)) continue;
      this.#add(frame, {
        state: after,
        done,
        spent: isCounted ? inserted(spent, kind.id) : spent,
        uses: { kind, frame, before: uses },
      });
    }
  }
}

function isSame(some: readonly number[], others: readonly number[]): boolean {
  return some.length === others.length && some.every((each, i) => each === others[i]);
}

function countOf(values: readonly number[], value: number): number {
  let count = 0;
  for (const each of values) if (each === value) count++;
  return count;
}

/** Whether the multiset `some` is a subset of `all`. Both are sorted in ascending order. */
function isSubset(some: readonly number[], all: readonly number[]): boolean {
  if (some === all) return true;
  let at = 0;
  for (const each of some) {
    while (at < all.length && (all[at] as number) < each) at++;
    if (all[at++] !== each) return false;
  }
  return true;
}

function inserted(ascending: readonly number[], value: number): number[] {
  const at = ascending.findIndex((each) => each > value);
  return at < 0 ? [...ascending, value] : [...ascending.slice(0, at), value, ...ascending.slice(at)];
}
