import { asReleased } from '@lolraft/app/internal';
import { expect } from 'chai';
import { eq, sql } from 'drizzle-orm';
import { type BetterSQLite3Database, drizzle } from 'drizzle-orm/better-sqlite3';
import { integer, sqliteTable } from 'drizzle-orm/sqlite-core';
import { defineApp } from 'lolraft';
import { testCluster } from 'lolraft/testing';
import { sqlite } from '../src/index.js';
import { BINDING } from './support/binding.js';
import { failure } from './support/cluster.js';
import { TestReplica } from './support/test-replica.js';

type Work = (db: BetterSQLite3Database) => unknown;

const SCHEMA = 'CREATE TABLE t (n INTEGER)';
const t = sqliteTable('t', { n: integer() });
const state = sqlite(SCHEMA, (db) => drizzle(db as never));
const cte = (db: BetterSQLite3Database) => db.$with('c').as(db.select().from(t));
const prepareInsert = (db: BetterSQLite3Database) =>
  db
    .insert(t)
    .values({ n: sql.placeholder('n') })
    .prepare();

const FAULTS: Record<string, Work> = {
  insert: (db) => db.insert(t).values({ n: 2 }).onConflictDoNothing(),
  'insert of a select': (db) => db.insert(t).select(db.select().from(t)),
  update: (db) => db.update(t).set({ n: 2 }).where(eq(t.n, 1)).returning(),
  delete: (db) => db.delete(t),
  'delete after with': (db) => db.with(cte(db)).delete(t),
  'delete in a transaction': (db) => db.transaction((tx) => void tx.delete(t)),
  prepare: (db) => db.delete(t).where(eq(t.n, 1)).prepare(),
  'execute of a prepared write': (db) => db.delete(t).prepare().execute(),
  'execute with placeholders': (db) => prepareInsert(db).execute({ n: 2 }),
  'delete before a transaction that has failed': (db) => {
    db.delete(t);
    expect(() => db.transaction((tx) => tx.rollback())).to.throw('Rollback');
  },
  'insert whose builder has run another': (db) => {
    const builder = db.insert(t);
    builder.values({ n: 2 });
    builder.values({ n: 3 }).run();
  },
};

const USES: Record<string, Work> = {
  run: (db) => db.update(t).set({ n: 2 }).run(),
  get: (db) => db.insert(t).values({ n: 2 }).returning().get(),
  all: (db) => db.delete(t).returning().all(),
  values: (db) => db.insert(t).values({ n: 2 }).returning().values(),
  'run of a prepared write': (db) => db.delete(t).prepare().run(),
  'all of a prepared write': (db) => db.delete(t).returning().prepare().all(),
  'sync of execute': (db) => db.delete(t).prepare().execute().sync(),
  'a prepared write that lacks its values': prepareInsert,
  'a placeholder in a condition': (db) =>
    db
      .delete(t)
      .where(eq(t.n, sql.placeholder('n')))
      .prepare(),
  'execute of a prepared read': (db) => db.select().from(t).prepare().execute(),
  'a write that has failed': (db) => expect(() => db.update(t).set({ n: sql`missing` }).run()).to.throw(),
  toSQL: (db) => db.delete(t).toSQL(),
  'a CTE': (db) => db.$with('gone').as(db.delete(t).returning() as never),
  'db.run': (db) => db.run(db.delete(t)),
  'a template': (db) => db.run(sql`${db.delete(t).getSQL()}`),
  'a transaction': (db) => db.transaction((tx) => tx.delete(t).run()),
  'a builder without values': (db) => db.insert(t),
  'a transaction that has failed': (db) =>
    expect(() => db.transaction((tx) => [tx.delete(t), tx.rollback()])).to.throw('Rollback'),
};

function appOf(work: Work) {
  return defineApp({
    name: 'a',
    state,
    commands: {
      go: (db) => {
        db.insert(t).values({ n: 1 }).run();
        work(db);
      },
      alone: (db) => void work(db),
      rows: (db) => db.select().from(t).all(),
    },
  });
}

