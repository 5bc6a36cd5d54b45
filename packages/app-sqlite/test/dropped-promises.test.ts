import { setImmediate } from 'node:timers/promises';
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

    it(`of a command is logged once, and ends no node: ${message}`, async () => {
      await using test = new TestReplica(app, 'memory');
      await test.batch(['go', undefined], ['go', undefined]);
      await setImmediate();
      const lines = test.lines.filter((line) => line.startsWith('a promise of the command go'));
      expect(lines).to.have.length(1);
      expect(lines[0]).to.include(message);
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
