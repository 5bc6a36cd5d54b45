// The migrations of an app in memory: for each intent, the ways in which users write it.
import { type Key, Table } from '@lolraft/app';
import { SimRandom } from '@lolraft/raft-testkit';
import { PlainTable, type Row, type Rows, type State } from './plain-state.js';
import type { Migration } from './program.js';
import type { Shape } from './values.js';

interface DrawOptions {
  readonly number: number;
  readonly earlier: readonly Migration<State>[];
  readonly isRisky: boolean;
  readonly value: Shape;
  /** The rows of the table that this migration may create. */
  readonly newRows: () => [Key, Row][];
}

type Choice = Omit<Migration<State>, 'name'>;
type RowForm = (row: Row, key: Key) => unknown;
type StateForm = (state: State) => unknown;

/** The label of the migration that unwraps rows. It is drawn only once, because unwrapped rows may lack `inner`. */
const UNWRAP = '(row) => row.inner';

function ofState(intent: Choice['intent'], forms: Record<string, StateForm>): Choice[] {
  return Object.entries(forms).map(([label, form]) => ({ label, form, intent }));
}

function careless(choices: Choice[]): Choice[] {
  return choices.map((choice) => ({ ...choice, label: `careless ${choice.label}`, corrected: choice.intent }));
}

export function drawMemoryMigration(app: SimRandom, options: DrawOptions): Migration<State> {
  const { number, earlier, isRisky, newRows } = options;
  const [x, old, table] = [`x${number}`, `old${number}`, `table${app.int(2)}`];
  const value = (): unknown => options.value(new SimRandom(number));
  const rowsOf = (state: State): Rows => state[table] as Rows;
  const ofRows = (
    change: (row: Row, key: Key) => Row,
    forms: Record<string, RowForm>,
    drops: string[] = [],
  ): Choice[] => {
    const intent = (state: State): void => {
      for (const [key, row] of [...rowsOf(state).entries()]) rowsOf(state).set(key, change(row, key));
    };
    return Object.entries(forms).map(([label, form]) => ({ label, form: { rows: { [table]: form }, drops }, intent }));
  };
  const withX = (make: () => unknown) => (row: Row) => ({ ...row, [x]: make() });
  const assigning = (text: string, make: () => unknown): Choice[] =>
    ofRows(withX(make), { [`(row) => (row.x = ${text})`]: (row) => (row[x] = make()) });
  const toCents = (state: State): void => {
    state.price *= 100;
    Reflect.deleteProperty(state, old);
  };
  const inCents = ({ [old]: _, price, ...rest }: State): object => ({ ...rest, price: price * 100 });
  const addToRows = (state: State): void => {
    for (const [, row] of rowsOf(state).entries()) row[x] = value();
  };

  const risky = (): Choice[][] => [
    careless([
      ...assigning('null', () => null),
      ...assigning('0', () => 0),
      ...assigning('new Date()', () => new Date(number)),
      ...assigning('{ ... }', () => ({ n: number })),
      ...ofRows(withX(Array), { '(row) => (row.x ??= [])': (row) => (row[x] ??= []) }),
      ...ofRows(withX(value), { '(row) => { row.x = ... }': (row) => void (row[x] = value()) }),
    ]),
    careless(
      ofState(toCents, {
        'returns the new state without a field': inCents,
        '*returns the new state without a field': function* (state) {
          yield;
          return inCents(state);
        },
      }).concat(
        ofState((state) => void (state.price *= 100), {
          'returns the new state': (state) => ({ ...state, price: state.price * 100 }),
          '*returns the new state': function* (state) {
            yield;
            return { ...state, price: state.price * 100 };
          },
        }),
      ),
    ),
  ];
  const correct = (): Choice[][] => [
    [
      ...ofState((state) => void (state[x] = 0), { '(s) => (s.x = 0)': (state) => (state[x] = 0) }),
      ...ofState((state) => void (state[x] = {}), { '(s) => (s.x = {})': (state) => (state[x] = {}) }),
      ...ofState((state) => void state.list.pop(), { '(s) => s.list.pop()': (state) => state.list.pop() }),
    ],
    ofState(toCents, {
      'returns the state': (state) => (toCents(state), state),
      'returns a summary': (state) => (toCents(state), { migrated: 3 }),
      '*returns a summary': function* (state) {
        toCents(state);
        yield;
        return { migrated: 3 };
      },
    }),
    ofState(addToRows, {
      'loops over rows': addToRows,
      '*loops over rows': function* (state) {
        for (const [, row] of rowsOf(state).entries()) yield (row[x] = value());
      },
    }),
    ofState((state) => void (state[`table${2 + number}`] = new PlainTable(newRows())), {
      '(s) => (s.x = new Table(rows))': (state) => (state[`table${2 + number}`] = new Table(newRows())),
    }),
    ofRows(withX(value), {
      '(row) => ({ ...row, x })': withX(value),
      '(row) => Object.assign(row, { x })': (row) => Object.assign(row, { [x]: value() }),
      '(row) => { row.x = ...; return row }': (row) => ((row[x] = value()), row),
    }),
    [
      ...ofRows((row) => row, { '(row) => ({ ...row })': (row) => ({ ...row }) }),
      ...ofRows((row, key) => ({ ...row, key }), {
        '(row, key) => ({ ...row, key })': (row, key) => ({ ...row, key }),
      }),
      ...(earlier.some(({ label }) => label === UNWRAP)
        ? []
        : ofRows((row) => row['inner'] as Row, { [UNWRAP]: (row) => row['inner'] }, [`${table}.*`])),
    ],
  ];
  return { name: `m${number}`, ...app.pick(app.pick(isRisky ? risky() : correct())) };
}
