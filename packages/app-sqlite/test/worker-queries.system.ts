import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { decodeResult, encode, encodeMessage, versionOf } from '@lolraft/app/internal';
import type { RaftError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { connect, defineApp } from 'lolraft';
import type { Database } from '../src/index.js';
import { loadBinding } from '../src/sql/load-binding.js';
import { WorkerReads } from '../src/store/worker-reads.js';
import { numbers, ROWS, sqlApp } from './support/app.js';
import { BINDING } from './support/binding.js';
import { Cluster, failure } from './support/cluster.js';
import { damageRoot } from './support/plain.js';
import { stored, TestReplica } from './support/test-replica.js';

const app = defineApp({
  ...sqlApp(ROWS),
  queries: {
    each: (db, statements: string[]) => Promise.all(statements.map((sql) => db.prepare(sql).raw().allInWorker())),
    twice(db, sql: string) {
      const statement = db.prepare(sql).raw();
      const [first, second] = [statement.allInWorker(), statement.allInWorker().then((rows) => rows)];
      return first.then(() => second);
    },
  },
});

/** Returns the rows, or the code of the error. */
function twice({ replica }: TestReplica, sql: string, timeLeft = () => Infinity): Promise<unknown> {
  const request = encodeMessage(
    { type: 'query', app: 'sql', cluster: 'sql', name: 'twice', version: 1 },
    encode(sql, () => 'the input'),
  );
  return Promise.resolve(replica.app.queryWithDeadline!(request, timeLeft)).then(
    decodeResult,
    (error: unknown) => (error as RaftError).code,
  );
}

describe('statements in the worker thread', function () {
  this.timeout(120_000);

  it('do not read the time zone, also in a view', async () => {
    const schema = "CREATE TABLE t (m); CREATE VIEW v AS SELECT time(0, m) FROM t; INSERT INTO t VALUES ('localtime')";
    await using replica = new TestReplica(defineApp({ ...app, state: sqlApp(schema).state }));
    await replica.sql('SELECT 1');
    for (const sql of ['SELECT * FROM v', 'SELECT date(0, m) FROM t'])
      expect(await twice(replica, sql)).to.equal('APP_ERROR');
  });

  it('fail with a retryable error if the database closes while they wait', async () => {
    await using replica = new TestReplica(app);
    await replica.sql('SELECT 1');
    const results = Array.from({ length: 3 }, () => twice(replica, 'SELECT 1'));
    await results[0];
    await replica.replica.machine.engine?.close();
    expect(await Promise.all(results)).to.deep.equal([[[1]], 'UNAVAILABLE', 'UNAVAILABLE']);
  });

  it('fail with a retryable error if the files are gone, and a command then reports the storage', async () => {
    await using replica = new TestReplica(app);
    await replica.sql('SELECT 1');
    for (const name of readdirSync(replica.folder)) rmSync(path.join(replica.folder, name));
    expect(await twice(replica, 'SELECT 1')).to.equal('UNAVAILABLE');
    expect(await failure(replica.sql('SELECT 1'))).to.include('StorageFailedError');
  });

  it('fail for a refused function as on the main thread', async () => {
    await using replica = new TestReplica(app);
    await replica.sql('SELECT 1');
    expect(await twice(replica, 'SELECT sqlite_version()')).to.equal('APP_ERROR');
  });

  it('get a new thread after one could not load the binding', async () => {
    await using replica = new TestReplica(app);
    await replica.sql('SELECT 1');
    const module = path.join(replica.folder, 'binding.cjs');
    const none = () => undefined;
    const reads = new WorkerReads(module, path.join(replica.folder, 'app.db'), {
      pause: none,
      writes: () => 0,
      failed: none,
      log: none,
    });
    const readWith = (binding: string) => {
      writeFileSync(module, `module.exports = ${binding}`);
      return new Promise(
        (end) => void reads.add("SELECT 'a'", [], 0, { name: 'q', timeLeft: () => 1, abort: end }).then(end, end),
      );
    };
    expect(await readWith('{}')).to.include({ code: 'UNAVAILABLE' });
    expect(await readWith(`require(${JSON.stringify(loadBinding(BINDING).module)})`)).to.deep.equal([['a']]);
    await reads.close();
  });

  it('cause no unhandled rejection if an async function meets damage before them', async () => {
    const read = async (db: Database, sql: string) => [db.prepare(sql).get(), await db.prepare(sql).allInWorker()];
    await using test = new TestReplica(defineApp({ ...app, queries: { twice: (db, sql: string) => read(db, sql) } }));
    await test.sql('SELECT 1');
    await test.replica.machine.engine?.close();
    for (const name of ['t', 'by_v']) damageRoot(path.join(test.folder, 'app.db'), name);
    await test.replica.app.durableState!.open(stored(new Uint8Array()));
    expect(() => twice(test, 'SELECT * FROM t')).to.throw('is damaged');
  });

  it('cause no unhandled rejection if their query has failed already', async () => {
    await using replica = new TestReplica(app);
    await replica.sql('SELECT 1');
    // Mocha fails a test on an unhandled rejection.
    expect(await twice(replica, "SELECT json('{')")).to.equal('APP_ERROR');
    expect(await twice(replica, 'SELECT 1')).to.deep.equal([[1]]);
  });

  it('do not run after the timeout of their client', async () => {
    await using cluster = await Cluster.of(1);
    await (await cluster.start('n1', {}, app)).commands.sql('SELECT 1');
    const options = { timeout: 100_000, attemptTimeout: 100_000 };
    await using client = connect(app, Object.values(cluster.members), options);
    await client.queries.each(['SELECT 1']);
    // The first statement outlasts the timeout on any machine, and the second would never end.
    const statements = [1e7, 1e18].map((count) => `${numbers(count)} SELECT count(*) FROM n`);
    expect(await failure(client.queries.each(statements, { timeout: 100 }))).to.match(/deadline|time/i);
    expect(await client.queries.each(['SELECT 1'])).to.deep.equal([[[1]]]);
  });

  it('fail with a retryable error if the queue is full, and abandoned ones do not count', async () => {
    await using replica = new TestReplica(app);
    await replica.sql('SELECT 1');
    let left = 1;
    const [first] = Array.from({ length: 500 }, () => twice(replica, 'SELECT 1', () => left));
    const refused = twice(replica, 'SELECT 2');
    left = 0;
    const results = await Promise.all([first, refused, twice(replica, 'SELECT 3')]);
    expect(results).to.deep.equal(['DEADLINE_EXCEEDED', 'OVERLOADED', [[3]]]);
  });

  it('run in their order, but after the others if half of their time has passed', async () => {
    await using replica = new TestReplica(app);
    await replica.sql('SELECT 1');
    let left = [100, 100, 100, 100];
    const order: number[] = [];
    const results = left.map((_, i) => twice(replica, 'SELECT 1', () => left[i]!).then(() => order.push(i)));
    left = [10, 40, 60, 90];
    await Promise.all(results);
    expect(order).to.deep.equal([2, 3, 1, 0]);
  });

  it('fail with a retryable error after a migration, and not after its trial', async () => {
    await using test = new TestReplica(defineApp({ ...app, version: 2, previous: app, migrate: () => undefined }));
    const { machine } = test.replica;
    machine.calls.initialize(versionOf(app).previous.manifest);
    const beforeTrial = twice(test, 'SELECT 1');
    machine.calls.tryMigration(machine.latest);
    expect(await beforeTrial).to.deep.equal([[1]]);
    const beforeMigration = twice(test, 'SELECT 1');
    machine.calls.upgradeTo(machine.latest.manifest);
    expect(await beforeMigration).to.equal('UNAVAILABLE');
  });

  it('do not pass a timeout to the app, which might not handle it', async () => {
    const queries = {
      twice(db: Database, sql: string) {
        const read = async () => await db.prepare(sql).allInWorker();
        void read();
        return read().catch(() => 'caught');
      },
    };
    await using replica = new TestReplica(defineApp({ ...app, queries }));
    await replica.sql('SELECT 1');
    expect(await twice(replica, 'SELECT 1', () => 0)).to.equal('DEADLINE_EXCEEDED');
  });

  it('run once for equal watches', async () => {
    await using cluster = await Cluster.of(1);
    let runs = 0;
    const run = (db: Database) =>
      db
        .prepare('SELECT 1')
        .allInWorker()
        .then(() => ++runs);
    const counting = defineApp({ ...app, queries: { runs: (db) => run(db) } });
    await cluster.start('n1', {}, counting);
    await using client = connect(counting, Object.values(cluster.members));
    const watches = [client.watch.runs(), client.watch.runs(), client.watch.runs()];
    // Only a shared run gives all watches the same number.
    for (let results = new Set(); results.size !== 1; ) {
      await client.commands.sql('SELECT 1');
      results = new Set(await Promise.all(watches.map(async (watch) => (await watch.next()).value)));
    }
  });

  it('reach a watch even if they take longer than a usual read may', async () => {
    await using cluster = await Cluster.of(1);
    const count = async (db: Database) => {
      const [[rows] = []] = await db.prepare('SELECT count(*) FROM t').raw().allInWorker();
      // The delay simulates a slow statement.
      return rows === 0 ? rows : setTimeout(3_500, rows);
    };
    const slow = defineApp({ ...app, queries: { count: (db) => count(db) } });
    await cluster.start('n1', {}, slow);
    await using client = connect(slow, Object.values(cluster.members), { timeout: 60_000 });
    const watch = client.watch.count();
    expect((await watch.next()).value).to.equal(0);
    await client.commands.sql('INSERT INTO t VALUES (1, 1)');
    expect((await watch.next()).value).to.equal(1);
  });

  for (const [many, one] of [
    [600_000, 3_000],
    [3_000, 600_000],
  ] as const)
    it(`with a timeout of ${one} ms do not wait for all with ${many} ms`, async () => {
      await using replica = new TestReplica(app);
      await replica.sql('SELECT 1');
      const timeouts = [...Array<number>(10).fill(many), one].sort((a, b) => b - a);
      const order: number[] = [];
      await Promise.all(timeouts.map((each) => twice(replica, 'SELECT 1', () => each).then(() => order.push(each))));
      expect(order.indexOf(one)).to.be.below(2);
    });
});
