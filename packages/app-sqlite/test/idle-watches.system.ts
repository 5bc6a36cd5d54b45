import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { connect, defineApp } from 'lolraft';
import type { Database } from '../src/index.js';
import { numbers, sqlApp } from './support/app.js';
import { Cluster } from './support/cluster.js';

const TABLE = "CREATE TABLE t (v); INSERT INTO t VALUES ('now'), ('2020-01-01');";
const VIEWS = `CREATE VIEW today AS SELECT date('now'); CREATE VIEW days AS SELECT rowid AS id, date(v) FROM t`;

type Read = (db: Database, context: { readonly now: Date }) => unknown;
type Reads = Record<string, Read>;

function onBothThreads(...statements: (readonly [sql: string, ...values: string[]])[]): Reads {
  const reads: Reads = {};
  for (const [sql, ...values] of statements) {
    reads[`${sql} ${values.join()}`] = (db) => db.prepare(sql).all(...values);
    reads[`${sql} ${values.join()} in the worker`] = (db) => db.prepare(sql).allInWorker(...values);
  }
  return reads;
}

/** Watches each read on one node. Only the timed ones may run without a write, and all must run after one. */
async function expectRuns(schema: string, timed: Reads, idle: Reads): Promise<void> {
  const reads = { ...timed, ...idle };
  const runs = new Map<string, number>();
  const app = defineApp({
    ...sqlApp(schema),
    queries: {
      rows(db: Database, name: string, context: { readonly now: Date }): unknown {
        runs.set(name, (runs.get(name) ?? 0) + 1);
        const count = 'SELECT count(*) AS n FROM t';
        const result = reads[name]!(db, context);
        if (!(result instanceof Promise)) return db.prepare(count).all();
        return Promise.all([result, db.prepare(count).allInWorker()]).then(([, rows]) => rows);
      },
    },
  });
  await using cluster = await Cluster.of(1);
  await cluster.start('n1', {}, app);
  await using client = connect(app, Object.values(cluster.members), { timeout: 60_000 });
  await client.commands.sql('SELECT 1');
  const watches = Object.keys(reads).map((name) => client.watch.rows(name));
  const expectCount = (n: number) =>
    Promise.all(watches.map(async (watch) => expect((await watch.next()).value).to.deep.equal([{ n }])));
  /** The names that run while each timed one runs twice. */
  const running = async (): Promise<string[]> => {
    runs.clear();
    await until(() => Object.keys(timed).every((name) => (runs.get(name) ?? 0) >= 2), 'the timed watches have run');
    return [...runs.keys()];
  };
  await expectCount(2);
  const next = expectCount(3);
  // It is awaited only if the runs are right.
  void Promise.allSettled([next]);
  // A client may get its first result from a query, before the node has run the watch.
  await running();
  expect(await running()).to.have.members(Object.keys(timed));
  await client.commands.sql('INSERT INTO t VALUES (0)');
  await next;
}

describe('a watch on SQLite', function () {
  this.timeout(120_000);

  it('runs without a write only if it reads the clock or a random number', async () => {
    const original = Date;
    await expectRuns(
      TABLE,
      {
        ...onBothThreads(
          ...['CURRENT_TIMESTAMP', 'CURRENT_DATE', 'CURRENT_TIME', 'random()', 'randomblob(1)']
            .concat("date('now')", 'time()', "datetime('NOW', '+1 day')", 'julianday()', "unixepoch('subsec')")
            .concat("strftime('%s')", "timediff('2020-01-01', 'now')", 'date(v) FROM t')
            .map((value) => [`SELECT ${value}`] as const),
          ['SELECT date(?)', 'now'],
        ),
        context: (_, { now }) => now,
        'context, after the worker': (db, context) =>
          db
            .prepare('SELECT 1')
            .allInWorker()
            .then(() => context.now),
        'Date.now in a helper': () => Date.now(),
        'new Date in a helper': () => new Date(),
        'Date in a helper': () => Date(),
        'a failed statement': (db) =>
          db
            .prepare("SELECT json('x' || date('now'))")
            .allInWorker()
            .catch(() => undefined),
        'the last row': (db) =>
          db.prepare(`${numbers(30_000)} SELECT iif(i = 30000, CURRENT_DATE, 0) FROM n`).allInWorker(),
      },
      {
        ...onBothThreads(
          ['SELECT v FROM t'],
          ['SELECT date(v) FROM t WHERE rowid = 2'],
          ['SELECT date(?)', '2020-01-01'],
        ),
        'a fixed date': () => expect(new Date(Date.UTC(2020, 0))).to.be.instanceOf(original),
        'the class of a date': () => expect(new Date(0).constructor).to.equal(Date),
      },
    );
    expect([Date, Date.prototype.constructor]).to.have.ordered.members([original, original]);
  });

  it('runs without a write if a view reads the clock', () =>
    expectRuns(
      TABLE + VIEWS,
      onBothThreads(['SELECT * FROM today'], ['SELECT * FROM days']),
      onBothThreads(['SELECT * FROM days WHERE id = 2']),
    ));

  it('takes a write during a recheck for no mistake of its query', async () => {
    const state = { ticks: 0, value: 0, runs: 0, gatedRun: 0, gate: Promise.resolve() };
    const app = defineApp({
      ...sqlApp(TABLE),
      queries: {
        ticks(_db, _: undefined, { now }): Date {
          state.ticks++;
          return now;
        },
        // Like a statement that waits for the worker thread, it sees the writes until then.
        slow(): Promise<number> {
          const gate = ++state.runs === state.gatedRun ? state.gate : Promise.resolve();
          return gate.then(() => state.value);
        },
      },
    });
    await using cluster = await Cluster.of(1);
    const node = await cluster.start('n1', {}, app);
    await node.commands.sql('SELECT 1');
    await using client = connect(app, Object.values(cluster.members), { timeout: 60_000 });
    await using other = connect(app, Object.values(cluster.members), { timeout: 60_000 });
    const first = client.watch.slow();
    await Promise.all([first.next(), client.watch.ticks().next()]);
    const next = first.next();
    await until(() => state.ticks >= 5, 'the result is older than a second');
    let open = (): void => undefined;
    state.gate = new Promise((resolve) => (open = resolve));
    // A new watch begins with a plain query.
    state.gatedRun = state.runs + 2;
    const joined = other.watch.slow().next();
    await until(() => state.runs >= state.gatedRun, 'the new watch has caused a recheck');
    await node.commands.sql('INSERT INTO t VALUES (0)');
    state.value = 1;
    open();
    expect((await next).value).to.equal(1);
    await joined;
    expect(cluster.output).not.to.include('although nothing that it had read has');
  });
});
