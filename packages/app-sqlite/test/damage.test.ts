import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'chai';
import { Connection } from '../src/sql/binding.js';
import { sqlApp } from './support/app.js';
import { BINDING } from './support/binding.js';
import { failure } from './support/cluster.js';
import { damageRoot } from './support/plain.js';
import { stored, TestReplica } from './support/test-replica.js';

describe('a damaged FTS5 index', () => {
  for (const block of ["x'ffffffffff'", "unhex(replace(hex(block), hex('spam'), hex('span')))"])
    it(`differs in the comparison, until a command rebuilds it: ${block}`, async () => {
      await using test = new TestReplica(
        sqlApp("CREATE VIRTUAL TABLE f USING fts5(a); INSERT INTO f VALUES ('spam b c')"),
      );
      await test.sql('SELECT 1');
      const intact = await test.contents();
      const other = new Connection(BINDING, path.join(test.folder, 'app.db'), 'load');
      other.exec(`UPDATE f_data SET block = ${block} WHERE id > 10`);
      other.close();
      expect(await test.contents()).to.not.equal(intact);
      await test.sql("INSERT INTO f (f) VALUES ('rebuild')");
      expect(await test.contents()).to.equal(intact);
    });

  it('fails the command that merges it, so that the node reaches the comparison', async () => {
    await using test = new TestReplica(sqlApp("CREATE VIRTUAL TABLE f USING fts5(a); INSERT INTO f VALUES ('spam')"));
    await test.sql('SELECT 1');
    const other = new Connection(BINDING, path.join(test.folder, 'app.db'), 'load');
    other.exec("UPDATE f_data SET block = unhex('ffffffff' || substr(hex(block), 9)) WHERE id > 10");
    other.close();
    const inserts = Array.from({ length: 40 }, () => ['sql', "INSERT INTO f VALUES ('x')"] as const);
    expect(await test.batch(...inserts)).to.include('SQLITE_CORRUPT_VTAB');
  });
});

describe('damage that SQLite does not notice', () => {
  for (const at of [18, 'last_index', 'seq)'])
    it(`is found by a start, at ${at}`, async () => {
      await using test = new TestReplica(sqlApp('CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT)'));
      const open = async () => await test.replica.app.durableState!.open(stored(new Uint8Array()));
      await test.sql('SELECT 1');
      await open();
      await test.replica.machine.engine?.close();
      const file = path.join(test.folder, 'app.db');
      const bytes = readFileSync(file);
      bytes[typeof at === 'number' ? at : bytes.indexOf(at)]! ^= 1;
      writeFileSync(file, bytes);
      expect(await failure(open())).to.match(/CorruptionError.*is damaged/);
    });
});

describe('a damaged index', () => {
  for (const sql of [
    "INSERT INTO t SELECT value FROM json_each('[1]')",
    "SELECT a FROM f('x') CROSS JOIN t INDEXED BY i WHERE v = f.rowid + 0 ORDER BY rank",
    "SELECT v FROM external('1') ORDER BY rank",
  ])
    it(`stops the node, also beside a virtual table: ${sql}`, async () => {
      await using test = new TestReplica(
        sqlApp(`CREATE TABLE t (v); CREATE INDEX i ON t (v); CREATE VIRTUAL TABLE f USING fts5(a);
          CREATE VIRTUAL TABLE unused USING fts5(v, content='', content_rowid=v);
          CREATE VIRTUAL TABLE external USING fts5(v, content='t', content_rowid=v)`),
      );
      await test.batch(['exec', "INSERT INTO t VALUES (1); INSERT INTO f VALUES ('x')"]);
      await test.sql("INSERT INTO external (external) VALUES ('rebuild')");
      await test.replica.machine.engine?.close();
      damageRoot(path.join(test.folder, 'app.db'), 'i');
      await test.replica.app.durableState!.open(stored(new Uint8Array()));
      expect(await failure(test.sql(sql))).to.include('is damaged');
    });
});

describe('damage at the start of a snapshot', () => {
  it('stops the node, and is remembered by the next start', async () => {
    await using test = new TestReplica(sqlApp('CREATE TABLE t (v)'));
    const open = async () => await test.replica.app.durableState!.open(stored(new Uint8Array()));
    await test.sql('SELECT 1');
    await open();
    const file = path.join(test.folder, 'app.db');
    const intact = readFileSync(file);
    writeFileSync(file, Buffer.from(intact).fill(0xff, 4096));
    expect(() => test.replica.machine.snapshot()).to.throw(/is damaged.*restore a backup/);
    expect(existsSync(`${file}-damaged`)).to.equal(true);
    writeFileSync(file, intact);
    expect(await failure(open())).to.include('damage was found earlier');
  });
});