describe('a write of Drizzle', () => {
  for (const [name, work] of Object.entries(FAULTS))
    it(`fails its whole command unless it runs: ${name}`, async () => {
      await using test = new TestReplica(appOf(work), 'memory');
      const results = await test.batch(['go', undefined], ['alone', undefined], ['rows', undefined]);
      expect(results).to.deep.equal(['ASYNC_FUNCTION', 'ASYNC_FUNCTION', []]);
    });

  for (const [name, work] of Object.entries(USES))
    it(`is no fault with ${name}`, async () => {
      await using test = new TestReplica(appOf(work), 'memory');
      expect(await test.batch(['go', undefined])).to.deep.equal([undefined]);
    });

  it('says to add run(), also if Drizzle is a property of the state', async () => {
    const app = defineApp({
      name: 'a',
      state: sqlite(SCHEMA, (db) => ({ orm: drizzle(db as never) })),
      commands: { go: ({ orm }) => void orm.delete(t) },
    });
    await using cluster = await testCluster(app, { sqlite: BINDING, timeout: 60_000 });
    expect(await failure(cluster.commands.go())).to.include('delete was built, but has not run: add run()');
  });

  it('runs at once with db.run, and has no batch', async () => {
    const work: Work = (db) => [db.run(sql`UPDATE t SET n = 2`), expect(db).not.to.have.property('batch')];
    await using test = new TestReplica(appOf(work), 'memory');
    expect(await test.batch(['go', undefined], ['rows', undefined])).to.deep.equal([undefined, [{ n: 2 }]]);
  });

  it('may be prepared once, and kept for later commands', async () => {
    let insert: ReturnType<typeof prepareInsert> | undefined;
    const app = defineApp({
      name: 'a',
      state: sqlite(SCHEMA, (client) => {
        const db = drizzle({ client });
        return { db, clear: db.delete(t).prepare() };
      }),
      commands: {
        prepare: ({ db }) => void (insert ??= prepareInsert(db)),
        add: () => insert?.run({ n: 1 }).changes,
        forget: ({ clear }) => void clear.execute(),
        clear: ({ clear }) => clear.run().changes,
      },
    });
    await using test = new TestReplica(app, 'memory');
    const calls = ['prepare', 'add', 'forget', 'clear'].map((name) => [name, undefined] as const);
    expect(await test.batch(...calls)).to.deep.equal([undefined, 1, 'ASYNC_FUNCTION', 1]);
  });

  it('is free on another database, also within a command', async () => {
    const own = drizzle(':memory:');
    await using test = new TestReplica(
      appOf(() => own.delete(t)),
      'memory',
    );
    using _ = { [Symbol.dispose]: () => void (own.$client as { close(): unknown }).close() };
    own.run(SCHEMA);
    const later = own.insert(t).values({ n: 5 });
    expect(await test.batch(['go', undefined])).to.deep.equal([undefined]);
    later.run();
    expect(own.select().from(t).all()).to.deep.equal([{ n: 5 }]);
    expect('$client' in {}).to.equal(false);
  });

  it('keeps its outcome in a log of calls', async () => {
    await using test = new TestReplica(asReleased(appOf((db) => db.delete(t))), 'memory');
    expect(await test.batch(['go', undefined], ['rows', undefined])).to.deep.equal([undefined, [{ n: 1 }]]);
  });

  it('fails the trial of migrate, but not a stored upgrade', async () => {
    const previous = defineApp({ name: 'a', state, commands: { go: () => 1 } });
    const next = (migrate: Work) => defineApp({ ...previous, version: 2, previous, migrate: (db) => void migrate(db) });
    const forgetful = next((db) => db.delete(t));
    await using old = new TestReplica(asReleased(previous), 'memory');
    await old.batch(['go', undefined]);
    expect(await failure(old.upgraded(forgetful))).to.include('add run()');

    await using upgraded = await old.upgraded(next(() => undefined));
    await using replayed = new TestReplica(forgetful, 'memory');
    await replayed.apply(upgraded.log);
    expect(replayed.replica.machine.meta.manifest?.version).to.equal(2);
  });
});
