import { setImmediate } from 'node:timers/promises';
import { asReleased } from '@lolraft/app/internal';
import type { AppliedCommand } from '@lolraft/raft-core';
import { expect } from 'chai';
import { type BetterSQLite3Database, drizzle } from 'drizzle-orm/better-sqlite3';
import { integer, sqliteTable } from 'drizzle-orm/sqlite-core';
import { defineApp } from 'lolraft';
import { sqlite } from '../src/index.js';
import { failure } from './support/cluster.js';
import { TestReplica } from './support/test-replica.js';

const t = sqliteTable('t', { at: integer({ mode: 'timestamp' }) });
const state = sqlite('CREATE TABLE t (at NOT NULL)', (db) => drizzle(db as never));
const MISTAKES: Record<string, (db: BetterSQLite3Database) => unknown> = {
  'had ended': (db) => db.delete(t).execute(),
  'NOT NULL': (db) => db.insert(t).values({}).execute(),
  getTime: (db) =>
    db
      .insert(t)
      .values({ at: 'today' as never })
      .execute(),
  'own error': () => Promise.resolve().then(() => expect.fail('own error')),
};

// Mocha fails the run at an unhandled rejection.
describe('a held command whose entry gets a later index', () => {
  /** Returns the number of its runs, and by how much the index of its random numbers precedes that of its entry. */
  async function displaced(clusterVersion: number, value: string): Promise<[runs: number, distance: number]> {
    let runs = 0;
    const app = defineApp({
      name: 'a',
      state: sqlite('CREATE TABLE r (n)'),
      commands: {
        draw(db) {
          void Promise.resolve(runs++);
          return db.prepare(`INSERT INTO r VALUES (${value}) RETURNING n`).get();
        },
        read: (db) => db.prepare('SELECT n FROM r').get(),
      },
    });
    await using test = new TestReplica(app, 'memory');
    test.clusterVersion = clusterVersion;
    await test.batch(['read', undefined]);
    const call = ['draw', undefined] as const;
    expect(test.evaluate(call)).to.deep.equal([]);
    // This stands for a check, which takes an index and changes no state.
    test.log.push(test.log.at(-1)!);
    const drawn = await test.batch(call);
    const { index, payload } = test.log.at(-1)!;
    expect(await test.batch(['read', undefined])).to.deep.equal(drawn);
    return [runs, index - Number(/"seedIndex":(\d+)/.exec(Buffer.from(payload).toString())?.[1] ?? index)];
  }

  it('runs once, and stores the random numbers that it has seen', async () => {
    expect(await displaced(11, 'hex(randomblob(8))')).to.deep.equal([1, 1]);
  });

  it('runs again only if a member with 0.4.0 would draw other random numbers', async () => {
    expect(await displaced(10, 'hex(randomblob(8))')).to.deep.equal([2, 0]);
    expect(await displaced(10, '7')).to.deep.equal([1, 0]);
  });
});

describe('held commands in SQLite', () => {
  let runs = 0;
  const app = defineApp({
    name: 'a',
    state: sqlite('CREATE TABLE r (n, drawn)'),
    commands: {
      add(db, fails: boolean | undefined) {
        runs++;
        void (fails === true ? Promise.reject(new Error('refused')) : Promise.resolve());
        return db.prepare('INSERT INTO r SELECT count(*), hex(randomblob(4)) FROM r RETURNING *').get();
      },
      read: (db) => db.prepare('SELECT * FROM r').all(),
    },
  });
  const callsOf = (length: number, failing = -1) => Array.from({ length }, (_, i) => ['add', i === failing] as const);

  /** The entries that a leader appends while it applies none. */
  async function inFlight(test: TestReplica, calls: ReturnType<typeof callsOf>): Promise<AppliedCommand[]> {
    const entries: AppliedCommand[] = [];
    await test.batch(['read', undefined]);
    runs = 0;
    for (let turn = 0; turn <= calls.length; turn++) {
      entries.push(...test.evaluateAfter(entries, calls.slice(entries.length)));
      expect(test.engine.begin(app, 'read', 'read', { now: 0 })).to.satisfy(seesNoRow);
      await setImmediate();
    }
    return entries;
  }

  function seesNoRow(transaction: ReturnType<TestReplica['engine']['begin']>): boolean {
    const rows = app.commands.read(transaction.state as never);
    transaction.end();
    return rows.length === 0;
  }

  it('share a round of replication, see each other, and run once', async () => {
    await using test = new TestReplica(app, 'memory');
    const results = await test.apply(await inFlight(test, callsOf(10)));
    expect(results.map((row) => (row as { n: number }).n)).to.deep.equal([0, 1, 2, 3, 4, 5, 6, 7, 8, 9]);
    expect(await test.batch(['read', undefined])).to.deep.equal([results]);
    expect(runs).to.equal(10);
  });

  it('do not see one that has failed', async () => {
    await using test = new TestReplica(app, 'memory');
    const calls = callsOf(5, 2);
    const first = await test.apply(await inFlight(test, calls));
    const [failed, ...later] = await test.batch(...calls.slice(first.length));
    expect(failed).to.equal('COMMAND_FAILED');
    expect([...first, ...later].map((row) => (row as { n: number }).n)).to.deep.equal([0, 1, 2, 3]);
    expect(runs).to.equal(5);
  });

  it('wait once many are in flight, so that a leader without a majority does bounded work', async () => {
    await using test = new TestReplica(app, 'memory');
    expect(await inFlight(test, callsOf(50))).to.have.length(33);
  });
});

describe('a dropped promise', () => {
  it('fails a migration that returns statements which have not run', async () => {
    const previous = defineApp({ name: 'a', state, commands: { go: () => 1 } });
    await using old = new TestReplica(asReleased(previous), 'memory');
    await old.batch(['go', undefined]);
    const next = defineApp({ ...previous, version: 2, previous, migrate: (db) => [db.delete(t)] as never });
    expect(await failure(old.upgraded(next))).to.include('a statement that has not run');
  });

  for (const [message, mistake] of Object.entries(MISTAKES)) {
    const app = defineApp({ name: 'a', state, commands: { go: (db) => void mistake(db) } });

    it(`fails its command, and ends no node: ${message}`, async () => {
      await using test = new TestReplica(app, 'memory');
      const outcomes = await test.batch(['go', undefined], ['go', undefined]);
      expect(outcomes).to.have.length(2);
      for (const outcome of outcomes) expect(outcome).to.match(/^(OUTSIDE_COMMAND|SQLITE_CONSTRAINT|COMMAND_FAILED)/);
      expect(test.lines.join()).to.include(message);
    });

    it(`fails a migration: ${message}`, async () => {
      const previous = defineApp({ name: 'a', state, commands: { go: () => 1 } });
      await using old = new TestReplica(asReleased(previous), 'memory');
      await old.batch(['go', undefined]);
      const next = defineApp({ ...previous, version: 2, previous, migrate: (db) => void mistake(db) });
      expect(await failure(old.upgraded(next))).to.include('created a promise');
    });
  }
});
