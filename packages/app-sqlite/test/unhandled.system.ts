import { spawnSync } from 'node:child_process';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { BINDING } from './support/binding.js';

/** Runs a command twice in a process of its own, because mocha handles rejections itself. */
function run(body: string, ...flags: string[]) {
  const program = `
    import { sqlite } from '@lolraft/app-sqlite';
    import { drizzle } from 'drizzle-orm/better-sqlite3';
    import { integer, sqliteTable } from 'drizzle-orm/sqlite-core';
    import { defineApp } from 'lolraft';
    import { testCluster } from 'lolraft/testing';
    const t = sqliteTable('t', { id: integer() });
    const state = sqlite('CREATE TABLE t (id UNIQUE)', (db) => drizzle(db));
    const app = defineApp({ name: 'a', state, commands: { go(db, _, context) { ${body}; } } });
    const cluster = await testCluster(app, { sqlite: '${BINDING}' });
    const unlessLate = (error) => { if (error.code !== 'LATE_WORK') throw error; };
    for (let i = 0; i < 2; i++) await cluster.commands.go().catch(unlessLate);
    await cluster.close().catch(unlessLate);`;
  return spawnSync(process.execPath, [...flags, '--input-type=module', '-e', program], {
    cwd: import.meta.dirname,
    encoding: 'utf8',
  });
}

describe('an unhandled rejection', function () {
  this.timeout(60_000);

  for (const statement of [
    'Promise.resolve().then(() => void db.delete(t).execute())',
    "Promise.resolve().then(() => [1].forEach(async (ms) => context.after(ms, 'go')))",
  ])
    it(`causes a warning if ${statement} fails in it`, () => {
      const { status, stderr } = run(`setImmediate(() => ${statement})`);
      expect(stderr).to.include('DROPPED_PROMISE');
      expect(status).to.equal(0);
    });

  it('ends a test whose command has dropped the promise', () => {
    expect(run("Promise.reject(new Error('own'))").status).to.equal(1);
  });

  it('still ends the process for any other error', () => {
    const body = "setImmediate(() => { db.delete(t).execute(); Promise.reject(new Error('other')); })";
    expect(run(body, '--unhandled-rejections=warn').status).to.equal(0);
    const { status, stderr } = run(body);
    expect(stderr).to.include('Error: other');
    expect(status).to.equal(1);
  });
});
