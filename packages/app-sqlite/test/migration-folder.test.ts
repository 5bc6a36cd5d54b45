import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { asReleased } from '@lolraft/app/internal';
import { expect } from 'chai';
import { drizzle } from 'drizzle-orm/better-sqlite3';
import { defineApp } from 'lolraft';
import { testCluster } from 'lolraft/testing';
import { type Database, migrations, sqlite } from '../src/index.js';
import { type SqlApp, sqlApp } from './support/app.js';
import { BINDING } from './support/binding.js';
import { failure } from './support/cluster.js';
import { writeMigrations } from './support/migration-folder.js';
import { TestReplica } from './support/test-replica.js';

const OPTIONS = { sqlite: BINDING, timeout: 60_000 };
const INITIAL = `CREATE TABLE shows (id integer PRIMARY KEY AUTOINCREMENT, name text DEFAULT 'a\nb');
CREATE TABLE seats (show REFERENCES shows ON DELETE cascade)--> statement-breakpoint
CREATE INDEX by_name ON shows (name);
CREATE VIEW names AS SELECT id FROM shows;`;

/** The migration that rebuilds the table `shows`, as drizzle-kit 0.31 writes it. */
function rebuild(columns: string, copied: string): string {
  return [
    'PRAGMA foreign_keys=OFF;',
    `CREATE TABLE \`__new_shows\` (id integer PRIMARY KEY AUTOINCREMENT, ${columns}, CHECK("__new_shows"."id" > 0));`,
    `INSERT INTO \`__new_shows\`("id", ${copied}) SELECT "id", ${copied} FROM \`shows\`;`,
    'DROP TABLE `shows`;',
    'ALTER TABLE `__new_shows` RENAME TO `shows`;',
    'PRAGMA foreign_keys=ON;',
  ].join('--> statement-breakpoint\n');
}

const FILES = {
  '0000_initial': INITIAL,
  '0001_price': rebuild('name text NOT NULL, price DEFAULT 5, up REFERENCES `__new_shows`', '"name", "price", "up"'),
  '0002_data': 'DROP INDEX `by_name`; UPDATE shows SET price = price + 1',
};

