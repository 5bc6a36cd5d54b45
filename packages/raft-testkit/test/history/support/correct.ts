import type {
  CellInput,
  CellOutput,
  LockInput,
  LockOutput,
  MapInput,
  MapOutput,
  Operation,
} from '../../../src/history/index.js';
import type { SimRandom } from '../../../src/sim/index.js';

/** A correct object: the requests that clients make in a state, and its responses. */
export interface Served<State, Input, Output> {
  readonly initial: State;
  readonly randomInput: (random: SimRandom, state: State, client: string, id: number) => Input;
  readonly execute: (state: State, input: Input) => { readonly state: State; readonly output: Output };
}

/**
 * Generates the history of closed-loop clients of a correct object. Each operation takes effect at a random time.
 * @param lost The probability that a call is abandoned. Half of those take effect, some much later.
 */
export function correctHistory<State, Input, Output>(
  served: Served<State, Input, Output>,
  random: SimRandom,
  count: number,
  clients: number,
  lost = 0.01,
): Operation<Input, Output>[] {
  const free = Array.from({ length: clients }, () => 0);
  const calls = Array.from({ length: count }, () => {
    const client = free.indexOf(Math.min(...free));
    const called = free[client] ?? 0;
    const returned = called + random.between(0.2, 1.2);
    const isLost = random.chance(lost);
    free[client] = isLost ? called + 3 : returned + random.between(0, 0.1);
    const effect = isLost ? called + random.between(0, 50) : random.between(called, returned);
    return { process: `c${client}`, called, returned, effect, isLost, isNever: isLost && random.chance(0.5) };
  });
  calls.sort((a, b) => a.effect - b.effect);
  let { initial: state } = served;
  return calls.map(({ process, called, returned, isLost, isNever }, i) => {
    const input = served.randomInput(random, state, process, i + 1);
    const after = served.execute(state, input);
    if (!isNever) state = after.state;
    return isLost
      ? { input, output: undefined, called, returned: Infinity, process }
      : { input, output: after.output, called, returned, process };
  });
}

function cell<Value>(
  initial: Value,
  valueOf: (id: number) => Value,
): Served<Value, CellInput<Value>, CellOutput<Value>> {
  return {
    initial,
    randomInput: (random, state, _client, id) => {
      const kind = random.int(3);
      const value = valueOf(id);
      if (kind === 0) return { type: 'get' };
      if (kind === 1) return { type: 'put', value };
      return { type: 'cas', expected: random.chance(0.7) ? state : valueOf(-1), value };
    },
    execute: (state, input) => {
      if (input.type === 'get') return { state, output: { value: state } };
      if (input.type === 'put') return { state: input.value, output: {} };
      const done = input.expected === state;
      return { state: done ? input.value : state, output: { done } };
    },
  };
}

export const servedRegister = cell(0, (id) => id);

export function servedKey(key: string): Served<string | null, MapInput, MapOutput> {
  const { initial, randomInput, execute } = cell<string | null>(null, String);
  return { initial, randomInput: (...situation) => ({ ...randomInput(...situation), key }), execute };
}

interface Held {
  readonly owner: string | null;
  readonly token: number;
}

export const servedLock: Served<Held, LockInput, LockOutput> = {
  initial: { owner: null, token: 0 },
  randomInput: (random, { owner }, client) => {
    if (owner === client || (owner !== null && random.chance(0.3))) return { type: 'release', holder: owner };
    return random.chance(0.2) ? { type: 'owner' } : { type: 'try', holder: client };
  },
  execute: (state, input) => {
    const { owner, token } = state;
    if (input.type === 'owner') return { state, output: { owner } };
    const done = owner === (input.type === 'release' ? input.holder : null);
    if (!done) return { state, output: { done } };
    if (input.type === 'release') return { state: { owner: null, token }, output: { done } };
    return { state: { owner: input.holder, token: token + 1 }, output: { done, token: token + 1 } };
  },
};
