import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'chai';
import { defineApp, start } from 'lolraft';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { backUpDatabase, type Migrations, sqlite } from '../src/index.js';
import { BINDING } from './support/binding.js';

const NOTES = 'CREATE TABLE notes (id INTEGER PRIMARY KEY AUTOINCREMENT, text TEXT)';

const appOf = (schema: string | Migrations) =>
  defineApp({
    name: 'notes',
    state: sqlite(schema),
    commands: { run: (db, sql: string) => void db.prepare(sql).run() },
    queries: { all: (db, sql: string) => db.prepare(sql).all() },
  });

describe('SQLite in the development mode', function () {
  this.timeout(60_000);
  let folder = '';
  let lines: string[] = [];
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-dev-'));
    lines = [];
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  /** Starts a node, runs the statements, and returns the rows of the last as arrays. */
  async function session(schema: string | Migrations, statements: string[], options = {}): Promise<unknown[][]> {
    // Any command can be slow on a busy machine.
    const log = (line: string): unknown => line.includes('has blocked this node') || lines.push(line);
    await using node = await start({ app: appOf(schema), dev: true, sqlite: BINDING, folder, log, ...options });
    for (const sql of statements.slice(0, -1)) await node.commands.run(sql);
    return (await node.queries.all(statements.at(-1) ?? '')).map((row) => Object.values(row as object) as unknown[]);
  }
  const write = (schema: string | Migrations): Promise<unknown> =>
    session(schema, [
      "INSERT INTO notes (text) VALUES ('a'), ('a'), ('b')",
      'DELETE FROM notes WHERE id = 3',
      'SELECT 1',
    ]);

  it('keeps rows and sequences if tables, columns, indexes and triggers come or empty ones go', async () => {
    await write(`CREATE TABLE unused (a); ${NOTES.replace('TEXT', 'TEXT, empty')}`);
    const schema = `CREATE TABLE tags (name); INSERT INTO tags VALUES ('initial');
      ${NOTES.replace('text', 'stars INTEGER NOT NULL DEFAULT 3, text')}; CREATE INDEX byStars ON notes (stars);
      CREATE TRIGGER tag AFTER INSERT ON notes BEGIN INSERT INTO tags VALUES (new.text); END`;
    const rows = await session(schema, [
      "INSERT INTO notes (text) VALUES ('c')",
      'SELECT id || stars || text FROM notes',
    ]);
    expect(rows.flat()).to.deep.equal(['13a', '23a', '43c']);
    expect((await session(schema, ['SELECT * FROM tags'])).flat()).to.deep.equal(['initial', 'c']);
    expect(lines).to.deep.equal([]);
  });

  it('keeps a full-text index', async () => {
    const search = 'CREATE VIRTUAL TABLE search USING fts5(text)';
    await session(search, ["INSERT INTO search VALUES ('red fox')", 'SELECT 1']);
    expect(await session(`${NOTES}; ${search}`, ["SELECT text FROM search('fox')"])).to.deep.equal([['red fox']]);
  });

  it('runs new migrations on the old rows, once', async () => {
    const first = { name: '0000', sql: NOTES };
    const second = { name: '0001', sql: "ALTER TABLE notes RENAME text TO body; UPDATE notes SET body = body || '!'" };
    await write({ files: [first] });
    for (let i = 0; i < 2; i++)
      expect((await session({ files: [first, second] }, ['SELECT body FROM notes'])).flat()).to.deep.equal([
        'a!',
        'a!',
      ]);
    expect(lines).to.deep.equal(['the migration 0001 is applied']);
  });

  it('refuses a migration that a cluster refuses, and brings the rows back once it is corrected', async () => {
    const files = [
      { name: '0000', sql: NOTES },
      { name: '0001', sql: 'ALTER TABLE notes ADD stars' },
    ];
    const rebuild = `${NOTES.replace('notes', '__new_notes')};
      INSERT INTO __new_notes (id, text) SELECT id, text FROM notes;
      DROP TABLE notes; ALTER TABLE __new_notes RENAME TO notes`;
    const texts = async (sql: string): Promise<unknown[]> =>
      (await session({ files: [...files, { name: '0002', sql }] }, ['SELECT text FROM notes'])).flat();
    await write({ files });
    expect(await texts(rebuild)).to.deep.equal([]);
    expect(lines.join()).to.include('without the column notes.stars');
    expect(await texts(`-- drops notes.stars\n${rebuild}`)).to.deep.equal(['a', 'a']);
  });

  it('keeps new rows instead of those that it has moved aside', async () => {
    await write(NOTES);
    const renamed = NOTES.replace('text', 'body');
    await session(renamed, ["INSERT INTO notes (body) VALUES ('new')", 'SELECT 1']);
    expect(await session(renamed, ['SELECT body FROM notes'])).to.deep.equal([['new']]);
  });

  it('brings no initial row back', async () => {
    const seed = "INSERT INTO notes (text) VALUES ('initial')";
    await session(`${NOTES}; ${seed}`, ['DELETE FROM notes', 'SELECT 1']);
    expect(await session(`${NOTES.replace('TEXT', 'TEXT, a')}; ${seed}`, ['SELECT * FROM notes'])).to.deep.equal([]);
  });

  for (const [schema, reason] of [
    [NOTES.replace('text', 'body'), 'the column "text" of notes is gone'],
    ['CREATE TABLE memos (text); CREATE VIEW notes AS SELECT 1 WHERE 0', 'the table notes is gone'],
    [NOTES.replace('TEXT', 'TEXT, owner NOT NULL'), 'NOT NULL constraint failed: notes.owner'],
    [`${NOTES}; CREATE UNIQUE INDEX once ON notes (text)`, 'UNIQUE constraint failed: notes.text'],
    [`CREATE TABLE texts (text PRIMARY KEY); ${NOTES.replace('TEXT', 'TEXT REFERENCES texts')}`, 'a missing row'],
  ] as const)
    it(`moves the data aside for: ${reason}`, async () => {
      await write(NOTES);
      expect(await session(schema, ['SELECT * FROM notes'])).to.deep.equal([]);
      expect(lines).to.have.length(1);
      expect(lines[0]).to.include(reason).and.include('aside-1');
      expect(await session(NOTES, ['SELECT count(*) FROM notes'])).to.deep.equal([[2]]);
    });

  it('leaves the data in place if the schema or the binding is wrong', async () => {
    await write(NOTES);
    for (const [schema, options] of [
      ['CREATE TABLE notes (a, a)', {}],
      [NOTES, { sqlite: undefined }],
    ] as const)
      expect(await session(schema, ['SELECT 1'], options).catch((error: unknown) => error)).to.have.property(
        'code',
        'INVALID_ARGUMENT',
      );
    expect(await session(NOTES, ['SELECT count(*) FROM notes'])).to.deep.equal([[2]]);
    expect(readdirSync(folder).filter((name) => name.includes('-') && !name.startsWith('lol'))).to.have.length(1);
  });

  it('starts a new folder from a backup, and only a new one', async () => {
    await write(NOTES);
    const restore = path.join(folder, 'backup');
    await backUpDatabase({ database: path.join(folder, 'run-1/state/main/app.db'), to: restore, sqlite: BINDING });
    const options = { folder: path.join(folder, 'other'), restore };
    for (const count of [3, 4])
      expect(
        await session(NOTES, ['INSERT INTO notes DEFAULT VALUES', 'SELECT count(*) FROM notes'], options),
      ).to.deep.equal([[count]]);
    expect(lines).to.deep.equal([]);
  });
});
