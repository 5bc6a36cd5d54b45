import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'chai';
import { defineApp, start } from 'lolraft';
import { type MigrationReport, replay, testCluster } from 'lolraft/testing';
import { describe, it } from 'mocha';
import { sqlite } from '../src/index.js';
import { BINDING } from './support/binding.js';

const schema = `CREATE TABLE users (id TEXT PRIMARY KEY, name TEXT COLLATE NOCASE, cents, note);
  CREATE INDEX by_name ON users (name);
  CREATE TABLE events (what); CREATE TABLE loose (id PRIMARY KEY);
  CREATE TABLE pairs (a, b, PRIMARY KEY (a, b)) WITHOUT ROWID;
  INSERT INTO users VALUES ('x', '', 0, ''), ('a', 'anna', 1, NULL), ('b', 'bert', 0, 'n'), ('c', 'CARL', 2, NULL);
  DELETE FROM users WHERE id = 'x';
  INSERT INTO events VALUES (1), (2); INSERT INTO loose VALUES (NULL), (NULL); INSERT INTO pairs VALUES (1, 1), (1, 2)`;

const appOf = (migrations: Record<string, string> = {}) =>
  defineApp({
    name: 'shop',
    state: sqlite({ schema, ...migrations }),
    commands: { log: (db, what: number) => void db.prepare('INSERT INTO events VALUES (?)').run(what) },
  });

/** The counts are those of added, changed and removed rows. */
const linesOf = ({ changes }: MigrationReport): string[] =>
  changes.map(({ kind, name, change, rows }) => [kind, name, change, ...Object.values(rows ?? {})].join(' '));

describe('the report of migrations on SQLite', function () {
  this.timeout(60_000);

  it('has what each did to each table, column and index', async () => {
    const steps = {
      rewrite: [
        'UPDATE users SET cents = cents * 100, name = upper(name)',
        ['table users changed 0 3 0', 'column users.name changed 0 2 0', 'column users.cents changed 0 2 0'],
      ],
      idle: ['UPDATE users SET cents = cents', []],
      columns: [
        'ALTER TABLE users DROP note; ALTER TABLE users ADD fee DEFAULT 1',
        ['table users changed 0 0 0', 'column users.note removed 0 0 1', 'column users.fee added 3 0 0'],
      ],
      rebuild: [
        `CREATE TABLE next (id TEXT PRIMARY KEY, name TEXT, cents, fee);
         INSERT INTO next SELECT * FROM users WHERE id > 'a'; DROP TABLE users; ALTER TABLE next RENAME TO users`,
        ['table users changed 0 0 1', 'index by_name removed'],
      ],
      rows: [
        'UPDATE events SET what = 7 WHERE what = 1; INSERT INTO events VALUES (3); UPDATE pairs SET b = 3 WHERE b = 2',
        ['table events changed 1 1 0', 'column events.what changed 0 1 0', 'table pairs changed 1 0 1'],
      ],
      tables: [
        'CREATE TABLE tags AS SELECT id FROM users; CREATE INDEX by_id ON tags (id); DROP TABLE loose',
        ['table loose removed 0 0 2', 'table tags added 2 0 0', 'index by_id added'],
      ],
    } as const;
    await using cluster = await testCluster(appOf(), { sqlite: BINDING, timeout: '60s' });
    const app = appOf(Object.fromEntries(Object.entries(steps).map(([name, [sql]]) => [name, sql])));
    const { migrations } = await cluster.deploy(app);
    expect(migrations.map((each) => [each.name, linesOf(each)])).to.deep.equal(
      Object.entries(steps).map(([name, [, lines]]) => [name, lines]),
    );
    for (const { milliseconds } of migrations) expect(milliseconds).to.be.above(0);
  });

  it('covers a table with 1,500 columns', async () => {
    const create = `CREATE TABLE wide (${Array.from({ length: 1_500 }, (_, n) => `c${n}`).join()})`;
    const fill = 'INSERT INTO wide (c0) VALUES (1)';
    await using cluster = await testCluster(appOf({ create, fill }), { sqlite: BINDING, timeout: '60s' });
    const { migrations } = await cluster.deploy(appOf({ create, fill, set: 'UPDATE wide SET c1499 = 1' }));
    expect(migrations.flatMap(linesOf)).to.deep.equal(['table wide changed 0 1 0', 'column wide.c1499 changed 0 1 0']);
  });

  it('shows a virtual table by the tables that store it', async () => {
    await using cluster = await testCluster(appOf(), { sqlite: BINDING, timeout: '60s' });
    const create = 'CREATE VIRTUAL TABLE words USING fts5(text)';
    const fill = 'INSERT INTO words SELECT name FROM users';
    const [created, filled] = (await cluster.deploy(appOf({ create, fill }))).migrations.map(linesOf);
    expect(created).to.include('table words added');
    expect(filled).to.include('table words_content changed 3 0 0');
    const { migrations } = await cluster.deploy(appOf({ create, fill, drop: 'DROP TABLE words' }));
    expect(migrations.flatMap(linesOf)).to.include('table words removed');
  });

  it('is made by replay for the data of a node', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'lol-report-'));
    try {
      const options = { id: 'a', members: { a: 'ws://127.0.0.1:0' }, sqlite: BINDING, folder, log: () => undefined };
      await using node = await start({ ...options, app: appOf() });
      await node.commands.log(3);
      const { migrations } = await replay(appOf({ clear: 'DELETE FROM events' }), folder, { sqlite: BINDING });
      expect(migrations?.map(linesOf)).to.deep.equal([['table events changed 0 0 3']]);
      const plain = replay(appOf(), path.join(folder, 'state/main/app.db'), { sqlite: BINDING });
      expect(await plain.catch(String)).to.include('is a plain SQLite file: pass an archive');
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  });
});