describe('a folder of migrations', () => {
  let root: string;
  let count = 0;
  beforeEach(() => (root = mkdtempSync(path.join(tmpdir(), 'lol-sqlite-'))));
  afterEach(() => rmSync(root, { recursive: true }));

  const folderOf = (files: Record<string, string>): string => writeMigrations(path.join(root, `${count++}`), files);
  const first = (folder: string, last?: string): SqlApp =>
    defineApp({ ...sqlApp(''), state: sqlite(migrations(folder, { last })) });
  const next = (previous: SqlApp, folder: string, last?: string, migrate?: (db: Database) => void): SqlApp =>
    defineApp({ ...first(folder, last), version: previous.version + 1, previous, ...(migrate && { migrate }) });
  const fingerprintOf = (...input: Parameters<typeof migrations>): unknown =>
    Reflect.get(sqlite(migrations(...input)).database, 'fingerprint');

  for (const [layout, name, reason] of [
    ['0.31', '0001_lost.sql', 'meta/_journal.json does not list it'],
    ['0.31', '20300101000000_lost/migration.sql', 'meta/_journal.json does not list it'],
    ['1.0', '0001_lost.sql', 'it has no folder of its own'],
  ] as const)
    it(`refuses ${name} in the layout of ${layout}`, () => {
      const folder = writeMigrations(path.join(root, 'drizzle'), FILES, layout);
      const file = path.join(folder, name);
      mkdirSync(path.dirname(file), { recursive: true });
      writeFileSync(file, 'DROP TABLE seats');
      for (const last of [undefined, '0000'])
        expect(() => migrations(folder, { last }))
          .to.throw(`${file} would never run, because ${reason}: if it is needed`)
          .with.property('code', 'INVALID_ARGUMENT');
      rmSync(file);
      expect(migrations(folder).files).to.have.length(3);
    });

  const SOLD =
    "INSERT INTO shows VALUES (1, 'a'), (2, 'b'); INSERT INTO seats VALUES (1); DELETE FROM shows WHERE id = 2";

  async function expectRows(test: TestReplica, price: number): Promise<void> {
    await test.sql("INSERT INTO shows (name, up) VALUES ('c', 1)");
    expect(await test.sql('SELECT id, price FROM shows JOIN names USING (id)')).to.deep.equal([
      [1, price],
      [3, 5],
    ]);
    expect(await test.sql('SELECT * FROM seats')).to.deep.equal([[1]]);
    await test.sql('DELETE FROM shows');
    expect(await test.sql('SELECT * FROM seats')).to.deep.equal([]);
  }

  it('runs its new files once in a deploy, and keeps child rows and used ids', async () => {
    await using old = new TestReplica(first(folderOf({ '0000_initial': INITIAL })), 'memory');
    await old.batch(['exec', SOLD]);
    await using test = new TestReplica(first(folderOf(FILES)), 'memory');
    await test.apply(old.log);
    await test.migrate();
    await expectRows(test, 6);
  });

  it('runs its new files before migrate, in a log of calls', async () => {
    const folder = folderOf(FILES);
    await using old = new TestReplica(asReleased(first(folderOf({ '0000_initial': INITIAL }))), 'memory');
    await old.batch(['exec', SOLD]);
    const v2 = next(first(folder, '0000'), folder, '0002', (db) => db.exec('UPDATE shows SET price = price * 10'));
    await using test = await old.upgraded(next(v2, folder));
    await expectRows(test, 60);
  });

  it('follows a version that has the text of its first files', async () => {
    const v1 = sqlApp(INITIAL.replace('-->', ';-->'));
    await using old = new TestReplica(asReleased(v1), 'memory');
    await old.sql('SELECT 1');
    await using test = await old.upgraded(next(v1, folderOf(FILES)));
    expect(await test.sql("INSERT INTO shows (name) VALUES ('a') RETURNING price")).to.deep.equal([[5]]);
  });

  it('may begin a new history with migrate, unless a later file changes rows', async () => {
    const v1 = sqlApp('CREATE TABLE other (a)');
    await using old = new TestReplica(asReleased(v1), 'memory');
    await old.sql('SELECT 1');
    const files = { '0000': 'CREATE TABLE shows (id)', '0001': rebuild('name', '"name"') };
    const migrate = (db: Database): void =>
      db.exec('DROP TABLE other; CREATE TABLE shows (id integer PRIMARY KEY AUTOINCREMENT, name, CHECK("id" > 0))');
    await using test = await old.upgraded(next(v1, folderOf(files), undefined, migrate));
    expect(await test.sql('SELECT name FROM shows')).to.deep.equal([]);
    const withRows = next(v1, folderOf({ ...files, '0002': 'DELETE FROM shows' }), undefined, migrate);
    expect(await failure(old.upgraded(withRows))).to.include('the migration 0002 would never run');
  });

  it('has one fingerprint in both layouts, with CRLF and BOM, and with or without last', () => {
    const expected = fingerprintOf(folderOf(FILES));
    for (const layout of ['0.31', '1.0'] as const) {
      const save = (text: string): string => `\uFEFF${text.replaceAll('\n', '\r\n')}`;
      const folder = writeMigrations(path.join(root, layout), { ...FILES, '0003': 'DROP VIEW names' }, layout, save);
      expect(fingerprintOf(pathToFileURL(folder), { last: '0002' })).to.equal(expected);
      expect(fingerprintOf(folder)).to.not.equal(expected);
    }
  });

  it('explains a wrong folder, last or statement', () => {
    const folder = folderOf(FILES);
    expect(() => migrations(path.join(root, 'absent'))).to.throw(/ENOENT.*deploy it with the program/);
    expect(() => migrations(root)).to.throw('there are none');
    for (const last of ['', '000', '0007']) expect(() => migrations(folder, { last })).to.throw('one of 0000_initial');
    expect(() => migrations(folder, { lats: '0001' } as never)).to.throw('lats');
    expect(() => first(folderOf({ '0000_a': 'DETACH a' }))).to.throw('the migration 0000_a: DETACH is not allowed');
    rmSync(path.join(folder, '0001_price.sql'));
    expect(() => migrations(folder)).to.throw('0001_price.sql');
    writeFileSync(path.join(folder, '0001_price.sql'), '\uFEFFVACUUM', 'utf16le');
    expect(() => migrations(folder)).to.throw('0001_price.sql must be saved as UTF-8');
    writeFileSync(path.join(folder, 'meta/_journal.json'), '{ "entries": [\n<<<<<<< HEAD');
    expect(() => migrations(folder)).to.throw('_journal.json has a merge conflict');
  });

  it('explains an old version without last, and an edited history', () => {
    const folder = folderOf(FILES);
    const v1 = first(folder, '0001');
    expect(() => next(first(folder), folder)).to.throw(/cannot follow version 1.*\{ last: NAME \}/);
    expect(() => next(v1, folder, '0000')).to.throw('0001_price of previous is edited or missing');
    const edited = folderOf({ ...FILES, '0001_price': 'ALTER TABLE shows ADD price' });
    expect(() => next(v1, edited, undefined, () => undefined)).to.throw('0001_price of previous is edited');
    const squashed = folderOf({ '0000_all': 'CREATE TABLE shows (id)' });
    expect(() => next(v1, squashed)).to.throw('needs migrate');
    expect(next(v1, squashed, undefined, () => undefined).version).to.equal(2);
  });

  it('fails if a rebuild would lose a trigger or a renamed column', async () => {
    const trigger = 'CREATE TRIGGER seat AFTER INSERT ON shows BEGIN INSERT INTO seats VALUES (new.id); END';
    const files = { ...FILES, '0000_initial': INITIAL + trigger };
    const start = (all: Record<string, string>) => testCluster(first(folderOf(all)), OPTIONS);
    expect(await failure(start(files))).to.include('drops its trigger seat');
    await (await start({ ...files, '0003': 'DROP TRIGGER IF EXISTS seat' })).close();
    await using cluster = await start({ ...files, '0003': trigger });
    await cluster.commands.exec("INSERT INTO shows (name) VALUES ('a')");
    expect(await cluster.queries.read('SELECT * FROM seats')).to.deep.equal([[1]]);
    expect(await failure(start({ ...FILES, '0001_price': rebuild('title', '"title"') }))).to.include('without name');
  });
});

