// Draws an app in SQLite. Each of its tables refers to the one before it, and triggers write to the table `audit`.
import { type Database, sqlite, type SqlValue } from '@lolraft/app-sqlite';
import { AppError } from '@lolraft/raft-core';
import type { SimRandom } from '@lolraft/raft-testkit';
import { plainDatabase } from './plain-database.js';
import { type Call, type Program, someCommands } from './program.js';
import { drawSqlMigration } from './sql-migrations.js';
import { bytes, longText, type Shape, textOf, times } from './values.js';

const POSITIONS = 30;
const COLUMNS: readonly (readonly [type: string, value: Shape<SqlValue>])[] = [
  ['TEXT', longText],
  ['TEXT COLLATE NOCASE UNIQUE', (random) => `${random.pick(['a', 'A'])}${random.int(200)}`],
  ['BLOB', bytes],
  ['REAL', (random) => random.unit()],
  ['INTEGER', (random) => (random.chance(0.3) ? null : random.bits() * 1_000)],
];
const ON_DELETE = ['CASCADE', 'SET NULL', 'RESTRICT', 'NO ACTION DEFERRABLE INITIALLY DEFERRED'];

export function drawSqlProgram(app: SimRandom): Program<Database> {
  const [keyType, keyOf] = app.pick<[string, Shape<SqlValue>]>([
    ['INTEGER', (random) => random.int(POSITIONS)],
    ['TEXT', (random) => `😀${random.int(POSITIONS)}`],
  ]);
  const maybe = (sql: string): string => (app.chance(0.5) ? sql : '');
  const tables = times(2 + app.int(2), (number) => {
    const [name, [type, value]] = [`t${number}`, app.pick(COLUMNS)];
    const parent = `t${Math.max(0, number - 1)}`;
    const event = app.pick(['INSERT', 'UPDATE OF n', 'UPDATE OF n', 'DELETE']);
    const row = event === 'DELETE' ? 'OLD' : 'NEW';
    const sql = `
      CREATE TABLE ${name} (id ${keyType} PRIMARY KEY, n INTEGER NOT NULL ${maybe('CHECK (n % 50 <> 49)')}, v ${type},
        parent ${keyType} REFERENCES ${parent} (id) ON DELETE ${app.pick(ON_DELETE)}) ${maybe('WITHOUT ROWID')};
      ${maybe(`CREATE INDEX ${name}_index ON ${name} (${app.pick(['parent', 'n DESC, v'])}) ${maybe('WHERE n > 3')};`)}
      ${maybe(`CREATE TRIGGER ${name}_trigger AFTER ${event} ON ${name} BEGIN INSERT INTO audit (n) VALUES (${row}.n); END;`)}`;
    return { name, parent, value, sql };
  });
  const schema = `${tables.map(({ sql }) => sql).join('')}
    CREATE TABLE audit (id INTEGER PRIMARY KEY ${maybe('AUTOINCREMENT')}, n, owner REFERENCES t0 (id));`;

  type Target = (typeof tables)[number] & { readonly db: Database; readonly random: SimRandom };
  const onTable =
    (call: (target: Target) => unknown): Call<Database> =>
    (db, random) =>
      call({ ...random.pick(tables), db, random });
  const insert = (verb: string, upsert = ''): Call<Database> =>
    onTable(({ db, random, name, parent, value }) => {
      // Most rows get a parent that exists.
      const parentId = random.chance(0.95) ? `(SELECT max(id) FROM ${parent} WHERE id <= ?)` : '?';
      const statement = db.prepare(`${verb} INTO ${name} (id, n, v, parent) VALUES (?, ?, ?, ${parentId}) ${upsert}`);
      return statement.run(keyOf(random), random.int(50), value(random), keyOf(random)).changes;
    });
  const update = onTable(({ db, random, name }) => {
    const statement = db.prepare(`UPDATE ${name} SET n = n + 1 WHERE id >= ? AND n % 3 = 0`);
    return statement.run(keyOf(random)).changes;
  });
  const commands = someCommands<Database>(app, {
    fill: (db, random) => times(4, () => insert('INSERT OR IGNORE')(db, random)),
    scan: onTable(({ db, name }) => textOf(db.prepare(`SELECT * FROM ${name} ORDER BY id`).all()).length),
    insert: insert('INSERT'),
    upsert: insert('INSERT', 'ON CONFLICT (id) DO UPDATE SET n = n + excluded.n'),
    update,
    remove: onTable(({ db, random, name }) =>
      db.prepare(`DELETE FROM ${name} WHERE id = ? RETURNING *`).all(keyOf(random)),
    ),
    recovers(db, random) {
      try {
        return db.transaction(() => [update(db, random), insert('INSERT OR FAIL')(db, random)])();
      } catch (error) {
        if (!(error instanceof AppError)) throw error;
        return [error.appCode, update(db, random)];
      }
    },
    throws(db, random) {
      throw new AppError('REFUSED', `after ${String(update(db, random))} changes`);
    },
  });

  return {
    commands,
    page: onTable(({ db, random, name }) =>
      db.prepare(`SELECT * FROM ${name} WHERE id >= ? ORDER BY id LIMIT 5`).all(keyOf(random)),
    ),
    dump(db) {
      const linesOf = (name: string, sql: string): string[] =>
        db
          .prepare(sql)
          .all()
          .map((row) => `${name} ${textOf(row)}`);
      return [
        ...linesOf('schema', "SELECT type, name FROM sqlite_schema WHERE name GLOB 't[0-9]*' ORDER BY name"),
        ...[...tables, { name: 'audit' }].flatMap(({ name }) => linesOf(name, `SELECT * FROM ${name} ORDER BY id`)),
      ];
    },
    declare: (migrations) => ({
      state: sqlite({ schema, ...Object.fromEntries(migrations.map(({ name, form }) => [name, form as string])) }),
    }),
    drawMigration(number, earlier, isRisky) {
      const empty = plainDatabase(schema);
      empty.migrate(earlier);
      return drawSqlMigration(app, { number, isRisky, table: app.pick(tables).name, db: empty.state });
    },
    newModel: () => plainDatabase(schema),
  };
}
