// The simulated app. A booking emits two ordered effects, and may set a timer whose command emits a mail.
// Version 2 renames their inputs.
import { type Context, type DeclaredApp, defineApp, type MigrationContext, Table } from '@lolraft/app';
import { asReleased } from '@lolraft/app/internal';
import { type Database, sqlite } from '@lolraft/app-sqlite';

/** The code that a node runs. */
export interface Build {
  readonly version: 1 | 2;
  /** Whether the build ends the log of calls. Otherwise it logs calls, as on 0.4.0. */
  readonly endsCalls?: boolean;
  /** Whether the build has another initial value, and a command that is never called. */
  readonly isExtended?: boolean;
  /** `fails` stands for an overflow of the stack, and in SQLite names a column that does not exist. */
  readonly mistake?: 'price' | 'fails' | 'random' | undefined;
}

/** `booked` and `fired` count how often the command and its timer were applied. */
export type Row = [id: number, price: number, booked: number, fired: number];
interface Memory {
  rows: Table<number, Row>;
  spare: number;
  /** A set that grows until the fields of the state are split. */
  seen: Set<number>;
}
export type Input = Partial<Record<string, number>>;
/** The input of an ordered effect, besides its booking: the bookings that were applied before. */
export interface Change {
  readonly earlier: readonly number[];
}

/** What the app reports to the simulator, and gets from it. */
export interface Probes {
  /** Gives the prices of the mistake `random`. */
  noise(): number;
  fired(input: Input): void;
}

/** The effects that share an ordering key, in the order of their emit. */
export const ORDERED: readonly string[] = ['index', 'audit'];

export const bookingOf = (input: unknown): number => (input as Input)['id'] ?? (input as Input)['booking'] ?? 0;

const SCHEMA = 'CREATE TABLE rows (id INTEGER PRIMARY KEY, price INTEGER, booked INTEGER, fired INTEGER)';
const UPSERT =
  'VALUES (?, ?, ?, ?) ON CONFLICT DO UPDATE SET booked = booked + excluded.booked, fired = fired + excluded.fired';

function add(state: Memory | Database, row: Row, fails = false): void {
  if ('prepare' in state) {
    state.prepare(`INSERT INTO rows (id, price, booked, ${fails ? 'note' : 'fired'}) ${UPSERT}`).run(...row);
    return;
  }
  if (fails) throw new RangeError('Maximum call stack size exceeded');
  const [id, price, booked, fired] = state.rows.get(row[0]) ?? [row[0], row[1], 0, 0];
  state.seen.add(id / 7);
  state.rows.set(id, [id, price, booked + row[2], fired + row[3]]);
}

function rowsOf(state: Memory | Database): Row[] {
  return 'prepare' in state ? (state.prepare('SELECT * FROM rows').raw().all() as Row[]) : [...state.rows.values()];
}

/** A query with a small read set. SQLite has no read sets. */
function part(read: (rows: Memory['rows'], id: number) => unknown) {
  return (state: Memory | Database, id: number): unknown => ('prepare' in state ? id : read(state.rows, id));
}

function schemaWith(field: string): DeclaredApp['input'][string] {
  const validate = (value: unknown) =>
    field in (value as Input) ? { value } : { issues: [{ message: `no ${field}` }] };
  return { '~standard': { version: 1, vendor: 'simulator', validate } };
}

function migrate(old: unknown, ...rest: unknown[]): unknown {
  for (const task of (rest.at(-1) as MigrationContext).tasks) {
    const { id, ...others } = task.input as Input;
    task.rewrite({ input: { booking: id, ...others } });
  }
  return rest.length === 1 ? old : undefined;
}

export function appOf(build: Build, inSqlite: boolean, probes: Probes): DeclaredApp {
  const { version, isExtended = false, mistake } = build;
  const field = version === 1 ? 'id' : 'booking';
  const app: DeclaredApp = defineApp({
    name: 'bookings',
    version,
    ...(version > 1 && {
      previous: appOf({ ...build, version: 1 }, inSqlite, probes),
      migrate,
      migrateRows: inSqlite ? {} : { rows: (row: Row): Row => row },
    }),
    state: inSqlite
      ? sqlite(SCHEMA)
      : (): Memory => ({ rows: new Table(), spare: Number(isExtended), seen: new Set() }),
    // Not even a wrong clock lets a key expire, so a booking that is applied twice is always a fault.
    idempotency: { ttl: 1e12 },
    input: { expire: schemaWith(field) },
    effects: Object.fromEntries(['mail', ...ORDERED].map((name) => [name, schemaWith(field)])),
    commands: {
      // This command returns nothing, so only the digest of the state or of the rows shows another price.
      book(state: Memory | Database, { id = 0, delay }: Input, { after, emit }: Context): void {
        const earlier = rowsOf(state).map(([each]) => each);
        add(
          state,
          [id, mistake === 'random' ? probes.noise() : version + (mistake ? 10 : 0), 1, 0],
          mistake === 'fails',
        );
        if (delay !== undefined) after(delay, 'expire', { [field]: id });
        for (const name of ORDERED) emit(name, { [field]: id, earlier }, { orderingKey: 'changes' });
      },
      expire(state: Memory | Database, input: Input, { emit }: Context): void {
        add(state, [input[field] ?? 0, 0, 0, 1]);
        probes.fired(input);
        emit('mail', input);
      },
      ...(isExtended && version === 1 && { unused: (): void => undefined }),
    },
    queries: {
      rows: rowsOf,
      row: part((rows, id) => rows.get(id)),
      from: part((rows, from) => [...rows.values({ from, limit: 2 })]),
      before: part((rows, to) => [...rows.keys({ to, reverse: true, limit: 1 })]),
    },
  } as never);
  return build.endsCalls ? app : asReleased(app);
}
