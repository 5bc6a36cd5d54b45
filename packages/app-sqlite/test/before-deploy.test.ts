import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { asReleased } from '@lolraft/app/internal';
import { expect } from 'chai';
import { defineApp, start } from 'lolraft';
import { replay, testCluster } from 'lolraft/testing';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { sqlite } from '../src/index.js';
import { BINDING } from './support/binding.js';

const schema = `CREATE TABLE notes (text TEXT, stamp, stars DEFAULT 3, color DEFAULT 'red', unused);
  CREATE TABLE tags (name PRIMARY KEY)`;

const appOf = (migrations: Record<string, string> = {}) =>
  defineApp({
    name: 'notes',
    privateInputs: false,
    state: sqlite({ schema, ...migrations }),
    commands: {
      add(db, text: string) {
        if (db.prepare('SELECT 1 FROM notes WHERE text = ?').get(text) !== undefined) throw new Error('a duplicate');
        db.prepare('INSERT INTO notes (text, stamp) VALUES (?, ?)').run(text, Math.random());
      },
      tag: (db, name: string) => db.prepare('INSERT OR IGNORE INTO tags (name) VALUES (?)').run(name).changes,
    },
    queries: {
      all: (db) => db.prepare('SELECT * FROM notes').allInWorker(),
      stars: (db) => db.prepare('SELECT * FROM notes').get()?.['stars'],
    },
  });

const messageOf = (promise: Promise<unknown>): Promise<string> => promise.then(() => 'accepted', String);
const double = 'UPDATE notes SET stars = stars * 2';

describe('named migrations of SQLite before a deploy', function () {
  this.timeout(60_000);
  let folder = '';
  beforeEach(() => void (folder = mkdtempSync(path.join(tmpdir(), 'lol-trial-'))));
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  it('are refused by a test cluster if they fail, or break the previous build', async () => {
    await using cluster = await testCluster(appOf(), { sqlite: BINDING, timeout: '60s' });
    await Promise.all([cluster.commands.add('a'), cluster.commands.tag('t')]);
    for (const [change, text] of [
      ['ALTER TABLE notes RENAME text TO body', `add('a') gets "no such column: text`],
      ['ALTER TABLE notes DROP stamp', 'no column named stamp'],
      ['ALTER TABLE notes DROP stars', 'stars() reads the column stars'],
      ['ALTER TABLE notes RENAME color TO tint', 'all() returns rows without the column color'],
      ['DROP TABLE tags; CREATE TABLE tags (name, owner NOT NULL)', 'NOT NULL constraint failed: tags.owner'],
      ["INSERT INTO tags VALUES ('t')", 'the migration change'],
    ] as const)
      expect(await messageOf(cluster.deploy(appOf({ change })))).to.include(text);
    expect(await messageOf(cluster.deploy(appOf({ schema: 'CREATE TABLE notes (a)' })))).to.include('has changed');
    const harmless = `ALTER TABLE notes DROP unused; ALTER TABLE notes ADD owner NOT NULL DEFAULT '';
      CREATE UNIQUE INDEX once ON notes (owner)`;
    await cluster.deploy(appOf({ harmless, double }));
    await cluster.deploy(appOf());
    expect(await cluster.queries.stars()).to.equal(6);
  });

  it('run once in the development mode, also after a merge or an edit', async () => {
    const options = { dev: true, sqlite: BINDING, folder, log: () => undefined };
    {
      await using node = await start({ ...options, app: asReleased(appOf()) });
      await node.commands.add('a');
    }
    const merged = 'UPDATE notes SET stars = stars + 1';
    const steps = [
      [{ double }, 6, 'b'],
      [{ merged, double }, 7],
      [{ merged: `${merged}0`, double }, 16, 'c'],
      [{ double }, 16],
    ] as const;
    for (const [migrations, stars, text] of steps) {
      await using node = await start({ ...options, app: appOf(migrations) });
      expect(await node.queries.stars()).to.equal(stars);
      if (text !== undefined) await node.commands.add(text);
    }
  });

  it('are tried by replay on the data of a node', async () => {
    const options = { sqlite: BINDING, against: appOf() };
    await using node = await start({
      app: appOf(),
      id: 'a',
      members: { a: 'ws://127.0.0.1:0' },
      sqlite: BINDING,
      folder,
      log: () => undefined,
    });
    await node.commands.tag('t');
    expect(await replay(appOf({ double }), folder, options)).to.include({ migrated: true });
    expect(await messageOf(replay(appOf({ seed: "INSERT INTO tags VALUES ('t')" }), folder, options))).to.include(
      'UNIQUE',
    );
    expect(await messageOf(replay(appOf({ drop: 'DROP TABLE tags' }), folder, options))).to.include("tag('t') gets");
  });
});
