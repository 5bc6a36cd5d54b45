import { perKey, takeEffect, type Effect, type Model } from './model.js';

/** An operation on a cell that holds one value. */
export type CellInput<Value> =
  | { readonly type: 'get' }
  | { readonly type: 'put'; readonly value: Value }
  | { readonly type: 'cas'; readonly expected: Value; readonly value: Value };

export interface CellOutput<Value> {
  /** The value before the operation took effect. If absent, any value matches. */
  readonly value?: Value;
  /** Whether a cas took effect. */
  readonly done?: boolean;
}

export type RegisterInput = CellInput<number>;
export type RegisterOutput = CellOutput<number>;

/** A value of null is an absent key: `put` of null deletes, `cas` from null creates. */
export type MapInput = CellInput<string | null> & { readonly key: string };
export type MapOutput = CellOutput<string | null>;

function cellModel<Value, State extends string | number>(
  initial: Value,
  stateOf: (value: Value) => State,
): Model<State, CellInput<Value>, CellOutput<Value>> {
  const effects = (input: CellInput<Value>, output: CellOutput<Value> | undefined): readonly Effect<State>[] =>
    cellEffects(input, output, stateOf);
  return {
    initial: stateOf(initial),
    step: (state, input, output) => takeEffect(state, effects(input, output)),
    effects,
    isRead: (input, output) => input.type === 'get' || (input.type === 'cas' && output.done === false),
    describe: (input, output) => `${describeInput(input)} → ${describeOutput(input, output)}`,
  };
}

function cellEffects<Value, State extends string | number>(
  input: CellInput<Value>,
  { value, done }: CellOutput<Value> = {},
  stateOf: (value: Value) => State,
): readonly Effect<State>[] {
  const found = value === undefined ? {} : { when: stateOf(value) };
  if (input.type === 'get') return [found];
  const to = stateOf(input.value);
  if (input.type === 'put') return [{ ...found, to }];
  const expected = stateOf(input.expected);
  const swapped = { when: expected, to };
  const refused = found.when === undefined ? { unless: expected } : found;
  const possible = found.when === undefined ? [swapped, refused] : [found.when === expected ? swapped : refused];
  return done === undefined ? possible : possible.filter((effect) => (effect === swapped) === done);
}

function describeInput<Value>(input: CellInput<Value>): string {
  if (input.type === 'get') return 'get';
  if (input.type === 'put') return `put ${JSON.stringify(input.value)}`;
  return `cas ${JSON.stringify(input.expected)} to ${JSON.stringify(input.value)}`;
}

function describeOutput<Value>(input: CellInput<Value>, output: CellOutput<Value> | undefined): string {
  if (output === undefined) return '?';
  const { value, done } = output;
  const found = value === undefined ? undefined : JSON.stringify(value);
  if (input.type === 'get') return found ?? 'ok';
  const what = done === false ? 'refused' : 'ok';
  return found === undefined ? what : `${what}, found ${found}`;
}

/** A register with compare-and-set, which begins with `initial`. */
export function registerModel(initial = 0): Model<number, RegisterInput, RegisterOutput> {
  return cellModel(initial, (value) => value);
}

/** A map of strings with compare-and-set, empty at first. The state of a key is the JSON of its value. */
export function mapModel(): Model<string, MapInput, MapOutput> {
  return {
    ...perKey(cellModel<string | null, string>(null, (value) => JSON.stringify(value))),
    describeState: (state) => (state === 'null' ? 'nothing' : state),
  };
}