describe('PRAGMA foreign_keys', () => {
  it('is ignored in a schema and in migrate, and refused in a command', async () => {
    const v1 = sqlApp(`PRAGMA foreign_keys = ON; ${INITIAL.replace('-->', ';-->')}`);
    const migrate = (db: Database): void => {
      db.exec('PRAGMA defer_foreign_keys = true; PRAGMA foreign_keys = 1');
      drizzle({ client: db }).run('PRAGMA foreign_keys=ON;');
      db.exec("DELETE FROM shows; INSERT INTO shows VALUES (1, 'b')");
    };
    await using old = new TestReplica(asReleased(v1), 'memory');
    await old.batch(['exec', "INSERT INTO shows VALUES (1, 'a'); INSERT INTO seats VALUES (1)"]);
    await using test = await old.upgraded(defineApp({ ...v1, version: 2, previous: v1, migrate }));
    expect(await test.sql('SELECT name FROM seats JOIN shows ON id = show')).to.deep.equal([['b']]);
    await using cluster = await testCluster(v1, OPTIONS);
    expect(await failure(cluster.commands.exec('PRAGMA foreign_keys = OFF'))).to.include('PRAGMA is not allowed');
    expect(() => sqlite('PRAGMA journal_mode = OFF')).to.throw('PRAGMA is not allowed');
  });
});
