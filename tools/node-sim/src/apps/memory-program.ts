// Draws an app in memory. No command deletes the row at position 0, so each migration of rows changes some row.
import { type Key, Table } from '@lolraft/app';
import { AppError } from '@lolraft/raft-core';
import { SimRandom } from '@lolraft/raft-testkit';
import { drawMemoryMigration } from './memory-migrations.js';
import { PlainTable, plainModel, type Row, type Rows, type State } from './plain-state.js';
import { type Call, type Program, someCommands } from './program.js';
import { drawShape, KEYS, longText, type Shape, textOf, times } from './values.js';

const POSITIONS = 40;
/** More than the migrations of a seed. Each of those has a field to drop, and a table to create. */
const MAX_MIGRATIONS = 12;

interface TableShape {
  readonly key: (position: number) => Key;
  readonly row: Shape<Row>;
}

function drawTable(app: SimRandom): TableShape {
  const [first, second, text] = [drawShape(app), drawShape(app), app.chance(0.7) ? longText : () => ''];
  return {
    key: app.pick(KEYS),
    row: (random) => ({
      n: random.int(9),
      first: first(random),
      text: text(random),
      inner: { second: second(random) },
    }),
  };
}

const tablesOf = (state: State) =>
  Object.keys(state)
    .filter((name): name is `table${number}` => name.startsWith('table'))
    .sort();

export function drawMemoryProgram(app: SimRandom): Program<State> {
  const shapes = times(2 + MAX_MIGRATIONS, () => drawTable(app));
  const value = drawShape(app);
  const rowsOf = (table: number, count: number): [Key, Row][] => {
    const { key, row } = shapes[table] as TableShape;
    return times(count, (position) => [key(position), row(new SimRandom(position))]);
  };
  const initial = (): State => ({
    price: 1,
    list: times(MAX_MIGRATIONS, (n) => ({ n })),
    ...Object.fromEntries(times(MAX_MIGRATIONS, (number) => [`old${number}`, number])),
    table0: new PlainTable(rowsOf(0, 1)),
    table1: new PlainTable(rowsOf(1, 1)),
  });

  /** `key` is never that of position 0. */
  type Target = { state: State; random: SimRandom; rows: Rows; shape: TableShape; key: () => Key };
  const onTable =
    (call: (target: Target) => unknown): Call<State> =>
    (state, random) => {
      const name = random.pick(tablesOf(state));
      const shape = shapes[Number(name.slice('table'.length))] as TableShape;
      return call({ state, random, rows: state[name] as Rows, shape, key: () => shape.key(1 + random.int(POSITIONS)) });
    };
  const edit = (row: Row, random: SimRandom): void => {
    const { first } = row;
    if (first instanceof Map) first.set(random.int(3), value(random));
    else if (first instanceof Set) first.add(random.int(3));
    else if (first instanceof Uint8Array) first.reverse();
    else if (Array.isArray(first)) first.splice(random.int(3), 1, value(random));
    else if (first instanceof Date) first.setTime(random.bits());
    else if (random.chance(0.3)) delete row['first'];
    else row['first'] = value(random);
  };
  const fill = onTable(
    ({ rows, shape, key, random }) => times(4, () => void rows.set(key(), shape.row(random))).length,
  );
  const editRange = onTable(({ rows, key, random }) => {
    for (const [, row] of rows.entries({ from: key(), limit: 1 + random.int(4) })) edit(row, random);
  });
  const commands = someCommands<State>(app, {
    fill,
    editRange,
    scan: onTable(({ rows }) => textOf([...rows.entries()]).length),
    put: onTable(({ rows, shape, key, random }) => {
      const [at, row] = [key(), shape.row(random)];
      const old = rows.get(at);
      rows.set(at, row);
      edit(row, random);
      return old;
    }),
    remove: onTable(({ rows, key }) => [rows.delete(key()), rows.size]),
    move: onTable(({ rows, key }) => {
      const [from, to] = [key(), key()];
      const row = rows.get(from);
      if (rows.delete(from)) rows.set(to, row as Row);
      return [...rows.entries({ from: to, limit: 1 })];
    }),
    clear: onTable(({ rows, shape, random }) => {
      if (random.chance(0.3)) rows.clear();
      rows.set(shape.key(0), shape.row(random));
    }),
    fields(state, random) {
      state.list.splice(random.int(MAX_MIGRATIONS), 1, { item: value(random) });
      return ++state.price;
    },
    throws(state, random) {
      random.pick([fill, editRange])(state, random);
      throw new AppError('REFUSED', `at the price ${++state.price}`);
    },
  });

  return {
    commands,
    page: onTable(({ state, rows, key, random }) => {
      const range = { from: key(), limit: 3, reverse: random.chance(0.5) };
      return [state.price, rows.size, [...rows.entries(range)]];
    }),
    dump(state) {
      const tables: string[] = tablesOf(state);
      const linesOf = (name: string): unknown[] =>
        tables.includes(name) ? [...(state[name] as Rows).entries()] : [state[name]];
      const names = Object.keys(state).sort();
      return names.flatMap((name) => linesOf(name).map((line) => `${name} ${textOf(line)}`));
    },
    declare: (migrations) => ({
      state() {
        const state = initial();
        for (const { intent } of migrations) intent(state);
        for (const name of tablesOf(state)) state[name] = new Table((state[name] as Rows).entries());
        return state;
      },
      ...(migrations.length > 0 && {
        migrations: Object.fromEntries(migrations.map(({ name, form }) => [name, form])),
      }),
    }),
    drawMigration: (number, earlier, isRisky) =>
      drawMemoryMigration(app, { number, earlier, isRisky, value, newRows: () => rowsOf(2 + number, 24) }),
    newModel: () => plainModel(initial()),
  };
}
