import { setImmediate } from 'node:timers/promises';
import { expect } from 'chai';
import { type BetterSQLite3Database, drizzle } from 'drizzle-orm/better-sqlite3';
import { integer, sqliteTable } from 'drizzle-orm/sqlite-core';
import { defineApp } from 'lolraft';
import { testCluster } from 'lolraft/testing';
import { sqlite } from '../src/index.js';
import { BINDING } from './support/binding.js';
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
    await using cluster = await testCluster(previous, { sqlite: BINDING });
    await cluster.commands.go();
    const next = defineApp({ ...previous, version: 2, previous, migrate: (db) => [db.delete(t)] as never });
    expect(await failure(cluster.deploy(next))).to.include('a statement that has not run');
  });

  it('ends no node of an app in memory either', async () => {
    const go = () => [Promise.reject(new Error('dropped'))].length;
    await using test = new TestReplica(defineApp({ name: 'a', state: () => ({}), commands: { go } }));
    expect(await test.batch(['go', undefined])).to.deep.equal([1]);
    await setImmediate();
    expect(test.lines.join()).to.include('a promise of the command go has failed (dropped)');
  });

  it('is attributed to its own command, in each batch', async () => {
    const drop = (_: unknown, text: string) => void Promise.reject(new Error(text));
    const commands = { a: drop, b: drop, c: drop };
    await using test = new TestReplica(defineApp({ name: 'a', state: () => ({}), commands }));
    await test.batch(['a', 'first'], ['b', 'second']);
    await test.batch(['c', 'third']);
    await setImmediate();
    expect(test.lines.join()).to.match(/a has failed \(first.*b has failed \(second.*c has failed \(third/s);
  });

  for (const [message, mistake] of Object.entries(MISTAKES)) {
    const app = defineApp({ name: 'a', state, commands: { go: (db) => void mistake(db) } });

    it(`of a command is logged once, and ends no node: ${message}`, async () => {
      await using test = new TestReplica(app);
      await test.batch(['go', undefined], ['go', undefined]);
      await setImmediate();
      const lines = test.lines.filter((line) => line.startsWith('a promise of the command go'));
      expect(lines).to.have.length(1);
      expect(lines[0]).to.include(message);
    });

    it(`fails a migration: ${message}`, async () => {
      const previous = defineApp({ name: 'a', state, commands: { go: () => 1 } });
      await using cluster = await testCluster(previous, { sqlite: BINDING });
      await cluster.commands.go();
      const next = defineApp({ ...previous, version: 2, previous, migrate: (db) => void mistake(db) });
      expect(await failure(cluster.deploy(next))).to.include('created a promise');
    });
  }
});
