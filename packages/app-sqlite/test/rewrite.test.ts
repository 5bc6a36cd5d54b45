import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { Tasks } from '@lolraft/app/internal';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { Connection } from '../src/sql/binding.js';
import { loadBinding } from '../src/sql/load-binding.js';
import { copyLiveRows } from '../src/store/copy-live-rows.js';
import { dump } from '../src/store/dump.js';
import { createRecords } from '../src/store/records.js';
import { rewrite } from '../src/store/rewrite.js';
import { numbers } from './support/app.js';
import { BINDING } from './support/binding.js';

const TEXT = 'zprivatetext';
const DELETE = 'DELETE FROM f WHERE rowid = 9';
const DELETE_COMMAND = `INSERT INTO f (f, rowid, v) VALUES ('delete', 9, '${TEXT}')`;

describe('the rewrite of a database', function () {
  this.timeout(60_000);
  let [folder, file, module] = ['', '', ''];
  let db: Connection;
  beforeEach(() => {
    ({ module } = loadBinding(BINDING));
    folder = mkdtempSync(path.join(tmpdir(), 'lol-rewrite-'));
    file = path.join(folder, 'app.db');
    db = new Connection(module, file);
    db.exec('PRAGMA journal_mode = WAL');
    createRecords(db, new Tasks());
  });
  afterEach(() => {
    db.close();
    rmSync(folder, { recursive: true });
  });

  async function erase(): Promise<void> {
    const hasText = (): boolean =>
      readdirSync(folder).some((name) => readFileSync(path.join(folder, name)).includes(TEXT));
    const contents = (): string => Buffer.concat([...dump(db, 'comparison')]).toString();
    const before = contents();
    expect(hasText()).to.equal(true);
    await rewrite(module, file, { checkpoint: 5 }, () => undefined);
    db.exec('PRAGMA wal_checkpoint(TRUNCATE)');
    expect(hasText()).to.equal(false);
    expect(contents()).to.equal(before);
    expect(db.all('PRAGMA integrity_check')).to.deep.equal([['ok']]);
  }

  it('keeps rowids, the order of the schema, temporary triggers, and the responses that a start needs', async () => {
    db.exec(`CREATE TABLE a (id INTEGER PRIMARY KEY AUTOINCREMENT, v UNIQUE); CREATE INDEX i ON a (lower(v));
      CREATE VIEW w AS SELECT 1; CREATE VIRTUAL TABLE r USING rtree(id, x, y);
      CREATE TABLE b (v CHECK (v <> ''), g AS (upper(v))); ALTER TABLE a RENAME TO c;
      CREATE TABLE dropped AS SELECT replace(hex(zeroblob(9000)), '00', '${TEXT}'); DROP TABLE dropped;
      INSERT INTO b VALUES ('x'), ('${TEXT}'), ('y'); INSERT INTO c (v) SELECT v FROM b;
      DELETE FROM b WHERE rowid = 2; DELETE FROM c WHERE id = 2;
      INSERT INTO _lol_responses VALUES (5, '${TEXT}', 0), (6, 'needed', 0);
      CREATE TEMP TRIGGER t AFTER DELETE ON main.b BEGIN SELECT RAISE(ABORT, 'watched'); END`);
    await erase();
    expect(db.all('SELECT bytes FROM _lol_responses')).to.deep.equal([['needed']]);
    expect(() => db.exec('DELETE FROM b')).to.throw('watched');
  });

  it('into a new file for a restore keeps the snapshot, and no responses or deleted rows', async () => {
    db.exec(`CREATE TABLE a (v); CREATE INDEX i ON a (date(v)); CREATE VIEW w AS SELECT 1;
      CREATE VIRTUAL TABLE f USING fts5(v); CREATE TABLE b (id INTEGER PRIMARY KEY AUTOINCREMENT, g AS (-id) STORED);
      INSERT INTO a VALUES ('x'), ('${TEXT}'), ('y'); DELETE FROM a WHERE rowid = 2; INSERT INTO f SELECT v FROM a;
      INSERT INTO b DEFAULT VALUES; INSERT INTO _lol_responses VALUES (5, '${TEXT}', 0)`);
    const snapshot = (): string => Buffer.concat([...dump(db, 'snapshot')]).toString();
    const [before, copy] = [snapshot(), path.join(folder, 'copy.db')];
    db.close();
    await copyLiveRows(module, file, copy);
    db = new Connection(module, copy);
    expect(readFileSync(copy).includes(TEXT)).to.equal(false);
    expect(snapshot()).to.equal(before);
    expect(db.all('PRAGMA integrity_check')).to.deep.equal([['ok']]);
  });

  it('removes deleted words from an FTS5 index whose last levels are empty', async () => {
    const insert = (words: number) => `INSERT INTO f VALUES ('${'kept '.repeat(words)}');`;
    db.exec(`CREATE VIRTUAL TABLE f USING fts5(v); INSERT INTO f (rowid, v) VALUES (9, '${TEXT}'); ${insert(20_000)}`);
    // Each merge adds a level, and a larger segment then draws the others to the first one.
    db.exec(`${insert(1)} INSERT INTO f (f) VALUES ('optimize');`.repeat(3));
    db.exec(`BEGIN; ${DELETE}; ${insert(80_000)} COMMIT`);
    await erase();
    expect(db.all("SELECT rowid FROM f('kept')")).to.have.length(5);
  });

  for (const [options, remove] of [
    ['prefix = 2', DELETE],
    ['detail = none', DELETE],
    ["content = ''", DELETE_COMMAND],
    ["content = 'outside'", DELETE_COMMAND],
    ["content = '', contentless_delete = 1", DELETE],
  ] as const)
    it(`repeatedly removes deleted words from FTS5 with ${options}`, async () => {
      db.exec(`CREATE TABLE outside (v); CREATE VIRTUAL TABLE f USING fts5(v, ${options})`);
      for (let round = 1; round <= 3; round++) {
        db.exec(`INSERT INTO f (rowid, v) VALUES (${round}, 'kept'), (9, '${TEXT}'); ${remove}`);
        await erase();
        expect(db.all("SELECT rowid FROM f('kept')")).to.have.length(round);
      }
    });

  for (const [definition, writeCoordinate] of [
    ['rtree(id, a, b)', 'writeFloatBE'],
    ['rtree_i32(id, a, b, c, d, e, f)', 'writeInt32BE'],
    ['rtree(id, a, b, c, d, +note, +more)', 'writeFloatBE'],
  ] as const)
    describe(`with ${definition}`, () => {
      /** A float holds it exactly. It is larger than all others, so the boxes of inner nodes have it too. */
      const COORDINATE = 12_345_677;
      const ID = 0x7a_7072_6976n;
      const [coordinate, id] = [Buffer.alloc(4), Buffer.alloc(8)];
      coordinate[writeCoordinate](COORDINATE);
      id.writeBigInt64BE(ID);
      const SECRET = `INSERT INTO r (id, a, b) VALUES (${ID}, ${COORDINATE}, ${COORDINATE});`;
      const REMOVE = `DELETE FROM r WHERE id = ${ID};`;
      const fill = (count: number): string => `${numbers(count)} INSERT INTO r (id, a, b) SELECT i, i, i FROM n;`;

      /** The R-trees that the rewrite reports, and what a search of the files finds. */
      async function remainsAfter(sql: string): Promise<{ reported: string[]; found: boolean }> {
        db.exec(sql);
        const contents = (): Buffer => Buffer.concat([...dump(db, 'comparison'), ...dump(db, 'snapshot')]);
        const before = contents();
        const reported = await rewrite(module, file, { checkpoint: 5 }, () => undefined);
        db.exec('PRAGMA wal_checkpoint(TRUNCATE)');
        expect(contents().equals(before), 'replicas stay equal').to.equal(true);
        const bytes = Buffer.concat(readdirSync(folder).map((name) => readFileSync(path.join(folder, name))));
        return { reported, found: [coordinate, id, TEXT].some((each) => bytes.includes(each)) };
      }

      beforeEach(() =>
        db.exec(`CREATE VIRTUAL TABLE r USING ${definition}; CREATE VIRTUAL TABLE s USING ${definition}`),
      );

      for (const count of [2, 3_000])
        it(`reports a deleted row that stays among ${count}, until the table is created again`, async () => {
          expect(await remainsAfter(fill(count) + SECRET + REMOVE)).to.deep.equal({ reported: ['r'], found: true });
          const again = `CREATE TABLE copy AS SELECT * FROM r; DROP TABLE r; CREATE VIRTUAL TABLE r USING ${definition};
            INSERT INTO r SELECT * FROM copy; DROP TABLE copy`;
          expect(await remainsAfter(again)).to.deep.equal({ reported: [], found: false });
        });

      it('reports nothing if a later cell has overwritten the row, which then is in no box either', async () => {
        const note = definition.includes('+note') ? `UPDATE r SET note = '${TEXT}' WHERE id = ${ID};` : '';
        const later = 'INSERT INTO r (id, a, b) VALUES (3001, 3001, 3001);';
        expect(await remainsAfter(fill(3_000) + SECRET + note + later)).to.deep.equal({ reported: [], found: true });
        expect(await remainsAfter(REMOVE)).to.deep.equal({ reported: [], found: false });
      });
    });
});
