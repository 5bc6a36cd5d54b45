import { asReleased } from '@lolraft/app/internal';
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
