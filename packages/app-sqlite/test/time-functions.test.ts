import { expect } from 'chai';
import fc from 'fast-check';
import type { SqlValue } from '../src/index.js';
import { Connection } from '../src/sql/binding.js';
import { refused } from '../src/sql/errors.js';
import { Functions } from '../src/sql/functions.js';
import { numbers, sqlApp } from './support/app.js';
import { BINDING } from './support/binding.js';
import { stored, TestReplica, textOf } from './support/test-replica.js';

const NAMES = ['date', 'time', 'datetime', 'julianday', 'unixepoch', 'strftime', 'timediff'];
/** With this view, all calls go through JavaScript. */
const REPLACE_ALL = `CREATE VIEW replaced AS SELECT ${NAMES.map((name) => `${name}(1, 1)`).join()}`;
const TABLE = "CREATE TABLE t (at); INSERT INTO t VALUES ('now'), ('2024-02-29 10:00'), (NULL), (2460000.5)";

const texts = (...all: string[]) => fc.constantFrom(...all.map((text) => `'${text}'`));
const keyword = fc
  .tuple(
    fc.mixedCase(texts('now', 'subsec', 'subsecond', 'localtime', 'utc')),
    fc.constantFrom('#', '#', 'CAST(# AS BLOB)', '# || char(0, 120)', "' ' || #"),
  )
  .map(([word, form]) => form.replace('#', word));
const time = fc.oneof(
  fc.integer().map((seconds) => `'${new Date(seconds * 1001).toISOString()}'`),
  fc.integer({ min: -9, max: 6e6 }).map(String),
  texts('2023-02-31', '24:00', '-0044-03-15 12:00+02:00', '9999-12-31 23:59:59.9999', '', 'x'),
  fc.constantFrom('NULL', '2460000.25', '1e999', "CAST('2020-01-01' AS BLOB)"),
  keyword,
);
const modifier = fc.oneof(
  texts('+1 month', '-90.5 minutes', 'start of year', 'weekday 3'),
  texts('unixepoch', 'auto', 'floor', '+01:30', 'low'),
  keyword,
);
const format = fc.oneof(texts('%Y-%m', '%s %f é', '%J %W', ''), fc.constantFrom("x'ff2559'", 'NULL'));
const call = fc.record({
  name: fc.constantFrom(...NAMES),
  format,
  times: fc.tuple(time, time),
  modifiers: fc.array(modifier, { maxLength: 2 }),
  sources: fc.array(fc.constantFrom('literal', 'column', 'parameter', 'subquery'), { minLength: 4, maxLength: 4 }),
  type: fc.constantFrom('', 'TEXT COLLATE NOCASE', 'NUMERIC', 'COLLATE RTRIM'),
});

function open(schema: string) {
  const connection = new Connection(BINDING, ':memory:');
  const functions = new Functions(BINDING, connection, refused);
  functions.use({ now: 1e12 + 1 });
  functions.addSchema(schema);
  return { connection, functions, [Symbol.dispose]: () => connection.close() };
}

describe('time functions', () => {
  it("give SQLite's results, and read neither the clock nor the time zone, wherever an argument comes from", () => {
    using guarded = open('');
    using replaced = open(REPLACE_ALL);
    const plain = new Connection(BINDING, ':memory:');
    const property = fc.property(call, ({ name, format, times, modifiers, sources, type }) => {
      const literals = name === 'timediff' ? times : [...(name === 'strftime' ? [format] : []), times[0], ...modifiers];
      const columns = literals.map((_, i) => `c${i} ${type}`).join();
      for (const connection of [plain, guarded.connection, replaced.connection])
        connection.exec(`DROP TABLE IF EXISTS t; CREATE TABLE t (${columns}); INSERT INTO t SELECT ${literals.join()}`);
      const list = literals.map(
        (literal, i) => ({ literal, column: `c${i}`, parameter: '?', subquery: `(SELECT c${i})` })[sources[i]!],
      );
      const values: SqlValue[] = plain.all(`SELECT ${literals.join()}`)[0]!.filter((_, i) => list[i] === '?');
      const outcome = (database: Pick<Functions, 'prepare'>) => {
        try {
          const statement = database.prepare(`SELECT ?, ${name}(${list.join()}), ? FROM t`);
          return [statement.columns().map((column) => column.name), statement.all('a', ...values, 'z')];
        } catch (error) {
          return String(error);
        }
      };
      const result = outcome(guarded.functions);
      expect(result).to.deep.equal(outcome(replaced.functions));
      if (!/'(now|subsec|localtime|utc)/i.test(literals.join())) expect(result).to.deep.equal(outcome(plain));
    });
    fc.assert(property, { numRuns: 1000 });
    plain.close();
  });

  it('call no JavaScript for a stored date', () => {
    using test = open('');
    test.connection.define('_lol_date', true, () => 'JavaScript');
    test.connection.exec(TABLE);
    const rows = test.functions.prepare('SELECT date(at, ?) FROM t').all('start of month');
    expect(rows.flat()).to.deep.equal(['JavaScript', '2024-02-01', null, '2023-02-01']);
  });

  const random = `${numbers(20)} SELECT iif(random() > 0, 'now', i) AS r FROM n`;
  for (const [sql, schema = ''] of [
    ['SELECT"DATE"/* ( */(at -- ,\n)x, 1-[unixepoch](), strftime(\'%Y\'), date(datetime(at), NULL) FROM t'],
    ['SELECT date(at), count(*), time(max(at)) FROM t GROUP BY date(at) UNION SELECT 1, 2, 3 ORDER BY date(at)'],
    ['WITH time (at) AS (SELECT * FROM t) SELECT time(at), CAST(date(at) AS date(3)) FROM time'],
    ['SELECT "date(at)", time(*) FROM (SELECT date(at) FROM t)'],
    ["SELECT hex(strftime(CAST(x'ff' AS TEXT), at)) FROM t"],
    ['SELECT iif(at = 1, timediff(at), date(at)) FROM t'],
    ['UPDATE t SET at = datetime(at) RETURNING date(at)'],
    [`SELECT date(r) FROM (${random})`],
    ['SELECT date(r) FROM v', `CREATE VIEW v AS ${random}`],
  ] as const)
    it(`give the same result with and without guards: ${sql.replace('\n', ' ')}`, async () => {
      await using guarded = new TestReplica(sqlApp(`${TABLE}; ${schema}`), 'memory');
      await using replaced = new TestReplica(sqlApp(`${TABLE}; ${schema}; ${REPLACE_ALL}`), 'memory');
      expect(await guarded.sql(sql))
        .to.be.an('array')
        .and.deep.equal(await replaced.sql(sql));
    });

  it('use the date of the command in a schema that a snapshot has brought', async () => {
    const app = sqlApp('CREATE TABLE t (at DEFAULT (datetime()))');
    await using one = new TestReplica(app, 'memory');
    await using other = new TestReplica(app, 'memory');
    await one.sql('SELECT 1');
    await other.replica.app.install(stored(await textOf(one.replica.machine.snapshot())));
    expect(await other.sql('INSERT INTO t DEFAULT VALUES RETURNING at')).to.deep.equal([['2030-01-02 03:04:05']]);
  });
});
